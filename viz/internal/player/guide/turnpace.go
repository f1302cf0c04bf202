package guide

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/lecture"
	"raftarium/viz/internal/player/playback"
)

// In a task in turns, the user chooses a move, and the run then plays for one turn. This file sets the pace of that turn.
// It is slow while a message with an effect is in flight, which is any but a heartbeat or a successful reply to an
// AppendEntries, and fast otherwise. A replay on real Raft also waits at the moment at which the puzzle's rule acts: see
// moment.go.

// The pace of a turn, in ticks.
const (
	turnHopTicks    = playback.TicksPerSecond / 4     // for one message with an effect
	turnQuietTicks  = playback.TicksPerSecond * 3 / 4 // for a whole turn without such messages
	turnSlowTicks   = playback.TicksPerSecond * 5 / 2 // after these, the rest of the turn is fast
	replayRestTicks = playback.TicksPerSecond * 3 / 4 // between two moves that play by themselves
)

// TickTurn gives one tick to the task in turns at the playhead, and reports whether the picture has changed.
// The playhead must be in such a task. The attempt, and not the button Play, decides whether time passes.
func (g *Guide) TickTurn() bool {
	a, p := g.Turns(), g.player
	p.Alarm = false
	p.Playing = a.Running() && !p.Full() && !g.AtMoment()
	switch {
	case !p.Playing:
		return false
	case a.InTurn:
		g.turns.ticks++
		g.passInTurn(a)
	case g.turns.rested < replayRestTicks:
		g.turns.rested++
		return false
	default: // the next move of a replay
		g.extendAttempt(a.Next.Actions)
	}
	return true
}

// passInTurn lets the time of one tick pass.
func (g *Guide) passInTurn(a *lecture.Attempt) {
	p := g.player
	// limit is the end of a fast tick. Task.Turn is the virtual length of a turn, and a.End is the end of this one.
	limit := min(p.View.Now.Add(a.Task.Turn/turnQuietTicks), a.End)
	switch {
	case g.turns.ticks > turnSlowTicks:
		g.passTurnTo(limit)
	case g.showsEffect():
		g.passTurnTo(min(p.View.Now.Add(p.View.Network.MaxLatency/turnHopTicks), a.End))
	default: // a fast tick could skip a whole message, so it ends at the event that sends one with an effect
		const mostEvents = 32
		for range mostEvents {
			next, ok := p.World.NextAt()
			if !ok || next >= limit {
				break
			}
			g.passTurnTo(next)
			if g.showsEffect() || g.AtMoment() {
				return
			}
		}
		g.passTurnTo(limit)
	}
}

// showsEffect reports whether a message with an effect is in flight.
func (g *Guide) showsEffect() bool {
	v := &g.player.View
	return slices.ContainsFunc(v.InFlight, func(m cluster.MessageView) bool { return hasEffect(v, &m) })
}

// passTurnTo is like advanceTurn, but stops at the moment.
func (g *Guide) passTurnTo(to netsim.Time) {
	if at, ok := g.momentOfTurn(); ok {
		to = min(to, at)
	}
	g.advanceTurn(to)
}

// advanceTurn advances to a time within the budget of a tick, also through violations.
func (g *Guide) advanceTurn(to netsim.Time) {
	p := g.player
	last := p.View.Events + netsim.EventID(p.Budget)
	// Advance also returns at each violation, so call it until it arrives, stands still, or has used the budget.
	for before := p.Travel.Now(); !p.Travel.Advance(to, p.Budget); before = p.Travel.Now() {
		if now := p.Travel.Now(); now == before || now.Events >= last {
			break
		}
	}
	p.Refresh()
	if a := g.Turns(); a != nil && !a.Running() {
		g.pauseAtStop()
	}
}

// FinishTurn plays the rest of the turn at once. Between two moves of a replay, it plays the next one.
// It stops at the moment, and continues from there.
func (g *Guide) FinishTurn() {
	if g.AtMoment() {
		g.leaveMoment()
		return
	}
	if a := g.Turns(); a != nil && a.Next != nil {
		g.extendAttempt(a.Next.Actions)
	}
	// Read the attempt again, because extendAttempt may have begun a turn.
	if a := g.Turns(); a != nil && a.InTurn {
		g.turns.ticks = turnSlowTicks // if the budget of events ends first, the later ticks are fast
		g.passTurnTo(a.End)
	}
}
