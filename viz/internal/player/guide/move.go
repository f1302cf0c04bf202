package guide

import (
	"time"

	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/player/playback"
)

// JumpTo jumps to a stop. A question there is open again.
func (g *Guide) JumpTo(stop int) {
	g.left = false
	g.attempt = attempt{}
	g.choicesListed = false
	delete(g.answers, stop)
	g.SkipQuestionsBefore(stop)
	g.player.JumpTo(playback.Playhead{Future: g.Future(stop), At: g.moment(stop)}, playback.Arrival{Arrived: g.reach})
}

// reach pauses the run at a stop.
func (g *Guide) reach() {
	g.player.Playing = false
	g.destination = NoStop
	g.owner.Reached()
}

// longestWay is the maximum time in which the run plays to the next stop, in ticks.
const longestWay = 5 * playback.TicksPerSecond

// PlayTo plays the run to a stop. For a stop in another future, it first goes back to the fork.
func (g *Guide) PlayTo(stop int) {
	p := g.player
	depart := func() {
		p.Playing = true
		p.Alarm = false
		g.choicesListed = false
		g.destination = stop
		g.pace = g.stops[stop].At.Sub(p.View.Now)
		if g.isWorthWatching(stop-1, g.pace) {
			g.pace /= longestWay
		}
	}
	delete(g.answers, stop)
	g.conceal()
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

// OnTheWay reports whether the run plays to a stop.
func (g *Guide) OnTheWay() bool { return g.destination != NoStop }

// Interrupt ends the way to a stop, because time has stopped or the user has acted.
func (g *Guide) Interrupt() { g.destination = NoStop }

// Pass lets the virtual time of one tick pass. It pauses at the next stop, and when a task is
// solved. If no stop is ahead, it does nothing and returns false.
func (g *Guide) Pass(d time.Duration) bool {
	p, stop := g.player, g.destination
	switch {
	case g.OnTheWay():
		d = max(d, g.leastPace())
	case g.TaskOpen():
		g.passInTask(p.View.Now.Add(d))
		return true
	case !g.Pauses() || g.Strayed():
		return false
	default:
		stop = g.Following()
		if stop == NoStop || g.stops[stop].Event <= p.View.Events || !g.leadsTo(stop) {
			return false
		}
	}
	to := g.moment(stop)
	p.Travel.AdvanceTo(travel.Moment{Events: to.Events, At: min(to.At, p.View.Now.Add(d))}, p.Budget)
	p.Refresh()
	if p.View.Events >= to.Events {
		g.reach()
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
	presenting := g.owner.Setting().Presenting
	praise, inTask := g.Task()
	returns := g.Strayed() && (!inTask || presenting && praise == "" && !g.HintDue())
	switch next := g.Following(); {
	case g.player.Seeking():
	case g.OnTheWay():
		g.JumpTo(g.destination)
	case g.WayToAttempt() == Forward:
		g.returnToAttempt()
	case returns:
		g.leaveAttempt(Backward)
	case g.player.AtQuestion() && !presenting:
		g.player.Refuses() // it asks for an answer
	case g.player.AtQuestion() && !g.ChoicesShown():
		g.choicesListed = true
	case g.player.AtQuestion():
		g.Answer(unanswered)
	case presenting && g.HintDue():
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
	switch stop := g.preceding(); {
	case g.player.Seeking():
	case g.Turns() != nil && g.Strayed():
		g.UndoMove()
	case g.WayToAttempt() == Backward:
		g.returnToAttempt()
	case stop < 0:
		return false
	case g.Strayed() && !g.OnTheWay():
		g.leaveAttempt(Forward)
	default:
		g.JumpTo(stop)
	}
	return true
}

// preceding returns the stop before the playhead. The result is negative if there is none.
func (g *Guide) preceding() int {
	current := g.Current()
	switch {
	case g.OnTheWay():
		return g.destination - 1
	case g.At(current) && !g.Strayed():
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
	g.conceal()
}

// Resume returns to a tour that the user has left. The playhead stays.
func (g *Guide) Resume() {
	if !g.left {
		return
	}
	g.left = false
	current := g.Current()
	g.skipQuestions(func(stop int) bool { return stop < current || stop == current && !g.At(current) })
	g.SkipQuestionsTo(g.player.Travel.Current(), g.player.View.Now, g.player.View.Events)
}
