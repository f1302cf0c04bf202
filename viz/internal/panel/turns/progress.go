package turns

import (
	"raftarium/internal/puzzle/followup"
	"raftarium/netsim/cluster/lecture"
)

// progress says how far the player has come: in the attempt, and in the explanations that follow a win.
//
// A puzzle usually takes this course:
//
//  1. The player chooses moves (playerChooses), or watches the author's (playsSolution).
//  2. The moves reach a goal (Over), which wins the puzzle (BrokeRaft).
//  3. The same moves play on real Raft (Real), with a pause at the moment.
//  4. That replay ends (Over and Real).
//
// Steps 2 and 4 can have a follow-up.
type progress struct {
	*lecture.Attempt
	pause *pause // nil unless the replay waits at the moment

	// At most one of these is set, and only if the attempt is over.
	offeredFollowUp *followup.Run // a button leads to it
	shownFollowUp   *followup.Run // the screen shows the state after its last turn
}

// showsRunWithoutRule reports whether the player has switched to the other run during the pause.
func (p *progress) showsRunWithoutRule() bool { return p.pause != nil && p.pause.withoutRule }

// playerChooses reports whether the player has further moves to choose.
func playerChooses(a *lecture.Attempt) bool { return a.Replay == nil && !a.Over() }

// playsSolution reports whether the moves are a replay of the author's solution.
func playsSolution(a *lecture.Attempt) bool { return a.Replay != nil && !a.Real }
