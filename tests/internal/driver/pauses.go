package driver

import (
	"fmt"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
)

const (
	// MaxPause is the longest timer of a client for which a test waits.
	MaxPause = check.MaxPause
	// tryInterval gives the number of tries that a client with long pauses gets in a wait: 20 in a wait of 2 s.
	tryInterval = 100 * time.Millisecond
	// retryCheckInterval is the step in which a wait goes on while a client's timer runs.
	retryCheckInterval = 10 * time.Millisecond
)

// PauseAllowance returns the time by which a wait of length d grows, because a client of the run has paused
// for longer than the default timeout, and has then retried. The wait has room for a fixed number of tries,
// so a client that never turns to another server still fails.
func (r Run) PauseAllowance(d time.Duration) time.Duration {
	tries := d / tryInterval
	return max(tries*r.Judge().LongestRetryPause()-d, 0)
}

// Postpone returns the present end of a wait with the given deadline. It is a little after now while a client
// is in a pause that began by the deadline, because the client may still retry when its timer expires.
func (r Run) Postpone(deadline netsim.Time) netsim.Time {
	if r.Now() >= deadline && r.Judge().AwaitsRetry(deadline) {
		return r.Now().Add(retryCheckInterval)
	}
	return deadline
}

// ExcessivePause returns a sentence that follows the text of a failed wait, if a client has set a timer longer
// than [MaxPause]. Otherwise it returns "".
func (r Run) ExcessivePause() string {
	if r.LongestPause() <= MaxPause {
		return ""
	}
	return fmt.Sprintf(". A client has set its timer to %v, but the tests allow pauses of at most %v", r.LongestPause().Round(time.Millisecond), MaxPause)
}
