package lecture

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// This file parses an Attempt from a session's performed steps. For a puzzle at 1s with 200ms turns, a replay on
// real Raft looks like this:
//
//	at 1s with session-table          only on real Raft
//	at 1s solution Crash S1, Wait     only in a replay
//	at 1s press Crash S1              the first move's name
//	at 1s crash s1                    and its action
//	at 1.2s press Wait                the second move, which has no action

// journal is a list of performed steps, oldest first.
type journal []script.Step

func (j journal) firstAction() script.Action {
	if len(j) == 0 {
		return nil
	}
	return j[0].Action
}

// startsWith reports whether j begins with these actions, all at the given time.
func (j journal) startsWith(at netsim.Time, actions ...script.Action) bool {
	same := func(st script.Step, action script.Action) bool {
		return st.At == at && st.Action.String() == action.String()
	}
	return len(j) >= len(actions) && slices.EqualFunc(j[:len(actions)], actions, same)
}

// readAttempt parses the steps after a task's note. It returns nil if they don't follow the format above.
func readAttempt(t *Task, steps journal) *Attempt {
	start := t.note.At
	a := &Attempt{Task: t, End: start}
	if t.IsPuzzle() && steps.startsWith(start, script.With{Rules: t.Rules}) {
		a.Real = true
		steps = steps[1:]
	}
	if replay, ok := steps.firstAction().(script.Solution); ok && steps[0].At == start {
		a.Replay = replay.Moves
		steps = steps[1:]
	}
	if a.Real && a.Replay == nil {
		return nil
	}

	for len(steps) > 0 {
		press, _ := steps.firstAction().(script.Press)
		m := t.moves.byName[press.Label]
		if m == nil || !steps.startsWith(a.End, m.Actions...) {
			return nil
		}
		a.addTurn(m)
		steps = steps[len(m.Actions):]
	}
	return a
}

// stepsAfter returns the steps that s has performed since note.
func stepsAfter(note cluster.Stop, s *cluster.Session) (steps journal) {
	for _, st := range s.Performed() { // newest first
		if st.Event < note.Event {
			break
		}
		steps = append(steps, st)
	}
	slices.Reverse(steps)
	return steps
}
