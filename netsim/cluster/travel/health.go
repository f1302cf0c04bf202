package travel

import (
	"fmt"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
)

const (
	// compareUntil is the last event at which the whole state of a clone is compared with its
	// original. The cost grows with the logs; later clones are checked by their events only.
	compareUntil = 4 * lastingEvery
	// cloneTestEvent is the event after which engine.testClone runs. The first checkpoint is then nearEvery events old.
	cloneTestEvent = lastingEvery + nearEvery

	// A Clone works by replay if slowClones checkpoints in a row each take more than slowClone,
	// plus slowPerEvent for each event of the run. A copy of all logs is several times faster.
	slowClones   = 3
	slowClone    = 5 * time.Millisecond
	slowPerEvent = 20 * time.Nanosecond
)

// health knows the defects of the machines that affect time travel.
//
// The machines may be a student's, so time travel cannot trust them. It detects a Clone that is wrong or
// slow, and a machine that is not deterministic. In each case it gives up all checkpoints, and
// [Run.Trouble] tells the user why.
type health struct {
	checkpoints *checkpointStore     // emptied at each defect
	clock       func() time.Duration // see Options.Clock

	trouble  string         // the message for the user; once it is set, the run has no checkpoints
	diverged netsim.EventID // first event that differed between two runs from the start, or 0
	slow     int            // number of slow clones in a row
}

func (h *health) allowsClones() bool { return h.trouble == "" }

// trusts reports whether a cursor may continue.
func (h *health) trusts(c *cursor) bool { return h.allowsClones() || !c.touchedByClone() }

func (h *health) giveUpCheckpoints(trouble string) {
	h.trouble = trouble
	h.checkpoints.dropAll()
}

const replaysJournal = ". Time travel now replays the journal from the start, which is slower."

func (h *health) wrongClone(event netsim.EventID) {
	const text = "A machine's Clone returns a wrong copy: it differs from the original at event %d"
	h.giveUpCheckpoints(fmt.Sprintf(text+replaysJournal, event))
}

// blameMismatch names the defect behind a replayed event that differs from its first computation.
//
// If a clone took part in either computation, Clone is only a suspect, so a known defect stands. A mismatch
// without clones is a proof. For example, a machine reads the wall clock, and a replay from a checkpoint differs.
// Clone gets the blame, and the run replays from the start. That differs too, which corrects the message.
func (h *health) blameMismatch(event netsim.EventID, cloneTookPart bool) {
	isEarliest := h.diverged == 0 || event < h.diverged
	switch {
	case cloneTookPart && h.allowsClones():
		h.wrongClone(event)
	case !cloneTookPart && isEarliest:
		h.diverged = event
		h.giveUpCheckpoints(fmt.Sprintf("A machine is not deterministic: the replay diverged at event %d. "+
			"Look for map order, the wall clock, random numbers and global variables.", event))
	}
}

// timedClone clones a session, and falls back to the journal if clones are as slow as a replay.
func (h *health) timedClone(s *cluster.Session) *cluster.Session {
	if h.clock == nil {
		return s.Checkpoint()
	}
	start := h.clock()
	c := s.Checkpoint()
	if h.clock()-start <= slowClone+slowPerEvent*time.Duration(s.Events()) {
		h.slow = 0
		return c
	}

	h.slow++
	if h.slow == slowClones {
		h.giveUpCheckpoints("A machine's Clone is too slow for checkpoints: " +
			"it seems to replay its events instead of copying its state" + replaysJournal)
	}
	return c
}

// fingerprint returns a hash that is equal for a session and a correct clone.
func fingerprint(s *cluster.Session) uint64 {
	if s.Events() > compareUntil {
		return s.Digest()
	}
	return netsim.Fold(s.Digest(), netsim.Digest(s.AppendState(nil)))
}
