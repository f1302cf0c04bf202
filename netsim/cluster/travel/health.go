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

// giveUpCheckpoints gives up all checkpoints.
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

// mismatch handles an event that differs from its mark in f. It reports whether the event
// replaces the mark. Only two runs without clones prove that a machine is not deterministic.
func (r *Run) mismatch(c *cursor, f *Future) bool {
	event := c.session.Events()
	replayWithoutClones := !c.isClone && !c.hasClones
	markWithoutClones := f.firstEventByClone == 0 || event < f.firstEventByClone
	switch {
	case replayWithoutClones && markWithoutClones:
		if r.diverged == 0 || event < r.diverged {
			r.diverged = event
			r.wrongClone(event) // the checkpoints belong to another run
		}
	case !r.journalOnly():
		r.wrongClone(event)
	}
	return replayWithoutClones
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
	if c := r.restore(f, first); c.isClone {
		t := eventTarget(min(first.session.Events()+nearEvery, f.End().Events))
		budget := unlimited
		r.drive(c, &t, &budget)
	}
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
