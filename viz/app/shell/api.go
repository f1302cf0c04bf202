package shell

import (
	"errors"
	"fmt"
	"time"

	"raftarium/netsim"
)

// Do performs an action line. It returns an error if the line is invalid or cannot be performed.
func (s *Shell) Do(line string) error {
	s.dirty = true
	return s.actLine(line)
}

// longestPass is the maximum duration of one call. The page does not respond during the call, so
// the user cannot stop it.
const longestPass = 24 * time.Hour

// mostEvents is the maximum number of events of one call. Each event of a busy cluster takes about
// 800 bytes, so a day could exceed the memory of a page.
const mostEvents = 1_000_000

// Pass advances virtual time by d in one call. It stops early if a checker reports a violation. It
// refuses more than a day. If the duration contains too many events, the error reports the time
// that was reached.
func (s *Shell) Pass(d time.Duration) error { return s.pass(d, mostEvents) }

func (s *Shell) pass(d time.Duration, events int) error {
	if d > longestPass {
		return fmt.Errorf("%v is too much at once: at most %v", d, longestPass)
	}
	s.dirty = true
	if to := s.world.Now().Add(d); !s.passTo(to, events) {
		return errors.New(tooMuch(to.Duration(), s.world.Now()))
	}
	return nil
}

// tooMuch returns the error text for a run that did not reach a time.
func tooMuch(to time.Duration, now netsim.Time) string {
	return fmt.Sprintf("Too much happens on the way to %v for once: it came to %v.", to, now.Duration())
}

// durations describes the valid arguments of Advance and AdvanceBy.
var durations = fmt.Sprintf("write it like \"1.5s\", or as a number of nanoseconds from 0 to %d, which is a day", int64(longestPass))

// Advance is Pass with a duration as text, such as "1.5s".
func (s *Shell) Advance(text string) error {
	d, err := time.ParseDuration(text)
	if err != nil || d < 0 {
		return fmt.Errorf("%s is no duration: %s", quoted(text), durations)
	}
	return s.Pass(d)
}

// AdvanceBy is Pass with a number of nanoseconds. It accepts any number and checks its range.
func (s *Shell) AdvanceBy(ns float64) error {
	if !(ns >= 0 && ns <= float64(longestPass)) { // NaN is neither
		return fmt.Errorf("%v is no duration: %s", ns, durations)
	}
	return s.Pass(time.Duration(ns))
}

// Arriving reports whether the run is still on its way to the time of a [GoTo].
func (s *Shell) Arriving() bool { return s.seek != nil && s.seek.goes }
