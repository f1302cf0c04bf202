package history

import (
	"fmt"
	"regexp"
	"strings"
	"unicode"

	"raftarium/internal/words"
	"raftarium/netsim/cluster/check"
)

// A line is notation, a # comment, or unread. We never guess what unread text means, because it could state an initial
// value or a failure in any language. A history with unread text keeps its operations, but gets no answer.

// UnreadLine is a line that isn't notation, or a row with a remark.
type UnreadLine struct {
	Line int
	Text string // the whole line, or just the remark
	hint string // how to write it, if its form shows what it was meant to be
}

// String quotes the text with its line number and any hint.
func (u UnreadLine) String() string {
	text := fmt.Sprintf("line %d: %s", u.Line, quoteLine(u.Text))
	if u.hint != "" {
		text += ": " + u.hint
	}
	return text
}

// Limits on the lists in a refusal.
const (
	maxListedUnread     = 50
	maxListedOperations = 20
)

// unreadLines formats the unread lines as list items.
func unreadLines(unread []UnreadLine) (items []string) {
	for _, u := range unread[:min(len(unread), maxListedUnread)] {
		items = append(items, "  "+u.String())
	}
	if more := len(unread) - maxListedUnread; more > 0 {
		items = append(items, fmt.Sprintf("  and %d more", more))
	}
	return items
}

// refuseUnread returns the answer to a history with unread text.
func refuseUnread(h *History) *Answer {
	lines := []string{"This text wasn't read:"}
	lines = append(lines, unreadLines(h.Unread)...)
	lines = append(lines, "Put # before a comment. State an initial value like "+initialLine(h.Keys[0], "0")+". "+failureAdvice(h))

	lines = append(lines, "These operations were read:")
	for i := range h.Ops[:min(len(h.Ops), maxListedOperations)] {
		lines = append(lines, "  "+h.describeInFull(i))
	}
	if more := len(h.Ops) - maxListedOperations; more > 0 {
		lines = append(lines, "  and "+words.Count(more, "other"))
	}
	return &Answer{History: h, Linearizable: check.Unknown, Refused: true, Reason: strings.Join(lines, "\n")}
}

var (
	// numberedTitle matches one word and a number, perhaps with marks: "Aufgabe 5 (6 Punkte)". Only a script without
	// spaces may join the two, because "Wx1" is an operation.
	numberedTitle = regexp.MustCompile(`^([\pL\pM]{2,}\.?\s+|\p{Han}+)\d+(\.\d+)*[.:]?(\s*[(\[（]\d+([.,]\d+)?\s*[\pL\pM]*\.?[)\]）])?[.:]?$`)
	// loneCell matches a spreadsheet's row in which only the first cell is filled.
	loneCell = regexp.MustCompile(`^("[^"]*"|[^,;\t]+)[,;\t]+$`)
)

// marks matches a number and then marks in parentheses, as in "Question 3 (5 points): ...".
var marks = regexp.MustCompile(`^\s*\S+\s+[\d.]+:?\s*\(\d+\s+\pL+\.?\)`)

// beginsWithMarks reports whether a line's two numbers are a question's number and its marks, rather than times.
func beginsWithMarks(line string) bool {
	return marks.MatchString(line) && !isValidRow(line) && !isDiagramRow(line)
}

// unreadDoubtfulRows returns the doubtful rows whose key no other row uses. Their operation is a short form in lower
// case, so "we" could write to the key e.
func unreadDoubtfulRows(ops []Op, doubtful []int, lines []string) (unread []UnreadLine) {
	rowsWithKey := map[string]int{}
	for _, o := range ops {
		rowsWithKey[o.Key]++
	}
	for _, i := range doubtful {
		if o := ops[i]; rowsWithKey[o.Key] == 1 {
			unread = append(unread, UnreadLine{o.Line, lines[o.Line-1], "if this is an operation, write its verb in full, like `put x 1`"})
		}
	}
	return unread
}

// isTitle reports whether the first of the statements has one of the two forms of a title that we skip.
func isTitle(statements []statement) bool {
	first := statements[0].text
	if loneCell.MatchString(first) && len(statements) > 1 {
		_, isAboveHeading := parseHeading(statements[1].text)
		return isAboveHeading
	}
	first, _, _ = strings.Cut(first, " #")
	return numberedTitle.MatchString(strings.Join(strings.Fields(first), " "))
}

// cutRemark splits "put x 1 (slow)" into an operation and its remark. The parentheses in "Put (x, a)" and
// "get x -> (a)" belong to the operation.
func cutRemark(text string) (operation, remark string) {
	open := strings.LastIndex(text, " (")
	if open < 0 {
		return text, ""
	}
	operation, remark = text[:open], strings.TrimSpace(text[open:])
	before, isOutsideQuotes := split(operation)
	if len(before) == 0 || !isOutsideQuotes || !strings.HasSuffix(remark, ")") || !strings.ContainsFunc(remark, unicode.IsLetter) {
		return text, ""
	}

	last := before[len(before)-1]
	_, followsVerb := verbs[strings.ToLower(last.text)]
	if (followsVerb && len(before) == 1) || isArrow(last) || strings.HasSuffix(operation, "=") {
		return text, ""
	}
	return operation, remark
}
