package guide

import (
	"time"

	"raftarium/viz/internal/player/playback"
)

// This file moves the playhead between the stops of a scenario. Next plays to the following stop, so that the user sees
// what happens on the way. Back jumps. While the run plays to a stop, that stop is g.destination.
//
// An action of the user leads into an unscripted future, which no stop describes. Next and Back then first return to the
// current stop.
//
// A presentation is the mode in which a lecturer has only the keys Next and Back.

// JumpTo jumps to a stop. A question there is open again.
func (g *Guide) JumpTo(stop int) {
	g.left = false
	g.attempt = leftAttempt{}
	g.choicesListed = false
	delete(g.answers, stop)
	g.SkipQuestionsBefore(stop)
	g.player.JumpTo(playback.Playhead{Future: g.Future(stop), At: g.instantOf(stop)}, playback.Arrival{Arrived: g.pauseAtStop})
}

// pauseAtStop pauses the run, which has arrived at a stop.
func (g *Guide) pauseAtStop() {
	g.player.Playing = false
	g.destination = NoStop
	g.showing = showTime{}
	g.owner.Reached()
}

// longestWayTicks is the maximum time in which the run plays to the next stop, in ticks. The actions and the
// decisions of a lesson add to it: see showTicks.
const longestWayTicks = 5 * playback.TicksPerSecond

// PlayTo plays the run to a stop. For a stop in another future, it first goes back to the fork.
func (g *Guide) PlayTo(stop int) {
	p := g.player
	// depart runs once the playhead is in the stop's future, which may be some ticks later. It must follow Halt or the
	// jump, because both clear g.destination through Interrupt.
	depart := func() {
		p.Playing = true
		p.Alarm = false
		g.choicesListed = false
		g.destination = stop
		g.pace = g.stops[stop].At.Sub(p.View.Now) // the whole way in one tick
		if g.isWorthWatching(stop-1, g.pace) {
			g.pace /= longestWayTicks
		} else {
			g.showing.drawn = g.drawnFacts() // the stop itself shows this decision
		}
	}

	delete(g.answers, stop)
	g.updateLimit()
	// Start at the present instant, or at the fork if the two futures have already parted.
	from := playback.Playhead{Future: g.Future(stop), At: p.Travel.Now()}
	if from.Future == p.Travel.Current() {
		p.Halt()
		depart()
		return
	}
	if fork := p.Travel.Parting(from.Future, p.Travel.Current()); fork.Before(from.At) {
		from.At = fork
	}
	p.JumpTo(from, playback.Arrival{Arrived: depart})
}

// PlaysToStop reports whether the run plays to a stop.
func (g *Guide) PlaysToStop() bool { return g.destination != NoStop }

// Interrupt ends the way to a stop, because time has stopped or the user has acted.
func (g *Guide) Interrupt() { g.destination = NoStop }

// Pass lets the virtual time d of one tick pass. It pauses at the next stop, and when a task is solved. If no stop is
// ahead, it does nothing and returns false, and the caller must advance the run itself.
func (g *Guide) Pass(d time.Duration, speed playback.Speed) bool {
	p, stop := g.player, g.destination
	switch {
	case g.PlaysToStop():
		d = max(d, g.leastPace())
	case g.TaskOpen():
		g.passInTask(p.View.Now.Add(d))
		return true
	case !g.PausesAtStops() || g.InUnscriptedFuture():
		return false
	default:
		stop = g.Following()
		// After Play, the run stays in its future. The following stop may be in another one, behind the playhead or on
		// a branch that this future never reaches.
		if stop == NoStop || g.stops[stop].Event <= p.View.Events || !g.leadsTo(stop) {
			return false
		}
	}

	to := g.instantOf(stop)
	to.At = min(to.At, p.View.Now.Add(d))
	if speed == playback.Auto && g.InLesson() && g.owner.Setting().File.Lesson() {
		g.advanceSlowly(to)
	} else {
		p.Travel.AdvanceTo(to, p.Budget)
		p.Refresh()
	}
	if p.View.Events >= to.Events {
		g.pauseAtStop()
	}
	return true
}

// Next takes the next step of the tour. Usually it plays to the next stop, and on the way there it
// skips the rest of the way. A presentation first shows the choices of a question and the hints of
// a task. Next returns false if no step is left.
func (g *Guide) Next() bool {
	if a := g.Turns(); a != nil && g.nextInTurns(a) {
		return true
	}
	if g.player.Seeking() {
		return true // the last step is not over
	}

	// In a task, the user's own future is the point. Only a presenter leaves it, when no hint is left to show.
	presenting := g.owner.Setting().Presenting
	praise, inTask := g.Task()
	givesUpTask := presenting && praise == "" && !g.HasMoreHints()
	returnsToStop := g.InUnscriptedFuture() && (!inTask || givesUpTask)
	next := g.Following()
	switch {
	case g.PlaysToStop():
		g.JumpTo(g.destination)
	// The presenter has left the work on a task with Back, and Next undoes that.
	case g.WayToAttempt() == Forward:
		g.returnToAttempt()
	case returnsToStop:
		g.leaveAttempt(Backward)
	case g.player.AtQuestion() && !presenting:
		g.player.Refuses() // it asks for an answer
	case g.player.AtQuestion() && !g.ChoicesShown():
		g.choicesListed = true
	case g.player.AtQuestion():
		g.Answer(unanswered)
	case presenting && g.HasMoreHints():
		g.ShowHint()
	case next != NoStop:
		g.PlayTo(next)
	default:
		return false
	}
	return true
}

// Back takes a step back in the tour, usually to the stop before the playhead. It returns false if
// there is no such stop.
func (g *Guide) Back() bool {
	if g.player.Seeking() {
		return true // the last step is not over
	}

	stop := g.precedingStop()
	switch {
	// The user has made a move in a task in turns, which is a task with a list of moves to choose from.
	case g.Turns() != nil && g.InUnscriptedFuture():
		g.UndoMove()
	case g.WayToAttempt() == Backward:
		g.returnToAttempt()
	case stop < 0:
		return false
	case g.InUnscriptedFuture() && !g.PlaysToStop():
		g.leaveAttempt(Forward)
	default:
		g.JumpTo(stop)
	}
	return true
}

// precedingStop returns the stop before the playhead. The result is negative if there is none.
func (g *Guide) precedingStop() int {
	current := g.Current()
	switch {
	case g.PlaysToStop():
		return g.destination - 1
	case g.At(current) && !g.InUnscriptedFuture():
		return current - 1
	}
	return current
}

// Leave ends a demonstration, or else the tour. The run stays, and shows all its events.
func (g *Guide) Leave() {
	if g.EndDemo() {
		return
	}
	g.left = true
	g.destination = NoStop
	g.updateLimit()
}

// Resume returns to a tour that the user has left. The playhead stays.
func (g *Guide) Resume() {
	if !g.left {
		return
	}
	g.left = false
	current := g.Current()
	// The run may have played past some questions in the meantime. Close them, because an open question hides all later
	// events.
	hasPassedCurrent := !g.At(current)
	g.skipQuestions(func(stop int) bool { return stop < current || (stop == current && hasPassedCurrent) })
	g.SkipQuestionsTo(g.player.Travel.Current(), g.player.View.Now, g.player.View.Events)
}
