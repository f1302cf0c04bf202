package turns

import (
	"raftarium/internal/teach/lecture"
	"raftarium/internal/teach/puzzle/followup"
)

// progress tracks where the player is in the attempt and in the explanations that follow a win.
//
// A puzzle usually goes through these phases:
//
//   - The player chooses moves (playerChooses) or watches the author's (playsSolution).
//   - The moves reach a goal (Over), which wins the puzzle (BrokeRaft).
//   - The same moves are replayed on real Raft (Real), pausing at the decisive moment.
//   - That replay ends (Over and Real).
//
// Both the win and the replay can have a follow-up.
type progress struct {
	*lecture.Attempt
	pause *pause // nil unless paused at the decisive moment

	// At most one of these is set, and only if the attempt is over.
	offeredFollowUp *followup.Run // available through a button
	shownFollowUp   *followup.Run // its final state is on screen
}

// showsRunWithoutRule reports whether the player has switched to the other run during the pause.
func (p *progress) showsRunWithoutRule() bool { return p.pause != nil && p.pause.withoutRule }

// playerChooses reports whether the player is still choosing moves.
func playerChooses(a *lecture.Attempt) bool { return a.Replay == nil && !a.Over() }

// playsSolution reports whether the moves are a replay of the author's solution.
func playsSolution(a *lecture.Attempt) bool { return a.Replay != nil && !a.Real }
