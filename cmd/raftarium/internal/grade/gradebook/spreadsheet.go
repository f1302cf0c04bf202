package gradebook

import (
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// mayBeAutoConverted reports whether opening and saving the table in a spreadsheet, in any locale, could have turned a
// group's name into the text in cell. name comes from the download, so it has no slashes or colons. A false positive
// just leaves the grade to the teacher.
func mayBeAutoConverted(cell, name string) bool {
	name = groupKey(name)
	return isSameNumber(cell, name) || isSameDate(cell, name) || isSameWord(groupKey(cell), name)
}

// numberMarks removes the signs and units that a spreadsheet accepts around a number.
var numberMarks = strings.NewReplacer(" ", "", "(", "", ")", "", "%", "", "$", "", "€", "", "£", "")

// notations covers decimal points and decimal commas. Each has a pattern, and a conversion for [strconv.ParseFloat].
var notations = []struct {
	form    *regexp.Regexp
	convert *strings.Replacer
}{
	{regexp.MustCompile(`^[-+]?(\d*|\d+(,\d{3})+)(\.\d*)?([eE][-+]?\d+)?$`), strings.NewReplacer(",", "")},
	{regexp.MustCompile(`^[-+]?(\d*|\d+(\.\d{3})+)(,\d*)?([eE][-+]?\d+)?$`), strings.NewReplacer(".", "", ",", ".")},
}

// valuesOf returns the absolute values that text could represent, such as 1.5 and 1500 for "1,500".
func valuesOf(text string) (values []float64) {
	bare := numberMarks.Replace(text)
	for _, n := range notations {
		value, err := strconv.ParseFloat(n.convert.Replace(bare), 64)
		if err != nil || !n.form.MatchString(bare) {
			continue
		}
		values = append(values, math.Abs(value))
		if strings.Contains(text, "%") {
			values = append(values, math.Abs(value)/100)
		}
	}
	return values
}

// isSameNumber covers changes such as 1.10 to 1.1, 07 to 7, and 1e3 to 1.00E+03.
func isSameNumber(cell, name string) bool {
	shown := valuesOf(cell)
	if strings.HasPrefix(name, "=") { // a formula can have any result
		return len(shown) > 0
	}

	// Spreadsheets keep 15 digits of an integer, but show fewer in decimal or scientific notation.
	tolerance := 1e-14
	if strings.ContainsAny(cell, "eE") {
		tolerance = 1e-2
	} else if strings.ContainsAny(cell, ".,") {
		tolerance = 1e-8
	}
	return slices.ContainsFunc(valuesOf(name), func(value float64) bool {
		return slices.ContainsFunc(shown, func(other float64) bool { return math.Abs(value-other) <= tolerance*value })
	})
}

// month matches month names in English and in languages with similar spellings.
const month = `(jan|feb|m[aä]r|apr|ma[iy]|jun|jul|aug|sep|o[ck]t|nov|de[cz])\pL*`

// typedDate matches a name that a spreadsheet might mistake for a date or time: 1-2, 1.10, May 1, 9 am, or 12 (which is
// 1/2 without its slash).
var typedDate = regexp.MustCompile(`(?i)^(\d[-., \d]+|[-. \d]*` + month + `[-., \d]*|\d+ ?[ap]m?)$`)

// savedDate matches a date or a time as a spreadsheet writes it, with a month in any language.
var savedDate = regexp.MustCompile(`(?i)^(` + strings.Join([]string{
	`\d\d?[-./]\d\d?[-./]\d\d(\d\d)?`,      // 1/2/2026
	`\d{4}[-./]\d\d?[-./]\d\d?`,            // 2026-01-02
	`\d\d?[-./] ?\pL{3,5}\.?(-\d+)?`,       // 2-Jan, 01. Okt
	`(\pL{3,5}\.?[-/]|` + month + ` )\d\d`, // Jan-26
	`\d+:\d\d(:\d\d)?( [ap]m)?`,            // 9:00 AM
}, "|") + `)$`)

var digits = regexp.MustCompile(`\d+`)

// isSameDate requires only one number in common, because a date gains a year, and its month may become a word.
func isSameDate(cell, name string) bool {
	if !typedDate.MatchString(name) || !savedDate.MatchString(cell) {
		return false
	}
	return slices.ContainsFunc(digits.FindAllString(cell, -1), func(number string) bool {
		number = strings.TrimLeft(number, "0")
		return number != "" && strings.Contains(name, number)
	})
}

// isSameWord covers case changes, such as true to TRUE, and letters missing from a code page: Łoś becomes Los or ?o?.
func isSameWord(cell, name string) bool {
	return slices.EqualFunc([]rune(cell), []rune(name), func(saved, typed rune) bool {
		if unicode.ToLower(saved) == unicode.ToLower(typed) {
			return true
		}
		isReplaced := typed >= utf8.RuneSelf && saved < utf8.RuneSelf
		isSimplified := unicode.Is(unicode.Latin, typed) && unicode.IsLetter(saved)
		return isReplaced && (isSimplified || saved == '?')
	})
}
