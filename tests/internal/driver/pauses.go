package driver

import (
	"fmt"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
)

const (
	// MaxPause is the longest client timer that tests will wait for.
	MaxPause = check.MaxPause
	// A slow client is allowed one attempt per attemptInterval of a wait, so 20 in 2 s.
	attemptInterval = 100 * time.Millisecond
	// retryCheckInterval is how far each call to Postpone extends a wait.
	retryCheckInterval = 10 * time.Millisecond
)

// PauseAllowance returns how much to extend a wait of length d, if a client has paused longer than the default timeout
// before retrying. It allows for a fixed number of attempts, so a client that never tries another server still fails.
func (r Run) PauseAllowance(d time.Duration) time.Duration {
	attempts := d / attemptInterval
	return max(attempts*r.Judge().LongestRetryPause()-d, 0)
}

// Postpone returns a wait's effective deadline. While a client is in a pause that began by the deadline, it may still
// retry, so an expired deadline moves to just after the current time.
func (r Run) Postpone(deadline netsim.Time) netsim.Time {
	if r.Now() >= deadline && r.Judge().AwaitsRetry(deadline) {
		return r.Now().Add(retryCheckInterval)
	}
	return deadline
}

// ExcessivePause returns a sentence to append to a timeout message if a client set a timer longer than [MaxPause], and
// "" otherwise.
func (r Run) ExcessivePause() string {
	if r.LongestPause() <= MaxPause {
		return ""
	}
	return fmt.Sprintf(". A client has set its timer to %v, but the tests allow pauses of at most %v", r.LongestPause().Round(time.Millisecond), MaxPause)
}
