package logrows

import (
	"fmt"
	"slices"
	"strings"
)

// Some exams write entries like "2.1", where either number could be the term. We use the first notation that fits every
// entry. In "1.1 1.2 2.1", for example, the second number must be counting entries within a term.

// dottedEntry is an entry such as "2.1".
type dottedEntry struct{ left, right int }

// notation is one interpretation of a dotted entry.
type notation struct {
	name string
	// term returns log[i]'s term, and whether the other number matches its position.
	term func(log []dottedEntry, i int) (term int, fits bool)
}

// notations are tried in order, starting with the most common.
var notations = []notation{
	{"TERM.NUMBER, where NUMBER counts the entries within the term", func(log []dottedEntry, i int) (int, bool) {
		firstOfTerm := slices.IndexFunc(log, func(e dottedEntry) bool { return e.left == log[i].left })
		return log[i].left, log[i].right == i-firstOfTerm+1
	}},
	{"TERM.INDEX", func(log []dottedEntry, i int) (int, bool) { return log[i].left, log[i].right == i+1 }},
	{"INDEX.TERM", func(log []dottedEntry, i int) (int, bool) { return log[i].right, log[i].left == i+1 }},
}

// parseDotted parses every row's entries. ok is true if there is at least one entry and all are dotted.
func parseDotted(words [][]string) (logs [][]dottedEntry, ok bool) {
	for _, row := range words {
		var log []dottedEntry
		for _, word := range row {
			before, after, _ := strings.Cut(word, ".")
			left, leftOK := parseNumber(before)
			right, rightOK := parseNumber(after)
			if !leftOK || !rightOK || len(log) == MaxEntries {
				return nil, false
			}
			log = append(log, dottedEntry{left, right})
			ok = true
		}
		logs = append(logs, log)
	}
	return logs, ok
}

// readDotted extracts the terms using the first notation that fits, and returns a warning that names it. The other
// number must be implied by the entry's position. Otherwise, dropping it could hide a difference between entries with
// the same index and term.
func readDotted(rows []row, logs [][]dottedEntry) (words [][]string, remark string, err error) {
	for _, n := range notations {
		terms, misfit := n.read(rows, logs)
		if misfit == nil {
			return terms, "Each entry is read as " + n.name + ".", nil
		}
		if err == nil {
			err = misfit
		}
	}
	return nil, "", err
}

// ambiguousDots returns an unread line if another notation fits too, and gives other terms, as for "1.1 2.1".
func ambiguousDots(rows []row, logs [][]dottedEntry, terms [][]string) []Unread {
	for _, n := range notations {
		other, _ := n.read(rows, logs)
		for k := range other {
			if !slices.Equal(other[k], terms[k]) {
				return []Unread{rows[k].unread("either number of an entry could be its term: write only the terms, like `S1: 1 1 2`")}
			}
		}
	}
	return nil
}

// read returns the terms of the logs in this notation, or an error for the first entry that does not fit.
func (n notation) read(rows []row, logs [][]dottedEntry) (words [][]string, err error) {
	words = make([][]string, len(logs))
	for k, log := range logs {
		for i, e := range log {
			term, fits := n.term(log, i)
			if !fits {
				return nil, rows[k].errorf("the entry %d.%d at index %d does not fit %s: write only the terms, like `S1: 1 1 2`", e.left, e.right, i+1, n.name)
			}
			words[k] = append(words[k], fmt.Sprint(term))
		}
	}
	return words, nil
}
