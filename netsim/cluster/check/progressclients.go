package check

import (
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check/internal/progress"
)

// Each client that reaches a healthy majority must get its results in time. The simulation describes the client's
// connection and its pauses, and the judge passes them on to the package internal/progress.
//
// Access and Pause are converted to that package's types of the same names, so add a new field to both.

// Access describes the connection of a client to the cluster.
//
// Example: Bound is 6 s, SteadyBound 2 s, and UsualBound 4 s. A wait of 5 s without commits makes the verdict Unknown,
// and one of 7 s is a violation. While the cluster keeps committing other entries, a wait of 3 s is a violation.
type Access struct {
	// Majority is a healthy, connected majority that the client reaches, with bit 0 for s1. It
	// is 0 if there is none.
	Majority uint32
	// Bound is the time within which the client must be served, or 0 if nothing is required.
	Bound time.Duration
	// SteadyBound is a shorter bound, without time for elections. It applies while the cluster
	// keeps committing entries. 0 means that only Bound applies.
	SteadyBound time.Duration
	// From is the earliest start of these two bounds, usually the time of the last fault.
	From netsim.Time
	// UsualBound is the longest wait beside a majority that allows the verdict Yes. Faults do not
	// restart it. 0 stands for the longer one of Bound and Config.Bound.
	UsualBound time.Duration
	// Takeover is the time to replace the leader if its writes hang now, and otherwise 0. In each wait,
	// the time with hanging writes does not count for UsualBound, up to a total of Takeover.
	Takeover time.Duration
	// Obstacle is the reason why Bound is 0 or long, for Verdict.Stall. It may be empty.
	Obstacle string
	// Distant means that the client's operations do not count for Duties.Commit, because they may
	// not reach the leader in time.
	Distant bool
}

// SetAccess records the connection of a client from now on.
func (j *Judge) SetAccess(id kv.ClientID, a Access) {
	if j.service.client(id) != nil {
		j.progress.SetAccess(id, progress.Access(a))
	}
}

const (
	// MaxPause is the longest timer of a client for which the judge waits: 10 s.
	MaxPause time.Duration = progress.MaxPause
	// MaxSilence is the longest time for which a waiting client may send no request. It has room for a
	// timeout and a pause of MaxPause each.
	MaxSilence time.Duration = progress.MaxSilence
)

// Pause describes the time in which a waiting client sends no request. The zero value is that of
// a client without an outstanding operation.
type Pause struct {
	// Since is the time of the last request for the client's oldest outstanding operation.
	Since netsim.Time
	// Until is the end of the client's last running timer, but at most MaxSilence after Since. It is 0
	// if no timer runs.
	Until netsim.Time
	// TooLong is the length of a running timer that exceeds MaxPause, or 0.
	TooLong time.Duration
	// BeforeRetry is the length of a pause that the client has just ended with a retry, or 0.
	BeforeRetry time.Duration
}

// SetPause records the pause of a client after one of its steps. Without these calls, a client gets no
// time for pauses.
func (j *Judge) SetPause(id kv.ClientID, pause Pause) {
	if j.service.client(id) != nil {
		j.progress.SetPause(id, progress.Pause(pause))
	}
}

// LongestRetryPause returns the longest [Pause.BeforeRetry] of the run.
func (j *Judge) LongestRetryPause() time.Duration { return j.progress.LongestRetryPause() }

// AwaitsRetry reports whether a client still waits for its timer in a pause that began by a deadline.
func (j *Judge) AwaitsRetry(deadline netsim.Time) bool { return j.progress.AwaitsRetry(deadline) }
