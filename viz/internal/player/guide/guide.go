package guide

import (
	"slices"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/lecture"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/player/playback"
)

// Guide carries out the commands that move the user between the stops of one run. Next plays to the following stop, so
// that the user sees what happens on the way. Back jumps. In an unscripted future, both first return to the current stop.
type Guide struct {
	player *playback.Player
	owner  Owner

	tour             // the present one
	suspended []tour // the tours that demonstrations have replaced, oldest first
}

// tour is a list of stops with all the state that belongs to it. The guide replaces it as a whole, so a caller must not
// keep a pointer to one of its parts. The parts that most callers need are embedded.
type tour struct {
	*StopList
	*Position
	*Tasks
	*Captions
	Questions  *Questions
	Turns      *Turns
	TurnPlayer *TurnPlayer
	Staging    *Staging
	Picture    *Picture

	way         *way
	leftAttempt leftAttempt
}

// New returns a guide without stops.
func New(player *playback.Player, owner Owner) *Guide {
	return &Guide{player: player, owner: owner, tour: newTour(player, owner, &StopList{})}
}

// newTour connects the parts for a list of stops.
func newTour(p *playback.Player, owner Owner, stops *StopList) tour {
	pos := &Position{player: p, setting: owner.Setting, stops: stops, destination: NoStop}
	t := tour{StopList: stops, Position: pos}
	t.Questions = &Questions{player: p, owner: owner, stops: stops, pos: pos, answers: map[int]int{}, open: NoStop}
	t.Turns = &Turns{player: p, stops: stops, pos: pos}
	t.Tasks = &Tasks{player: p, owner: owner, stops: stops, pos: pos, turns: t.Turns}
	t.Staging = &Staging{player: p, stops: stops, pos: pos, turns: t.Turns, tasks: t.Tasks}
	t.Picture = &Picture{player: p, stops: stops, pos: pos, questions: t.Questions, turns: t.Turns}
	t.Captions = &Captions{player: p, owner: owner, stops: stops, pos: pos, questions: t.Questions, tasks: t.Tasks, staging: t.Staging}
	t.way = &way{player: p, owner: owner, stops: stops, pos: pos, staging: t.Staging, picture: t.Picture}
	t.TurnPlayer = &TurnPlayer{player: p, owner: owner, stops: stops, pos: pos, turns: t.Turns, tasks: t.Tasks, way: t.way}
	return t
}

// eventsAtOnce is the number of events that the search for stops computes when a scenario opens.
// Later ticks do the rest.
const eventsAtOnce = 30_000

// Begin starts the search for the stops of the run that the player has just loaded.
func (g *Guide) Begin(code cluster.Code) {
	if !g.StopList.beginSearch(code, g.player.Run) {
		return
	}
	if g.Asks() { // the timeline must not show an answer in the meantime
		g.FindStops(playback.MaxEvents)
	} else {
		g.FindStops(eventsAtOnce)
	}
}

// FindStops continues the search for stops by a number of events, and reports whether it found any.
func (g *Guide) FindStops(events int) bool {
	if !g.FindingStops() {
		return false
	}
	found := g.StopList.search(events)
	if found {
		g.Turns.forgetAttempt() // the playhead may be in a new task
	}
	g.Questions.updateLimit()
	return found
}

// ForgetFuture ends the tour if it needs a future that was deleted.
func (g *Guide) ForgetFuture(f *travel.Future) {
	for g.EndDemo() { // a demonstration may lead back to the deleted future
	}
	if g.StopList.isScripted(f) {
		g.tour = newTour(g.player, g.owner, &StopList{})
	}
}

// JumpTo jumps to a stop. A question there is open again.
func (g *Guide) JumpTo(stop int) {
	g.Position.rejoin()
	g.leftAttempt = leftAttempt{}
	g.Questions.restartAt(stop)
	g.player.JumpTo(g.StopList.playheadAt(stop), g.pauseOnArrival())
}

// pauseOnArrival returns the end of a jump to a stop. A demonstration may end during the jump, so the function looks up
// the tour only when it arrives.
func (g *Guide) pauseOnArrival() playback.Arrival {
	return playback.Arrival{Arrived: func() { g.way.arrive() }}
}

// PlayTo plays the run to a stop. For a stop in another future, it first goes back to the fork.
func (g *Guide) PlayTo(stop int) {
	p := g.player
	stops := g.StopList
	// depart runs once the playhead is in the stop's future, which may be some ticks later. It must follow Halt or the
	// jump, because both clear the destination through Interrupt.
	depart := func() {
		if g.StopList != stops {
			return // another tour has begun during the jump, and stop isn't one of its stops
		}
		g.Questions.listChoices(false)
		g.way.depart(stop)
	}

	g.Questions.reopen(stop)
	// Start at the present instant, or at the fork if the two futures have already parted.
	from := playback.Playhead{Future: g.Future(stop), At: p.Travel.Now()}
	if from.Future == p.Travel.Current() {
		p.Halt()
		depart()
		return
	}
	if fork := g.Position.forkTo(stop); fork.Before(from.At) {
		from.At = fork
	}
	p.JumpTo(from, playback.Arrival{Arrived: depart})
}

// Pass lets the virtual time d of one tick pass. It pauses at the next stop, and when a task is solved. If no stop is
// ahead, it does nothing and returns false, and the caller must advance the run itself.
func (g *Guide) Pass(d time.Duration, speed playback.Speed) bool {
	switch {
	case g.PlaysToStop():
		g.way.advance(g.Position.destination, d, speed)
	case g.TaskOpen():
		g.passInTask(d)
	case !g.PausesAtStops() || g.InUnscriptedFuture():
		return false
	default:
		// After Play, the run stays in its future. The following stop may be in another one, behind the playhead or on
		// a branch that this future never reaches.
		stop := g.Following()
		if stop == NoStop || g.StopList.instantOf(stop).Events <= g.player.View.Events || !g.Position.leadsTo(stop) {
			return false
		}
		g.way.advance(stop, d, speed)
	}
	return true
}

// passInTask lets time pass in a task, and pauses at the event that solves it.
func (g *Guide) passInTask(d time.Duration) {
	p := g.player
	known := len(p.World.Stops())
	p.PassTo(p.View.Now.Add(d), p.Budget)
	if praise, _ := g.Task(); praise != "" {
		// The tick may have run past the success, so go back to the first stop that it has added.
		p.JumpToEvent(p.World.Stops()[known].Event, g.pauseOnArrival())
	}
}

// Next takes the next step of the tour. Usually it plays to the next stop, and on the way there it
// skips the rest of the way. A presentation first shows the choices of a question and the hints of
// a task. Next returns false if no step is left.
func (g *Guide) Next() bool {
	if g.TurnPlayer.next() {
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
		g.JumpTo(g.Position.destination)
	// The presenter has left the work on a task with Back, and Next undoes that.
	case g.WayToAttempt() == Forward:
		g.returnToAttempt()
	case returnsToStop:
		g.leaveAttempt(Backward)
	case g.player.AtQuestion() && !presenting:
		g.player.Refuses() // it asks for an answer
	case g.player.AtQuestion() && !g.Questions.ChoicesShown():
		g.Questions.listChoices(true)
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

	stop := g.Position.preceding()
	switch {
	// The user has made a move in a task in turns, which is a task with a list of moves to choose from.
	case g.Turns.Attempt() != nil && g.InUnscriptedFuture():
		g.TurnPlayer.UndoMove()
	case g.WayToAttempt() == Backward:
		g.returnToAttempt()
	case stop == NoStop:
		return false
	case g.InUnscriptedFuture() && !g.PlaysToStop():
		g.leaveAttempt(Forward)
	default:
		g.JumpTo(stop)
	}
	return true
}

// leaveAttempt jumps to the current stop. In a task of a presentation, a step in the direction wayBack
// then undoes the jump.
func (g *Guide) leaveAttempt(wayBack Direction) {
	// Read the attempt before the jump, and store it afterwards, because JumpTo moves the playhead and forgets any
	// left attempt.
	left := leftAttempt{playhead: g.player.Playhead(), task: g.Current(), wayBack: wayBack}
	_, inTask := g.Task()
	g.JumpTo(max(left.task, 0))
	if inTask && g.owner.Setting().Presenting {
		g.leftAttempt = left
	}
}

// WayToAttempt returns the direction of the step that returns to an attempt, or NoDirection.
func (g *Guide) WayToAttempt() Direction {
	a := &g.leftAttempt
	// The way back is open only while the presentation still rests at the start of that task. It closes when the user
	// deletes the attempt's future, or acts again and so enters a future that no stop describes.
	exists := slices.Contains(g.player.Travel.Futures(), a.playhead.Future)
	if !exists || !g.owner.Setting().Presenting || g.InUnscriptedFuture() || !g.At(a.task) {
		return NoDirection
	}
	return a.wayBack
}

// returnToAttempt jumps to the instant at which the lecturer has left the attempt.
func (g *Guide) returnToAttempt() {
	to := g.leftAttempt.playhead
	g.leftAttempt = leftAttempt{}
	g.player.JumpTo(to, g.pauseOnArrival())
}

// Answer answers the question at the playhead with the index of a choice. The run then shows the result.
func (g *Guide) Answer(choice int) {
	if asked := g.Questions.answer(choice); asked != NoStop && g.StopList.hasResultNote(asked) {
		g.PlayTo(asked + 1)
	}
}

// Leave ends a demonstration, or else the tour. The run stays, and shows all its events.
func (g *Guide) Leave() {
	if g.EndDemo() {
		return
	}
	g.Position.leave()
	g.Questions.updateLimit()
}

// Resume returns to a tour that the user has left. The playhead stays.
func (g *Guide) Resume() {
	if !g.Position.left {
		return
	}
	g.Position.rejoin()
	current := g.Current()
	// The run may have played past some questions in the meantime. Close them, because an open question hides all later
	// events.
	hasPassedCurrent := !g.At(current)
	g.Questions.skip(func(stop int) bool { return stop < current || (stop == current && hasPassedCurrent) })
	g.Questions.SkipTo(g.player.Travel.Current(), g.player.View.Now, g.player.View.Events)
}

// ReplaceStops suspends the tour for one with the stops of a demonstration, which are notes at instants of the current
// future. Calls may nest, and each EndDemo undoes one.
func (g *Guide) ReplaceStops(stops []cluster.Stop) {
	g.suspended = append(g.suspended, g.tour)
	g.tour = newTour(g.player, g.owner, demoStops(stops, g.player.Travel.Current()))
}

// PlayDemo presents the stops as a demonstration, and plays to the first one after the playhead.
// Call ReplaceStops first, unless the scenario's own stops are the demonstration.
func (g *Guide) PlayDemo(d Demo) {
	g.Position.beginDemo(d)
	g.player.Refresh()
	now := g.player.View.Now
	// Playing must not pass a question or a task. If one is at or before the playhead, or if no stop is ahead, the
	// demonstration begins at its first stop.
	later := slices.IndexFunc(g.Stops(), func(s lecture.Stop) bool { return s.At > now || s.Ask != nil || s.Task })
	if later < 0 || g.Stops()[later].At <= now {
		g.JumpTo(0)
		return
	}
	g.PlayTo(later)
}

// EndDemo brings back the tour from before ReplaceStops, and reports whether there was such a call.
func (g *Guide) EndDemo() bool {
	last := len(g.suspended) - 1
	if last < 0 {
		return false
	}
	g.tour = g.suspended[last]
	g.suspended = g.suspended[:last]
	g.Interrupt()
	return true
}

// ProtectStops makes the next action start a new future if it could move or trigger a stop of the current one. It
// extends the current future beyond the playhead, because an action before the end of a future always forks. Call
// ProtectStops before each action of the user.
func (g *Guide) ProtectStops() {
	p := g.player
	// Only a future with stops of its own needs protection. Waiting has each "when" that an action could still trigger.
	if g.StopList.firstIn(p.Travel.Current()) != NoStop && (len(p.World.Waiting()) > 0 || g.HasTurns()) {
		p.Travel.Extend(p.View.Now + 1)
	}
}

// EndsScript reports whether an action of the user drops the later steps of a lesson or a presentation, because their
// faults would look like effects of the action. A switched rule keeps the steps, which then show the purpose of the
// rule. So does commentary, such as a note. Only the first action can drop them: after it, the run is in an unscripted
// future.
func (g *Guide) EndsScript(a script.Action) bool {
	_, inTask := g.Task()
	presents := g.Active() && (g.owner.Setting().Presenting || g.Demo() != nil)
	lectures := g.InLesson() || presents
	keepsScript := switchesRule(a) || script.Commentary(script.Final(a))
	return lectures && !inTask && !keepsScript && !g.InUnscriptedFuture()
}

// ExplainsViolations reports whether the stops, and not an alarm, report violations.
// In a task, a violation may be the goal. Elsewhere, the stops can explain one only in a future that they describe.
func (g *Guide) ExplainsViolations() bool {
	if _, inTask := g.Task(); inTask {
		return true
	}
	return g.Position.inScriptedFuture() && (g.InLesson() || g.owner.Setting().Presenting || g.PlaysToStop())
}
