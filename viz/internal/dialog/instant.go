package dialog

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"raftarium/netsim"
	"raftarium/viz/internal/names"
	"raftarium/web/link"
)

// This file reads the text of the dialog "Go to a time". It accepts the usual ways to write a time,
// including a decimal comma, and refuses a text that has two readings.

// Instant is an event of a run, or a time if Event is 0.
type Instant struct {
	Event netsim.EventID
	At    netsim.Time
}

const digits = "0123456789"

// eventBits limits an event number to the integers that a float64, and so JavaScript, holds exactly.
const eventBits = 53

// ParseInstant reads a duration ("2.1s"), seconds ("2.1"), the format of the clock ("1:30.5"), or the
// number of an event ("#1820", "event 1820").
func ParseInstant(text string) (Instant, error) {
	compact := strings.ToLower(strings.Join(strings.Fields(text), ""))
	invalid := fmt.Errorf("%s is not an instant: write a time such as 2.1s or 1:30.5, or an event such as #1820", names.Quoted(text))

	if number := strings.TrimPrefix(strings.TrimPrefix(compact, "event"), "#"); number != compact {
		n, err := strconv.ParseUint(number, 10, eventBits)
		if err != nil {
			return Instant{}, invalid
		}
		return Instant{Event: netsim.EventID(max(n, 1))}, nil // events count from 1, and Event 0 would mean a time
	}

	d, err := time.ParseDuration(asDuration(compact))
	if err != nil || d < 0 || hasAmbiguousComma(compact) {
		return Instant{}, invalid
	}
	if d > link.MaxAt {
		return Instant{}, fmt.Errorf("%s is too late: the limit is %v", names.Quoted(text), link.MaxAt)
	}
	return Instant{At: netsim.Time(d)}, nil
}

// hasAmbiguousComma reports whether a comma may separate either thousands or decimals, as in 1,500.
func hasAmbiguousComma(text string) bool {
	_, after, _ := strings.Cut(text, ",")
	return len(after)-len(strings.TrimLeft(after, digits)) == 3
}

// asDuration rewrites a time in the syntax of [time.ParseDuration]: "1:30,5" becomes "1m30.5s", and
// "1:02:03" becomes "1h02m03s".
func asDuration(text string) string {
	if strings.Count(text, ":") == 2 {
		text = strings.Replace(text, ":", "h", 1)
	}
	text = strings.NewReplacer(",", ".", ":", "m", "min", "m").Replace(text)
	if strings.TrimRight(text, digits) != text { // a last number without a unit is in seconds
		text += "s"
	}
	return text
}
