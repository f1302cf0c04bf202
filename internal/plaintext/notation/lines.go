// Package notation is the first of the two steps that read logs and histories. [Lines] takes out the comments, and
// [Split] turns the lines into rows of cells. The readers then parse each cell by its place in the row.
//
// A line is notation, a comment, or [Unread]. A [Refusal] lists the unread lines, and never guesses what they mean.
// docs/reference/notation.md states the rules for users.
package notation

import (
	"regexp"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// Line is a line of a text.
type Line struct {
	Number  int    // from 1
	Typed   string // the whole line
	Text    string // the part before the comment, with its indentation
	Comment string // the part after the comment's mark
}

// csvSeparators may separate the cells of a saved or copied spreadsheet.
const csvSeparators = ",;\t"

var (
	codeFence = regexp.MustCompile("^\\s*(```+|~~~+) *[\\w-]*\\s*$")
	// hashCorner matches a # that fills the first cell, between bars or quotes. It's an empty cell, not a comment.
	hashCorner = regexp.MustCompile(`^(\s*[|│"][ *]*)#([ *]*[|│"])`)
)

// Normalize returns text in Unicode's composed form (NFC), and without invisible characters.
func Normalize(text string) string { return norm.NFC.String(strings.Map(dropInvisible, text)) }

// Lines normalizes decoded text and splits it into lines. A code fence counts as a comment.
func Lines(text string) []Line {
	text = Normalize(text)
	commentMarks := "#"
	if beginsTabular.MatchString(text) {
		commentMarks = "#%"
	}

	var lines []Line
	for typed := range strings.Lines(text) {
		line := Line{Number: len(lines) + 1, Typed: strings.TrimRight(typed, "\r\n")}
		if !codeFence.MatchString(line.Typed) {
			line.Text, line.Comment = cutComment(hashCorner.ReplaceAllString(line.Typed, "$1 $2"), commentMarks)
		}
		lines = append(lines, line)
	}
	return lines
}

func dropInvisible(r rune) rune {
	switch r {
	case '\ufeff', '\u200b', '\u200e', '\u200f', '\u2060':
		return -1
	}
	return r
}

// cutComment splits a line at the first of the marks that begins a comment. A mark in quotes or after a backslash
// doesn't, and neither does a # within a word, as in the value C#.
func cutComment(line, marks string) (text, comment string) {
	if quoted, ok := strings.CutPrefix(strings.TrimSpace(line), `"#`); ok { // a spreadsheet quotes a comment with commas
		return "", quoted
	}

	var previous rune
	inQuotes := false
	for i, r := range line {
		inWord := r == '#' && unicode.In(previous, unicode.L, unicode.M, unicode.N)
		switch {
		case isQuote(r) && previous != '\\':
			inQuotes = !inQuotes
		case inQuotes, inWord, previous == '\\', !strings.ContainsRune(marks, r):
		case isPadding(line[:i]):
			return "", line[i+1:]
		default:
			return line[:i], line[i+1:]
		}
		if previous == '\\' && r == '\\' { // the end of a row in LaTeX escapes nothing
			r = ' '
		}
		previous = r
	}
	return line, ""
}

func isQuote(r rune) bool { return strings.ContainsRune(`"“”„`, r) }

func isPadding(text string) bool { return trimPadding(text) == "" }

func trimPadding(text string) string {
	return strings.TrimRightFunc(text, func(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune(csvSeparators, r) })
}

// IsComment reports whether the line has only a comment.
func (l Line) IsComment() bool { return l.Text == "" && l.Typed != "" }

// Bare returns the text of a line that isn't a row, such as a premise, without the quotes and the empty cells that a
// spreadsheet adds to it.
func (l Line) Bare() string {
	text := strings.TrimSpace(trimPadding(l.Text))
	if strings.HasPrefix(text, `"`) {
		if cells, _, err := splitCSV(text, Commas); err == nil && len(cells) == 1 {
			return cells[0]
		}
	}
	return text
}

// numberedTitle matches one word and a number, perhaps with marks: "Aufgabe 5 (6 Punkte)". Only a script without spaces
// may join the two, because "Wx1" is an operation.
var numberedTitle = regexp.MustCompile(`^(?:([\pL\pM]{2,})\.?\pZ+|(\p{Han}+))\d+(\.\d+)*[.:]?(\s*[(\[（]\d+([.,]\d+)?\s*[\pL\pM]*\.?[)\]）])?[.:]?$`)

// TitleWord returns the word of a line like "Question 3", or "" for a line of another form.
func (l Line) TitleWord() string {
	match := numberedTitle.FindStringSubmatch(strings.ReplaceAll(l.Bare(), "**", ""))
	if match == nil {
		return ""
	}
	return match[1] + match[2]
}

// FirstStatement returns the index of the first line that has more than a comment or empty cells, or -1.
func FirstStatement(lines []Line) int {
	for i, line := range lines {
		if !isPadding(line.Text) {
			return i
		}
	}
	return -1
}

// Uncommented returns text without its comments, apart from those for which keeps returns true.
func Uncommented(text string, keeps func(comment string) bool) string {
	var b strings.Builder
	for _, line := range Lines(text) {
		switch {
		case line.Comment == "" || keeps(line.Comment):
			b.WriteString(line.Typed + "\n")
		case !line.IsComment():
			b.WriteString(strings.TrimRight(line.Text, " ") + "\n")
		}
	}
	return b.String()
}
