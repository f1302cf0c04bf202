package driver

import (
	"math/rand/v2"
	"time"
)

// timers has the deadline of each running timer of a machine, by its key.
//
// A timer is only an entry in this map, and has no goroutine. So a timer that the machine has
// cancelled or replaced cannot fire, even if its deadline has already passed.
type timers[Key comparable] map[Key]time.Time

// set starts a timer with a random duration from shortest to longest.
func (t timers[Key]) set(key Key, shortest, longest time.Duration) {
	duration := shortest + rand.N(longest-shortest+1)
	t[key] = time.Now().Add(duration)
}

// next returns the timer that expires first, and a channel that gets a value at that time. If no
// timer runs, the channel is nil, and a select never chooses it.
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
