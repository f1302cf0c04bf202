package more

import (
	"strconv"
	"strings"
	"time"

	"raftarium/netsim"
)

// maxNumberLength is the most characters that formatMillis prints before it rounds to one decimal place.
const maxNumberLength = 5

// formatMillis formats v nanoseconds as milliseconds.
func formatMillis(v int64) string {
	value := float64(v) / float64(ms)
	text := strconv.FormatFloat(value, 'f', -1, 64)
	if len(text) > maxNumberLength {
		text = strconv.FormatFloat(value, 'f', 1, 64)
	}
	return text + " ms"
}

// formatTimeout formats an election timeout, which may be hours long in a lesson.
func formatTimeout(v int64) string {
	if d := time.Duration(v); d >= time.Second {
		return d.Round(10 * time.Millisecond).String()
	}
	return formatMillis(v)
}

// formatPercent formats a ratio: "5 %".
func formatPercent(v int64) string { return strings.TrimSuffix(netsim.Ratio(v).String(), "%") + " %" }

// withZero wraps format so that 0 is shown as word.
func withZero(word string, format func(int64) string) func(int64) string {
	return func(v int64) string {
		if v == 0 {
			return word
		}
		return format(v)
	}
}

// formatBytes formats a size: "500 B" or "2 kB".
func formatBytes(v int64) string {
	if v < 1000 {
		return formatInt(v) + " B"
	}
	return strconv.FormatFloat(float64(v)/1000, 'f', -1, 64) + " kB"
}

func formatInt(v int64) string { return strconv.FormatInt(v, 10) }
