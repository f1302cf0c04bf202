package guide

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster/lecture"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/player/playback"
)

// TurnPlayer makes, takes back and replays the moves of a task in turns, and sets the pace of each turn. A turn is slow
// while a message with an effect is in flight, and fast otherwise. A replay on real Raft also waits at its moment: see
// [Turns].
type TurnPlayer struct {
	player *playback.Player
	owner  Owner
	stops  *StopList
	pos    *Position
	turns  *Turns
	tasks  *Tasks
	way    *way

	ticks  int // since the last move
	rested int // ticks since the end of the last turn of a replay
}

// The pace of a turn, in ticks.
const (
	turnHopTicks    = playback.TicksPerSecond / 4     // for one message with an effect
	turnQuietTicks  = playback.TicksPerSecond * 3 / 4 // for a whole turn without such messages
	turnSlowTicks   = playback.TicksPerSecond * 5 / 2 // after these, the rest of the turn is fast
	replayRestTicks = playback.TicksPerSecond * 3 / 4 // between two moves that play by themselves
)

// Move plays a move, if it is offered.
func (t *TurnPlayer) Move(m *lecture.Move) {
	if a := t.turns.Attempt(); a != nil && slices.Contains(a.Offered, m) {
		t.extendAttempt(m.Actions)
	}
}

// extendAttempt performs actions in the future of the attempt.
// If the playhead is in the past of that future, the first action forks, and the old future is deleted.
func (t *TurnPlayer) extendAttempt(actions []script.Action) {
	p := t.player
	before := p.Travel.Current()
	if !t.pos.InUnscriptedFuture() {
		p.Travel.Extend(p.View.Now + 1) // the action then starts a future, and the scenario's stays
	}
	var err error
	for i := 0; i < len(actions) && err == nil; i++ {
		_, err = p.Travel.ActAlone(actions[i])
	}
	t.discard(before)
	p.Refresh()

	t.ticks = 0
	t.rested = 0
	t.tasks.ageHint()
	t.turns.resetPicture()
	p.Playing = err == nil
	t.owner.Moved(err)
}

// discard deletes the future of an earlier attempt. Those of the scenario stay.
func (t *TurnPlayer) discard(f *travel.Future) {
	if !t.stops.isScripted(f) && f != t.player.Travel.Current() {
		_ = t.player.Travel.Delete(f) // it fails only if Undo has deleted the future already
	}
}

// UndoMove takes back the last move, or a whole replay.
func (t *TurnPlayer) UndoMove() {
	a, p := t.turns.Attempt(), t.player
	if a == nil {
		return
	}

	if len(a.Moves) <= 1 || a.Replay != nil {
		t.StartAgain()
		return
	}
	before := p.Travel.Current()
	p.Jump(func() {
		// A move has several actions, and Undo takes back one. It leads into a future without that action, and keeps
		// the old one, which dropAttempt then deletes.
		for range a.Moves[len(a.Moves)-1].Actions {
			p.Travel.Undo()
		}
	}, playback.Arrival{Arrived: func() { t.dropAttempt(before) }})
}

// dropAttempt deletes the attempt that a jump has left.
func (t *TurnPlayer) dropAttempt(f *travel.Future) {
	t.discard(f)
	t.player.Alarm = false
	t.owner.Moved(nil)
	t.way.arrive()
}

// StartAgain returns to the start of a task in turns, and deletes the attempt.
func (t *TurnPlayer) StartAgain() { t.startWith(nil) }

// startWith starts the task again, and performs the first actions of a new attempt, if there are any.
func (t *TurnPlayer) startWith(actions []script.Action) {
	start := t.stops.playheadAt(t.pos.Current())
	before := t.player.Travel.Current()
	t.player.JumpTo(start, playback.Arrival{Arrived: func() {
		t.dropAttempt(before)
		if actions != nil {
			t.extendAttempt(actions)
		}
	}})
}

// PlaySolution replaces the attempt with the author's.
func (t *TurnPlayer) PlaySolution() {
	if a := t.turns.Attempt(); a != nil {
		const onRealRaft = false
		t.startWith(a.Task.ReplayActions(a.Task.Solution, onRealRaft))
	}
}

// PlayOnRealRaft plays the moves of a won puzzle again, with its rules on.
func (t *TurnPlayer) PlayOnRealRaft() {
	a := t.turns.Attempt()
	if a == nil || !a.BrokeRaft() {
		return
	}
	const onRealRaft = true
	t.startWith(a.Task.ReplayActions(moveNames(a), onRealRaft))
}

// Tick gives one tick to the task in turns at the playhead, and reports whether the picture has changed.
// The playhead must be in such a task. The attempt, and not the button Play, decides whether time passes.
func (t *TurnPlayer) Tick() bool {
	a, p := t.turns.Attempt(), t.player
	p.Alarm = false
	p.Playing = a.Running() && !p.Full() && !t.turns.AtMoment()
	switch {
	case !p.Playing:
		return false
	case a.InTurn:
		t.ticks++
		t.passInTurn(a)
	case t.rested < replayRestTicks:
		t.rested++
		return false
	default: // the next move of a replay
		t.extendAttempt(a.Next.Actions)
	}
	return true
}

// passInTurn lets the time of one tick pass.
func (t *TurnPlayer) passInTurn(a *lecture.Attempt) {
	p := t.player
	// limit is the end of a fast tick. Task.Turn is the virtual length of a turn, and a.End is the end of this one.
	limit := min(p.View.Now.Add(a.Task.Turn/turnQuietTicks), a.End)
	switch {
	case t.ticks > turnSlowTicks:
		t.passTurnTo(limit)
	case showsEffect(&p.View):
		t.passTurnTo(min(p.View.Now.Add(p.View.Network.MaxLatency/turnHopTicks), a.End))
	default: // a fast tick could skip a whole message, so it ends at the event that sends one with an effect
		const mostEvents = 32
		for range mostEvents {
			next, ok := p.World.NextAt()
			if !ok || next >= limit {
				break
			}
			t.passTurnTo(next)
			if showsEffect(&p.View) || t.turns.AtMoment() {
				return
			}
		}
		t.passTurnTo(limit)
	}
}

// passTurnTo is like advanceTurn, but stops at the moment.
func (t *TurnPlayer) passTurnTo(to netsim.Time) {
	if at, ok := t.turns.momentOfTurn(t.turns.Attempt()); ok {
		to = min(to, at)
	}
	t.advanceTurn(to)
}

// advanceTurn advances to a time within the budget of a tick, also through violations.
func (t *TurnPlayer) advanceTurn(to netsim.Time) {
	p := t.player
	last := p.View.Events + netsim.EventID(p.Budget)
	// Advance also returns at each violation, so call it until it arrives, stands still, or has used the budget.
	for before := p.Travel.Now(); !p.Travel.Advance(to, p.Budget); before = p.Travel.Now() {
		if now := p.Travel.Now(); now == before || now.Events >= last {
			break
		}
	}
	p.Refresh()
	if a := t.turns.Attempt(); a != nil && !a.Running() {
		t.way.arrive()
	}
}

// FinishTurn plays the rest of the turn at once. Between two moves of a replay, it plays the next one.
// It stops at the moment, and continues from there.
func (t *TurnPlayer) FinishTurn() {
	if t.turns.AtMoment() {
		t.turns.resetPicture()
		t.advanceTurn(t.player.View.Now + 1) // one nanosecond past the moment, so that the replay goes on
		return
	}
	if a := t.turns.Attempt(); a != nil && a.Next != nil {
		t.extendAttempt(a.Next.Actions)
	}
	// Read the attempt again, because extendAttempt may have begun a turn.
	if a := t.turns.Attempt(); a != nil && a.InTurn {
		t.ticks = turnSlowTicks // if the budget of events ends first, the later ticks are fast
		t.passTurnTo(a.End)
	}
}

// next takes the step of a remote control, and reports whether there was one. The one key leads through the hints, the
// solution, its follow-up, and the replay on real Raft.
func (t *TurnPlayer) next() bool {
	a := t.turns.Attempt()
	if a == nil {
		return false
	}
	followUp, shown := t.turns.FollowUp()
	switch {
	case a.Running():
		t.FinishTurn()
	case followUp != nil && !shown:
		t.turns.ShowFollowUp()
	case a.BrokeRaft():
		t.PlayOnRealRaft()
	case a.Over():
		return false
	case t.tasks.HasMoreHints():
		t.tasks.ShowHint()
	default:
		t.PlaySolution()
	}
	return true
}
