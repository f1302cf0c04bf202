package script

import (
	"strings"

	"raftarium/netsim/cluster/script/internal/lex"
	"raftarium/netsim/cluster/script/internal/spelling"
)

// Errors found after parsing have no column. Instead they name a word in the line's standard form (Error.word), and
// which occurrence is meant (Error.nth). This file locates that word in the source.

// Source is the text of a scenario file.
type Source struct {
	Name string // file name for error messages
	Text string

	withProse string // the text with the lines around its code blocks, if Text lacks them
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

// locateInStep sets err's position within the step on the given line. The column is left unset if the word isn't found.
func (s Source) locateInStep(err *Error, line int) {
	err.File, err.Line = s.Name, line
	for n, typed := range s.numberedLines {
		if n != line {
			continue
		}
		text, typedColumn := standardLine(typed)
		words := newScanner(text)
		readStepTime(words) // skip the time and event number, which could be mistaken for an argument
		if column := lex.Locate(text, words.tokens.Offset(), err.word, err.nth); !words.failed() && column != 0 {
			err.Column = typedColumn(column)
		}
		return
	}
}

// locateInHeader points a configuration error at the last line that starts with err.header and contains err.word. A
// value set by a flag has no such line, and so gets no position.
func (s Source) locateInHeader(err *Error) {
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

// appendRowRemarks extends an error about the initial logs with notes on how they were interpreted. The logs might only
// be wrong because a heading was mistaken for a server, and the error says S1 and S2 regardless of the user's labels.
func (s Source) appendRowRemarks(err *Error) {
	if lookup(givenHeaders, err.header) == nil {
		return
	}
	if p, rowsOnly, _ := parseRowsOnly(s.Text); rowsOnly {
		for _, remark := range p.remarks() {
			err.Want += "\n  " + remark
		}
	}
}

// standardLine returns a line's standard form, and a function that maps its columns back to the typed line:
//
//	typed                  text             columns
//	at 1s crash s7         unchanged        unchanged
//	S1: 1 2                log s1 1 2       always 1
//	@1s crash server 7     at 1s crash s7   13 (for "s7") maps to 11
func standardLine(typed string) (text string, typedColumn func(int) int) {
	typed = strings.TrimRight(typed, "\n")
	if !new(parsedLine).isValid(typed, startOfFile) {
		if row, isRow, err := parseRow(typed); isRow && err == nil {
			return logHeader(row), func(int) int { return 1 }
		}
		if form, _ := standardForm(typed, spelling.InFile); form.Changed() {
			return form.Text(), form.TypedColumn
		}
	}
	return typed, func(column int) int { return column }
}
