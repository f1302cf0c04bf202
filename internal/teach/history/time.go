package history

import (
	"fmt"
	"strings"
)

// Time is a point in time, in millionths of the history's unit, or in billionths if any of the history's times has more
// than six decimals. A diagram's unit is one column.
//
// If any time has more than 12 digits before the decimal point or more than six after it, all times are relative to the
// integer part of the earliest. Use [History.FormatTime] to print them as they were written.
type Time int64

const (
	unit     Time = 1_000_000
	fineUnit Time = 1_000_000_000 // replaces unit if a time has more than six decimals
	// Never is the end of an operation without a reply.
	Never Time = 1 << 62
)

// String formats t as a decimal number, assuming millionths, or returns "-" for Never.
func (t Time) String() string {
	if t == Never {
		return "-"
	}
	return decimal(t/unit, t%unit*(fineUnit/unit))
}

// decimal joins a whole number and its billionths, without trailing zeros.
func decimal[Whole Time | uint64](whole Whole, fraction Time) string {
	return strings.TrimSuffix(strings.TrimRight(fmt.Sprintf("%d.%09d", whole, fraction), "0"), ".")
}
