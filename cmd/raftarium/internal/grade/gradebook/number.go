package gradebook

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
)

// numberPattern matches a number with a decimal point or comma. It captures the integer part (including any thousands
// separators), the decimal mark and the fraction.
var numberPattern = regexp.MustCompile(`^(\d{1,9}|\d{1,3}(?:[.,'\pZ]\d{3}){1,2}?)(?:([.,])(\d+))?$`)

// ambiguous matches a number such as 1.000, which could mean one or a thousand.
var ambiguous = regexp.MustCompile(`^[1-9]\d{0,2}[.,]\d{3}$`)

var nonDigit = regexp.MustCompile(`\D`)

// number is a parsed numeric cell.
type number struct {
	text string // normalized to a decimal point and no thousands separators; "" if not a number
	mark string // the original decimal point or comma, if any
}

// readNumber parses text, treating an ambiguous separator as a decimal mark.
func readNumber(text string) number {
	m := numberPattern.FindStringSubmatch(text)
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

// readMaximum parses a cell that holds the maximum grade.
func (t *table) readMaximum(r *row, column int) (float64, error) {
	text := r.text(column)
	place := fmt.Sprintf("line %d, column %q", r.line, t.header[column])
	if ambiguous.MatchString(text) {
		return 0, fmt.Errorf("%s: found the maximum %q, whose separator could mark decimals or thousands: write it like 100 or 1000", place, text)
	}

	maximum := readNumber(text).value()
	if maximum == 0 {
		return 0, fmt.Errorf("%s: found %q, but expected the assignment's maximum points, such as 100", place, text)
	}
	return maximum, nil
}

// normalizeGrade rewrites an existing grade with a decimal point and no thousands separators. Moodle accepts that in
// every language, whereas in English it reads 27,5 as 27, and 1,500 as 1. The maximum is used to disambiguate grades
// such as 1,500, and ok is false if it can't.
func normalizeGrade(cell string, maximum number) (grade string, ok bool) {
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
