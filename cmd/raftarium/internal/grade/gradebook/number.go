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

// readNumber parses text, treating an ambiguous separator as a decimal mark. It returns 0 if text isn't a number.
func readNumber(text string) float64 {
	m := numberPattern.FindStringSubmatch(text)
	if m == nil {
		return 0
	}

	whole := m[1]
	mark := m[2]
	decimals := m[3]
	plain := nonDigit.ReplaceAllString(whole, "") + "." + decimals
	if len(decimals) == 3 && strings.Contains(whole, mark) { // as in 1,000,000
		plain = nonDigit.ReplaceAllString(text, "")
	}
	value, _ := strconv.ParseFloat(plain, 64) // it has only digits and a point
	return value
}

// readMaximum parses a cell that holds the maximum grade.
func (t *table) readMaximum(r *row, column int) (float64, error) {
	text := r.text(column)
	place := fmt.Sprintf("line %d, column %q", r.line, t.header[column])
	if ambiguous.MatchString(text) {
		return 0, fmt.Errorf("%s: found the maximum %q, whose separator could mark decimals or thousands: write it like 100 or 1000", place, text)
	}

	maximum := readNumber(text)
	if maximum == 0 {
		return 0, fmt.Errorf("%s: found %q, but expected the assignment's maximum points, such as 100", place, text)
	}
	return maximum, nil
}
