package lecture

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// Attempt is the student's progress in a [Task]. It's parsed from the steps performed after the task's note, so it
// survives saving and reloading the run. See journal.go for the format.
type Attempt struct {
	Task  *Task
	Moves []*Move
	// Replay names the moves being played automatically. It's nil if the player is choosing.
	Replay []string
	// Skipped lists the indexes in Replay of moves that were impossible, and so took no turn.
	Skipped []int
	Real    bool        // running on real Raft, with the puzzle's rules enabled
	End     netsim.Time // when the last turn ends

	// The remaining fields say what happens next. [Task.Attempt] sets at most one group of them, and none once a
	// replay has finished without reaching a goal.

	InTurn bool // the last turn is still running

	Goal *script.Goal // the goal that was reached

	DeadEnd string  // the author's message if the player has reached a dead end, or ""
	Offered []*Move // the player must choose one of these

	Next *Move // the replay's next move
}

// Running reports whether the attempt continues without the player's input.
func (a *Attempt) Running() bool { return a.InTurn || a.Next != nil }

// Over reports whether the attempt has reached a goal or finished its replay.
func (a *Attempt) Over() bool { return a.Goal != nil || (a.Replay != nil && !a.Running()) }

// BrokeRaft reports whether the attempt has won a puzzle.
func (a *Attempt) BrokeRaft() bool { return a.Goal != nil && a.Task.IsPuzzle() && !a.Real }

// replayIndex returns the index in Replay of the first move not yet played or skipped. For example, if Replay is A,
// B, C, D and Moves is A, C, then B was skipped and the index is 3.
func (a *Attempt) replayIndex() int { return len(a.Moves) + len(a.Skipped) }

// findNext sets Next to the first possible move in Replay[from:], skipping impossible ones. If there is none, Next
// is nil.
func (a *Attempt) findNext(s *cluster.Session, from int) {
	offered := a.Task.Offered(s, a.Moves)
	for i := from; i < len(a.Replay); i++ {
		a.Next = Find(offered, a.Replay[i])
		if a.Next != nil {
			return
		}
		a.Skipped = append(a.Skipped, i)
	}
}

// addTurn records a played move, and marks the Replay moves passed over as skipped. If Replay repeats the move, the
// first match is the one played: skipping takes no time, so skipping it would have meant skipping the repeat too.
func (a *Attempt) addTurn(played *Move) {
	for i := a.replayIndex(); i < len(a.Replay) && Find(a.Task.moves.list, a.Replay[i]) != played; i++ {
		a.Skipped = append(a.Skipped, i)
	}
	a.Moves = append(a.Moves, played)
	a.End = a.End.Add(a.Task.Turn)
}
