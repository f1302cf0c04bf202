package dialog

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"raftarium/internal/format/link"
	"raftarium/netsim"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/widget"
)

// This file parses the input to the "Go to a time" dialog. It accepts the usual time formats, including a decimal
// comma, and rejects ambiguous input.

const digits = "0123456789"

// eventBits limits event numbers to what a float64, and therefore JavaScript, can represent exactly.
const eventBits = 53

// ParsePosition parses a duration ("2.1s"), a number of seconds ("2.1"), a clock time ("1:30.5") or an event number
// ("#1820", "event 1820"), and returns an intent to go there.
func ParsePosition(text string) (widget.Visit, error) {
	compact := strings.ToLower(strings.Join(strings.Fields(text), ""))
	invalid := fmt.Errorf("%s is not a time or an event: write a time such as 2.1s or 1:30.5, or an event such as #1820", names.QuoteShort(text))

	if number := strings.TrimPrefix(strings.TrimPrefix(compact, "event"), "#"); number != compact {
		n, err := strconv.ParseUint(number, 10, eventBits)
		if err != nil {
			return widget.Visit{}, invalid
		}
		return widget.Visit{Event: netsim.EventID(max(n, 1))}, nil // events start at 1; Event 0 would mean a time
	}

	d, err := time.ParseDuration(asDuration(compact))
	if err != nil || d < 0 || hasAmbiguousComma(compact) {
		return widget.Visit{}, invalid
	}
	if d > link.MaxAt {
		return widget.Visit{}, fmt.Errorf("%s is too late: the limit is %v", names.QuoteShort(text), link.MaxAt)
	}
	return widget.Visit{At: netsim.Time(d)}, nil
}

// hasAmbiguousComma reports whether text's first comma could be either a thousands or a decimal separator, as in 1,500.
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
	if strings.TrimRight(text, digits) != text { // the default unit is seconds
		text += "s"
	}
	return text
}
