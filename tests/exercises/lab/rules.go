package lab

import (
	"slices"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/tests/exercises/syllabus"
	"raftarium/tests/internal/driver"
)

// rules determines how an exercise checks a session. A run and its replays share the judged slice, so its elements must
// not be modified.
type rules struct {
	judged            []check.Property // the properties whose violation costs points
	waitsForProgress  bool             // see Listed
	skipsFinalVerdict bool
}

func rulesOf(e *Exercise) rules {
	return rules{
		judged:           append(slices.Clone(e.Judged), check.Contract),
		waitsForProgress: e.waitsForProgress,
		// Answers about seeded bugs don't depend on the run, and a handout may not even include a Raft for it.
		skipsFinalVerdict: syllabus.Named(e.Name).Kind == syllabus.Bugs,
	}
}

// counts reports whether violating p costs points.
func (r rules) counts(p check.Property) bool { return slices.Contains(r.judged, p) }

// safetyOnly returns a copy of r that ignores progress violations.
func (r rules) safetyOnly() rules {
	r.judged = slices.DeleteFunc(slices.Clone(r.judged), func(p check.Property) bool { return p == check.Progress })
	return r
}

// pauseAllowance returns the extra time that a wait of length d allows for long client pauses.
func (r rules) pauseAllowance(s *cluster.Session, d time.Duration) time.Duration {
	if !r.waitsForProgress {
		return 0
	}
	return driver.Run{Session: s}.PauseAllowance(d).Truncate(pollInterval)
}
