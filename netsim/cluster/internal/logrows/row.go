package logrows

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// row is a line, split into a label, cells and remarks. Only newRow writes its texts.
type row struct {
	line int // its number, from 1

	// The forms of the line, with their values for " S2 (down): 1, 2 # note".
	whole string // without its comment:                 " S2 (down): 1, 2 "
	typed string // trimmed, for quotations:             "S2 (down): 1, 2"
	text  string // normalized, with blanks for remarks: " s2       : 1, 2 "
	cells string // the part of text after the label:               " 1, 2"

	serverFacts           // from the label and the remarks
	punctuated       bool // a colon, a border or a stated term ends the label, so its end is no guess
	aboveTableRule   bool // a rule follows the line, as below the head of a Markdown table
	belowHashHeading bool // an earlier line, such as "# 1 2 3", is both a comment and a heading

	// Text that has no effect on the logs.
	remarks     []string
	annotations []annotation // the remarks that follow an entry
	starred     bool         // a * stands beside an entry
}

// newRow accepts any line, because it may be a title or a question. It stores a mistake in err.
func newRow(line string) row {
	line = hashCorner.ReplaceAllString(line, "$1 $2")
	line, _, _ = strings.Cut(strings.TrimRight(line, "\r\n"), "#")
	line = withoutQuotes(line)
	text, remarks := cutRemarks(bracketTerm(strings.Map(normalize, line)))
	label, cells := cutLabel(text)
	if label.text != "" {
		cells = withoutFirstBorder(cells)
	}
	// The cells end the text, but may be longer than it: cutLabel spells out each "leader t3".
	cellsStart := max(len(strings.TrimRight(text, " "))-len(cells), 0)

	r := row{whole: line, typed: strings.TrimSpace(line), text: text, cells: cells, punctuated: label.punctuated}
	r.starred = hasStarredEntry(line, width(text[:cellsStart]))
	r.readLabel(label)
	if isTitle := r.kind == other && !r.punctuated; !isTitle && endsWithFullStop(cells) {
		stop := strings.LastIndex(text, ".")
		r.text = text[:stop] + " " + text[stop+1:]
		r.cells = strings.TrimSuffix(cells, ".")
	}

	for _, m := range remarks {
		ignored := r.readRemark(m.text)
		r.remarks = append(r.remarks, ignored...)
		followsEntry := m.offset > cellsStart && hasDigit(text[cellsStart:m.offset])
		if ignored != nil && followsEntry {
			r.annotations = append(r.annotations, newAnnotation(text[:m.offset], m.text, text[m.offset:], r.hasPairs()))
		}
	}
	if subscript.MatchString(line) {
		r.err = errors.New("a number with a subscript can be a term or an index: write only the terms, like `S1: 1 1 2`")
	}
	return r
}

// hashCorner matches a # that fills the first cell, between bars or quotes. It counts as an empty cell, not a comment.
var hashCorner = regexp.MustCompile(`^(\x{feff}?\s*[|│"][ *]*)#([ *]*[|│"])`)

var subscript = regexp.MustCompile(`[0-9][₀-₉]`)

// remark is the text in a pair of parentheses.
type remark struct {
	text   string
	offset int // in the line without remarks, in bytes
}

// cutRemarks replaces each remark with as many blanks, so that the columns stay aligned. In
// "(a) 1 (2) (down)", only "(down)" is a remark: "(a)" is the label, and "(2)" begins with no letter.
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
			kept.WriteString(strings.Repeat(" ", width(inside)+len("()")))
		} else {
			kept.WriteString("(" + inside + ")")
		}
	}
}

// bracketTerm makes a remark of a current term that follows the entries: "s1: 1 1 current term 3" becomes
// "s1: 1 1(current term 3)".
func bracketTerm(text string) string {
	log, rest, _ := strings.Cut(text, " current")
	if strings.Contains(log, ":") && strings.Contains("current"+rest, "term") && !hasAny(text, "(", "|") {
		return log + "(current" + rest + ")"
	}
	return text
}

// withoutFirstBorder removes the border between a label and the first cell: " | 1 | 2" becomes " 1 | 2".
func withoutFirstBorder(cells string) string {
	trimmed := strings.TrimLeft(cells, " ")
	if strings.IndexAny(trimmed, tableBorders) == 0 {
		return trimmed[1:]
	}
	return cells
}

// endsWithFullStop reports whether cells are like "1, 1, 2.". Several dots stand for entries.
func endsWithFullStop(cells string) bool {
	log, hasDot := strings.CutSuffix(cells, ".")
	return hasDot && !hasLetter(log) && !strings.HasSuffix(strings.TrimSpace(log), ".")
}

// words returns the words of the cells.
func (r *row) words() []string { return splitWords(r.cells) }

// isNumeric reports whether the cells have numbers, and no letters.
func (r *row) isNumeric() bool { return len(tokens(r.cells)) > 0 && !hasLetter(r.cells) }

func (r *row) isListOfNumbers() bool { return r.isNumeric() && len(tokens(r.cells)) > 1 }

// saysEmpty reports whether a row marks its log as empty, unlike one that merely has nothing after its label.
func (r *row) saysEmpty() bool {
	return oneOf(strings.Trim(r.cells, " "+tableBorders), "- [] empty") || slices.Contains(r.remarks, "(empty)")
}

// isShortRow reports whether a row is like "F2 1" or "F2:".
func (r *row) isShortRow() bool {
	return shortRole.MatchString(r.name) && !hasLetter(r.cells) && (r.punctuated || r.cells != "")
}

// suggestsServer reports whether the label seems to name one server, as "s1", "old leader" and "host b" do.
// An arbitrary name such as "alice" could be anything.
func (r *row) suggestsServer() bool {
	if r.kind != other {
		return r.kind != unlabelled
	}
	return describesServer(r.name) || hasDigit(r.name)
}

func (r *row) fail(format string, args ...any) error {
	return &Error{r.line, fmt.Errorf(format, args...)}
}

// hasPairs reports whether the cells are several groups in parentheses.
func (r *row) hasPairs() bool { return strings.Count(r.cells, "(") > 1 }

// entries returns the word of each entry. pairs says that some row of the picture has pairs of index and
// term, so that "(1,2)" is such a pair too.
func (r *row) entries(pairs bool) ([]string, error) {
	if r.err != nil {
		return nil, r.err
	}
	if strings.Contains(r.cells, "(") {
		if pairs {
			return termsOfPairs(r.cells)
		}
		if err := checkParentheses(r.cells); err != nil {
			return nil, err
		}
	}
	return entriesOfCells(r.cells)
}

// isListOfServers reports whether a row is like "S1 S2 S3".
func (r *row) isListOfServers() bool {
	words := r.words()
	return r.kind == numbered && len(words) > 0 && highestServer(words[0]) > 0 && !strings.Contains(r.text, ":")
}

// titleWords mark a line with a number as a part of an exam's text.
const titleWords = "question questions exercise problem task figure table example exam quiz points marks answer"

// isTitle reports whether a row is like "Raft logs", "Question 3" or "Points: 5".
func (r *row) isTitle() bool {
	hasTitleWord := anyOneOf(tokens(r.name), titleWords) || hasAny(r.name, "commit", "question")
	hasEntries := r.isNumeric() || r.saysEmpty()

	mayBeLog := r.punctuated && hasEntries && !hasTitleWord   // "Others: 1"
	mayBeHeading := len(r.words()) > 1 && !hasLetter(r.cells) // "index 1 2"
	return r.kind == other && !mayBeLog && !r.isShortRow() && !mayBeHeading
}

// isProse reports whether a row is like "Which server can win?". Its first word counts as a label.
func (r *row) isProse() bool {
	const minWords = 3 // after the label
	textWords := slices.DeleteFunc(r.words(), func(w string) bool { return !hasLetter(w) })
	hasServerLabel := r.kind == numbered && r.punctuated
	return len(textWords) >= minWords && hasLetter(r.words()[0]) && !hasServerLabel
}

// belongsToPicture reports whether a row without the number of a server is a log or a heading.
func (r *row) belongsToPicture() bool {
	inTable := hasAny(r.name, "index", "|") || strings.HasPrefix(r.typed, "|") // "index 1 2", "| Alice | 1 |"
	listsServers := highestServer(r.name) > 0                                  // "S4 and S5: 1"
	hasLabel := r.kind == role || r.kind == lettered || (r.kind == other && (inTable || listsServers))
	hasTerms := r.isListOfNumbers() || (r.isNumeric() && r.punctuated) // "leader 1 1" or "leader: 1", but not "leader 1"
	return hasLabel && hasTerms
}

// typedName returns the label with the user's capitals. It quotes one that is long or has odd characters.
func (r *row) typedName() string {
	name := r.name
	lower := strings.ToLower(r.typed)
	sameOffsets := len(lower) == len(r.typed) // a change of case can change the length of a letter
	if at := strings.Index(lower, name); at >= 0 && sameOffsets {
		name = r.typed[at : at+len(name)]
	}
	if quoted := fmt.Sprintf("%.30q", name); quoted != `"`+name+`"` {
		return quoted
	}
	return name
}
