package logrows

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"raftarium/raft"
)

// This file splits one line into a label, cells and remarks, and the cells into entries. In "S2
// (crashed): 1, 1, 2", the label is "S2", the remark is "crashed", and the rest are the cells.

// kind is the form of a row's label.
type kind uint8

const (
	unlabelled kind = iota
	numbered        // "S2", "Server 2", "2)"
	lettered        // "(b)", "Node B"
	role            // "leader", "follower 1"
	other           // a name, a title or a heading
)

// row is a line, split into its label and its cells.
type row struct {
	line           int    // its number, from 1
	whole          string // the line without its comment
	typed          string // whole without its outer blanks, for quotations
	text           string // whole in ASCII and lower case, with blanks for its remarks
	name           string // the label
	kind           kind
	number         int      // of a numbered or lettered label
	punctuated     bool     // punctuation ends the label
	cells          string   // the text after the label
	remarks        []string // those that had no effect
	annotations    []annotation
	starred        bool      // a * stands beside an entry
	aboveTableRule bool      // a rule follows it, as below the head of a Markdown table
	term           raft.Term // the current term, if hasTerm is set
	hasTerm        bool
	leader         bool  // the label or a remark says so
	down           bool  // a remark says that the server has crashed
	err            error // in a remark
}

var (
	serverWords = []string{"", "s", "server", "n", "node", "p", "peer", "r", "replica", "log"}
	roleWords   = []string{"leader", "follower", "candidate"}
)

// normalize maps a character to lower case, and the full-width forms, blanks and dashes of documents to
// ASCII. It returns -1 for the marks of Markdown and the byte order mark, so that strings.Map drops them.
func normalize(r rune) rune {
	switch {
	case r >= '！' && r <= '～':
		return unicode.ToLower(r - '！' + '!')
	case r >= '₀' && r <= '₉':
		return r - '₀' + '0'
	case r == '、':
		return ','
	case r == '│':
		return '|'
	case strings.ContainsRune("–—−─∅", r):
		return '-'
	case r == '*' || r == '`' || r == '\ufeff':
		return -1
	case r != '\t' && unicode.IsSpace(r):
		return ' '
	}
	return unicode.ToLower(r)
}

func hasLetter(text string) bool { return strings.ContainsFunc(text, unicode.IsLetter) }

func number(text string) (int, bool) {
	n, err := strconv.ParseUint(text, 10, 30)
	return int(n), err == nil
}

// csvCell matches a cell of a CSV file, with or without quotes. It excludes a quoted cell with a border in
// it, such as "1,2", which would read as several cells without its quotes.
const csvCell = `(?: *"[^"` + cellBorders + `]*" *|[^"` + cellBorders + `]*)`

// csvRow matches a row of at least two such cells.
var csvRow = regexp.MustCompile("^\ufeff?" + csvCell + "(?:[" + cellBorders + "]" + csvCell + ")+$")

// withoutQuotes removes the quotes that some programs put around the cells of a CSV file.
func withoutQuotes(line string) string {
	if strings.Contains(line, `"`) && csvRow.MatchString(line) {
		return strings.ReplaceAll(line, `"`, "")
	}
	return line
}

// newRow splits a line into its label, its cells and its remarks.
func newRow(line string) row {
	line, _, _ = strings.Cut(strings.TrimRight(line, "\r\n"), "#")
	line = withoutQuotes(line)
	r := row{whole: line, typed: strings.TrimSpace(line)}
	var remarks []remark
	r.text, remarks = cutRemarks(bracketTerm(strings.Map(normalize, line)))

	// Find the end of the label.
	text := strings.TrimPrefix(strings.Trim(r.text, " "), "|")
	label, rest := "", text
	text = strings.TrimLeft(text, " \t")
	border := strings.IndexAny(text, "|\t[")
	first, after, _ := strings.Cut(strings.ReplaceAll(text, "\t", " "), " ")
	beforeTerm, afterTerm, hasTerm := r.cutTerm(spellTerm(text))
	splitAt := func(before, after string) {
		label, rest = before, after
		r.punctuated = true
	}
	switch colon := strings.IndexAny(text, ":="); {
	case hasTerm: // "leader for term 8  1 1"
		splitAt(beforeTerm, afterTerm)
	case colon > 0: // "S1: 1 1"
		splitAt(text[:colon], text[colon+1:])
	case (strings.HasSuffix(first, ")") || strings.HasSuffix(first, ".")) && !strings.ContainsAny(first, ",;") && !strings.Contains(after, "("): // "(a) 1 1"
		splitAt(first, text[len(first):])
	case strings.IndexFunc(text, unicode.IsLetter) != 0: // "1 1" has no label
	case border > 0 && len(strings.Fields(text[:border])) <= 2: // "S1 | 1 | 1"
		splitAt(text[:border], text[border:])
	default: // "S1 1 1", or "server 1 1 1", whose label has two words
		label = text[:strings.IndexAny(text+" ", " ,;")]
		if next := strings.Fields(after); len(next) > 0 && len(label) > 1 && slices.Contains(serverWords, label) {
			label = text[:len(label)+strings.Index(text[len(label):], next[0])+len(strings.TrimRight(next[0], ",;"))]
		}
		rest = text[len(label):]
	}

	r.cells = rest
	if label != "" {
		if rest = strings.TrimLeft(rest, " "); rest != "" && strings.Contains(",;|\t", rest[:1]) {
			r.cells = rest[1:]
		}
		r.name = strings.Join(strings.Fields(label), " ")
		r.kind, r.number = kindOf(r.name)
		r.leader = isLeaderLabel(r.name)
	}
	r.starred = r.hasStarredEntry()
	r.dropFullStop()
	for _, m := range remarks {
		before := len(r.remarks)
		r.readRemark(m.text)
		if len(r.remarks) > before {
			r.annotate(m)
		}
	}
	if hasSubscript(line) {
		r.err = errors.New("a number with a subscript can be a term or an index: write only the terms, like `S1: 1 1 2`")
	}
	return r
}

// hasStarredEntry reports whether a * touches a digit of the cells. One in the label is Markdown.
func (r *row) hasStarredEntry() bool {
	labelWidth := len([]rune(strings.TrimRight(r.text, " "))) - len([]rune(r.cells))
	for i, c := range r.whole {
		if c != '*' {
			if normalize(c) >= 0 {
				labelWidth--
			}
			continue
		}
		if labelWidth < 0 && hasDigit(r.whole[max(i-1, 0):min(i+2, len(r.whole))]) {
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

// hasSubscript reports whether a digit has a subscript.
func hasSubscript(line string) bool {
	var before rune
	for _, r := range line {
		if before >= '0' && before <= '9' && r >= '₀' && r <= '₉' {
			return true
		}
		before = r
	}
	return false
}

// bracketTerm makes a remark of a current term that follows the entries.
func bracketTerm(text string) string {
	if at := strings.Index(text, " current"); at > 0 && hasAny(text[:at], ":") && !hasAny(text, "(", "|") && hasAny(text[at:], "term") {
		return text[:at] + "(" + text[at+1:] + ")"
	}
	return text
}

// remark is the text in a pair of parentheses.
type remark struct {
	text   string
	offset int // in the line without remarks, in bytes
}

// cutRemarks replaces words in parentheses, such as "(leader)", with blanks. A first word is a label.
func cutRemarks(text string) (without string, remarks []remark) {
	var kept strings.Builder
	for {
		before, rest, _ := strings.Cut(text, "(")
		inside, after, closed := strings.Cut(rest, ")")
		if !closed {
			return kept.String() + text, remarks
		}
		kept.WriteString(before)
		isLabel := strings.Trim(kept.String(), " \t|") == "" && !strings.Contains(inside, " ")
		startsWithLetter := strings.IndexFunc(inside, unicode.IsLetter) == 0
		text = after
		if startsWithLetter && !isLabel {
			remarks = append(remarks, remark{inside, kept.Len()})
			kept.WriteString(strings.Repeat(" ", len([]rune(inside))+2))
		} else {
			kept.WriteString("(" + inside + ")")
		}
	}
}

func isSeparator(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune(",;|[](){}", r) }

func (r *row) words() []string { return strings.FieldsFunc(r.cells, isSeparator) }

// countsUp reports whether words count from 1.
func countsUp(words []string) bool {
	for i, word := range words {
		if word != strconv.Itoa(i+1) {
			return false
		}
	}
	return len(words) > 0
}

// numeric reports whether the cells have no letters, and at least the given number of numbers.
func (r *row) numeric(least int) bool {
	return len(tokens(r.cells)) >= least && !hasLetter(r.cells)
}

// hasPairs reports whether the cells are several groups in parentheses.
func (r *row) hasPairs() bool { return strings.Count(r.cells, "(") > 1 }

// ErrHole is the error for an empty cell before an entry.
var ErrHole = errors.New("a log has no holes (Log Matching, §5.3)")

// entries returns the word of each entry. With pairs, parentheses hold an index and a term.
func (r *row) entries(pairs bool) ([]string, error) {
	if r.err != nil {
		return nil, r.err
	}
	words := r.words()
	if groups := strings.Count(r.cells, "("); pairs && groups > 0 {
		var columns [2][]string
		for i, word := range words {
			columns[i%2] = append(columns[i%2], word)
		}
		allArePairs := !slices.ContainsFunc(strings.Split(r.cells, "(")[1:], func(g string) bool { return len(strings.FieldsFunc(g, isSeparator)) != 2 })
		for i, indexes := range columns {
			if allArePairs && len(words) == 2*groups && countsUp(indexes) {
				return columns[1-i], nil
			}
		}
		return nil, errors.New("pairs need indexes that count from 1, like `(1,1) (2,1) (3,2)`")
	} else if groups == 1 && len(words) == 2 && slices.Contains(words, "1") {
		return nil, errors.New("this can be two terms, or an index and a term: write only the terms, like `1 1`")
	} else if _, inside, ok := strings.Cut(r.cells, "("); ok && len(words) > len(strings.FieldsFunc(strings.Split(inside, ")")[0], isSeparator)) {
		return nil, errors.New("a number in brackets may be no entry: remove it, or write a current term " + termExample)
	}

	// Split the text at the borders of cells and not at blanks, so that an empty cell remains visible.
	borders := ",;|"
	if !strings.ContainsAny(r.cells, borders) {
		borders = "\t"
	}
	text := r.cells
	if log := strings.TrimSpace(text); borders == "\t" && strings.Contains(log, " ") && !strings.Contains(log, "\t") {
		text = log // blanks separate the terms, so the tabs before them only align the row
	}
	cells := strings.Map(func(c rune) rune {
		if strings.ContainsRune(borders, c) {
			return ','
		}
		return c
	}, text)
	words = nil
	filledCells := 0
	for cell := range strings.SplitSeq(cells, ",") {
		cellWords := strings.FieldsFunc(cell, isSeparator)
		if len(cellWords) == 0 {
			cellWords = []string{"-"}
		} else if hasDigit(cell) {
			filledCells++
		}
		words = append(words, cellWords...)
	}

	// Empty cells after the last entry only fill the table. An earlier one would be a hole in the log.
	isEmptyCell := func(word string) bool { return strings.Trim(word, "-_") == "" || word == "empty" }
	for len(words) > 0 && isEmptyCell(words[len(words)-1]) {
		words = words[:len(words)-1]
	}
	if i := slices.IndexFunc(words, isEmptyCell); i >= 0 {
		return nil, fmt.Errorf("index %d is empty, but %w", i+1, ErrHole)
	}
	if filledCells > 1 && len(words) > filledCells && borders != "\t" && !slices.ContainsFunc(words, hasLetter) {
		return nil, errors.New("a cell with several terms seems to be the log, and the others seem to be no entries: write only the terms, like `S1: 1 1 2`")
	}
	return words, nil
}

// terms converts the words of a log.
func terms(words []string) (log []raft.Term, err error) {
	if len(words) > MaxEntries {
		return nil, fmt.Errorf("a given log has at most %d entries", MaxEntries)
	}
	for _, word := range words {
		n, ok := number(word)
		if !ok || n < 1 || n > MaxTerm {
			return nil, fmt.Errorf("%.20q is no term: terms are numbers from 1 to %d, like `S1: 1 1 2`", word, MaxTerm)
		}
		log = append(log, raft.Term(n))
	}
	return log, nil
}
