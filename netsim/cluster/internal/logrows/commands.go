package logrows

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// People often write a command beside the term of an entry, as in "S1: 1(x=2) 1(y=3)". The logs keep only
// the terms. But two different commands with the same index and term violate Log Matching, so this file
// remembers the commands and compares them between the rows. A row is a line during parsing, and a [Row] is
// the finished log of a server.

// annotation is ignored text in parentheses after an entry. "S1: 1(x=2) 1 2 (slow)" has two:
//
//	{text: "x=2", entriesAfter: 2, inline: true}
//	{text: "slow", entriesAfter: 0, inline: false}
type annotation struct {
	text         string
	entriesAfter int  // locates its entry, from the end of the log
	inline       bool // false for text apart from the last entry, which may describe the server instead
}

// annotationOf returns a remark as the annotation of the entry before it. ok is false if there is no such entry.
func (r *row) annotationOf(m remark) (a annotation, ok bool) {
	before, after := r.text[:m.offset], r.text[m.offset:]
	labelLength := len(strings.TrimRight(r.text, " ")) - len(strings.TrimRight(r.cells, " ")) // the cells end the text
	followsEntry := len(before) > labelLength && hasDigit(before[max(labelLength, 0):])
	if !followsEntry {
		return annotation{}, false
	}

	a.text = m.text
	for _, word := range splitWords(after) {
		if hasDigit(word) {
			a.entriesAfter++
		}
	}
	if r.hasPairs() {
		a.entriesAfter /= 2 // each entry has an index and a term
	}
	_, touchedDigits := cutDigits(before)
	a.inline = touchedDigits != "" || a.entriesAfter > 0
	return a, true
}

// command returns the annotation of the entry Log[i], or "".
func (r *Row) command(i int) string {
	for _, a := range r.annotations {
		if a.entriesAfter == len(r.Log)-1-i {
			return a.text
		}
	}
	return ""
}

func hasInline(annotations []annotation) bool {
	return slices.ContainsFunc(annotations, func(a annotation) bool { return a.inline })
}

var (
	// plainCommand removes the differences between the spellings of one command.
	plainCommand = strings.NewReplacer(" ", "", "←", "=", "<-", "=", ":=", "=").Replace
	assignment   = regexp.MustCompile(`^[a-z]=`)
)

// CompareCommands looks for two entries with the same index and term, but different commands.
//
// conflict describes the first pair whose texts are certainly commands: both are assignments such as
// "x=2", and one of the rows has an annotation among its entries. Other texts may be mere notes, as in "1
// (committed)". If a pair meets only one of the two conditions, doubts describes it instead.
func CompareCommands(rows []Row) (conflict string, doubts []string) {
	const rule = "A leader creates only one entry at an index in its term (Log Matching, §5.3)."
	for k, b := range rows {
		for _, a := range rows[:k] {
			inline := hasInline(a.annotations) || hasInline(b.annotations)
			for i := range min(len(a.Log), len(b.Log)) {
				first, second := plainCommand(a.command(i)), plainCommand(b.command(i))
				commandsDiffer := first != "" && second != "" && first != second
				if a.Log[i] != b.Log[i] || !commandsDiffer {
					continue
				}

				difference := fmt.Sprintf("At index %d, in term %d, S%d has %.30q and S%d has %.30q.", i+1, a.Log[i], a.ID, a.command(i), b.ID, b.command(i))
				assignments := assignment.MatchString(first) && assignment.MatchString(second)
				if inline && assignments {
					return difference + " " + rule, nil
				}
				if doubts == nil && (inline || assignments) {
					doubts = []string{difference + " If these are commands, Raft cannot produce the logs. " + rule}
				}
			}
		}
	}
	return "", doubts
}
