package logrows

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// People often write a command beside the term of an entry, as in "S1: 1(x=2) 1(y=3)". The logs keep only
// the terms. But two different commands with the same index and term violate Log Matching, so this file
// remembers the commands and compares them between the rows.

// annotation is ignored text in parentheses after an entry, such as the command in "1(x=2)".
type annotation struct {
	text         string
	entriesAfter int // the number of entries after it
	// inline is false for text after the end of a row, which may describe the server instead.
	inline bool
}

// annotate records a remark in parentheses as the annotation of the entry before it. It does nothing if
// no entry precedes the remark.
func (r *row) annotate(m remark) {
	end := len(strings.TrimRight(r.text, " "))
	cellsStart := end - len(strings.TrimRight(r.cells, " "))
	if m.offset <= cellsStart || !hasDigit(r.text[cellsStart:m.offset]) {
		return
	}
	wordsAfter := strings.FieldsFunc(r.text[m.offset:], isSeparator)
	entriesAfter := len(slices.DeleteFunc(wordsAfter, func(w string) bool { return !hasDigit(w) }))
	if r.hasPairs() {
		entriesAfter /= 2 // each entry has two numbers
	}
	attached := hasDigit(r.text[m.offset-1 : m.offset])
	r.annotations = append(r.annotations, annotation{m.text, entriesAfter, attached || entriesAfter > 0})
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

func (r *Row) hasInlineAnnotation() bool {
	return slices.ContainsFunc(r.annotations, func(a annotation) bool { return a.inline })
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
			inline := a.hasInlineAnnotation() || b.hasInlineAnnotation()
			for i := range min(len(a.Log), len(b.Log)) {
				first, second := plainCommand(a.command(i)), plainCommand(b.command(i))
				if a.Log[i] != b.Log[i] || first == "" || second == "" || first == second {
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
