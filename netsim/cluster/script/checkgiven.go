package script

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"raftarium/raft"
)

// This file refuses given disks that exceed their limits or contradict Raft. It does not know the lines of the
// file. So each check returns the name of a header line, and its error names a word, from which
// Scenario.Check finds the position: "log" and "s2" select the line "log s2 1 1".

// fits reports whether n is a valid number of servers, and the disks are within their limits for it.
func (g Given) fits(n int) bool {
	_, err := g.checkLimits(n)
	return err == nil && n >= 1 && n <= MaxServers
}

// checkLimits returns the first error for a cluster of n servers, and the name of its header line.
func (g Given) checkLimits(n int) (header string, err *Error) {
	if g.IsZero() || n < 1 || n > MaxServers { // a wrong n is an error of the line "servers"
		return "", nil
	}
	absent := func(id raft.ID) *Error {
		return errorAt(id.String(), "%s: write `servers %d`", serversExist(limits{servers: FirstServers(n)}), id)
	}
	if len(g.Logs) > n {
		return "log", absent(raft.ID(len(g.Logs)))
	}
	for i, log := range g.Logs {
		badTerm := len(log) > 0 && (slices.Min(log) < 1 || slices.Max(log) > MaxGivenTerm)
		if len(log) > MaxGivenEntries || badTerm {
			return "log", errorAt(raft.ID(i+1).String(), "a given log has at most %d entries, with terms from 1 to %d", MaxGivenEntries, MaxGivenTerm)
		}
	}
	for _, id := range slices.Sorted(maps.Keys(g.Terms)) {
		if id < 1 || int(id) > n {
			return "term", absent(id)
		}
		if g.Terms[id] > MaxGivenTerm {
			return "term", errorAt(id.String(), "a given term is at most %d", MaxGivenTerm)
		}
	}
	return "", nil
}

// check is checkLimits, and also refuses a contradiction.
func (g Given) check(n int) (header string, err *Error) {
	if g.IsZero() || !g.fits(n) {
		return g.checkLimits(n)
	}
	c := g.contradiction(n)
	if c == nil {
		return "", nil
	}

	err = &Error{Want: "these logs are impossible. " + c.String() + g.table(n, c.Cells), nth: 1}
	if hint := g.digitsHint(); hint != "" {
		err.Want += "\n  " + hint
	} else if term := g.betterTerm(n, c); term != 0 {
		err.Want += "\n  " + termAdvice(term)
	}

	if c.Rule == ruleCompleteness {
		err.word = fmt.Sprint(g.Committed)
		return "committed", err
	}
	err.word = c.Cells[0].Server.String()
	return "log", err
}

// table returns the logs as rows of text, with the marked cells in brackets. Each row follows a
// line break.
//
//	index 1  2
//	S1   [2][1]
//	S2    1
func (g Given) table(n int, marked []Cell) string {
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
