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
	Moves []*Move
	// Replay has the names of the moves that play by themselves. It is nil if the player chooses them.
	Replay []string
	Real   bool        // the rules of the flaw are on
	End    netsim.Time // of the last turn
}

// ReplayActions returns the actions that begin the replay of some moves, on real Raft if real is set.
func (t *Task) ReplayActions(moves []string, real bool) []script.Action {
	if real {
		return []script.Action{script.With{Rules: t.Rules}, script.Solution{Moves: moves}}
	}
	return []script.Action{script.Solution{Moves: moves}}
}

// Attempt reads the attempt of a session that has passed the task's note. ok is false if the session has
// other actions than moves, or has not kept to the turns.
func (t *Task) Attempt(s *cluster.Session) (a Attempt, ok bool) {
	a.End = t.note.At
	steps := t.stepsAfterNote(s)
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
			return Attempt{}, false
		}
		a.Moves = append(a.Moves, m)
		a.End = a.End.Add(t.Turn)
	}
	return a, s.Now() <= a.End && (!a.Real || a.Replay != nil)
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
