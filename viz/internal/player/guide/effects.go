package guide

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/lecture"
)

// effects describes the moves of an attempt. It plays them in a session of its own, because a link
// opens at the last turn, and a description needs the state after each.
type effects struct {
	task    *lecture.Task
	real    bool
	session *cluster.Session // after the moves; nil after an error
	first   []*lecture.Move  // offered at the start
	moves   []*lecture.Move
	texts   []string
}

// Effects returns a description for each finished turn of the attempt at the playhead.
// It also returns the moves that the task offers at its start.
func (g *Guide) Effects() (texts []string, firstMoves []*lecture.Move) {
	a, e := g.Turns(), &g.turns.effects
	finished := a.Moves
	if a.InTurn {
		finished = finished[:len(finished)-1]
	}
	shared := min(len(finished), len(e.moves))
	if e.task != a.Task || e.real != a.Real || !slices.Equal(e.moves[:shared], finished[:shared]) {
		*e = effects{task: a.Task, real: a.Real}
		e.session, _ = a.Task.Start(g.code, cluster.Options{Trace: -1, Narrate: true}, a.Real) // the run itself reports errors
		if e.session != nil {
			e.first = a.Task.Offered(e.session, nil)
		}
	}
	for len(e.moves) < len(finished) {
		e.add(finished[len(e.moves)])
	}
	return e.texts[:len(finished)], e.first
}

func (e *effects) add(m *lecture.Move) {
	text := ""
	if e.session != nil {
		var err error
		if text, err = e.task.Narrate(e.session, m); err != nil {
			e.session = nil
		}
	}
	e.moves = append(e.moves, m)
	e.texts = append(e.texts, text)
}
