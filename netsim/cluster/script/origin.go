package script

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftarium/netsim/cluster/internal/origin"
	"raftarium/netsim/cluster/internal/words"
	"raftarium/raft"
)

// This file answers the question "can Raft produce these logs?" for a scenario. It first tries the quick
// checks of contradiction.go, and then lets package origin search for a run. It also turns the answer
// into warnings, with advice if other current terms would make the logs possible.

// Origin says whether Raft can produce given logs. If neither Possible nor Impossible is set, the
// question is not decided.
type Origin struct {
	Possible, Impossible bool
	Reason               string      // whole sentences
	Cells                []Cell      // the entries that the reason for impossible logs is about
	Terms                []raft.Term // current terms that make the logs possible, by server ID-1
	Run                  []Round     // from empty logs to the given ones
	Leaders              []raft.ID   // the servers that still lead after Run, as their labels say
}

const possibleAsGiven = "The logs are possible with these current terms."

// Round is a term of a run: its Term, its Leader, and the Logs of all servers after it.
type Round = origin.Round

// Origin answers whether Figure 2 of the paper can produce the given logs, with fixed membership
// and intact disks. Without `term` lines, any current terms count. It also answers for logs that
// [Scenario.Check] refuses as impossible. The error is an *[Errors], for logs beyond their limits.
func (s *Scenario) Origin() (Origin, error) {
	g, n := s.Config.Given, s.Config.Servers
	if _, err := g.checkLimits(n); err != nil || n < 1 || n > MaxServers {
		return Origin{}, s.Check(nil)
	}
	facts := s.Source.readRows()
	if reason := cmp.Or(facts.hole, facts.conflict); reason != "" {
		return Origin{Impossible: true, Reason: reason}, nil
	}
	o := g.origin(n, len(g.Terms) == 0)
	switch {
	case o.Possible && len(g.Terms) == 0 && len(o.Run) > 0:
		o.Reason = fmt.Sprintf("The logs are possible if all current terms are %d.", o.Terms[0])
	case o.Possible:
		o.Reason = possibleAsGiven
	case o.Impossible && len(g.Terms) > 0:
		if free := g.origin(n, true); free.Possible {
			o.Reason += fmt.Sprintf(" The logs are possible if all current terms are %d.", free.Terms[0])
		}
	}
	return s.withLeaders(o), nil
}

// origin decides whether Raft can produce the logs of n servers. With anyTerms, it ignores their current
// terms, and accepts any.
func (g Given) origin(n int, anyTerms bool) Origin {
	p, servers := origin.Picture{Committed: g.CommittedLog()}, FirstServers(n)
	if anyTerms {
		// The checks of contradiction.go treat all terms above those of the logs alike, so one stands
		// for all.
		above := Given{Logs: g.Logs}.Term(1) + 1
		g.Terms = map[raft.ID]raft.Term{}
		for _, id := range servers {
			g.Terms[id] = above
		}
	}
	if c := g.contradiction(n); c != nil {
		return Origin{Impossible: true, Reason: c.String(), Cells: c.Cells}
	}
	for _, id := range servers {
		p.Logs = append(p.Logs, g.Log(id))
		if !anyTerms {
			p.Terms = append(p.Terms, g.Term(id))
		}
	}
	r := origin.Decide(p)
	o := Origin{Possible: r.Possible, Impossible: r.Impossible, Reason: r.Reason, Terms: r.Terms, Run: r.Run}
	if r.Unelected != 0 {
		pic := newPicture(g, n)
		o.Cells = pic.copies(pic.first[r.Unelected])
	}
	return o
}

// betterTerm returns a current term for all servers that resolves a contradiction, or 0.
func (g Given) betterTerm(n int, c *Contradiction) raft.Term {
	if c == nil || c.Rule != ruleRestriction {
		return 0
	}
	if o := g.origin(n, true); o.Possible && o.Terms[0] <= MaxGivenTerm {
		return o.Terms[0]
	}
	return 0
}

func termAdvice(term raft.Term) string {
	return fmt.Sprintf("The logs are possible if the current terms are %d: write a line like `term s1 %[1]d` for each server.", term)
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

// Remarks returns sentences on the reading of the given logs: the servers of labels such as "Leader",
// and ignored text. [Scenario.Warnings] includes them.
func (s *Scenario) Remarks() []string {
	_, remarks := s.rowRemarks()
	return remarks
}

// Warnings returns sentences on likely mistakes that [Scenario.Check] accepts: given logs that Raft cannot
// produce, or that the file states otherwise than the run has them, and lines of a task that replace others.
func (s *Scenario) Warnings() []string { return append(s.logWarnings(), s.replacedLines()...) }

func (s *Scenario) logWarnings() []string {
	g, n := s.Config.Given, s.Config.Servers
	if _, err := g.checkLimits(n); err != nil || g.IsZero() || n < 1 || n > MaxServers {
		return nil
	}
	hole, warnings := s.rowRemarks()
	if hole != "" {
		warnings = append(warnings, hole+" The run closes the hole.")
	}
	facts := s.Source.readRows()
	warnings = append(warnings, conflictWarnings(facts.conflict)...)
	if o := g.origin(n, false); o.Impossible {
		text := "Raft cannot produce these logs. " + o.Reason
		if free := g.origin(n, true); free.Possible && free.Terms[0] <= MaxGivenTerm {
			text = "Raft cannot produce these logs with these current terms. " + termAdvice(free.Terms[0])
		} else if !free.Impossible {
			text = "Raft cannot produce these logs with these current terms. " + o.Reason
		}
		warnings = append(warnings, text)
	}
	return append(warnings, g.leaderWarnings(n, facts.leaders)...)
}

// conflictWarnings returns the warning for commands that contradict Log Matching, or nil.
func conflictWarnings(conflict string) []string {
	if conflict == "" {
		return nil
	}
	return []string{conflict + " The run uses only the terms."}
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
