package guide

import (
	"raftarium/internal/puzzle/followup"
	"raftarium/netsim/cluster/lecture"
)

// In a puzzle, the user breaks a Raft that lacks one rule, and can then watch the same moves on real Raft. A follow-up is a
// short further run after either of the two, which shows one more consequence. Package followup computes it.

// foundFollowUp caches the follow-up of a finished attempt.
type foundFollowUp struct {
	attempt *lecture.Attempt
	run     *followup.Run // nil if the attempt has none
	shown   bool
}

// FollowUp returns the further moves that a won puzzle or its finished replay on real Raft offers, or nil.
// shown reports whether the user has asked for them, or they end the replay.
func (g *Guide) FollowUp() (run *followup.Run, shown bool) {
	a := g.Turns()
	found := &g.turns.followUp
	// Turns reads a new Attempt whenever the playhead moves, so the pointer identifies the playhead too.
	if found.attempt == a {
		return found.run, found.shown
	}

	*found = foundFollowUp{attempt: a}
	if a == nil {
		return nil, false
	}
	switch {
	// Each function of package followup returns nil if its consequence does not apply to this puzzle.
	case a.BrokeRaft():
		found.run = followup.TwoLeaders(g.code, a.Task, moveNames(a))
	case a.Real && a.Over():
		found.run = followup.OwnTerm(g.code, a.Task, a.Replay, g.Moment())
		// Read replaces a last move that was impossible on real Raft, so it needs a skipped move.
		if found.run == nil && len(a.Skipped) > 0 {
			found.run = followup.Read(g.code, a.Task, a.Replay)
		}
	}
	found.shown = found.run != nil && found.run.EndsReplay
	return found.run, found.shown
}

// ShowFollowUp replaces the picture of a finished attempt with that of its follow-up, until the playhead moves.
func (g *Guide) ShowFollowUp() {
	run, _ := g.FollowUp()
	g.turns.followUp.shown = run != nil
}
