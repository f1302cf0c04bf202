// Package timetext writes an instant of a run as the clock beside the timeline does. The checkers use it too, so
// that a reader finds the times in the text of a violation on the timeline.
package timetext

import (
	"fmt"
	"time"
)

// Short formats the time since the start of a run in at most seven characters: "0.51 s", "12:30", "3:02 h".
// It rounds down.
func Short(d time.Duration) string {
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
