package spelling

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/netsim/cluster/script/internal/lex"
)

// This file parses numbers and units the way people write them, such as "1,5 seconds".

// amount is a number with its unit, which may be "". For "1m 30s", text is "1m30" and unit is "s".
type amount struct{ text, unit string }

func (a amount) String() string { return a.text + a.unit }

// units maps unit names to their standard spellings.
var units = map[string]string{
	"ns": "ns", "nanosecond": "ns", "nanoseconds": "ns",
	"us": "us", "µs": "us", "μs": "us", "usec": "us", "usecs": "us", "microsecond": "us", "microseconds": "us",
	"ms": "ms", "msec": "ms", "msecs": "ms", "millis": "ms", "millisecond": "ms", "milliseconds": "ms",
	"s": "s", "sec": "s", "secs": "s", "second": "s", "seconds": "s",
	"m": "m", "min": "m", "mins": "m", "minute": "m", "minutes": "m",
	"h": "h", "hr": "h", "hrs": "h", "hour": "h", "hours": "h",
	"%": "%", "percent": "%", "pct": "%",
	"bit": "bit", "bps": "bit", "kbit": "kbit", "kbps": "kbit", "mbit": "Mbit", "mbps": "Mbit", "gbit": "Gbit", "gbps": "Gbit",
}

// amountAt parses the number at list[i] and its unit, and returns the next token's index.
func amountAt(list []token, i int) (a amount, next int, err *lex.SyntaxError) {
	if a.text, err = standardNumber(list[i]); err != nil {
		return a, i, err
	}
	next = i + 1
	if next < len(list) {
		if unit, known := units[list[next].text]; known {
			a.unit = unit
			next++
		}
	}

	// Hours and minutes may be followed by a smaller unit.
	if (a.unit == "h" || a.unit == "m") && isNumberAt(list, next) {
		more, after, err := amountAt(list, next)
		if err == nil && more.unit != a.unit && slices.Contains([]string{"m", "s", "ms"}, more.unit) {
			return amount{a.String() + more.text, more.unit}, after, nil
		}
	}
	return a, next, nil
}

// upperBoundAt parses the rest of a range, such as "to 16ms". The language has no percentage ranges.
func upperBoundAt(list []token, i int) (high amount, next int, ok bool) {
	if !isNumberAt(list, i+1) || !list[i].is("-", "..", "...", "to", "~") {
		return amount{}, i, false
	}
	high, next, err := amountAt(list, i+1)
	return high, next, err == nil && high.unit != "%"
}

// standardNumber normalizes a number token, which consists of digit groups joined by single separators.
func standardNumber(t token) (string, *lex.SyntaxError) {
	if whole, fraction, point := strings.Cut(t.text, "."); lex.IsDigits(whole) && (!point || lex.IsDigits(fraction)) {
		return t.text, nil // "15" and "1.500" are already standard
	}

	groups := strings.FieldsFunc(t.text, func(r rune) bool { return !lex.IsDigit(r) })
	firstSeparator := string(t.text[len(groups[0])])
	hasEqualSeparators := strings.Join(groups, firstSeparator) == t.text
	canBeWhole := hasEqualSeparators && areThousands(groups)
	canBeDecimal := len(groups) == 2 && firstSeparator == ","

	whole, decimal := strings.Join(groups, ""), strings.Join(groups, ".")
	switch {
	case canBeWhole && canBeDecimal: // "1,500"
		return "", &lex.SyntaxError{Found: lex.QuoteShort(t.text), Want: fmt.Sprintf("that could mean %s or %s: write the one you mean", whole, decimal)}
	case canBeWhole: // "1_500" or "1.500.000"
		return whole, nil
	case canBeDecimal: // "1,5"
		return decimal, nil
	}
	return t.text, nil // "1,2,3" isn't a single number
}

// areThousands reports whether the digits are grouped in thousands, as in 12,345,678.
func areThousands(groups []string) bool {
	hasWrongLength := func(group string) bool { return len(group) != 3 }
	return len(groups[0]) <= 3 && groups[0] != "0" && !slices.ContainsFunc(groups[1:], hasWrongLength)
}

// locateAmbiguity sets the column of an error that amountAt found in list[i]. It points at the first number in list
// with the same spelling.
func locateAmbiguity(err *lex.SyntaxError, typed string, list []token, i int) *lex.SyntaxError {
	first := slices.IndexFunc(list, func(t token) bool { return t.kind == tokenNumber && t.text == list[i].text })
	err.Column = lex.Column(typed, list[first].at)
	return err
}
