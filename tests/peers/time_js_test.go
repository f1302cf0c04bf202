package peers

import (
	"testing"
	"time"
)

const (
	shorter   = 8
	toldApart = false
	// pairs is the number of turns of each contender at a time.
	pairs = 7
	// tries is the number of repetitions if the result exceeds a limit, to exclude a disturbance.
	tries = 4
)

// take takes all turns in this process, because there are no others.
func take(t *testing.T, _ string, names []string) []turn {
	var all []turn
	for _, name := range names {
		all = append(all, takeTurns(t, name)...)
	}
	return all
}

var started = time.Now()

// processorTime returns the elapsed time. There is only one thread, which does nothing else, and
// the processor time is not available.
func processorTime(*testing.T) time.Duration { return time.Since(started) }
