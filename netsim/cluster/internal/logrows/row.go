package logrows

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// row is an input line, split into a label, cells and remarks. Its text fields don't change after construction.
type row struct {
	line int // 1-based line number

	// Successive stages of parsing, shown for " S2 (down): 1, 2 # note".
	raw     string // without its comment:                 " S2 (down): 1, 2 "
	trimmed string // trimmed, for quotations:             "S2 (down): 1, 2"
	text    string // normalized, with blanks for remarks: " s2       : 1, 2 "
	cells   string // the part of text after the label:               " 1, 2"

	serverFacts             // from the label and the remarks
	delimited        bool   // a colon, delimiter or stated term clearly ends the label
	separator        string // the punctuation after the label, such as ":", or ""
	aboveTableRule   bool   // a horizontal rule follows, as after a Markdown header
	isCaption        bool   // the line is certainly text, as a LaTeX caption is
	belowHashHeading bool   // an earlier line, such as "# 1 2 3", is both a comment and a heading

	// Text that has no effect on the logs.
	remarks     []string
	labelRemark string       // the "†" of "S1†:"; see numberRowsWithRemarks
	annotations []annotation // the remarks that follow an entry
	starred     bool         // an entry is marked with *

	// keywordOnEntry is the "down" of "S1: 1 2(down)". A run takes it for a keyword, but it has the form of a command.
	keywordOnEntry string
}

// newRow parses a line. The line may turn out to be prose, so any error is stored in err rather than returned.
func newRow(line string) row {
	line = hashCorner.ReplaceAllString(line, "$1 $2")
	line, _, _ = strings.Cut(strings.TrimRight(line, "\r\n"), "#")
	if strings.Trim(line, "\ufeff ") == `"` { // a spreadsheet quotes a comment that contains a comma
		line = ""
	}
	line = unquoteCSV(line)
	text, remarks := cutRemarks(parenthesizeTerm(strings.Map(normalize, line)))
	label, cells := cutLabel(text)
	if label.text != "" {
		cells = trimLeadingDelimiter(cells)
	}
	// cells is normally a suffix of text, but can be longer because cutLabel expands "leader t3".
	cellsStart := max(len(strings.TrimRight(text, " "))-len(cells), 0)

	r := row{raw: line, trimmed: strings.TrimSpace(line), text: text, cells: cells, delimited: label.delimited}
	r.starred = hasStarredEntry(line, runeCount(text[:cellsStart]))
	r.readLabel(label)
	r.separator = strings.Trim(strings.TrimPrefix(strings.TrimLeft(text[:cellsStart], " \t|"), label.text), " ")
	if isTitle := r.kind == freeform && !r.delimited; !isTitle && endsWithFullStop(cells) {
		stop := strings.LastIndex(text, ".")
		r.text = text[:stop] + " " + text[stop+1:]
		r.cells = strings.TrimSuffix(cells, ".")
	}

	for _, m := range remarks {
		ignored := r.readRemark(m.text)
		r.remarks = append(r.remarks, ignored...)
		followsEntry := m.offset > cellsStart && hasDigit(text[cellsStart:m.offset])
		if !followsEntry {
			continue
		}
		a := newAnnotation(text[:m.offset], m.text, text[m.offset:], r.hasPairs())
		if ignored != nil {
			r.annotations = append(r.annotations, a)
		} else if a.inline {
			r.keywordOnEntry = m.text
		}
	}
	if subscript.MatchString(line) {
		r.err = errors.New("in a number with a subscript, either part could be the term: write only the terms, like `S1: 1 1 2`")
	}
	return r
}

// hashCorner matches a # that fills the first cell, between bars or quotes. It counts as an empty cell, not a comment.
var hashCorner = regexp.MustCompile(`^(\x{feff}?\s*[|│"][ *]*)#([ *]*[|│"])`)

var subscript = regexp.MustCompile(`[0-9][₀-₉]`)

// remark is the text in a pair of parentheses.
type remark struct {
	text   string
	offset int // byte offset in the blanked-out line
}

// cutRemarks extracts the remarks and blanks them out, which keeps the columns aligned. In "(a) 1 (2) (down)", only
// "(down)" is a remark: "(a)" is the label, and "(2)" doesn't start with a letter.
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
			kept.WriteString(strings.Repeat(" ", runeCount(inside)+len("()")))
		} else {
			kept.WriteString("(" + inside + ")")
		}
	}
}

// parenthesizeTerm turns a trailing current term into a remark: "s1: 1 1 current term 3" becomes "s1: 1 1 (current
// term 3)".
func parenthesizeTerm(text string) string {
	log, rest, _ := strings.Cut(text, " current")
	if strings.Contains(log, ":") && strings.Contains("current"+rest, "term") && !containsAny(text, "(", "|") {
		return log + " (current" + rest + ")"
	}
	return text
}

// trimLeadingDelimiter turns " | 1 | 2" into " 1 | 2".
func trimLeadingDelimiter(cells string) string {
	trimmed := strings.TrimLeft(cells, " ")
	if strings.IndexAny(trimmed, tableDelimiters) == 0 {
		return trimmed[1:]
	}
	return cells
}

// endsWithFullStop matches "1, 1, 2.", but not an ellipsis, which stands for omitted entries.
func endsWithFullStop(cells string) bool {
	log, hasDot := strings.CutSuffix(cells, ".")
	return hasDot && !hasLetter(log) && !strings.HasSuffix(strings.TrimSpace(log), ".")
}

func (r *row) words() []string { return splitWords(r.cells) }

// isNumeric reports whether the cells contain numbers but no letters.
func (r *row) isNumeric() bool { return len(tokens(r.cells)) > 0 && !hasLetter(r.cells) }

func (r *row) isListOfNumbers() bool { return r.isNumeric() && len(tokens(r.cells)) > 1 }

// saysEmpty reports whether the row explicitly marks its log as empty.
func (r *row) saysEmpty() bool {
	return inList(strings.Trim(r.cells, " "+tableDelimiters), "- [] empty") || slices.Contains(r.remarks, "(empty)")
}

// hasRowForm reports whether a line is meant as a row, even if it has a mistake: it has a label like "S1:", or its cells
// are mostly numbers, or it is an empty log.
func (r *row) hasRowForm() bool {
	words := r.words()
	numbers := slices.DeleteFunc(slices.Clone(words), func(word string) bool { return !hasDigit(word) || hasLetter(word) })
	switch {
	case r.kind == numbered && r.delimited && hasLetter(r.name), r.saysEmpty(), r.hasPairs():
		return true
	case len(numbers) == 0:
		return r.kind != freeform && every(words, isEmptyCell)
	}
	return 2*len(numbers) > len(words) || (2*len(numbers) == len(words) && !hasLetter(words[0]))
}

// hasEntries reports whether the cells are numbers, or say that there are none.
func (r *row) hasEntries() bool { return r.isNumeric() || r.saysEmpty() }

// hasTextCells reports whether the cells contain words that no log would.
func (r *row) hasTextCells() bool { return hasLetter(r.cells) && !r.saysEmpty() }

// hasAbbreviatedRole reports whether a row is like "F2 1" or "F2:".
func (r *row) hasAbbreviatedRole() bool {
	return shortRole.MatchString(r.name) && !hasLetter(r.cells) && (r.delimited || r.cells != "")
}

// isOldLeader reports whether a row is like "S3 (stale leader, term 2): 1".
func (r *row) isOldLeader() bool {
	return r.hasTerm && !r.leader && slices.Contains(tokens(r.trimmed), "leader")
}

func (r *row) isCandidate() bool { return slices.Contains(r.remarks, "(candidate)") }

// suggestsServer reports whether the label seems to name one server, as "s1", "old leader" and "host b" do.
// An arbitrary name such as "alice" could be anything.
func (r *row) suggestsServer() bool {
	if r.kind != freeform {
		return r.kind != unlabelled
	}
	return describesServer(r.name) || hasDigit(r.name)
}

func (r *row) errorf(format string, args ...any) error {
	return &Error{r.line, fmt.Errorf(format, args...)}
}

// hasPairs reports whether the cells are several groups in parentheses.
func (r *row) hasPairs() bool { return strings.Count(r.cells, "(") > 1 }

// entries returns one word per log entry. pairs means that the table uses index-term pairs, so a lone "(1,2)" is a pair
// too.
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

// titleWords identify exam text such as "Points: 5" or "hw3: 2", which would otherwise look like a log.
const titleWords = "question questions exercise problem task figure table example exam quiz points marks answer " +
	"homework hw assignment midterm final lab tutorial worksheet sheet lecture week chapter section part"

// findTitleWord returns the first of titleWords in text, or "". The word may have a number, so "hw3" gives "hw".
func findTitleWord(text string) string {
	for _, word := range tokens(text) {
		if name, _ := cutDigits(word); inList(name, titleWords) {
			return name
		}
	}
	return ""
}

func hasTitleWord(text string) bool { return findTitleWord(text) != "" }

// hasCSVLabel reports whether a comma or a semicolon ends the label, as in "Alice,1,2" and "Homework, 3".
func (r *row) hasCSVLabel() bool { return r.delimited && inList(r.separator, ", ;") }

// hasOneWordCSVLabel reports whether the row is a single word followed by CSV cells, as in "Server,1,2".
func (r *row) hasOneWordCSVLabel() bool { return csvLabel.MatchString(strings.TrimSpace(r.text)) }

// isNumberedTitle reports whether a row is like "3. Raft logs" or "6.5840 Quiz 1".
func (r *row) isNumberedTitle() bool {
	namesNoServer := r.kind == lettered || !hasLetter(r.name)
	return namesNoServer && (hasTitleWord(r.cells) || anyInList(tokens(r.cells), "raft logs"))
}

// isTitle reports whether a row is like "Raft logs", "Question 3" or "Points: 5".
func (r *row) isTitle() bool {
	if r.kind != freeform || r.hasAbbreviatedRole() {
		return false
	}
	saysTitle := hasTitleWord(r.name) && !anyInList(tokens(r.name), serverNouns) // unlike "Final leader"
	if words := r.words(); len(words) > 1 && !hasLetter(r.cells) {
		hasYear := slices.ContainsFunc(words, year.MatchString) && (!r.delimited || r.hasCSVLabel()) // "CS 244, 2024"
		numbersFitTitle := saysTitle && len(words) == 2 && !hasDigit(r.name)                         // "Lab 1, 2", but not "lab3: 1 2"
		return hasYear || numbersFitTitle
	}

	isRemark := saysTitle || containsAny(r.name, "commit", "question")
	mayBeLog := r.delimited && r.hasEntries() // "Others: 1"
	return isRemark || !mayBeLog
}

var year = regexp.MustCompile(`^(19|20)\d\d\b`)

// isProse reports whether a row is like "Which server can win?". Its first word counts as a label.
func (r *row) isProse() bool {
	const minWords = 3 // after the label
	textWords := slices.DeleteFunc(r.words(), func(w string) bool { return !hasLetter(w) })
	hasServerLabel := r.kind == numbered && r.delimited
	return len(textWords) >= minWords && hasLetter(r.words()[0]) && !hasServerLabel
}

// belongsToTable reports whether a row without a server number looks like a log or a heading.
func (r *row) belongsToTable() bool {
	inTable := containsAny(r.name, "index", "|") || strings.HasPrefix(r.trimmed, "|") // "index 1 2", "| Alice | 1 |"
	listsServers := highestServer(r.name) > 0                                         // "S4 and S5: 1"
	hasLabel := r.kind == role || r.kind == lettered || (r.kind == freeform && (inTable || listsServers))
	hasTerms := r.isListOfNumbers() || (r.isNumeric() && r.delimited) // "leader 1 1" or "leader: 1", but not "leader 1"
	return hasLabel && hasTerms
}

// displayName returns the label in its original case, quoted if it's long or needs escaping.
func (r *row) displayName() string {
	name := r.name
	lower := strings.ToLower(r.trimmed)
	sameOffsets := len(lower) == len(r.trimmed) // lowercasing can change a letter's length in bytes
	if at := strings.Index(lower, name); at >= 0 && sameOffsets {
		name = r.trimmed[at : at+len(name)]
	}
	if quoted := fmt.Sprintf("%.30q", name); quoted != `"`+name+`"` {
		return quoted
	}
	return name
}
