package script

import (
	"fmt"
	"strings"

	"raftarium/netsim/cluster/script/internal/lex"
	"raftarium/netsim/cluster/script/plain"
)

// An error of this package says where the mistake is, what was found, and what would be valid. This file
// has the types for one error and for the errors of a file, and helpers that word them.

// Error is one mistake in a line or an action, with its position, the input found, and the valid
// input.
type Error struct {
	// File and Line are "" and 0 for a line that comes from no file.
	File string
	Line int
	// Column counts characters from 1; 0 where no place is known.
	Column int
	// Found describes the input: a word in quotes, or a phrase such as "the end of the line". It
	// may be "".
	Found string
	// Want describes the valid input or the problem. It completes the sentence "found ..., but".
	Want string

	// word and nth locate a mistake that is detected after parsing: the nth occurrence of word
	// in the line, from 1. header names the header line, if any.
	word   string
	nth    int
	header string
}

// Error is the whole sentence with its place in front, such as
//
//	cut.txt:3:9: found "s9", but this run has s1 to s5
func (e *Error) Error() string {
	var b strings.Builder
	switch {
	case e.File != "" || e.Line != 0:
		if e.File != "" {
			b.WriteString(Visible(e.File))
			b.WriteByte(':')
		}
		if e.Line != 0 {
			fmt.Fprintf(&b, "%d:", e.Line)
		}
		if e.Column != 0 {
			fmt.Fprintf(&b, "%d:", e.Column)
		}
		b.WriteByte(' ')
	case e.Column != 0:
		fmt.Fprintf(&b, "column %d: ", e.Column)
	case e.header != "":
		b.WriteString(e.header + ": ")
	}
	if e.Found != "" {
		b.WriteString("found ")
		b.WriteString(e.Found)
		b.WriteString(", but ")
	}
	b.WriteString(e.Want)
	return b.String()
}

// Header returns the name of the setting with the wrong value, if the error does not come from a
// file. A flag may have set that value. Otherwise it returns "".
func (e *Error) Header() string {
	if e.File != "" || e.Line != 0 || e.Column != 0 {
		return ""
	}
	return e.header
}

// errorOf converts a mistake of the packages lex and spelling, which may be nil.
func errorOf(m *lex.Mistake) *Error {
	if m == nil {
		return nil
	}
	return &Error{Column: m.Column, Found: m.Found, Want: m.Want}
}

// errorAt returns an error about a word in the action's line.
func errorAt(word, format string, args ...any) *Error {
	return &Error{Found: lex.QuoteShort(word), Want: fmt.Sprintf(format, args...), word: word, nth: 1}
}

// errorAtSecond returns an error about the second occurrence of a word.
func errorAtSecond(word, want string) *Error {
	return &Error{Found: lex.QuoteShort(word), Want: want, word: word, nth: 2}
}

// shorten returns the beginning of a line for an error, with single blanks.
func shorten(line string) string { return lex.Truncate(strings.Join(strings.Fields(line), " ")) }

// rightmostError returns the error with the higher column, or a if the columns are equal. Of two attempts
// to read a line, the one that came further has understood more, so its error is more useful.
func rightmostError(a, b *Error) *Error {
	if b.Column > a.Column {
		return b
	}
	return a
}

// maxErrors is the number of errors that are shown for a file.
const maxErrors = 10

// maxCounted is the number of further errors after which a file is read no further.
const maxCounted = 100_000

// Errors are the errors of one file, by line: the first ten, and how many more
// there are. [errors.As] finds the first *[Error] in it.
type Errors struct {
	List []*Error // 1 to 10
	More int
}

// Error has a line for each error.
func (e *Errors) Error() string {
	var b strings.Builder
	for i, one := range e.List {
		if i > 0 {
			b.WriteByte('\n')
		}
		b.WriteString(one.Error())
	}
	switch {
	case e.More == 1:
		b.WriteString("\nand 1 more error")
	case e.More >= maxCounted:
		fmt.Fprintf(&b, "\nand more than %d others", maxCounted)
	case e.More > 1:
		fmt.Fprintf(&b, "\nand %d more errors", e.More)
	}
	return b.String()
}

// Unwrap returns the errors of List.
func (e *Errors) Unwrap() []error {
	out := make([]error, len(e.List))
	for i, one := range e.List {
		out[i] = one
	}
	return out
}

// onlyCounts reports whether List is full, so that further errors need neither a text nor a position.
func (e *Errors) onlyCounts() bool { return len(e.List) == maxErrors }

func (e *Errors) hasStoppedCounting() bool { return e.More == maxCounted }

func (e *Errors) add(one *Error) {
	if len(e.List) < maxErrors {
		e.List = append(e.List, one)
	} else {
		e.More++
	}
}

// errOrNil returns e as an error, or nil if there is none.
func (e *Errors) errOrNil() error {
	if len(e.List) == 0 {
		return nil
	}
	return e
}

// Nearest returns the candidate that was most likely meant by word, or "" if none is close. About a third
// of the letters may differ, and "_" counts as "-". Of equally close candidates, it returns the first.
func Nearest(word string, candidates []string) string {
	word = strings.ReplaceAll(word, "_", "-")
	best, bestDistance := "", max(1, (len(word)+1)/3)+1
	if len(word) > 64 { // too long for a typing mistake
		return ""
	}
	for _, c := range candidates {
		if max(len(c)-len(word), len(word)-len(c)) >= bestDistance {
			continue
		}
		if distance := plain.Distance(word, c); distance < bestDistance && distance < len(c) {
			best, bestDistance = c, distance
		}
	}
	return best
}
