package history

import (
	"fmt"
	"strconv"
	"strings"

	"raftarium/internal/plaintext/notation"
)

// Unix times in milliseconds or finer units can overflow a [Time], so the reader first stores a table's times as
// written, and then rebases them on the earliest. It never rounds, because that could make two operations overlap and
// change the answer.

const (
	maxWholeDigits      = 19
	maxDecimals         = 9
	firstLargeTime      = 1_000_000_000_000         // a time this large triggers rebasing
	maxSpan        Time = 4_000_000_000_000_000_000 // well below Never
)

// timestamp is a time as it is written.
type timestamp struct {
	whole    uint64
	fraction Time // in billionths
}

func (t timestamp) String() string { return decimal(t.whole, t.fraction) }

func (t timestamp) before(other timestamp) bool {
	if t.whole != other.whole {
		return t.whole < other.whole
	}
	return t.fraction < other.fraction
}

// since converts t to a Time relative to origin. The result must not exceed maxSpan.
func (t timestamp) since(origin uint64, timeUnit Time) Time {
	return Time(t.whole-origin)*timeUnit + t.fraction/(fineUnit/timeUnit)
}

// needsFineUnit reports whether t has more than six decimals.
func (t timestamp) needsFineUnit() bool { return t.fraction%(fineUnit/unit) != 0 }

// isTime reports whether a word is a decimal number. It may have too many digits for parseTimestamp.
func isTime(text string) bool {
	whole, fraction, _ := strings.Cut(text, ".")
	return isDigits(whole) && isDigits(fraction+"0")
}

// isEnd reports whether a word is a time, or means that there was no reply.
func isEnd(text string) bool { return isTime(text) || oneOf(text, neverWords) }

// parseTimestamp reads a word for which isTime is true.
func parseTimestamp(text string) (timestamp, error) {
	whole, fraction, _ := strings.Cut(text, ".")
	fraction = strings.TrimRight(fraction, "0")
	if len(strings.TrimLeft(whole, "0")) > maxWholeDigits || len(fraction) > maxDecimals {
		return timestamp{}, notation.Expected(text, fmt.Sprintf("a time with at most %d digits and %d decimals", maxWholeDigits, maxDecimals))
	}

	// The check above rules out parse errors.
	units, _ := strconv.ParseUint(whole, 10, 64)
	billionths, _ := strconv.Atoi(fraction + strings.Repeat("0", maxDecimals-len(fraction)))
	return timestamp{units, Time(billionths)}, nil
}

// interval holds an operation's times as written.
type interval struct {
	start, end timestamp
	pending    bool // if set, end equals start
}

// readInterval parses a start for which isTime is true, and an end for which isEnd is.
func readInterval(start, end string) (times interval, err error) {
	if !isTime(end) {
		times.pending = true
		end = start
	}

	if times.start, err = parseTimestamp(start); err != nil {
		return times, err
	}
	if times.end, err = parseTimestamp(end); err != nil {
		return times, err
	}
	if times.end.before(times.start) {
		return times, notation.Expected(end, "an end that isn't before the start "+start)
	}
	return times, nil
}

// setTimes chooses a history's origin and resolution, and converts its written times. intervals is like h.Ops.
func setTimes(h *History, intervals []interval) error {
	if err := checkUnixUnits(h.Ops, intervals); err != nil || len(h.Ops) == 0 {
		return err
	}

	first, last := 0, 0
	for i, times := range intervals {
		h.fine = h.fine || times.start.needsFineUnit() || times.end.needsFineUnit()
		if times.start.before(intervals[first].start) {
			first = i
		}
		if intervals[last].end.before(times.end) {
			last = i
		}
	}

	earliest, latest := intervals[first].start, intervals[last].end
	if latest.whole >= firstLargeTime || h.fine {
		h.origin = earliest.whole
	}
	if limit := uint64(maxSpan / h.timeUnit()); latest.whole-h.origin > limit {
		return fmt.Errorf("line %d: the time %v is too long after %v in line %d. Times are never rounded, so they can span at most "+
			"%d units: check that they all have the same unit, or use a larger one",
			h.Ops[last].Line, latest, earliest, h.Ops[first].Line, limit)
	}

	for i := range h.Ops {
		o := &h.Ops[i]
		times := intervals[i]
		o.Start = times.start.since(h.origin, h.timeUnit())
		if !o.Pending() {
			o.End = times.end.since(h.origin, h.timeUnit())
		}
	}
	return nil
}

// checkUnixUnits rejects a mix of Unix seconds and Unix milliseconds, which would put all the seconds first. Other
// mixtures of Unix times exceed maxSpan.
//
// A clock that counts nanoseconds from a program's start passes through both ranges too. What gives the mixture away
// is a jump by a factor of about 1,000, with no time in between.
func checkUnixUnits(ops []Op, intervals []interval) error {
	var seconds, millis timestamp // the closest times on either side of firstLargeTime
	var secondsLine, millisLine int
	for i, o := range ops {
		for _, t := range [...]timestamp{intervals[i].start, intervals[i].end} {
			isLarge := t.whole >= firstLargeTime
			if !isLarge && seconds.before(t) {
				seconds, secondsLine = t, o.Line
			}
			if isLarge && (millisLine == 0 || t.before(millis)) {
				millis, millisLine = t, o.Line
			}
		}
	}

	hasTenDigits := seconds.whole >= 1_000_000_000 && seconds.whole < 10_000_000_000
	jumpsByThousand := millis.whole >= 900*seconds.whole && millis.whole <= 1100*seconds.whole
	if !hasTenDigits || !jumpsByThousand {
		return nil
	}
	return fmt.Errorf("line %d: the time %v looks like Unix seconds, but %v in line %d looks like milliseconds. "+
		"Mixed units would put the operations in the wrong order: write all times in one unit, like %d000 for %[5]d",
		secondsLine, seconds, millis, millisLine, seconds.whole)
}
