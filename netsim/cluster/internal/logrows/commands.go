package logrows

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"raftarium/internal/words"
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

var (
	// normalizeCommand makes different spellings of a command compare equal.
	normalizeCommand = strings.NewReplacer(" ", "", "←", "=", "<-", "=", ":=", "=").Replace
	assignment       = regexp.MustCompile(`^[a-z] *(=|←|<-|:=) *[^ ,;]+$`)
)

// commandsOf returns the command of each of the row's entries, or "" where it has none. An assignment such as "x=2" is
// always a command. Other text counts only if every entry has some, as in "1(add) 2(mov)", because "1 2(committed)" is
// a remark.
func commandsOf(r *row, entries int) []string {
	commands := make([]string, entries)
	for _, a := range r.annotations {
		if i := entries - 1 - a.entriesAfter; i >= 0 && commands[i] == "" {
			commands[i] = a.text
		}
	}

	isInline := slices.ContainsFunc(r.annotations, func(a annotation) bool { return a.inline })
	isComplete := isInline && !slices.Contains(commands, "")
	for i, text := range commands {
		if !assignment.MatchString(text) && (!isComplete || namesVariable(text) || strings.ContainsAny(text, ",;")) {
			commands[i] = ""
		}
	}
	return commands
}

// CompareCommands describes the first two entries that have the same index and term, but different commands. It returns
// "" if there are none.
func CompareCommands(rows []Row, labels words.Labels) string {
	for k, b := range rows {
		for _, a := range rows[:k] {
			for i := range min(len(a.Log), len(b.Log)) {
				first, second := normalizeCommand(a.Commands[i]), normalizeCommand(b.Commands[i])
				if a.Log[i] == b.Log[i] && first != "" && second != "" && first != second {
					return fmt.Sprintf("At index %d, in term %d, %s has %.30q and %s has %.30q. "+
						"A leader creates at most one entry for each index in its term (Log Matching, §5.3).",
						i+1, a.Log[i], labels.Name(a.ID), a.Commands[i], labels.Name(b.ID), b.Commands[i])
				}
			}
		}
	}
	return ""
}
