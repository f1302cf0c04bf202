package lab

import (
	"slices"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/tests/exercises/syllabus"
	"raftarium/tests/internal/driver"
)

// rules are the terms on which an exercise judges a session. A run and the replays of its failure share the
// list, so nothing may write to its elements.
type rules struct {
	judged            []check.Property // the properties whose violation costs points
	waitsForProgress  bool             // see Listed
	skipsFinalVerdict bool
}

// rulesOf returns the rules for the tests of an exercise.
func rulesOf(e *Exercise) rules {
	return rules{
		judged:           append(slices.Clone(e.Judged), check.Contract),
		waitsForProgress: e.waitsForProgress,
		// Answers about seeded bugs do not depend on the run, for which a handout may have no Raft.
		skipsFinalVerdict: syllabus.Named(e.Name).Kind == syllabus.Bugs,
	}
}

// counts reports whether the violation of a property costs points.
func (r rules) counts(p check.Property) bool { return slices.Contains(r.judged, p) }

// safetyOnly returns the rules without the property of progress.
func (r rules) safetyOnly() rules {
	r.judged = slices.DeleteFunc(slices.Clone(r.judged), func(p check.Property) bool { return p == check.Progress })
	return r
}

// pauseAllowance returns the time by which long pauses of the clients extend a wait of length d.
func (r rules) pauseAllowance(s *cluster.Session, d time.Duration) time.Duration {
	if !r.waitsForProgress {
		return 0
	}
	return driver.Run{Session: s}.PauseAllowance(d).Truncate(pollInterval)
}
