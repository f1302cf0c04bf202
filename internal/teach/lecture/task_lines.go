package lecture

import (
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// This file parses a turn-based task from a future's performed steps. The task's lines come before the last note,
// at the same time:
//
//	at 1s move isolate timeout
//	at 1s goal s2 leads "S2 has won."
//	at 1s solution Cut off S1, Time out S2
//	at 1s note Make S2 the leader.

// defaultTurn is longer than the default client timeout, so a single request ends within its turn.
const defaultTurn = 200 * time.Millisecond

const taskPositionRule = "a task's lines must come before the last note of a future, and have the same time as that note."

// readTask sets Turns, Draft and Mistake on a future's last stop, if the future has task lines. Misplaced lines are
// a mistake, unless they precede event lastInherited and so may belong to the parent's task.
func (stop *Stop) readTask(config script.Config, steps []script.Step, lastInherited netsim.EventID) {
	hasLines := false
	for _, st := range steps {
		switch {
		case !script.TaskLine(st.Action):
		case inTaskPosition(stop.Stop, st):
			hasLines = true
		case st.Event >= lastInherited:
			stop.Mistake = "`" + st.Action.Verb() + "` at " + st.At.Duration().String() + " isn't part of any task: " + taskPositionRule
			return
		}
	}
	if !hasLines {
		return
	}

	t := newTask(config, steps, stop.Stop)
	at := stop.At.Duration().String()
	switch mistake := t.validate(); {
	case mistake != "":
		stop.Mistake = "The task at " + at + " " + mistake + "."
	case len(t.Solution) == 0:
		stop.Draft = t
		stop.Mistake = "The task at " + at + " needs a solution, like `at " + at + " solution Cut off S1, Time out S2`. " +
			"`run --solve` finds one."
	default:
		stop.Turns = t
	}
}

// isAtOrBefore reports whether st is the note's own step or an earlier one. Step.Event counts the events before the
// step, while Stop.Event is the stop's own number, so a note at event 50 has a step with 49.
func isAtOrBefore(note cluster.Stop, st script.Step) bool { return st.Event < note.Event }

// inTaskPosition reports whether st is positioned as taskPositionRule requires.
func inTaskPosition(note cluster.Stop, st script.Step) bool {
	return st.At == note.At && isAtOrBefore(note, st)
}
