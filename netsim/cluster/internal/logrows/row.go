package logrows

import (
	"errors"
	"fmt"
	"regexp"
	"strings"

	"raftarium/raft"
)

// This file splits one line into a label, cells and remarks.

// row is a line, split into its label and its cells.
type row struct {
	line int // its number, from 1

	// The forms of the line, with their values for " S2 (down): 1, 2 # note".
	whole string // without its comment:                   " S2 (down): 1, 2 "
	typed string // trimmed, for quotations:               "S2 (down): 1, 2"
	text  string // normalized, with blanks for remarks:   " s2       : 1, 2 "
	name  string // the label in text:                     "s2"
	cells string // the rest of text, without last blanks: " 1, 2"

	// The form of the label.
	kind       kind
	number     int  // of the server, from 1, if kind is numbered or lettered
	punctuated bool // a colon, a border or a stated term ends the label, so its end is no guess

	serverState // from the label and the remarks

	// Text that has no effect on the logs.
	remarks     []string
	annotations []annotation // the remarks that follow an entry
	starred     bool         // a * stands beside an entry

	aboveTableRule bool  // a rule follows the line, as below the head of a Markdown table
	err            error // the last mistake; it counts only if the line turns out to be a log
}

// serverState has the facts that a text states about a server, apart from its log.
type serverState struct {
	term         raft.Term // the current term, if hasTerm is set
	hasTerm      bool
	leader, down bool
}

// newRow accepts any line, because it may be a title or a question. It stores a mistake in err.
func newRow(line string) row {
	line, _, _ = strings.Cut(strings.TrimRight(line, "\r\n"), "#")
	line = withoutQuotes(line)
	text, remarks := cutRemarks(bracketTerm(strings.Map(normalize, line)))
	label, rest := cutLabel(text)

	r := row{whole: line, typed: strings.TrimSpace(line), text: text, cells: rest, punctuated: label.punctuated}
	if label.term != "" {
		r.setTerm(label.term)
	}
	if label.text != "" {
		r.cells = withoutFirstBorder(rest)
		r.name = strings.Join(strings.Fields(label.text), " ")
		r.kind, r.number = kindOf(r.name)
		r.leader = isLeaderLabel(r.name)
	}

	r.starred = r.hasStarredEntry()
	r.dropFullStop()
	for _, m := range remarks {
		r.readRemark(m)
	}
	if subscript.MatchString(line) {
		r.err = errors.New("a number with a subscript can be a term or an index: write only the terms, like `S1: 1 1 2`")
	}
	return r
}

var subscript = regexp.MustCompile(`[0-9][₀-₉]`)

// withoutFirstBorder removes the border between a label and the first cell: " | 1 | 2" becomes " 1 | 2".
func withoutFirstBorder(cells string) string {
	trimmed := strings.TrimLeft(cells, " ")
	if strings.IndexAny(trimmed, tableBorders) == 0 {
		return trimmed[1:]
	}
	return cells
}

// setTerm records the current term of the row's server.
func (r *row) setTerm(text string) {
	n, ok := number(text)
	if !ok || n > MaxTerm || r.hasTerm {
		r.err = fmt.Errorf("a server has one current term, up to %d, %s", MaxTerm, termExample)
	}
	r.term = raft.Term(n)
	r.hasTerm = true
}

// hasStarredEntry reports whether a * touches a digit of the cells, as in "S1: 1 2*". In "**S1**: 1 2",
// the stars are Markdown. It searches r.whole, because normalize drops all stars.
func (r *row) hasStarredEntry() bool {
	labelWidth := width(strings.TrimRight(r.text, " ")) - width(r.cells)
	column := 0 // the position of c in r.text
	for i, c := range r.whole {
		if normalize(c) != dropped {
			column++
		}
		neighbours := r.whole[max(i-1, 0):min(i+2, len(r.whole))]
		if c == '*' && column > labelWidth && hasDigit(neighbours) {
			return true
		}
	}
	return false
}

// dropFullStop removes the full stop after a log, as in "S1: 1, 1, 2.". Several dots stand for entries.
func (r *row) dropFullStop() {
	cells, hasStop := strings.CutSuffix(r.cells, ".")
	isTitle := r.kind == other && !r.punctuated
	if !hasStop || isTitle || hasLetter(cells) || strings.HasSuffix(strings.TrimSpace(cells), ".") {
		return
	}
	r.cells = cells
	stop := strings.LastIndex(r.text, ".")
	r.text = r.text[:stop] + " " + r.text[stop+1:]
}

// words returns the words of the cells.
func (r *row) words() []string { return splitWords(r.cells) }

// numeric reports whether the cells have no letters, and at least the given number of numbers.
func (r *row) numeric(least int) bool {
	return len(tokens(r.cells)) >= least && !hasLetter(r.cells)
}

func (r *row) fail(format string, args ...any) error {
	return &Error{r.line, fmt.Errorf(format, args...)}
}

// hasServerNumber reports whether the label is like "S2", with a possible number.
func (r *row) hasServerNumber() bool {
	return r.kind == numbered && r.number >= 1 && r.number <= raft.MaxServers
}
