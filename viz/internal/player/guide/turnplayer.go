package guide

import (
	"slices"
	"time"

	"raftarium/internal/teach/lecture"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/player/playback"
)

// TurnPlayer makes, undoes and replays the moves in a turn-based task. It plays each turn slowly while a significant
// message is in flight (see isSignificant), and quickly otherwise. It holds the picture at the turn's first lost message,
// whose cross would soon fade, and plays a client's retry after that loss most slowly. A replay on real Raft also pauses
// at the decisive moment; see [Turns].
type TurnPlayer struct {
	player     *playback.Player
	owner      Owner
	stops      *StopList
	pos        *Position
	turns      *Turns
	tasks      *Tasks
	stopPlayer *stopPlayer

	ticks  int // ticks since the last move, not counting held
	held   int // ticks for which this turn has stood still at a lost message; 0 before its first loss
	rested int // ticks since a replay's last turn ended
}

// Turn timing, in ticks. The slow part, the hold and the fast rest add up to at most five seconds.
const (
	turnHopTicks    = playback.TicksPerSecond / 4     // per significant message
	turnRetryTicks  = playback.TicksPerSecond / 2     // likewise, while a client retries after a loss
	turnQuietTicks  = playback.TicksPerSecond * 3 / 4 // for a whole turn without such messages
	turnSlowTicks   = playback.TicksPerSecond * 7 / 2 // after this long, the rest of the turn is fast
	turnLossTicks   = playback.TicksPerSecond * 3 / 4 // the hold at a lost message
	replayRestTicks = playback.TicksPerSecond * 3 / 4 // the pause between a replay's moves
)

// Move plays m if it's currently available.
func (t *TurnPlayer) Move(m *lecture.Move) {
	if a := t.turns.Attempt(); a != nil && slices.Contains(a.Offered, m) {
		t.extendAttempt(m.Actions)
	}
}

// extendAttempt performs actions in the attempt's future. If the playhead is before the end of that future, the first
// action forks it and the old future is deleted.
func (t *TurnPlayer) extendAttempt(actions []script.Action) {
	p := t.player
	before := p.Travel.Current()
	if !t.pos.InUnscriptedFuture() {
		p.Travel.Extend(p.View.Now + 1) // force a fork, to preserve the scripted future
	}
	var err error
	for i := 0; i < len(actions) && err == nil; i++ {
		_, err = p.Travel.ActAlone(actions[i])
	}
	t.discard(before)
	p.Refresh()

	t.ticks = 0
	t.held = 0
	t.rested = 0
	t.tasks.markHintStale()
	t.turns.showRealRaft()
	p.Playing = err == nil
	t.owner.Moved(err)
}

// discard deletes an earlier attempt's future, unless it's scripted or current.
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
		// A move consists of several actions, each needing its own Undo. Undo switches to a future without the action
		// but keeps the old one, which dropAttempt then deletes.
		for range a.Moves[len(a.Moves)-1].Actions {
			p.Travel.Undo()
		}
	}, playback.Arrival{Arrived: func() { t.dropAttempt(before) }})
}

// dropAttempt deletes the attempt in f after jumping away from it.
func (t *TurnPlayer) dropAttempt(f *travel.Future) {
	t.discard(f)
	t.player.Alarm = false
	t.owner.Moved(nil)
	t.stopPlayer.arrive()
}

// StartAgain returns to the start of a turn-based task and deletes the attempt.
func (t *TurnPlayer) StartAgain() { t.startWith(nil) }

// startWith restarts the task and then performs actions, if any.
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

// PlaySolution replaces the attempt with the author's solution.
func (t *TurnPlayer) PlaySolution() {
	if a := t.turns.Attempt(); a != nil {
		const onRealRaft = false
		t.startWith(a.Task.ReplayActions(a.Task.Solution, onRealRaft))
	}
}

// PlayOnRealRaft replays a puzzle's winning moves with its rules switched back on.
func (t *TurnPlayer) PlayOnRealRaft() {
	a := t.turns.Attempt()
	if a == nil || !a.BrokeRaft() {
		return
	}
	const onRealRaft = true
	t.startWith(a.Task.ReplayActions(moveNames(a), onRealRaft))
}

// Tick advances a turn-based task by one tick, and reports whether the screen needs redrawing. The playhead must be in
// such a task. Whether time passes depends on the attempt, not on the Play button.
func (t *TurnPlayer) Tick() bool {
	a, p := t.turns.Attempt(), t.player
	p.Alarm = false
	p.Playing = a.Running() && !p.Full() && !t.turns.AtDecisiveMoment()
	switch {
	case !p.Playing:
		return false
	case a.InTurn && t.held > 0 && t.held < turnLossTicks:
		t.held++
		return false
	case a.InTurn:
		t.ticks++
		start := p.View.Now
		t.playTurnTick(a)
		if t.holdsAtLoss(start) {
			t.held++
		}
	case t.rested < replayRestTicks:
		t.rested++
		return false
	default: // the next move of a replay
		t.extendAttempt(a.Next.Actions)
	}
	return true
}

// holdsAtLoss reports whether the turn's first loss has happened since the given time.
func (t *TurnPlayer) holdsAtLoss(since netsim.Time) bool {
	return t.held == 0 && hasNewLoss(&t.player.View, since)
}

// playTurnTick plays one tick of the current turn.
func (t *TurnPlayer) playTurnTick(a *lecture.Attempt) {
	p := t.player
	start := p.View.Now
	// limit is the end of a fast tick. Task.Turn is the virtual length of a turn, and a.End is the end of this one.
	limit := min(p.View.Now.Add(a.Task.Turn/turnQuietTicks), a.End)
	switch {
	case t.ticks > turnSlowTicks:
		t.advanceUpToMoment(limit)
	case hasSignificantMessage(&p.View):
		t.advanceUpToMoment(min(p.View.Now.Add(p.View.Network.MaxLatency/t.hopTicks()), a.End))
	default: // a fast tick could skip a significant message, so stop when one is sent or lost
		const maxEvents = 32
		for range maxEvents {
			next, ok := p.World.NextAt()
			if !ok || next >= limit {
				break
			}
			t.advanceUpToMoment(next)
			if hasSignificantMessage(&p.View) || t.holdsAtLoss(start) || t.turns.AtDecisiveMoment() {
				return
			}
		}
		t.advanceUpToMoment(limit)
	}
}

// hopTicks returns the ticks that a significant message gets.
func (t *TurnPlayer) hopTicks() time.Duration {
	retries := func(c cluster.ClientView) bool { return c.Busy && c.TimedOut }
	if t.held > 0 && slices.ContainsFunc(t.player.View.Clients, retries) {
		return turnRetryTicks
	}
	return turnHopTicks
}

// advanceUpToMoment is like advanceTurn, but stops at the decisive moment.
func (t *TurnPlayer) advanceUpToMoment(to netsim.Time) {
	if at, ok := t.turns.momentOfTurn(t.turns.Attempt()); ok {
		to = min(to, at)
	}
	t.advanceTurn(to)
}

// advanceTurn advances to the given time, within one tick's budget, without stopping at violations.
func (t *TurnPlayer) advanceTurn(to netsim.Time) {
	p := t.player
	last := p.View.Events + netsim.EventID(p.Budget)
	// Advance returns at each violation, so repeat until it arrives, makes no progress, or exhausts the budget.
	for before := p.Travel.Now(); !p.Travel.Advance(to, p.Budget); before = p.Travel.Now() {
		if now := p.Travel.Now(); now == before || now.Events >= last {
			break
		}
	}
	p.Refresh()
	if a := t.turns.Attempt(); a != nil && !a.Running() {
		t.stopPlayer.arrive()
	}
}

// FinishTurn skips to the end of the current turn or, between a replay's moves, the next turn. It stops early at the
// decisive moment, and the next call continues from there.
func (t *TurnPlayer) FinishTurn() {
	if t.turns.AtDecisiveMoment() {
		t.turns.showRealRaft()
		t.advanceTurn(t.player.View.Now + 1) // step just past the decisive moment, so that the replay resumes
		return
	}
	if a := t.turns.Attempt(); a != nil && a.Next != nil {
		t.extendAttempt(a.Next.Actions)
	}
	// Read the attempt again, because extendAttempt may have begun a turn.
	if a := t.turns.Attempt(); a != nil && a.InTurn {
		t.ticks = turnSlowTicks // if the event budget runs out first, finish at the fast pace
		t.advanceUpToMoment(a.End)
	}
}

// next handles the Next key, and reports whether it did anything. Repeated presses go through the hints, the solution,
// its follow-up, and the replay on real Raft.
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
