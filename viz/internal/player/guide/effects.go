package guide

import (
	"fmt"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/lecture"
)

// Effects describes the finished turns of an attempt. Its lists belong to a cache, so the caller must not change them.
type Effects struct {
	FirstMoves  []*lecture.Move // the moves that the task offers at its start
	Texts       []string        // a description of each turn
	Views       []*cluster.View // the view after each turn, up to an error
	SkipReasons []string        // a sentence for each move that a replay has skipped as impossible
}

// effectCache computes the [Effects] of an attempt. It plays the moves in a session of its own, because a link opens at
// the last turn, and a description needs the state after each. It may have more moves than the attempt, as after Undo.
type effectCache struct {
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

// finishedMoves returns the moves of an attempt whose turns are over.
func finishedMoves(a *lecture.Attempt) []*lecture.Move {
	if a.InTurn {
		return a.Moves[:len(a.Moves)-1]
	}
	return a.Moves
}

// update plays those finished moves of an attempt that are new. It starts again if the cache has another run.
func (e *effectCache) update(code cluster.Code, a *lecture.Attempt, real bool) {
	// The cache stays valid while one list of moves begins with the other.
	finished := finishedMoves(a)
	shared := min(len(finished), len(e.moves))
	sameRun := e.task == a.Task && e.real == real && slices.Equal(e.replay, a.Replay)
	if !sameRun || !slices.Equal(e.moves[:shared], finished[:shared]) {
		*e = effectCache{task: a.Task, real: real, replay: a.Replay}
		e.session, _ = a.Task.Start(code, cluster.Options{Trace: -1, Narrate: true}, real) // the run itself reports errors
		if e.session != nil {
			e.first = a.Task.Offered(e.session, nil)
		}
	}

	e.addSkips(a)
	for len(e.moves) < len(finished) {
		e.add(finished[len(e.moves)])
		e.addSkips(a)
	}
}

// of returns the effects of the attempt of the last update.
func (e *effectCache) of(a *lecture.Attempt) Effects {
	turns := len(finishedMoves(a))
	return Effects{
		FirstMoves:  e.first,
		Texts:       e.texts[:turns],
		Views:       e.views[:min(turns, len(e.views))],
		SkipReasons: e.skips[:len(a.Skipped)],
	}
}

// earlierDeadEnd returns the text of the first dead end before the last move of the attempt of the last update, or "".
// No later move leads out of it, so the advice of a later dead end would be false.
func (e *effectCache) earlierDeadEnd(a *lecture.Attempt) string {
	earlierMoves := max(len(e.of(a).Views)-1, 0)
	for i, text := range e.deadEnds[:earlierMoves] {
		if text != "" {
			return fmt.Sprintf("After move %d: %s", i+1, text)
		}
	}
	return ""
}

// addSkips describes the moves that the replay skips at this point.
func (e *effectCache) addSkips(a *lecture.Attempt) {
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
func (e *effectCache) add(m *lecture.Move) {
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
