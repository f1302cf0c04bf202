package more

import (
	"strconv"
	"strings"
	"time"

	"raftarium/netsim"
)

// longestNumber is the length of the longest number of milliseconds that keeps all its decimals.
const longestNumber = 5

// milliseconds formats a duration in nanoseconds.
func milliseconds(v int64) string {
	value := float64(v) / float64(ms)
	text := strconv.FormatFloat(value, 'f', -1, 64)
	if len(text) > longestNumber {
		text = strconv.FormatFloat(value, 'f', 1, 64)
	}
	return text + " ms"
}

// timeoutText formats an election timeout, which may be hours long in a lesson.
func timeoutText(v int64) string {
	if d := time.Duration(v); d >= time.Second {
		return d.Round(10 * time.Millisecond).String()
	}
	return milliseconds(v)
}

// percentText formats a ratio: "5 %".
func percentText(v int64) string { return strings.TrimSuffix(netsim.Ratio(v).String(), "%") + " %" }

// withZero returns a format that has a word for 0.
func withZero(word string, format func(int64) string) func(int64) string {
	return func(v int64) string {
		if v == 0 {
			return word
		}
		return format(v)
	}
}

// byteText formats a size: "500 B" or "2 kB".
func byteText(v int64) string {
	if v < 1000 {
		return number(v) + " B"
	}
	return strconv.FormatFloat(float64(v)/1000, 'f', -1, 64) + " kB"
}

func number(v int64) string { return strconv.FormatInt(v, 10) }
