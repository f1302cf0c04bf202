package words

import (
	"fmt"
	"time"
)

// Clock formats a time as the timeline does, rounded down and in at most seven characters: "0.51 s", "12:30", "3:02 h".
// The checkers use it too, so that users can find a violation's times on the timeline.
func Clock(d time.Duration) string {
	switch {
	case d < time.Minute:
		return fmt.Sprintf("%d.%02d s", d/time.Second, d%time.Second/(10*time.Millisecond))
	case d < time.Hour:
		return fmt.Sprintf("%d:%02d", d/time.Minute, d%time.Minute/time.Second)
	case d < 100*time.Hour:
		return fmt.Sprintf("%d:%02d h", d/time.Hour, d%time.Hour/time.Minute)
	}
	return fmt.Sprintf("%d h", d/time.Hour)
}

// InSeconds formats a non-negative duration, rounded to the nearest millisecond: "1.250 s".
func InSeconds(d time.Duration) string {
	ms := d.Round(time.Millisecond).Milliseconds()
	return fmt.Sprintf("%d.%03d s", ms/1000, ms%1000)
}
