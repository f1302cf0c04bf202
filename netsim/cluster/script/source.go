package script

import (
	"strings"

	"raftarium/netsim/cluster/script/internal/lex"
	"raftarium/netsim/cluster/script/internal/spelling"
)

// An error that is found after parsing has no column. It names a word of the line's standard form instead
// (Error.word), and which occurrence of that word it means (Error.nth). This file finds that word in the source.

// Source is the text of a scenario file.
type Source struct {
	Name string // as errors show it
	Text string
}

// numberedLines yields each line with its number, from 1.
func (s Source) numberedLines(yield func(int, string) bool) {
	n := 0
	for line := range strings.Lines(s.Text) {
		n++
		if !yield(n, line) {
			return
		}
	}
}

// placeInStep sets the position of an error about the step in a line. If the word is missing, it sets no column.
func (s Source) placeInStep(err *Error, line int) {
	err.File, err.Line = s.Name, line
	for n, typed := range s.numberedLines {
		if n != line {
			continue
		}
		text, typedColumn := standardLine(typed)
		words := newScanner(text)
		readStepTime(words) // skips the time and the event number, which may equal an argument of the action
		if column := lex.Locate(text, words.tokens.Offset(), err.word, err.nth); !words.failed() && column != 0 {
			err.Column = typedColumn(column)
		}
		return
	}
}

// placeInHeader sets the position of an error about the configuration: the last line that begins with err.header
// and has the word. A value from a flag has no such line, and gets no position.
func (s Source) placeInHeader(err *Error) {
	if lookup(givenHeaders, err.header) != nil { // logs always come from the file, even if it has only rows
		err.File = s.Name
	}
	for n, typed := range s.numberedLines {
		text, typedColumn := standardLine(typed)
		l := lex.New(text)
		switch l.Next().Lower() {
		case "at": // the header lines have ended
			return
		case err.header:
			if column := lex.Locate(text, l.Offset(), err.word, err.nth); column != 0 {
				err.File = s.Name
				err.Line, err.Column = n, typedColumn(column)
			}
		}
	}
}

// addReading ends an error about the given logs with the remarks on their reading. The logs may be wrong only because
// a heading was taken for a server, and the error calls the servers S1 and S2 whatever their labels are.
func (s Source) addReading(err *Error) {
	if lookup(givenHeaders, err.header) == nil {
		return
	}
	if p, isPicture, _ := asPicture(s.Text); isPicture {
		for _, remark := range p.Remarks {
			err.Want += "\n  " + remark
		}
	}
}

// standardLine returns a line in the spelling that the parser accepts, and a function that converts its columns
// to those of the typed line:
//
//	typed                  text             columns
//	at 1s crash s7         the same         the same
//	S1: 1 2                log s1 1 2       always 1
//	@1s crash server 7     at 1s crash s7   that of "s7", 13, becomes 11
func standardLine(typed string) (text string, typedColumn func(int) int) {
	typed = strings.TrimRight(typed, "\n")
	if !new(parsedLine).isValid(typed, startOfFile) {
		if row, isRow, err := parseRow(typed); isRow && err == nil {
			return logHeader(row), func(int) int { return 1 }
		}
		if form, _ := standard(typed, spelling.InFile); form.Changed() {
			return form.Text(), form.TypedColumn
		}
	}
	return typed, func(column int) int { return column }
}
