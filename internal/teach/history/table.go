package history

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"raftarium/internal/plaintext/notation"
)

// tableReader parses the rows of a table, as in "c1 0 4 put x 1", by the places of their cells.
type tableReader struct {
	columns    []int // from left to right
	hasHeading bool
}

const wantTime = "a time, like 5"

// readRow parses a row's client and times, and splits its operation into words.
func (t *tableReader) readRow(row notation.Row) (c call, err error) {
	if row.Err != nil {
		return c, row.Err
	}
	c.line = row.Line
	columns, cells := t.columns, row.Cells
	isPlain := row.Width == 1
	if isPlain {
		if columns, cells, err = t.splitPlain(cells[0]); err != nil {
			return c, err
		}
	}

	var start, end string
	for i, column := range columns {
		cell := ""
		if i < len(cells) {
			cell = cells[i]
		}
		switch column {
		case clientColumn:
			c.client, err = parseClient(cell)
		case startColumn:
			start = cell
			err = checkTime(cell, isTime(cell), wantTime)
		case endColumn:
			end = cell
			err = checkTime(cell, isEnd(cell), wantTime+", or - for no reply")
		case operationColumn:
			c.words = split(cell, false)
		case unknownColumn: // the heading is unread
		default:
			c.parts[column] = wordInCell(row, i, cell)
		}
		if err != nil {
			return c, err
		}
	}

	// Without a heading, the operation's words may go on in further cells, as in "c1,0,4,put,x,1".
	for i := len(columns); i < len(cells); i++ {
		switch cell := cells[i]; {
		case cell == "":
		case t.hasHeading:
			return c, notation.Expected(cell, "the end of the row, because the heading has no more columns")
		default:
			c.words = append(c.words, wordInCell(row, i, cell))
		}
	}
	if isPlain && len(columns) < len(t.columns) { // a dash fills an unused column
		c.words = slices.DeleteFunc(c.words, func(w word) bool { return w.is("-") })
	}
	c.times, err = readInterval(start, end)
	return c, err
}

// wordInCell returns a row's cell i as one word, with any spaces that CSV's quotes protect.
func wordInCell(row notation.Row, i int, cell string) word {
	if whole, isSpaced := row.Spaced[i]; isSpaced {
		return word{text: whole, quoted: true, isCell: true}
	}
	return cellWord(cell)
}

func checkTime(cell string, fits bool, want string) error {
	if fits {
		return nil
	}
	return notation.Expected(cell, want)
}

// intervalPattern matches "[0,5]" and "[1, ∞)", and captures both times and the closing bracket.
const intervalPattern = `\[ *([^\s,;\[\]]+) *[,;] *([^\s,;\[\])]+) *([\])])`

var (
	intervalFirst = regexp.MustCompile(`^` + intervalPattern)
	intervalLast  = regexp.MustCompile(intervalPattern + `$`)
)

// splitPlain splits a plain line into cells. Each column but the operation takes one word, and the operation takes the
// rest, together with the columns of its parts that directly follow it.
func (t *tableReader) splitPlain(text string) (columns []int, cells []string, err error) {
	operation := slices.Index(t.columns, operationColumn)
	lastPart := operation
	for lastPart+1 < len(t.columns) && t.columns[lastPart+1] > t.columns[lastPart] {
		lastPart++
	}
	columns = slices.Concat(t.columns[:operation+1], t.columns[lastPart+1:])

	if columns[0] == clientColumn {
		var client string
		client, text = cutClient(text, operation == 1)
		cells = append(cells, client)

		m := intervalFirst.FindStringSubmatch(text)
		if m == nil && !startsWithDigit(text) {
			m = intervalLast.FindStringSubmatch(text)
		}
		if m != nil && m[3] == ")" && isTime(m[2]) { // reading [0,2) as [0,2] could make two operations overlap
			return nil, nil, notation.Expected(m[0], "an interval with both its ends, like [0,5]")
		}
		if m != nil {
			return usualColumns, []string{client, m[1], m[2], strings.Replace(text, m[0], "", 1)}, nil
		}
	}

	words := notation.Fields(text)
	before := min(operation-len(cells), len(words))
	after := max(len(words)-(len(columns)-operation-1), before)
	return columns, slices.Concat(cells, words[:before], []string{strings.Join(words[before:after], " ")}, words[after:]), nil
}

// colonLabel matches the label in "Client 1: put", but not the start of "c1 10:30".
var colonLabel = regexp.MustCompile(`^([^\s:：]+(?:\s+[^\s:：(]+)?)\s*[:：](?:\D|$)`)

// cutClient splits off a plain line's label. Without a colon, it takes a second word only if that is a letter, or a
// number that can't be the start, as in "Client 1 0 4" and "Ann 1 [0,4]".
func cutClient(text string, precedesOperation bool) (client, rest string) {
	if m := colonLabel.FindStringSubmatch(text); m != nil {
		return m[1], strings.TrimSpace(strings.TrimLeft(strings.TrimSpace(text[len(m[1]):]), ":："))
	}

	words := append(notation.Fields(text), "", "", "")
	hasLetter := isLetter(words[1]) && !(precedesOperation && isVerb(words[1]))
	precedesTimes := oneOf(words[0], "client process thread user node") && isTime(words[2]) && isEnd(words[3])
	hasNumber := isDigits(words[1]) && (precedesTimes || intervalFirst.MatchString(words[2]))
	client = words[0]
	rest = strings.TrimSpace(strings.TrimPrefix(text, client))
	if hasLetter || hasNumber {
		return client + " " + words[1], strings.TrimSpace(strings.TrimPrefix(rest, words[1]))
	}
	return client, rest
}

// clientName matches a label that has no room for a remark: "Bob", "(a)", "Client 1" or "Process A".
var clientName = regexp.MustCompile(`^\(?[\pL\pN][\pL\pM\pN_.'@/-]*( (\pN+|\pL))?\)?$`)

func parseClient(text string) (string, error) {
	name := strings.Join(strings.Fields(strings.TrimRight(strings.Trim(text, "* \t"), ":：")), " ")
	if !clientName.MatchString(name) {
		return "", notation.Expected(cmp.Or(name, text), "a client's name, like `c1` or `Client 1:`")
	}
	return name, nil
}

// readHeading takes the columns from a row that names the client, start, end and operation. Up to a third of its names
// may be unknown, which is an error. The rows below are then still parsed, so that only the heading is unread.
func (t *tableReader) readHeading(row notation.Row) (ok bool, err error) {
	names := row.Cells
	if row.Width == 1 && len(names) == 1 {
		names = slices.DeleteFunc(notation.Fields(names[0]), func(name string) bool { return oneOf(strings.Trim(name, "()"), unitWords) })
	}

	var columns []int
	unknown := 0
	for _, name := range names {
		column := columnNamed(name)
		if column == unknownColumn || slices.Contains(columns, column) {
			column = unknownColumn
			unknown++
			err = cmp.Or(err, notation.Expected(name, "one each of the columns client, start, end, operation, key, old, value, version and result"))
		}
		columns = append(columns, column)
	}
	lacksColumn := slices.ContainsFunc(usualColumns, func(column int) bool { return !slices.Contains(columns, column) })
	if lacksColumn || 3*unknown > len(columns) {
		return false, nil
	}
	t.columns = columns
	t.hasHeading = true
	return true, err
}
