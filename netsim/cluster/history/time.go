package history

import (
	"fmt"
	"strings"
)

// Time is an instant, in millionths of the history's unit. The unit of a diagram is a column. If a history has a
// time with more than 12 digits, such as a Unix time in milliseconds, its times count from the whole part of the
// earliest one. So do those of a history with more than six decimals, which are in billionths.
// [History.FormatTime] returns them as they were written.
type Time int64

const (
	unit     Time = 1_000_000
	fineUnit Time = 1_000_000_000 // replaces unit if a time has more than six decimals
	// Never is the end of an operation without a reply.
	Never Time = 1 << 62
)

// String returns the time as a decimal number, or "-" for Never.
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
