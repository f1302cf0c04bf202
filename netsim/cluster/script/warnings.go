package script

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/netsim/cluster/internal/words"
	"raftarium/raft"
)

// This file words the warnings about a scenario that is valid, but probably not what its author meant.

// Warnings returns sentences on likely mistakes that [Scenario.Check] accepts: given logs that Raft cannot
// produce, or that the file states otherwise than the run has them, and lines of a task that replace others.
func (s *Scenario) Warnings() []string { return append(s.logWarnings(), s.replacedLines()...) }

// Remarks returns sentences on the reading of the given logs: the servers of labels such as "Leader",
// and ignored text. [Scenario.Warnings] includes them.
func (s *Scenario) Remarks() []string {
	_, remarks := s.rowRemarks()
	return remarks
}

func (s *Scenario) logWarnings() []string {
	g, n := s.Config.Given, s.Config.Servers
	if g.IsZero() || !g.fits(n) {
		return nil
	}
	hole, warnings := s.rowRemarks()
	if hole != "" {
		warnings = append(warnings, hole+" The run closes the hole.")
	}
	facts := s.Source.readRows()
	warnings = append(warnings, conflictWarnings(facts.conflict)...)
	if o := g.decide(n); o.Impossible {
		warnings = append(warnings, g.impossibleWarning(n, o.Reason))
	}
	return append(warnings, g.leaderWarnings(n, facts.leaders)...)
}

// impossibleWarning says whether the logs themselves are impossible, or perhaps only their current terms.
func (g Given) impossibleWarning(n int, reason string) string {
	const notWithTheseTerms = "Raft cannot produce these logs with these current terms. "
	switch anyTerms := g.decideForAnyTerms(n); {
	case anyTerms.Impossible:
		return "Raft cannot produce these logs. " + reason
	case anyTerms.Possible && anyTerms.Terms[0] <= MaxGivenTerm:
		return notWithTheseTerms + termAdvice(anyTerms.Terms[0])
	}
	return notWithTheseTerms + reason
}

func termAdvice(term raft.Term) string {
	return fmt.Sprintf("The logs are possible if the current terms are %d: write a line like `term s1 %[1]d` for each server.", term)
}

// conflictWarnings returns the warning for commands that contradict Log Matching, or nil.
func conflictWarnings(conflict string) []string {
	if conflict == "" {
		return nil
	}
	return []string{conflict + " The run uses only the terms."}
}

// digitsHint returns a sentence if a log may be several terms without blanks, or "". A current term that
// is as high as the entry's shows that the digits are one term.
func (g Given) digitsHint() string {
	for i, log := range g.Logs {
		if len(log) != 1 || g.Terms[raft.ID(i+1)] >= log[0] {
			continue
		}
		if digits := strings.Split(fmt.Sprint(log[0]), ""); len(digits) > 1 && slices.IsSorted(digits) {
			return fmt.Sprintf("S%d has one entry, of term %d. For %d entries, write `log s%[1]d %[4]s`.", i+1, log[0], len(digits), strings.Join(digits, " "))
		}
	}
	return ""
}

// AddedServers returns a sentence if the default number of servers adds some to the given logs,
// or "". They change the majority, and so the answers.
func (s *Scenario) AddedServers() string {
	rows, n := len(s.Config.Given.Logs), s.Config.Servers
	for id := range s.Config.Given.Terms {
		rows = max(rows, int(id))
	}
	if s.Set["servers"] || len(s.Config.Given.Logs) == 0 || rows >= n {
		return ""
	}
	return fmt.Sprintf("The cluster has %d servers: %s. For a cluster of %d, write the line `servers %[3]d`.", n,
		words.Names(FirstServers(n)[rows:])+words.ByCount(n-rows, " starts with an empty log, and votes", " start with empty logs, and vote"), rows)
}

// leaderWarnings returns the reason why the labels of the leaders cannot be true, or nil.
func (g Given) leaderWarnings(n int, labelled []raft.ID) []string {
	leaders := g.withStatedTerm(labelled)
	// Logs that are impossible anyway have their own warning.
	if len(leaders) == 0 || g.contradiction(n) != nil {
		return nil
	}
	if o := g.decideLeaders(n, leaders); o.Impossible {
		return []string{o.Reason}
	}
	return nil
}

// leaderRemarks returns a sentence on the effect of the label "leader", or nil.
func (g Given) leaderRemarks(leaders []raft.ID) []string {
	for _, id := range leaders {
		if !g.statesTerm(id) {
			return []string{fmt.Sprintf("S%d starts as a follower. To check that it can be the leader, give its term, like `S%[1]d (leader, term 3)`.", id)}
		}
	}
	if len(leaders) > 0 {
		return []string{"In a run, a leader starts as a follower of its term."}
	}
	return nil
}

// downRemarks returns a sentence on servers with a label such as "(crashed)" that nevertheless run, or nil.
func downRemarks(down []raft.ID) []string {
	if len(down) == 0 {
		return nil
	}
	return []string{fmt.Sprintf("The label does not stop %s: use the action `%v`.", serverList(down), crashOf(down))}
}
