package logrows

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// People often write an entry's command after its term, as in "S1: 1(x=2) 1(y=3)". The logs keep only the terms, but we
// still compare the commands, because different commands with the same index and term violate Log Matching.

// annotation is ignored text in parentheses after an entry. "S1: 1(x=2) 1 2 (slow)" has two:
//
//	{text: "x=2", entriesAfter: 2, inline: true}
//	{text: "slow", entriesAfter: 0, inline: false}
type annotation struct {
	text         string
	entriesAfter int  // counted from the end, because the label may contain a number
	inline       bool // false if detached at the row's end, where it may describe the server
}

// newAnnotation builds an annotation from its text and the rest of the line on either side. pairs means that entries
// are index-term pairs.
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

// Assignment returns the command of the entry Log[i] if it is like "x=2", or "". Any other text may be a mere note.
func (r *Row) Assignment(i int) string {
	if command := normalizeCommand(r.command(i)); assignment.MatchString(command) {
		return command
	}
	return ""
}

func hasInline(annotations []annotation) bool {
	return slices.ContainsFunc(annotations, func(a annotation) bool { return a.inline })
}

var (
	// normalizeCommand makes different spellings of a command compare equal.
	normalizeCommand = strings.NewReplacer(" ", "", "←", "=", "<-", "=", ":=", "=").Replace
	assignment       = regexp.MustCompile(`^[a-z]=`)
)

// CompareCommands looks for two entries with the same index and term, but different commands.
//
// conflict describes the first pair whose texts are certainly commands: both are assignments such as
// "x=2", and one of the rows has an annotation among its entries. Other texts may be mere notes, as in "1
// (committed)". If a pair meets only one of the two conditions, remarks describes it instead. Either kind
// of pair is also a doubt.
func CompareCommands(rows []Row) (conflict string, remarks []string, doubts []Doubt) {
	const rule = "A leader creates at most one entry for each index in its term (Log Matching, §5.3)."
	for k, b := range rows {
		for _, a := range rows[:k] {
			inline := hasInline(a.annotations) || hasInline(b.annotations)
			for i := range min(len(a.Log), len(b.Log)) {
				first, second := normalizeCommand(a.command(i)), normalizeCommand(b.command(i))
				commandsDiffer := first != "" && second != "" && first != second
				if a.Log[i] != b.Log[i] || !commandsDiffer {
					continue
				}

				difference := fmt.Sprintf("At index %d, in term %d, S%d has %.30q and S%d has %.30q.",
					i+1, a.Log[i], a.ID, a.command(i), b.ID, b.command(i))
				assignments := assignment.MatchString(first) && assignment.MatchString(second)
				if inline && assignments {
					advice := "these logs are impossible. " + difference + " " + rule
					return difference + " " + rule, nil, []Doubt{{Line: b.Line, Advice: advice, Affects: Electable | EntryFate}}
				}
				if doubts == nil && (inline || assignments) {
					remarks = []string{difference + " If these are commands, Raft cannot produce the logs. " + rule}
					advice := "its brackets could hold conflicting commands. " + difference + " Write commands like `1(x=1) 1(y=2)`, and move remarks behind a #"
					doubts = []Doubt{{Line: b.Line, Advice: advice, Affects: AllQuestions}}
				}
			}
		}
	}
	return "", remarks, doubts
}
