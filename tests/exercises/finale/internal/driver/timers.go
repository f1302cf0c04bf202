package driver

import (
	"math/rand/v2"
	"time"
)

// timers maps each of a machine's running timers to its deadline.
//
// A timer is just a map entry, with no goroutine behind it. That way a cancelled or replaced timer can't fire, even if
// its deadline has already passed.
type timers[Key comparable] map[Key]time.Time

// set starts a timer with a random duration between shortest and longest.
func (t timers[Key]) set(key Key, shortest, longest time.Duration) {
	duration := shortest + rand.N(longest-shortest+1)
	t[key] = time.Now().Add(duration)
}

// next returns the timer that expires first, and a channel that fires at its deadline. If no timer is running, the
// channel is nil, so a select never chooses it.
func (t timers[Key]) next() (first Key, expired <-chan time.Time) {
	if len(t) == 0 {
		return first, nil
	}
	var earliest time.Time
	for key, deadline := range t {
		if earliest.IsZero() || deadline.Before(earliest) {
			first = key
			earliest = deadline
		}
	}
	return first, time.After(time.Until(earliest))
}
