package guide

import (
	"fmt"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/lecture"
)

// effects describes the moves of an attempt at a task in turns, in which the user chooses a move and the run then plays
// for one turn. It plays the moves in a session of its own, because a link opens at the last turn, and a description needs
// the state after each. It is a cache: Effects adds only the moves that are new.
type effects struct {
	// The cache is valid for an attempt with these values.
	task   *lecture.Task
	real   bool     // the moves play on real Raft, with the rule that the puzzle has switched off
	replay []string // the names of the moves that play by themselves, or nil

	session  *cluster.Session // after the moves; nil after an error
	first    []*lecture.Move  // offered at the start
	moves    []*lecture.Move  // played so far
	texts    []string         // the description of each move
	deadEnds []string         // the text of the dead end after each move, or "", up to an error
	views    []*cluster.View  // after each move, up to an error
	skips    []string         // the reason for each move that the replay has skipped as impossible
}

// Effects returns a description for each finished turn of the attempt at the playhead, in the run that the
// picture shows. It also returns the moves that the task offers at its start.
// The playhead must be in a task in turns. The results belong to the cache, so the caller must not change them.
func (g *Guide) Effects() (texts []string, firstMoves []*lecture.Move) {
	a := g.Turns()
	e := &g.turns.effects
	real := a.Real && !g.ShowsRunWithoutRule()
	finished := a.Moves
	if a.InTurn {
		finished = finished[:len(finished)-1]
	}

	// The cache may have more moves than the attempt, as after Undo. It stays valid while one list begins with the
	// other.
	shared := min(len(finished), len(e.moves))
	sameRun := e.task == a.Task && e.real == real && slices.Equal(e.replay, a.Replay)
	if !sameRun || !slices.Equal(e.moves[:shared], finished[:shared]) {
		*e = effects{task: a.Task, real: real, replay: a.Replay}
		e.session, _ = a.Task.Start(g.code, cluster.Options{Trace: -1, Narrate: true}, real) // the run itself reports errors
		if e.session != nil {
			e.first = a.Task.Offered(e.session, nil)
		}
	}

	e.addSkips(a)
	for len(e.moves) < len(finished) {
		e.add(finished[len(e.moves)])
		e.addSkips(a)
	}
	return e.texts[:len(finished)], e.first
}

// firstDeadEnd returns the text of the first dead end of the attempt at the playhead, or "". No later move leads out of
// it, so the advice of a later dead end would be false.
func (g *Guide) firstDeadEnd(a *lecture.Attempt) string {
	earlierMoves := max(len(g.TurnViews())-1, 0)
	for i, text := range g.turns.effects.deadEnds[:earlierMoves] {
		if text != "" {
			return fmt.Sprintf("After move %d: %s", i+1, text)
		}
	}
	return a.DeadEnd
}

// TurnViews returns the view after each turn that [Guide.Effects] describes. They are read-only.
func (g *Guide) TurnViews() []*cluster.View {
	texts, _ := g.Effects()
	views := g.turns.effects.views
	return views[:min(len(texts), len(views))]
}

// SkipReasons returns a sentence for each move that the replay at the playhead has skipped.
func (g *Guide) SkipReasons() []string {
	g.Effects() // it fills the cache
	return g.turns.effects.skips[:len(g.Turns().Skipped)]
}

// addSkips describes the moves that the replay skips at this point.
func (e *effects) addSkips(a *lecture.Attempt) {
	for len(e.skips) < len(a.Skipped) {
		position := a.Skipped[len(e.skips)]
		// A position in the replay counts played and skipped moves. This skip must wait for the moves before it,
		// because its reason depends on the state of the session.
		if position > len(e.moves)+len(e.skips) {
			return
		}
		reason := ""
		if e.session != nil {
			reason = e.task.Impossible(e.session, a.Replay[position])
		}
		e.skips = append(e.skips, reason)
	}
}

// add plays one more move, and records its description and the view after it.
func (e *effects) add(m *lecture.Move) {
	text := ""
	if e.session != nil {
		var err error
		if text, err = e.task.Narrate(e.session, m); err != nil {
			e.session = nil
		}
	}

	if e.session != nil {
		view := new(cluster.View)
		e.session.Clone().View(view) // a view of the session itself would change with it
		e.views = append(e.views, view)
		e.deadEnds = append(e.deadEnds, e.task.DeadEnd(e.session))
	}
	e.moves = append(e.moves, m)
	e.texts = append(e.texts, text)
}
