package script

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/internal/words"
	"raftarium/raft"
)

// This file words the warnings about a scenario that is valid, but probably not what its author meant.

// Warnings returns sentences on likely mistakes that [Scenario.Check] accepts: given logs that Raft cannot
// produce, or that the file states otherwise than the run has them, and lines of a task that replace others.
func (s *Scenario) Warnings() []string { return append(s.logWarnings(), s.replacedLines()...) }

// Remarks returns sentences on the reading of the given logs: the servers of labels such as "Leader",
// and ignored text. [Scenario.Warnings] includes them.
func (s *Scenario) Remarks() []string { return s.rowFacts().remarks }

func (s *Scenario) logWarnings() []string {
	g, n := s.Config.Given, s.Config.Servers
	if g.IsZero() || !g.fits(n) {
		return nil
	}
	facts := s.rowFacts()
	warnings := facts.remarks
	if facts.hole != "" {
		warnings = append(warnings, facts.hole+" The run closes the hole.")
	}
	warnings = append(warnings, conflictWarnings(facts.conflict)...)
	if o := g.decideForCurrentTerms(n); o.Impossible {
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

// digitsHint returns a sentence if a log such as "112" may be meant as "1 1 2", or "". A current term that is as
// high as the entry's shows that the digits are one term.
func (g Given) digitsHint() string {
	for i, log := range g.Logs {
		id := raft.ID(i + 1)
		if len(log) != 1 || g.Terms[id] >= log[0] {
			continue
		}
		if digits := strings.Split(fmt.Sprint(log[0]), ""); len(digits) > 1 && slices.IsSorted(digits) {
			line := fmt.Sprintf("log s%d %s", id, strings.Join(digits, " "))
			return fmt.Sprintf("S%d has one entry, of term %d. For %d entries, write `%s`.", id, log[0], len(digits), line)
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
	added := FirstServers(n)[rows:]
	effect := words.ByCount(len(added), "starts with an empty log, and votes", "start with empty logs, and vote")
	return fmt.Sprintf("The cluster has %d servers: %s %s. For a cluster of %d, write the line `servers %d`.",
		n, words.Names(added), effect, rows, rows)
}

// leaderWarnings returns the reason why the labels of the leaders cannot be true, or nil.
func (g Given) leaderWarnings(n int, labelled []raft.ID) []string {
	claim := newLeaderClaim(g, n, labelled)
	// Logs that are impossible anyway have their own warning.
	if len(claim.leaders) == 0 || g.contradiction(n) != nil {
		return nil
	}
	if o := claim.decide(); o.Impossible {
		return []string{o.Reason}
	}
	return nil
}
