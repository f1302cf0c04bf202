package guide

import (
	"slices"
	"time"

	"raftarium/internal/teach/lecture"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/player/playback"
)

// Guide implements the commands that move between a run's stops. Next plays up to the following stop, so that the user
// sees what happens, whereas Back jumps. In an unscripted future, both first return to the current stop.
type Guide struct {
	player *playback.Player
	owner  Owner

	tour             // the current tour
	suspended []tour // tours interrupted by demonstrations, oldest first
}

// tour is a list of stops and all its associated state. The guide replaces it wholesale, so callers must not hold on to
// its components. The most commonly used ones are embedded.
type tour struct {
	*StopList
	*Position
	*Tasks
	*Captions
	Questions  *Questions
	Case       *Case
	Turns      *Turns
	TurnPlayer *TurnPlayer
	Staging    *Staging
	Picture    *Picture

	stopPlayer   *stopPlayer
	savedAttempt savedAttempt
}

// New returns a guide with no stops.
func New(player *playback.Player, owner Owner) *Guide {
	return &Guide{player: player, owner: owner, tour: newTour(player, owner, &StopList{})}
}

// newTour wires up the components for a list of stops.
func newTour(p *playback.Player, owner Owner, stops *StopList) tour {
	pos := &Position{player: p, setting: owner.Setting, stops: stops, destination: NoStop}
	t := tour{StopList: stops, Position: pos}
	t.Questions = &Questions{player: p, owner: owner, stops: stops, pos: pos, answers: map[int]int{}, open: NoStop}
	t.Case = &Case{player: p, stops: stops, pos: pos, questions: t.Questions, reviewed: NoStop}
	t.Turns = &Turns{player: p, stops: stops, pos: pos}
	t.Tasks = &Tasks{player: p, owner: owner, stops: stops, pos: pos, turns: t.Turns}
	t.Staging = &Staging{player: p, stops: stops, pos: pos, turns: t.Turns, tasks: t.Tasks}
	t.Picture = &Picture{player: p, stops: stops, pos: pos, questions: t.Questions, turns: t.Turns}
	t.Captions = &Captions{player: p, owner: owner, stops: stops, pos: pos, questions: t.Questions, tasks: t.Tasks, staging: t.Staging, bugCase: t.Case}
	t.stopPlayer = &stopPlayer{player: p, owner: owner, stops: stops, pos: pos, staging: t.Staging, picture: t.Picture}
	t.TurnPlayer = &TurnPlayer{player: p, owner: owner, stops: stops, pos: pos, turns: t.Turns, tasks: t.Tasks, stopPlayer: t.stopPlayer}
	return t
}

// initialSearchEvents is how many events are searched for stops when a scenario opens. Later ticks do the rest.
const initialSearchEvents = 30_000

// Begin starts searching for stops in the run that the player has just loaded.
func (g *Guide) Begin(code cluster.Code) {
	if !g.StopList.beginSearch(code, g.player.Run) {
		return
	}
	if g.Asks() { // find them all now, so that the timeline can't reveal an answer
		g.FindStops(playback.MaxEvents)
	} else {
		g.FindStops(initialSearchEvents)
	}
}

// FindStops searches up to the given number of additional events, and reports whether it found any new stops.
func (g *Guide) FindStops(events int) bool {
	if !g.FindingStops() {
		return false
	}
	found := g.StopList.search(events)
	if found {
		g.Turns.invalidateAttempt() // the playhead may be in a new task
	}
	g.Questions.updateLimit()
	return found
}

// ForgetFuture ends any demonstrations, and also the tour if it depends on the deleted future f.
func (g *Guide) ForgetFuture(f *travel.Future) {
	for g.EndDemo() { // a demonstration may lead back to the deleted future
	}
	if g.StopList.isScripted(f) {
		g.tour = newTour(g.player, g.owner, &StopList{})
	}
}

// JumpTo jumps to stop, reopening its question if it has one. It ignores an unknown stop, because in a slow frame a
// click can still reach a button of the previous run.
func (g *Guide) JumpTo(stop int) {
	if stop > g.StopList.last() {
		return
	}
	g.Position.rejoin()
	g.savedAttempt = savedAttempt{}
	g.Case.depart()
	g.Questions.restartAt(stop)
	g.player.JumpTo(g.StopList.playheadAt(stop), g.pauseOnArrival())
}

// pauseOnArrival returns the Arrival for a jump to a stop. The callback only looks up the tour on arrival, because a
// demonstration may end during the jump.
func (g *Guide) pauseOnArrival() playback.Arrival {
	return playback.Arrival{Arrived: func() { g.stopPlayer.arrive() }}
}

// PlayTo plays the run up to stop. If that's in another future, it first goes back to the fork.
func (g *Guide) PlayTo(stop int) {
	p := g.player
	stops := g.StopList
	// depart runs once the playhead is in the stop's future, which may be some ticks later. It must follow Halt or the
	// jump, because both clear the destination through Interrupt.
	depart := func() {
		if g.StopList != stops {
			return // the tour changed during the jump, so stop is no longer valid
		}
		g.Questions.listChoices(false)
		g.stopPlayer.depart(stop)
	}

	g.Case.depart()
	g.Questions.reopen(stop)
	// Start from the current position, or from the fork if the futures have already diverged.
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

// Advance advances the run by one tick of virtual length d, pausing at the next stop or when a task is solved. If no stop
// is ahead, it returns false and the caller must advance the run itself.
func (g *Guide) Advance(d time.Duration, speed playback.Speed) bool {
	switch {
	case g.PlaysToStop():
		g.stopPlayer.advance(g.Position.destination, d, speed)
	case g.TaskOpen():
		g.advanceInTask(d)
	case !g.PausesAtStops() || g.InUnscriptedFuture():
		return false
	default:
		// After Play, the run stays in its future. The following stop may be in another one, behind the playhead or on
		// a branch that this future never reaches.
		stop := g.Following()
		if stop == NoStop || g.StopList.positionOf(stop).Events <= g.player.View.Events || !g.Position.leadsTo(stop) {
			return false
		}
		g.stopPlayer.advance(stop, d, speed)
	}
	return true
}

// advanceInTask advances the run during a task, and pauses at the event that solves it.
func (g *Guide) advanceInTask(d time.Duration) {
	p := g.player
	known := len(p.World.Stops())
	p.AdvanceTo(p.View.Now.Add(d), p.Budget)
	if praise, _ := g.Task(); praise != "" {
		// The tick may have overshot, so go back to the first stop that it added.
		p.JumpToEvent(p.World.Stops()[known].Event, g.pauseOnArrival())
	}
}

// Next takes the tour's next step, and returns false if there is none. Usually it plays to the next stop, or skips
// ahead to it if already on the way. In a presentation, it first reveals a question's choices or a task's hints.
func (g *Guide) Next() bool {
	if g.TurnPlayer.next() {
		return true
	}
	if g.player.Seeking() {
		return true // the previous step is still in progress
	}

	// In a task, the user is meant to be in their own future. Only a presenter leaves it, after running out of hints.
	presenting := g.owner.Setting().Presenting
	praise, inTask := g.Task()
	givesUpTask := presenting && praise == "" && !g.HasMoreHints()
	returnsToStop := g.InUnscriptedFuture() && (!inTask || givesUpTask)
	next := g.Following()
	switch {
	case g.PlaysToStop():
		g.JumpTo(g.Position.destination)
	// The presenter left an attempt with Back, and Next undoes that.
	case g.DirectionToAttempt() == Forward:
		g.returnToAttempt()
	case returnsToStop:
		g.leaveAttempt(Backward)
	case g.player.AtQuestion() && !presenting:
		g.player.RefusesToAdvance() // prompts for an answer
	case g.player.AtQuestion() && !g.Questions.ChoicesShown():
		g.Questions.listChoices(true)
	case g.player.AtQuestion():
		g.Answer(unanswered)
	case presenting && g.HasMoreHints():
		g.ShowHint()
	case g.Case.Choosing() && next == g.Case.stepQuestion(): // the user may have answered that one already
		g.JumpTo(g.Questions.open)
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
		return true // the previous step is still in progress
	}

	stop := g.Position.preceding()
	switch {
	// The user has made a move in a turn-based task.
	case g.Turns.Attempt() != nil && g.InUnscriptedFuture():
		g.TurnPlayer.UndoMove()
	case g.DirectionToAttempt() == Backward:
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

// leaveAttempt jumps back to the current stop. During a presentation's task, pressing returnKey then undoes the jump.
func (g *Guide) leaveAttempt(returnKey Direction) {
	// Capture the attempt before the jump but store it afterwards, because JumpTo moves the playhead and clears
	// savedAttempt.
	saved := savedAttempt{playhead: g.player.Playhead(), task: g.Current(), returnKey: returnKey}
	inTask := g.InTask()
	g.JumpTo(max(saved.task, 0))
	if inTask && g.owner.Setting().Presenting {
		g.savedAttempt = saved
	}
}

// DirectionToAttempt returns the key that would bring back the saved attempt, or NoDirection.
func (g *Guide) DirectionToAttempt() Direction {
	a := &g.savedAttempt
	// That's only possible while the presentation is still at the start of the task, and the user hasn't acted again or
	// deleted the attempt's future.
	exists := slices.Contains(g.player.Travel.Futures(), a.playhead.Future)
	if !exists || !g.owner.Setting().Presenting || g.InUnscriptedFuture() || !g.At(a.task) {
		return NoDirection
	}
	return a.returnKey
}

// returnToAttempt jumps to where the lecturer left the attempt.
func (g *Guide) returnToAttempt() {
	to := g.savedAttempt.playhead
	g.savedAttempt = savedAttempt{}
	g.player.JumpTo(to, g.pauseOnArrival())
}

// Answer submits a choice index for the question at the playhead, and plays on to the result.
func (g *Guide) Answer(choice int) {
	if g.InCase() {
		g.answerCase(choice)
		return
	}
	if asked := g.Questions.answer(choice); asked != NoStop && g.StopList.hasResultNote(asked) {
		g.PlayTo(asked + 1)
	}
}

// answerCase submits a choice for a case's open question. A wrong one leaves the question open.
func (g *Guide) answerCase(index int) {
	asked := g.Questions.open
	if !g.Case.Choosing() || index >= len(g.StopList.question(asked).Choices) {
		return
	}

	if index != unanswered && !g.StopList.question(asked).Choices[index].Right {
		wrong := pick{asked, index}
		g.JumpTo(g.Case.evidenceFor(wrong))
		g.Questions.listChoices(true)
		g.Case.ruleOut(wrong)
		g.owner.Answered()
		return
	}

	g.Questions.closeOpen(index)
	if asked == g.StopList.last() { // JumpTo would reopen the question
		g.player.JumpTo(g.StopList.playheadAt(asked), g.pauseOnArrival())
		return
	}
	g.JumpTo(asked + 1)
}

// Leave ends the current demonstration, or else the tour. The run stays open, with all its events visible.
func (g *Guide) Leave() {
	if g.EndDemo() {
		return
	}
	g.Position.leave()
	g.Questions.updateLimit()
}

// Resume rejoins a tour that the user left, without moving the playhead.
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

// ReplaceStops suspends the tour and switches to a demonstration's stops, which must be notes in the current future.
// Calls may nest, and each EndDemo undoes one.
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
	// Don't skip over a question or a task. If one is at or before the playhead, or no stop is ahead, start from the
	// first stop.
	later := slices.IndexFunc(g.Stops(), func(s lecture.Stop) bool { return s.At > now || s.Ask != nil || s.Task })
	if later < 0 || g.Stops()[later].At <= now {
		g.JumpTo(0)
		return
	}
	g.PlayTo(later)
}

// EndDemo restores the tour that ReplaceStops suspended, and reports whether there was one.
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

// ProtectStops must be called before each user action. If the action could move or trigger one of the current future's
// stops, it forces a fork. It does that by extending the future past the playhead, since acting before the end of a
// future always forks.
func (g *Guide) ProtectStops() {
	p := g.player
	// Only a future with stops of its own needs protection. Waiting lists each "when" that an action could still
	// trigger.
	if g.StopList.firstIn(p.Travel.Current()) != NoStop && (len(p.World.Waiting()) > 0 || g.HasTurns()) {
		p.Travel.Extend(p.View.Now + 1)
	}
}

// EndsScript reports whether user action a should discard the remaining steps of a lesson or presentation, whose faults
// would otherwise look like its effects. Commentary keeps the steps. So does switching a rule, since they then show
// what the rule is for. Only the first action can discard them, because the future is unscripted after that.
func (g *Guide) EndsScript(a script.Action) bool {
	presents := g.Active() && (g.owner.Setting().Presenting || g.Demo() != nil)
	lectures := g.InLesson() || presents
	keepsScript := switchesRule(a) || script.Commentary(script.Final(a))
	return lectures && !g.InTask() && !keepsScript && !g.InUnscriptedFuture()
}

// ExplainsViolations reports whether the stops explain violations, so that no alarm is needed. In a task, a violation
// may be the goal. Elsewhere, the stops can only explain violations in a scripted future.
func (g *Guide) ExplainsViolations() bool {
	if g.InTask() {
		return true
	}
	return g.Position.inScriptedFuture() && (g.InLesson() || g.owner.Setting().Presenting || g.PlaysToStop())
}
