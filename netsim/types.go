package netsim

import (
	"fmt"
	"math/bits"
	"strconv"
	"strings"
	"time"
)

// Time is a virtual time, in nanoseconds since the start of the run.
type Time int64

// Add returns t+d.
func (t Time) Add(d time.Duration) Time { return t + Time(d) }

// Sub returns the duration from u to t.
func (t Time) Sub(u Time) time.Duration { return time.Duration(t - u) }

// Duration returns the time since the start of the run.
func (t Time) Duration() time.Duration { return time.Duration(t) }

// String returns the time in the syntax of the action language, e.g. "1.5s".
func (t Time) String() string { return time.Duration(t).String() }

// NodeID identifies a node. IDs start at 1. This package doesn't distinguish between servers and clients.
type NodeID int32

// EventID numbers a run's events consecutively, starting at 1. 0 means no event.
type EventID uint64

// Ratio is a probability from 0 to [Always], expressed in parts per million to avoid floating point.
type Ratio uint32

// Always is the probability 1.
const Always Ratio = 1_000_000

// Percent returns the ratio for n percent.
func Percent(n int) Ratio { return Ratio(n) * (Always / 100) }

// percentDecimals is the number of decimals that turn a percentage into parts per million: 0.5% is 0.5000%, or 5000.
const percentDecimals = 4

// ParseRatio parses a percentage from 0% to 100%, with at most four decimals, such as
// "5%", "0.25%" or "0".
func ParseRatio(s string) (r Ratio, ok bool) {
	if s == "0" {
		return 0, true
	}
	number, hasUnit := strings.CutSuffix(s, "%")
	if !hasUnit {
		return 0, false
	}
	perMillion, ok := parseDecimal(number, percentDecimals)
	if !ok || perMillion > int64(Always) {
		return 0, false
	}
	return Ratio(perMillion), true
}

// parseDecimal parses an unsigned number with at most the given number of decimals, and returns it multiplied by ten to
// that power.
func parseDecimal(s string, decimals int) (n int64, ok bool) {
	whole, fraction, _ := strings.Cut(s, ".")
	if whole == "" || len(fraction) > decimals {
		return 0, false
	}
	parsed, err := strconv.ParseUint(whole+fraction+strings.Repeat("0", decimals-len(fraction)), 10, 63)
	return int64(parsed), err == nil
}

// String formats the ratio as a percentage that ParseRatio accepts.
func (r Ratio) String() string {
	s := strconv.FormatUint(uint64(r/10_000), 10)
	if rest := r % 10_000; rest != 0 {
		s += "." + strings.TrimRight(fmt.Sprintf("%04d", rest), "0")
	}
	return s + "%"
}

// Range is an inclusive range of durations.
type Range struct{ Min, Max time.Duration }

// Exactly returns the range that contains only d.
func Exactly(d time.Duration) Range { return Range{d, d} }

// ParseDuration parses a duration such as "1.5s" or "200us". It must not be negative. "0"
// needs no unit.
func ParseDuration(s string) (time.Duration, error) {
	d, err := time.ParseDuration(s)
	if err != nil {
		return 0, fmt.Errorf("%q is not a duration: write it like 10ms or 1.5s", s)
	}
	if d < 0 {
		return 0, fmt.Errorf("%q is negative: a duration must be 0 or more", s)
	}
	return d, nil
}

// String returns "1ms..10ms", or a single duration if both ends are equal.
func (r Range) String() string {
	if r.Min == r.Max {
		return r.Min.String()
	}
	return r.Min.String() + ".." + r.Max.String()
}

// sample maps 64 uniformly random bits to a duration in the range.
func (r Range) sample(u uint64) time.Duration {
	if r.Max <= r.Min {
		return r.Min
	}
	hi, _ := bits.Mul64(u, uint64(r.Max-r.Min)+1)
	return r.Min + time.Duration(hi)
}
