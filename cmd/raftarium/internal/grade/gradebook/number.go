package gradebook

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
)

// maximumForm matches a number with a decimal point or comma. Its groups are the whole part, which may
// have separators of thousands, and the decimals.
var maximumForm = regexp.MustCompile(`^(\d{1,9}|\d{1,3}(?:[.,'\pZ]\d{3}){1,2})(?:[.,](\d{1,2}|\d{4,5}))?$`)

// ambiguous matches a number such as 1.000, which is one or a thousand.
var ambiguous = regexp.MustCompile(`^\d{1,3}[.,]\d{3}$`)

var nonDigit = regexp.MustCompile(`\D`)

// readMaximum reads the highest grade from a cell.
func (t *table) readMaximum(r *row, column int) (float64, error) {
	text := r.text(column)
	place := fmt.Sprintf("line %d, column %q", r.line, t.header[column])
	if ambiguous.MatchString(text) {
		return 0, fmt.Errorf("%s: found the maximum %q, which may have decimals or thousands: write it like 100 or 1000", place, text)
	}

	var maximum float64
	if m := maximumForm.FindStringSubmatch(text); m != nil {
		maximum, _ = strconv.ParseFloat(nonDigit.ReplaceAllString(m[1], "")+"."+m[2], 64) // these are a few digits
	}
	if maximum == 0 {
		return 0, fmt.Errorf("%s: found %q, but expected the maximum points of the assignment, such as 100", place, text)
	}
	return maximum, nil
}

var decimalComma = regexp.MustCompile(`^\s*\d+,\d+\s*$`)

// withDecimalPoint replaces a decimal comma. Moodle reads a point in every language, but in English it
// reads 27,5 as 27.
func withDecimalPoint(grade string) string {
	if decimalComma.MatchString(grade) {
		return strings.Replace(grade, ",", ".", 1)
	}
	return grade
}
