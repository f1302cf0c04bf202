package travel

import (
	"fmt"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
)

const (
	// fullFingerprintUntil is the last event at which a clone's whole state is compared with the original's. The cost
	// grows with the logs, so later clones are checked only by their events.
	fullFingerprintUntil = 4 * lastingEvery
	// cloneTestEvent is the event after which engine.testClone runs. The first checkpoint is then nearEvery events old.
	cloneTestEvent = lastingEvery + nearEvery

	// We assume that Clone works by replaying if slowClones consecutive checkpoints each take longer than slowClone
	// plus slowPerEvent per event so far. Copying all the logs is several times faster than that.
	slowClones   = 3
	slowClone    = 5 * time.Millisecond
	slowPerEvent = 20 * time.Nanosecond
)

// health tracks machine defects that affect time travel.
//
// The machines (the Raft, server and client implementations) may be a student's, so they can't be trusted. On detecting
// a wrong or slow Clone, or a nondeterministic machine, health disables all checkpoints, and [Run.Trouble] tells the
// user why.
type health struct {
	checkpoints *checkpointStore     // cleared when a defect is found
	clock       func() time.Duration // see Options.Clock

	trouble  string         // the message for the user; once it is set, the run has no checkpoints
	diverged netsim.EventID // first event that differed between two runs from the start, or 0
	slow     int            // number of slow clones in a row
}

func (h *health) allowsClones() bool { return h.trouble == "" }

// trusts reports whether a cursor may continue.
func (h *health) trusts(c *cursor) bool { return h.allowsClones() || !c.touchedByClone() }

func (h *health) disableCheckpoints(trouble string) {
	h.trouble = trouble
	h.checkpoints.dropAll()
}

const replaysJournal = ". Time travel now replays the journal from the start, which is slower."

func (h *health) wrongClone(event netsim.EventID) {
	const text = "A machine's Clone returns a wrong copy: it differs from the original at event %d"
	h.disableCheckpoints(fmt.Sprintf(text+replaysJournal, event))
}

// blameMismatch diagnoses why a replayed event differs from the original.
//
// If a clone took part in either computation, Clone is only a suspect, so any existing diagnosis stands. A mismatch
// without clones proves nondeterminism. Suppose a machine reads the wall clock, so a replay from a checkpoint differs.
// Clone gets the blame, and the run replays from the start. That differs too, which corrects the diagnosis.
func (h *health) blameMismatch(event netsim.EventID, cloneTookPart bool) {
	isEarliest := h.diverged == 0 || event < h.diverged
	switch {
	case cloneTookPart && h.allowsClones():
		h.wrongClone(event)
	case !cloneTookPart && isEarliest:
		h.diverged = event
		h.disableCheckpoints(fmt.Sprintf("A machine is not deterministic: the replay diverged at event %d. "+
			"Look for map order, the wall clock, random numbers and global variables.", event))
	}
}

// timedClone clones a session, and disables checkpoints if clones are as slow as a replay.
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
		h.disableCheckpoints("A machine's Clone is too slow for checkpoints: " +
			"it seems to replay its events instead of copying its state" + replaysJournal)
	}
	return c
}

// fingerprint returns a hash that a correct clone shares with its original.
func fingerprint(s *cluster.Session) uint64 {
	if s.Events() > fullFingerprintUntil {
		return s.Digest()
	}
	return netsim.Fold(s.Digest(), netsim.Digest(s.AppendState(nil)))
}
