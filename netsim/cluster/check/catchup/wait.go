package catchup

import "raftarium/raft"

// Wait describes waiting for a commit, or for a result that depends on one.
type Wait struct {
	// Goal is the last entry that existed when the wait began. For example, leader S1 has 500 entries, S3 is down, and
	// S2 has 100. Nothing can be committed until S2 has the other 400, so the goal is 500.
	Goal raft.Index
	// Graded selects the exercises' more lenient rule. Their tests also wait for individual followers, and give up
	// after a minute regardless. A LowerRefusal or Chunk always counts, as does any increase in the acknowledged or
	// applied index from below the goal. Nothing else counts.
	Graded bool
}

// Counts reports whether s resets the wait's timeout.
func (w Wait) Counts(s Step) bool {
	if w.Graded {
		rises := s.Kind == Acknowledged || s.Kind == Applied
		return s.Kind == LowerRefusal || s.Kind == Chunk || (rises && s.From < w.Goal)
	}

	switch s.Kind {
	case None, NewTerm, Applied: // these don't bring any entry closer to a majority
		return false
	case Stored, AcknowledgedAgain: // the follower may have the goal, but the leader has not got past it
		return s.To <= w.Goal
	}
	return s.To < w.Goal
}
