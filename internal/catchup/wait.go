package catchup

import "raftarium/raft"

// Wait is a wait for a commit, or for a result that needs one.
type Wait struct {
	// Goal is the last entry that existed when the wait began. Example: S1 leads with 500 entries, S3 is down,
	// and S2 has 100. Nothing can be committed until S2 has the other 400, so the goal is 500.
	Goal raft.Index
	// Graded selects the rule of the exercises. Their tests also wait for single followers, and end after a
	// minute in any case, so it is more generous: a lower refusal or a chunk counts whatever the goal, and so does
	// any rise of the acknowledged or applied index from below the goal. Grades depend on this rule, so it
	// counts no other kind of step, and must not gain one.
	Graded bool
}

// Counts reports whether a step restarts the wait.
func (w Wait) Counts(s Step) bool {
	if w.Graded {
		rises := s.Kind == Acknowledged || s.Kind == Applied
		return s.Kind == LowerRefusal || s.Kind == Chunk || (rises && s.From < w.Goal)
	}

	switch s.Kind {
	case None, NewTerm, Applied: // these bring no entry nearer to a majority
		return false
	case Stored, AcknowledgedAgain: // the follower may have the goal, but the leader has not got past it
		return s.To <= w.Goal
	}
	return s.To < w.Goal
}
