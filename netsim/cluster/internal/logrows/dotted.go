package logrows

import (
	"fmt"
	"slices"
	"strings"
)

// Some exams write an entry as two numbers with a dot, such as "2.1". Either number can be the term. This
// file tries the known notations, and uses the first one that fits every entry: in "1.1 1.2 2.1", the
// right number can only count the entries of a term.

// dottedEntry is an entry such as "2.1".
type dottedEntry struct{ left, right int }

// notation is a meaning of the two numbers of a dotted entry.
type notation struct {
	name string
	// term returns the term of log[i], and whether the other number fits its place.
	term func(log []dottedEntry, i int) (term int, fits bool)
}

// notations lists the notations in the order in which they are tried. The usual one is the first.
var notations = []notation{
	{"TERM.NUMBER, where the number counts the entries of the term", func(log []dottedEntry, i int) (int, bool) {
		firstOfTerm := slices.IndexFunc(log, func(e dottedEntry) bool { return e.left == log[i].left })
		return log[i].left, log[i].right == i-firstOfTerm+1
	}},
	{"TERM.INDEX", func(log []dottedEntry, i int) (int, bool) { return log[i].left, log[i].right == i+1 }},
	{"INDEX.TERM", func(log []dottedEntry, i int) (int, bool) { return log[i].right, log[i].left == i+1 }},
}

// parseDotted returns the entries of all rows. ok is false unless there are some, and all are dotted.
func parseDotted(words [][]string) (logs [][]dottedEntry, ok bool) {
	for _, row := range words {
		var log []dottedEntry
		for _, word := range row {
			before, after, _ := strings.Cut(word, ".")
			left, leftOK := number(before)
			right, rightOK := number(after)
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

// readDotted returns the terms of dotted entries, by the first notation that fits all of them, and a
// sentence that names it. The other number must follow from the place of the entry. Otherwise it could
// make two entries differ that have the same index and term, and the terms alone would hide this.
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

// read returns the terms of the logs in this notation, or an error for the first entry that does not fit.
func (n notation) read(rows []row, logs [][]dottedEntry) (words [][]string, err error) {
	words = make([][]string, len(logs))
	for k, log := range logs {
		for i, e := range log {
			term, fits := n.term(log, i)
			if !fits {
				return nil, rows[k].fail("the entry %d.%d at index %d does not fit %s: write only the terms, like `S1: 1 1 2`", e.left, e.right, i+1, n.name)
			}
			words[k] = append(words[k], fmt.Sprint(term))
		}
	}
	return words, nil
}
