package travel

import (
	"fmt"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
)

// The machines may be a student's, so time travel cannot trust them. It detects a Clone that is wrong or
// slow, and a machine that is not deterministic. In each case it gives up all checkpoints, and
// [Run.Trouble] tells the user why.

const (
	// compareUntil is the last event at which the whole state of a clone is compared with its
	// original. The cost grows with the logs; later clones are checked by their events only.
	compareUntil = 4 * keepEvery
	// cloneTestEvent is the event after which testClone runs. The first checkpoint is then nearEvery events old.
	cloneTestEvent = keepEvery + nearEvery

	// A Clone works by replay if slowClones checkpoints in a row each take more than slowClone,
	// plus slowPerEvent for each event of the run. A copy of all logs is several times faster.
	slowClones   = 3
	slowClone    = 5 * time.Millisecond
	slowPerEvent = 20 * time.Nanosecond
)

// health records the defects of the machines that affect time travel.
type health struct {
	badClone    string         // the reason why the run has no checkpoints, or ""
	diverged    netsim.EventID // first event that differed between two runs from the start, or 0
	cloneTested bool           // testClone has run
	slow        int            // number of slow clones in a row
}

// journalOnly reports whether the run has given up checkpoints, so that it replays from the start.
func (h *health) journalOnly() bool { return h.badClone != "" }

// Trouble describes a defect of the machines that affects time travel, or returns "".
func (r *Run) Trouble() string {
	switch {
	case r.diverged != 0:
		return fmt.Sprintf("A machine is not deterministic: the replay diverged at event %d. "+
			"Look for map order, the wall clock, random numbers and global variables.", r.diverged)
	case r.journalOnly():
		return r.badClone + ". Time travel now replays the journal from the start, which is slower."
	}
	return ""
}

// giveUpCheckpoints also drops the cached notes, because a wrong clone may have computed them.
func (r *Run) giveUpCheckpoints(reason string) {
	r.badClone = reason
	r.nearby = nil
	clear(r.notes)
	for _, f := range r.futures {
		f.checkpoints = nil
	}
}

func (r *Run) wrongClone(event netsim.EventID) {
	r.giveUpCheckpoints(fmt.Sprintf("A machine's Clone returns a wrong copy: it differs from the original at event %d", event))
}

// handleMismatch finds the defect behind a replayed event that differs from its first computation. The
// cursor c has just replayed the event, and f has its first mark.
//
// If a clone took part in either computation, Clone gets the blame, and the run replays from the start.
// Only if neither had a clone is the machine proved not to be deterministic.
func (r *Run) handleMismatch(c *cursor, f *Future, replayed mark) {
	event := c.session.Events()
	cloneTookPart := c.touchedByClone() || f.dependsOnClone(event)
	isEarliest := r.diverged == 0 || event < r.diverged
	switch {
	case cloneTookPart && !r.journalOnly():
		r.wrongClone(event)
	case !cloneTookPart && isEarliest:
		r.diverged = event
		r.wrongClone(event) // the checkpoints belong to another run; Trouble reports only the divergence
	}

	if !c.touchedByClone() {
		*f.markOf(event) = replayed // this cursor continues, so its events count from now on
	}
}

// dependsOnClone reports whether a clone was the first to compute this event of f, or an earlier one.
func (f *Future) dependsOnClone(event netsim.EventID) bool {
	return f.firstEventByClone != 0 && f.firstEventByClone <= event
}

// inheritCloneHistory makes dependsOnClone true for a new future if it is true for its parent at the fork.
func (f *Future) inheritCloneHistory(parent *Future) {
	if parent.firstEventByClone <= f.fork.Events {
		f.firstEventByClone = parent.firstEventByClone
	}
}

// fingerprint returns a hash that is equal for a session and a correct clone.
func fingerprint(s *cluster.Session) uint64 {
	if s.Events() > compareUntil {
		return s.Digest()
	}
	return netsim.Fold(s.Digest(), netsim.Digest(s.AppendState(nil)))
}

// testClone replays some events from the first checkpoint, once. So a wrong Clone shows before a clone
// computes new events, which have no marks to compare with.
func (r *Run) testClone(f *Future) {
	if r.cloneTested {
		return
	}
	first := r.latestCheckpoint(f, func(s *cluster.Session) bool { return s.Events() <= keepEvery })
	if first == nil {
		return
	}
	r.cloneTested = true

	c := r.restore(f, first)
	if !c.isClone {
		return // restore has found a wrong fingerprint, and has called wrongClone
	}
	t := eventTarget(min(first.event()+nearEvery, f.End().Events))
	budget := unlimited
	r.drive(c, &t, &budget) // calls handleMismatch for an event that differs
}

// timedClone clones a session, and falls back to the journal if clones are as slow as a replay.
func (r *Run) timedClone(s *cluster.Session) *cluster.Session {
	if r.opt.Clock == nil {
		return s.Checkpoint()
	}
	start := r.opt.Clock()
	c := s.Checkpoint()
	if r.opt.Clock()-start <= slowClone+slowPerEvent*time.Duration(s.Events()) {
		r.slow = 0
		return c
	}

	r.slow++
	if r.slow == slowClones {
		r.giveUpCheckpoints("A machine's Clone is too slow for checkpoints: it seems to replay its events instead of copying its state")
	}
	return c
}
