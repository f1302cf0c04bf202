package script

import (
	"fmt"
	"strings"

	"raftarium/internal/plaintext/notation"
	"raftarium/internal/words"
	"raftarium/netsim/cluster/script/internal/lex"
)

// This package's errors say where the mistake is, what was found, and what was expected. This file defines the error
// types, and helpers for building their messages.

// Error describes one mistake in a line or action: where it is, what was found, and what was expected.
type Error struct {
	// File and Line are zero if the input didn't come from a file.
	File string
	Line int
	// Column counts characters from 1, or is 0 if unknown.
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

	refusal *notation.Refusal // the cause, if the error lists unread lines
}

// Unwrap returns the *[notation.Refusal] of an error that lists unread lines, and otherwise nil.
func (e *Error) Unwrap() error {
	if e.refusal == nil {
		return nil
	}
	return e.refusal
}

// Error returns the message prefixed with its position, such as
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
	b.WriteString(e.Message())
	return b.String()
}

// Message returns the message without its position.
func (e *Error) Message() string {
	if e.Found == "" {
		return e.Want
	}
	return "found " + e.Found + ", but " + e.Want
}

// Header returns the name of the invalid setting if the error has no position, as when the value came from a flag.
// Otherwise it returns "".
func (e *Error) Header() string {
	if e.File != "" || e.Line != 0 || e.Column != 0 {
		return ""
	}
	return e.header
}

// errorOf converts a possibly nil error from package lex or spelling.
func errorOf(m *lex.SyntaxError) *Error {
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

// shorten collapses whitespace in line and truncates it for an error message.
func shorten(line string) string { return lex.Truncate(strings.Join(strings.Fields(line), " ")) }

// rightmostError returns the error with the higher column, or a in a tie. The parse attempt that got further understood
// more of the line, so its error is more useful.
func rightmostError(a, b *Error) *Error {
	if b.Column > a.Column {
		return b
	}
	return a
}

// maxErrors is the most errors reported per file.
const maxErrors = 10

// maxCounted is how many additional errors we count before giving up on a file.
const maxCounted = 100_000

// Errors holds a file's first ten errors in line order, and a count of the rest. [errors.As] finds the first *[Error].
type Errors struct {
	List []*Error // 1 to 10
	More int
}

// Error lists the errors, one per line.
func (e *Errors) Error() string {
	var b strings.Builder
	for i, err := range e.List {
		if i > 0 {
			b.WriteByte('\n')
		}
		b.WriteString(err.Error())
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

// Unwrap returns the errors in List.
func (e *Errors) Unwrap() []error {
	out := make([]error, len(e.List))
	for i, err := range e.List {
		out[i] = err
	}
	return out
}

// isFull reports whether List is full. Further errors are only counted, so they need no message or position.
func (e *Errors) isFull() bool { return len(e.List) == maxErrors }

func (e *Errors) hasStoppedCounting() bool { return e.More == maxCounted }

func (e *Errors) add(err *Error) {
	if len(e.List) < maxErrors {
		e.List = append(e.List, err)
	} else {
		e.More++
	}
}

// errOrNil returns e as an error, or nil if it's empty.
func (e *Errors) errOrNil() error {
	if len(e.List) == 0 {
		return nil
	}
	return e
}

// Nearest returns the candidate that word is most likely a typo for, or "" if none is close. About a third of the
// letters may differ, and "_" counts as "-". Ties go to the earlier candidate.
func Nearest(word string, candidates []string) string {
	word = strings.ReplaceAll(word, "_", "-")
	best, bestDistance := "", max(1, (len(word)+1)/3)+1
	if len(word) > 64 { // too long to be a typo
		return ""
	}
	for _, c := range candidates {
		if max(len(c)-len(word), len(word)-len(c)) >= bestDistance {
			continue
		}
		if distance := words.Distance(word, c); distance < bestDistance && distance < len(c) {
			best, bestDistance = c, distance
		}
	}
	return best
}
