package lecture

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// Attempt is the part of a journal after the note of a [Task]. A saved run therefore keeps it.
//
// It has a "press" and further actions for each move. A replay begins with a "solution" of its moves, and
// on real Raft with a "with" before that.
type Attempt struct {
	Task  *Task
	Moves []*Move
	// Replay has the names of the moves that play by themselves. It is nil if the player chooses them.
	Replay []string
	Real   bool        // the rules of the flaw are on
	End    netsim.Time // of the last turn

	// InTurn reports that the last turn has not ended. The fields after it are then zero.
	InTurn  bool
	Goal    *script.Goal // the one that was reached, or nil
	DeadEnd string       // its text, or ""
	Offered []*Move      // to the player
	Next    *Move        // of the replay; nil if none is left, or the next one is not possible
	Blocked string       // says that the next move of the replay is not possible, or is ""
}

// Running reports whether the attempt goes on without the player.
func (a *Attempt) Running() bool { return a.InTurn || a.Next != nil }

// Over reports whether the attempt has reached a goal, or the end of its replay.
func (a *Attempt) Over() bool { return a.Goal != nil || (a.Replay != nil && !a.Running()) }

// BrokeRaft reports whether the attempt has won a puzzle.
func (a *Attempt) BrokeRaft() bool { return a.Goal != nil && a.Task.IsPuzzle() && !a.Real }

// ReplayActions returns the actions that begin the replay of some moves, on real Raft if real is set.
func (t *Task) ReplayActions(moves []string, real bool) []script.Action {
	if real {
		return []script.Action{script.With{Rules: t.Rules}, script.Solution{Moves: moves}}
	}
	return []script.Action{script.Solution{Moves: moves}}
}

// Attempt reads the attempt of a session that has passed the task's note. It returns nil if the session
// has other actions than moves, or has not kept to the turns.
func (t *Task) Attempt(s *cluster.Session) *Attempt {
	a := t.readAttempt(t.stepsAfterNote(s))
	if a == nil || s.Now() > a.End {
		return nil
	}
	if len(a.Moves) > 0 {
		next, pending := s.NextAt()
		a.InTurn = s.Now() < a.End || (pending && next <= a.End)
		if a.InTurn {
			return a
		}
		a.Goal = t.Won(s)
	}

	switch {
	case a.Goal != nil:
	case a.Replay == nil:
		a.Offered = t.Offered(s, a.Moves)
		a.DeadEnd = t.DeadEnd(s)
	case len(a.Moves) < len(a.Replay):
		a.Next = Find(t.Offered(s, a.Moves), a.Replay[len(a.Moves)])
		if a.Next == nil {
			a.Blocked = impossibleText(s, Find(t.moves, a.Replay[len(a.Moves)]))
		}
	}
	return a
}

// impossibleText returns the sentence for a move that is not offered. m is nil for an unknown one.
func impossibleText(s *cluster.Session, m *Move) string {
	if m != nil && m.needs == leading && !m.fitsServer(s) {
		return "Not possible: " + serverName(m.Place.Server) + " is no leader."
	}
	return "This move is no longer possible."
}

// readAttempt finds the moves in the steps after the note, or returns nil.
func (t *Task) readAttempt(steps []script.Step) *Attempt {
	a := &Attempt{Task: t, End: t.note.At}
	// take removes the steps with the given actions, if they are next and begin a turn.
	take := func(actions ...script.Action) bool {
		same := func(st script.Step, action script.Action) bool {
			return st.At == a.End && st.Action.String() == action.String()
		}
		if len(steps) < len(actions) || !slices.EqualFunc(steps[:len(actions)], actions, same) {
			return false
		}
		steps = steps[len(actions):]
		return true
	}

	a.Real = t.IsPuzzle() && take(script.With{Rules: t.Rules})
	if len(steps) > 0 {
		if replay, is := steps[0].Action.(script.Solution); is && take(replay) {
			a.Replay = replay.Moves
		}
	}
	for len(steps) > 0 {
		press, _ := steps[0].Action.(script.Press)
		m := t.named[press.Label]
		if m == nil || !take(m.Actions...) {
			return nil
		}
		a.Moves = append(a.Moves, m)
		a.End = a.End.Add(t.Turn)
	}
	if a.Real && a.Replay == nil {
		return nil
	}
	return a
}

func (t *Task) stepsAfterNote(s *cluster.Session) (steps []script.Step) {
	for _, st := range s.Performed() { // the newest first
		if st.Event < t.note.Event {
			break
		}
		steps = append(steps, st)
	}
	slices.Reverse(steps)
	return steps
}
