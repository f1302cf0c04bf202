package guide

import (
	"slices"

	"raftarium/netsim/cluster/lecture"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/player/playback"
)

// In a task in turns, the user chooses a move from a list, and the run then plays for one turn. A puzzle is such a task
// in which one rule of Raft is off. In a replay, a list of moves plays by itself: the author's solution, or the user's
// winning moves on real Raft, which has that rule.
//
// An attempt is one future. The guide reads it from the actions that the run has performed, and keeps nothing of it
// that a link would lose.

// turnState has the caches and the pace of a task in turns.
type turnState struct {
	at       playback.Playhead // the playhead at which Turns has read attempt; zero makes it read again
	attempt  *lecture.Attempt
	effects  effects
	found    foundMoment // the instant at which the puzzle's rule acts
	followUp foundFollowUp

	showsFlaw bool // the user has switched to the picture of the run without the rule
	ticks     int  // since the last move
	rested    int  // ticks since the end of the last turn of a replay
	freshHint bool // no move has followed the last hint
}

// Turns returns the attempt at the playhead, or nil outside a task in turns. It is also nil during a jump, and on the
// way to a stop. The attempt is read-only.
func (g *Guide) Turns() *lecture.Attempt {
	if !g.hasTurns || !g.Active() || g.PlaysToStop() || g.player.Seeking() {
		return nil
	}
	if at := g.player.Playhead(); at != g.turns.at {
		g.turns.at = at
		g.turns.attempt = nil
		if stop := g.Current(); stop != NoStop && g.stops[stop].Turns != nil && g.stops[stop].Failed == "" {
			g.turns.attempt = g.stops[stop].Turns.Attempt(g.player.World)
		}
		if a := g.turns.attempt; a != nil && !a.InTurn && a.Goal == nil && a.Replay == nil {
			a.DeadEnd = g.firstDeadEnd(a)
		}
	}
	return g.turns.attempt
}

// ComingPuzzle returns the puzzle that the notes at the playhead introduce, or nil. It is nil in a lesson of the
// course, whose notes have other subjects too.
func (g *Guide) ComingPuzzle() *lecture.Task {
	if !g.hasTurns || !g.Active() || g.InUnscriptedFuture() || g.owner.Setting().File.Lesson() {
		return nil
	}
	if task := g.stops[len(g.stops)-1].Turns; task != nil && task.IsPuzzle() {
		return task
	}
	return nil
}

// Move plays a move, if it is offered.
func (g *Guide) Move(m *lecture.Move) {
	if a := g.Turns(); a != nil && slices.Contains(a.Offered, m) {
		g.extendAttempt(m.Actions)
	}
}

// extendAttempt performs actions in the future of the attempt.
// If the playhead is in the past of that future, the first action forks, and the old future is deleted.
func (g *Guide) extendAttempt(actions []script.Action) {
	p := g.player
	before := p.Travel.Current()
	if !g.InUnscriptedFuture() {
		p.Travel.Extend(p.View.Now + 1) // the action then starts a future, and the scenario's stays
	}
	var err error
	for i := 0; i < len(actions) && err == nil; i++ {
		_, err = p.Travel.ActAlone(actions[i])
	}
	g.discard(before)
	p.Refresh()

	g.turns.ticks = 0
	g.turns.rested = 0
	g.turns.freshHint = false
	g.turns.showsFlaw = false
	p.Playing = err == nil
	g.owner.Moved(err)
}

// discard deletes the future of an earlier attempt. Those of the scenario stay.
func (g *Guide) discard(f *travel.Future) {
	ofScenario := f == g.futures[0] || g.firstIn(f) != NoStop
	if !ofScenario && f != g.player.Travel.Current() {
		_ = g.player.Travel.Delete(f) // it fails only if Undo has deleted the future already
	}
}

// UndoMove takes back the last move, or a whole replay.
func (g *Guide) UndoMove() {
	a, p := g.Turns(), g.player
	if a == nil {
		return
	}

	if len(a.Moves) <= 1 || a.Replay != nil {
		g.StartAgain()
		return
	}
	before := p.Travel.Current()
	p.Jump(func() {
		// A move has several actions, and Undo takes back one. It leads into a future without that action, and keeps
		// the old one, which dropAttempt then deletes.
		for range a.Moves[len(a.Moves)-1].Actions {
			p.Travel.Undo()
		}
	}, playback.Arrival{Arrived: func() { g.dropAttempt(before) }})
}

// dropAttempt deletes the attempt that a jump has left.
func (g *Guide) dropAttempt(f *travel.Future) {
	g.discard(f)
	g.player.Alarm = false
	g.owner.Moved(nil)
	g.pauseAtStop()
}

// StartAgain returns to the start of a task in turns, and deletes the attempt.
func (g *Guide) StartAgain() { g.startWith(nil) }

// startWith starts the task again, and performs the first actions of a new attempt, if there are any.
func (g *Guide) startWith(actions []script.Action) {
	stop, before := g.Current(), g.player.Travel.Current()
	start := playback.Playhead{Future: g.Future(stop), At: g.instantOf(stop)}
	g.player.JumpTo(start, playback.Arrival{Arrived: func() {
		g.dropAttempt(before)
		if actions != nil {
			g.extendAttempt(actions)
		}
	}})
}

// PlaySolution replaces the attempt with the author's.
func (g *Guide) PlaySolution() {
	if a := g.Turns(); a != nil {
		const onRealRaft = false
		g.startWith(a.Task.ReplayActions(a.Task.Solution, onRealRaft))
	}
}

// PlayOnRealRaft plays the moves of a won puzzle again, with its rules on.
func (g *Guide) PlayOnRealRaft() {
	a := g.Turns()
	if a == nil || !a.BrokeRaft() {
		return
	}
	const onRealRaft = true
	g.startWith(a.Task.ReplayActions(moveNames(a), onRealRaft))
}

// nextInTurns takes the step of a remote control in a task in turns, and reports whether there was one.
// The one key leads through the hints, the solution, its follow-up (a few added turns), and the replay on real Raft.
func (g *Guide) nextInTurns(a *lecture.Attempt) bool {
	followUp, shown := g.FollowUp()
	switch {
	case a.Running():
		g.FinishTurn()
	case followUp != nil && !shown:
		g.ShowFollowUp()
	case a.BrokeRaft():
		g.PlayOnRealRaft()
	case a.Over():
		return false
	case g.HasMoreHints():
		g.ShowHint()
	default:
		g.PlaySolution()
	}
	return true
}

// Hints returns the hints that are shown. fresh reports that no move has followed the last one.
func (g *Guide) Hints() (shown []string, fresh bool) {
	if g.hints == 0 {
		return nil, false
	}
	all := g.owner.Setting().File.Hints()
	return all[:min(g.hints, len(all))], g.turns.freshHint
}

// Solved reports whether the user has solved the task at the playhead, and with how many moves if it is in
// turns. A solution that was only watched does not count.
func (g *Guide) Solved() (moves int, ok bool) {
	if a := g.Turns(); a != nil {
		return len(a.Moves), a.Goal != nil && a.Replay == nil
	}
	praise, _ := g.Task()
	return 0, praise != ""
}

// WithoutAttempts returns the scenario without the futures that the user has added, at its start.
func (g *Guide) WithoutAttempts() *script.Scenario {
	sc := *g.player.Base
	// The stops are sorted by future, so the last stop is in the last future of the scenario itself.
	sc.Futures = sc.Branches()[:g.stops[len(g.stops)-1].Future+1]
	sc.Current = 0
	sc.Steps = sc.Futures[0].Steps
	if len(sc.Futures) == 1 {
		sc.Futures = nil // a single future needs only Steps
	}
	return &sc
}
