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

// annotation is ignored text in parentheses after an entry. "S1: 1(x=2) 1 2 (slow)" has two:
//
//	{text: "x=2", entriesAfter: 2, inline: true}
//	{text: "slow", entriesAfter: 0, inline: false}
type annotation struct {
	text         string
	entriesAfter int  // locates its entry; a count from the start could include a number of the label
	inline       bool // false for text apart from the last entry, which may describe the server instead
}

// newAnnotation locates a text by the parts of its line before and after it. pairs means that each entry has two
// numbers: an index and a term.
func newAnnotation(before, text, after string, pairs bool) annotation {
	numbers := slices.DeleteFunc(splitWords(after), func(word string) bool { return !hasDigit(word) })
	entries := len(numbers)
	if pairs {
		entries /= 2
	}
	touchesEntry := strings.TrimRight(before, digits) != before
	return annotation{text: text, entriesAfter: entries, inline: touchesEntry || entries > 0}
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

				difference := fmt.Sprintf("At index %d, in term %d, S%d has %.30q and S%d has %.30q.",
					i+1, a.Log[i], a.ID, a.command(i), b.ID, b.command(i))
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
