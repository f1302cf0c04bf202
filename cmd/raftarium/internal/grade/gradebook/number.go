package gradebook

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
)

// numberForm matches a number with a decimal point or comma. Its groups are the whole part, which may
// have separators of thousands, the decimal mark, and the decimals.
var numberForm = regexp.MustCompile(`^(\d{1,9}|\d{1,3}(?:[.,'\pZ]\d{3}){1,2}?)(?:([.,])(\d+))?$`)

// ambiguous matches a number such as 1.000, which is one or a thousand.
var ambiguous = regexp.MustCompile(`^[1-9]\d{0,2}[.,]\d{3}$`)

var nonDigit = regexp.MustCompile(`\D`)

// number is a number from a cell.
type number struct {
	text string // with a decimal point, and without separators of thousands; "" if the cell has no number
	mark string // the decimal point or comma of the cell, or "" if it has no decimals
}

// readNumber takes the mark of an ambiguous number for a decimal mark.
func readNumber(text string) number {
	m := numberForm.FindStringSubmatch(text)
	if m == nil {
		return number{}
	}

	whole := m[1]
	mark := m[2]
	decimals := m[3]
	if mark == "" || (len(decimals) == 3 && strings.Contains(whole, mark)) { // as in 1,000,000
		return number{text: nonDigit.ReplaceAllString(text, "")}
	}
	return number{text: nonDigit.ReplaceAllString(whole, "") + "." + decimals, mark: mark}
}

// value returns 0 if the cell has no number.
func (n number) value() float64 {
	value, _ := strconv.ParseFloat(n.text, 64)
	return value
}

// readMaximum reads the highest grade from a cell.
func (t *table) readMaximum(r *row, column int) (float64, error) {
	text := r.text(column)
	place := fmt.Sprintf("line %d, column %q", r.line, t.header[column])
	if ambiguous.MatchString(text) {
		return 0, fmt.Errorf("%s: found the maximum %q, which may have decimals or thousands: write it like 100 or 1000", place, text)
	}

	maximum := readNumber(text).value()
	if maximum == 0 {
		return 0, fmt.Errorf("%s: found %q, but expected the maximum points of the assignment, such as 100", place, text)
	}
	return maximum, nil
}

// forMoodle returns an earlier grade with a decimal point and without separators of thousands. Moodle reads
// that in every language, but in English it reads 27,5 as 27, and 1,500 as 1. The maximum shows what a grade
// such as 1,500 means. If it does not, ok is false.
func forMoodle(cell string, maximum number) (grade string, ok bool) {
	text := strings.TrimSpace(cell)
	n := readNumber(text)
	if n.text == "" {
		return cell, true
	}

	thousands := number{text: nonDigit.ReplaceAllString(text, "")}
	mayBeThousands := ambiguous.MatchString(text) && thousands.value() <= maximum.value()
	switch {
	case !mayBeThousands || n.mark == maximum.mark:
		return n.text, true
	case maximum.mark != "":
		return thousands.text, true
	}
	return cell, false
}
