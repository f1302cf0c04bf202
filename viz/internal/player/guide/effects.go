package guide

import (
	"fmt"
	"slices"

	"raftarium/internal/teach/lecture"
	"raftarium/netsim/cluster"
)

// Effects describes an attempt's finished turns. The slices belong to a cache and must not be modified.
type Effects struct {
	FirstMoves  []*lecture.Move // the moves available at the start of the task
	Texts       []string        // a description of each turn
	Views       []*cluster.View // the view after each turn, until the first error
	SkipReasons []string        // why each move skipped by a replay was impossible
}

// effectCache computes an attempt's [Effects]. It replays the moves in a private session, because it needs the state
// after every turn, whereas a link opens at the last. It may hold more moves than the attempt, for example after Undo.
type effectCache struct {
	// The cache key.
	task       *lecture.Task
	onRealRaft bool     // the moves run on real Raft, with the puzzle's rule back on
	replay     []string // the names of the moves being replayed automatically, or nil

	session  *cluster.Session // the state after moves; nil after an error
	first    []*lecture.Move  // the moves available at the start
	moves    []*lecture.Move  // the moves played so far
	texts    []string         // the description of each move
	deadEnds []string         // the dead-end message (or "") after each move, until the first error
	views    []*cluster.View  // the view after each move, until the first error
	skips    []string         // why each move skipped by the replay was impossible
}

// finishedMoves returns a's moves, except one whose turn is still running.
func finishedMoves(a *lecture.Attempt) []*lecture.Move {
	if a.InTurn {
		return a.Moves[:len(a.Moves)-1]
	}
	return a.Moves
}

// update plays any of a's finished moves that aren't cached yet. It starts over if the cache is for a different run.
func (e *effectCache) update(code cluster.Code, a *lecture.Attempt, onRealRaft bool) {
	// The cache stays valid as long as one list of moves is a prefix of the other.
	finished := finishedMoves(a)
	shared := min(len(finished), len(e.moves))
	sameRun := e.task == a.Task && e.onRealRaft == onRealRaft && slices.Equal(e.replay, a.Replay)
	if !sameRun || !slices.Equal(e.moves[:shared], finished[:shared]) {
		*e = effectCache{task: a.Task, onRealRaft: onRealRaft, replay: a.Replay}
		e.session, _ = a.Task.Start(code, cluster.Options{Trace: -1, Narrate: true}, onRealRaft) // the run itself reports errors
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

// effectsOf returns a's effects. Call update with a first.
func (e *effectCache) effectsOf(a *lecture.Attempt) Effects {
	turns := len(finishedMoves(a))
	return Effects{
		FirstMoves:  e.first,
		Texts:       e.texts[:turns],
		Views:       e.views[:min(turns, len(e.views))],
		SkipReasons: e.skips[:len(a.Skipped)],
	}
}

// earlierDeadEnd returns the message for the first dead end before a's last move, or "". No later move can escape it,
// so a later dead end's advice would be wrong. Call update with a first.
func (e *effectCache) earlierDeadEnd(a *lecture.Attempt) string {
	earlierMoves := max(len(e.effectsOf(a).Views)-1, 0)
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
		// position counts both played and skipped moves. The reason for a skip depends on the session's state, so wait
		// until the earlier moves have been played.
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
