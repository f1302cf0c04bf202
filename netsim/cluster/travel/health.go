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
	compareUntil = 4 * lastingEvery
	// cloneTestEvent is the event after which testClone runs. The first checkpoint is then nearEvery events old.
	cloneTestEvent = lastingEvery + nearEvery

	// A Clone works by replay if slowClones checkpoints in a row each take more than slowClone,
	// plus slowPerEvent for each event of the run. A copy of all logs is several times faster.
	slowClones   = 3
	slowClone    = 5 * time.Millisecond
	slowPerEvent = 20 * time.Nanosecond
)

// health records the defects of the machines that affect time travel.
type health struct {
	trouble     string         // the message for the user; once it is set, the run has no checkpoints
	diverged    netsim.EventID // first event that differed between two runs from the start, or 0
	cloneTested bool           // testClone has run
	slow        int            // number of slow clones in a row
}

func (h *health) allowsClones() bool { return h.trouble == "" }

// trusts reports whether a cursor may continue.
func (h *health) trusts(c *cursor) bool { return h.allowsClones() || !c.touchedByClone() }

// Trouble describes a defect of the machines that affects time travel, or returns "".
func (r *Run) Trouble() string { return r.health.trouble }

// giveUpCheckpoints also drops the cached notes, because a wrong clone may have computed them.
func (r *Run) giveUpCheckpoints(trouble string) {
	r.health.trouble = trouble
	r.nearby = nil
	clear(r.feed.notes)
	for _, f := range r.futures {
		f.checkpoints = nil
	}
}

const replaysJournal = ". Time travel now replays the journal from the start, which is slower."

func (r *Run) wrongClone(event netsim.EventID) {
	const text = "A machine's Clone returns a wrong copy: it differs from the original at event %d"
	r.giveUpCheckpoints(fmt.Sprintf(text+replaysJournal, event))
}

// blameMismatch names the defect behind a replayed event that differs from its first computation.
//
// If a clone took part in either computation, Clone is only a suspect, so a known defect stands. A mismatch
// without clones is a proof. For example, a machine reads the wall clock, and a replay from a checkpoint differs.
// Clone gets the blame, and the run replays from the start. That differs too, which corrects the message.
func (r *Run) blameMismatch(event netsim.EventID, cloneTookPart bool) {
	isEarliest := r.health.diverged == 0 || event < r.health.diverged
	switch {
	case cloneTookPart && r.health.allowsClones():
		r.wrongClone(event)
	case !cloneTookPart && isEarliest:
		r.health.diverged = event
		r.giveUpCheckpoints(fmt.Sprintf("A machine is not deterministic: the replay diverged at event %d. "+
			"Look for map order, the wall clock, random numbers and global variables.", event))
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
	if r.health.cloneTested {
		return
	}
	first := r.latestCheckpoint(f, func(s *cluster.Session) bool { return s.Events() <= lastingEvery })
	if first == nil {
		return
	}
	r.health.cloneTested = true

	c := r.restore(f, first)
	if !c.isClone {
		return // restore has found a wrong fingerprint, and has called wrongClone
	}
	t := eventTarget(min(first.event()+nearEvery, f.End().Events))
	r.drive(c, &t, new(unlimited)) // calls blameMismatch for an event that differs
}

// timedClone clones a session, and falls back to the journal if clones are as slow as a replay.
func (r *Run) timedClone(s *cluster.Session) *cluster.Session {
	if r.opt.Clock == nil {
		return s.Checkpoint()
	}
	start := r.opt.Clock()
	c := s.Checkpoint()
	if r.opt.Clock()-start <= slowClone+slowPerEvent*time.Duration(s.Events()) {
		r.health.slow = 0
		return c
	}

	r.health.slow++
	if r.health.slow == slowClones {
		r.giveUpCheckpoints("A machine's Clone is too slow for checkpoints: " +
			"it seems to replay its events instead of copying its state" + replaysJournal)
	}
	return c
}
