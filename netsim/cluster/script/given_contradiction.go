package script

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"raftarium/raft"
)

// Users can write initial logs that Raft would never produce. This file looks for a rule from the paper that they
// break, and explains it. For example, "1 2" and "2 2" break Log Matching, because they agree at index 2 but differ
// before it. These checks are quick but incomplete; see given_origin.go for the full search.

// Cell identifies an entry in a server's initial log.
type Cell struct {
	Server raft.ID
	Index  raft.Index
}

func (c Cell) previous() Cell { return Cell{c.Server, c.Index - 1} }

// Contradiction explains why Raft cannot reach the given logs.
type Contradiction struct {
	Rule  string // the rule's name and section in the paper
	Text  string // whole sentences
	Cells []Cell // the entries that contradict the rule
}

// String returns the rule and the explanation.
func (c *Contradiction) String() string { return c.Rule + ": " + c.Text }

const (
	ruleTerms        = "Terms never decrease (§5.1)"
	ruleMatching     = "Log Matching (§5.3)"
	ruleOneLeader    = "Election Safety (§5.2)"
	ruleMajority     = "A leader needs a majority (§5.2)"
	ruleRestriction  = "Election restriction (§5.4.1)"
	ruleCompleteness = "Leader Completeness (§5.4)"
)

// findContradiction returns the first rule that g breaks in an n-server cluster, or nil.
func findContradiction(g Given, n int) *Contradiction {
	t := newLogTable(g, n)
	// Each check may assume that the earlier ones passed, and so, for example, that the logs are sorted.
	checks := []func(*logTable) *Contradiction{decreasingTerm, logMismatch, secondLeader, tooFewInTerm, tooFewVotes, unsafeCommit}
	for _, find := range checks {
		if c := find(t); c != nil {
			return c
		}
	}
	return nil
}

func contradiction(rule string, cells []Cell, format string, args ...any) *Contradiction {
	return &Contradiction{rule, fmt.Sprintf(format, args...), cells}
}

// decreasingTerm finds a log whose terms decrease, or an entry from a term that its server has not reached.
func decreasingTerm(t *logTable) *Contradiction {
	for c, term := range t.cells {
		if before := t.termOf(c.previous()); term < before {
			return contradiction(ruleTerms, []Cell{c.previous(), c},
				"%s has an entry from term %d at index %d, after one from term %d. But the leader of term %[2]d can't have had an entry from a later term.",
				t.Labels.Name(c.Server), term, c.Index, before)
		}
		if current := t.current[c.Server-1]; current < term {
			return contradiction(ruleTerms, []Cell{c},
				"%s has an entry from term %d, but its current term is only %d. A server adopts the leader's term before it stores an entry.",
				t.Labels.Name(c.Server), term, current)
		}
	}
	return nil
}

// logMismatch finds two logs that share an entry, but not the entry before it.
func logMismatch(t *logTable) *Contradiction {
	for a, term := range t.cells {
		for _, id := range t.servers[a.Server:] { // the servers after a.Server
			if b := (Cell{id, a.Index}); t.has(id, a) && !t.has(id, a.previous()) {
				return contradiction(ruleMatching, []Cell{b.previous(), b, a.previous(), a},
					"%s and %s both have term %d at index %d, so their logs must be identical up to that index. But they differ at index %d.",
					t.Labels.Name(a.Server), t.Labels.Name(id), term, a.Index, a.Index-1)
			}
		}
	}
	return nil
}

// secondLeader finds a term whose entries begin at different indexes in two logs.
func secondLeader(t *logTable) *Contradiction {
	for c, term := range t.cells {
		if first := t.first[term]; t.termOf(c.previous()) != term && c.Index != first.Index {
			return contradiction(ruleOneLeader, []Cell{c, first},
				"Term %d begins at index %d on %s, but at index %d on %s. A term has at most one leader, which only appends to its log.",
				term, first.Index, t.Labels.Name(first.Server), c.Index, t.Labels.Name(c.Server))
		}
	}
	return nil
}

// tooFewInTerm finds a term that has entries, although no majority has reached it.
func tooFewInTerm(t *logTable) *Contradiction {
	for _, term := range slices.Sorted(maps.Keys(t.first)) {
		if reached := t.reached(term); len(reached) < t.quorum {
			return contradiction(ruleMajority, t.copies(t.first[term]),
				"The leader of term %d needed %d of %d votes, and each voter adopted its term. But only %s reached term %[1]d.",
				term, t.quorum, len(t.servers), t.Labels.Names(reached))
		}
	}
	return nil
}

// tooFewVotes finds a term that has entries, although too many servers had a more up-to-date log than its leader.
func tooFewVotes(t *logTable) *Contradiction {
	for _, term := range slices.Sorted(maps.Keys(t.first)) {
		voters := t.serversWhere(func(id raft.ID) bool { return t.couldVote(id, t.first[term]) })
		if len(voters) < t.quorum {
			return explainLostElection(t, term, voters)
		}
	}
	return nil
}

func explainLostElection(t *logTable, term raft.Term, voters []raft.ID) *Contradiction {
	first := t.first[term]
	refusing := slices.DeleteFunc(t.reached(term), func(id raft.ID) bool { return slices.Contains(voters, id) })
	cells := t.copies(first)
	for _, id := range refusing {
		cells = append(cells, t.lastBefore(id, term))
	}

	log := "an empty log"
	if first.Index > 1 {
		log = fmt.Sprintf("a log that ended at index %d in term %d", first.Index-1, t.termOf(first.previous()))
	}
	others := ""
	if behind := t.serversWhere(func(id raft.ID) bool { return t.current[id-1] < term }); len(behind) > 0 {
		others = fmt.Sprintf(", and %s never reached term %d", t.Labels.Names(behind), term)
	}
	return contradiction(ruleRestriction, cells,
		"The leader of term %d needed %d of %d votes. As a candidate, it had %s. But %s had a more up-to-date log%s.",
		term, t.quorum, len(t.servers), log, t.Labels.Names(refusing), others)
}

// markedLogs formats the logs as a table, with the marked cells in brackets. Each row starts with a newline.
//
//	index 1  2
//	S1   [2][1]
//	S2    1
func markedLogs(g Given, n int, marked []Cell) string {
	longest, highest := 0, 0
	for _, log := range g.Logs {
		for i, term := range log {
			longest = max(longest, i+1)
			highest = max(highest, i+1, int(term))
		}
	}
	width := len(strconv.Itoa(highest))

	text := "\n  index"
	for i := range longest {
		text += fmt.Sprintf(" %*d ", width, i+1)
	}
	for _, id := range FirstServers(n) {
		text = strings.TrimRight(text, " ") + fmt.Sprintf("\n  S%-4d", id)
		for i, term := range g.Log(id) {
			format := " %*d "
			if slices.Contains(marked, Cell{id, raft.Index(i + 1)}) {
				format = "[%*d]"
			}
			text += fmt.Sprintf(format, width, term)
		}
	}
	return strings.TrimRight(text, " ")
}
