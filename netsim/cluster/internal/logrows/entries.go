package logrows

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"raftarium/internal/plaintext/notation"
	"raftarium/raft"
)

// form is the shape of an entry's numbers.
type form uint8

const (
	single form = iota // "2"
	dotted             // "2.1"
	paired             // "(1,2)"
)

// entry is a log entry as it's written.
type entry struct {
	text        string
	form        form
	left, right int // right is 0 in the form single
	command     string
	isDetached  bool // a space precedes the command

	// The entry's place in a plain line, in characters. Both are 0 in a cell.
	column, spacesBefore int
}

const (
	wantTerm = "a term, like 2"
	marks    = "an entry with a mark for a commit, or a plain one: remove the mark, and state any commit in a line like `committed 2`"
)

// ErrHole is the error for an empty cell before an entry.
var ErrHole = errors.New("a log can't have gaps (Log Matching, §5.3)")

// piece is an entry's text, or "" for an empty cell.
type piece struct {
	text                 string
	column, spacesBefore int
}

// splitLog splits a log at spaces, commas, semicolons and bars, and removes the brackets around a list. column is the
// position of text in its line.
func splitLog(text string, column int) (pieces []piece, isList bool) {
	trimmed := strings.TrimSpace(text)
	isOneGroup := notation.IndexOutside(trimmed, func(rune) bool { return true }) < 0 && !strings.Contains(trimmed, "][")
	isList = isOneGroup && strings.HasPrefix(trimmed, "[") && strings.HasSuffix(trimmed, "]")
	if isList {
		text = trimmed[1 : len(trimmed)-1]
	}

	isSeparator := func(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune(",;|", r) }
	for {
		start := strings.IndexFunc(text, func(r rune) bool { return !isSeparator(r) })
		if start < 0 {
			return pieces, isList
		}
		gap := text[:start]
		length := notation.IndexOutside(text[start:], isSeparator)
		if length < 0 {
			length = len(text) - start
		}

		cellEnds := strings.Count(gap, ",") + strings.Count(gap, ";") + strings.Count(gap, "|")
		if cellEnds > 1 || (len(pieces) > 0 && strings.Contains(gap, "\t\t")) {
			pieces = append(pieces, piece{})
		}
		p := piece{text: text[start : start+length], column: column + utf8.RuneCountInString(gap)}
		if !isList && strings.Trim(gap, " ") == "" {
			p.spacesBefore = len(gap)
		}
		pieces = append(pieces, p)
		column = p.column + utf8.RuneCountInString(p.text)
		text = text[start+length:]
	}
}

func isEmptyPiece(text string) bool {
	return strings.Trim(text, "-") == "" || oneOf(text, "empty (empty)")
}

// parseEntries parses a log. Empty pieces at its end are padding.
func parseEntries(pieces []piece) (entries []entry, err error) {
	for len(pieces) > 0 && isEmptyPiece(pieces[len(pieces)-1].text) {
		pieces = pieces[:len(pieces)-1]
	}

	hole := 0 // the first empty index
	for _, p := range pieces {
		last := len(entries) - 1
		command, isCommand := cutBrackets(p.text)
		if isCommand && last >= 0 && entries[last].command == "" && hasLetter(command) && !startsWithDigit(command) {
			entries[last].command = command
			entries[last].isDetached = true
			continue
		}
		if isEmptyPiece(p.text) {
			if hole == 0 {
				hole = len(entries) + 1
			}
			continue
		}

		e, err := parseEntry(p)
		switch {
		case err != nil:
			return nil, err
		case hole > 0:
			return nil, fmt.Errorf("index %d is empty, but %w", hole, ErrHole)
		case len(entries) == MaxEntries:
			return nil, notation.Expected(p.text, fmt.Sprintf("the end of the row, because a log can have at most %d entries", MaxEntries))
		}
		entries = append(entries, e)
	}
	return entries, checkCommands(entries)
}

func startsWithDigit(text string) bool { return strings.IndexAny(text, digits) == 0 }

// cutBrackets returns the text within a pair of parentheses that enclose all of it.
func cutBrackets(text string) (inside string, ok bool) {
	depth := 0
	for i, r := range text {
		if r == '(' {
			depth++
		} else if r == ')' {
			depth--
		}
		if depth == 0 && i < len(text)-1 {
			return "", false
		}
	}
	if depth != 0 || len(text) < len("()") {
		return "", false
	}
	return strings.TrimSpace(text[1 : len(text)-1]), true
}

// entryPattern captures a term, the two parts of a dotted entry or of a pair, and the rest.
var entryPattern = regexp.MustCompile(`^(?:(\d+)(?:\.(\d+))?|\( *(\d+) *, *(\d+) *\))(.*)$`)

func parseEntry(p piece) (entry, error) {
	hasMarks := strings.ContainsAny(p.text, "*[]") && strings.ContainsAny(p.text, digits)
	if hasMarks && strings.Trim(p.text, digits+"*^[], ") == "" {
		return entry{}, notation.TwoReadings(p.text, marks)
	}
	m := entryPattern.FindStringSubmatch(p.text)
	if m == nil {
		return entry{}, notation.Expected(p.text, wantTerm)
	}
	command, hasCommand := cutBrackets(m[5])
	if m[5] != "" && !hasCommand {
		return entry{}, notation.Expected(p.text, wantTerm+", or a term with its command, like 2(x=1)")
	}

	e := entry{text: p.text, command: command, column: p.column, spacesBefore: p.spacesBefore}
	numbers := []string{m[1]}
	if m[2] != "" {
		e.form = dotted
		numbers = m[1:3]
	} else if m[3] != "" {
		e.form = paired
		numbers = m[3:5]
	}
	for i, text := range numbers {
		n, ok := parseNumber(text)
		if !ok || n < 1 || n > MaxTerm {
			return entry{}, notation.Expected(p.text, fmt.Sprintf("a term from 1 to %d", MaxTerm))
		}
		if i == 0 {
			e.left = n
		} else {
			e.right = n
		}
	}
	return e, nil
}

// spelling is one meaning of the numbers in an entry.
type spelling struct {
	name string
	form form
	// term returns log[i]'s term, and whether its other number matches its position. That number must be implied, or
	// dropping it could hide a difference between two entries with the same index and term.
	term func(log []entry, i int) (term int, fits bool)
}

func termFirst(log []entry, i int) (int, bool)  { return log[i].left, log[i].right == i+1 }
func indexFirst(log []entry, i int) (int, bool) { return log[i].right, log[i].left == i+1 }

var spellings = []spelling{
	{"TERM", single, func(log []entry, i int) (int, bool) { return log[i].left, true }},
	{"TERM.NUMBER", dotted, func(log []entry, i int) (int, bool) {
		firstOfTerm := slices.IndexFunc(log, func(e entry) bool { return e.left == log[i].left })
		return log[i].left, log[i].right == i-firstOfTerm+1
	}},
	{"TERM.INDEX", dotted, termFirst},
	{"INDEX.TERM", dotted, indexFirst},
	{"(INDEX,TERM)", paired, indexFirst},
	{"(TERM,INDEX)", paired, termFirst},
}

// read returns a log's terms, or an error for the first entry that doesn't fit the spelling.
func (s spelling) read(log []entry) (terms []raft.Term, err error) {
	for i, e := range log {
		term, fits := s.term(log, i)
		if e.form != s.form || !fits {
			return nil, notation.Expected(e.text, fmt.Sprintf("entry %d as %s, like the others", i+1, s.name))
		}
		terms = append(terms, raft.Term(term))
	}
	return terms, nil
}
