package playback

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
)

// To reach a distant instant, the run must compute the events on the way. A tick computes only p.Budget of them, so that the
// interface stays responsive, and a seek may therefore last for many ticks. The shell calls ContinueSeek in each tick until
// the playhead has arrived.

// Arrival describes the end of a jump. The zero value pauses at the destination.
type Arrival struct {
	Plays bool // time runs at the destination
	// Arrived runs at the destination, and Cancelled if the user cancels the jump. Both may be nil.
	Arrived, Cancelled func()
}

// seek is a move of the playhead that may take several ticks. It is a jump or a fast-forward. A jump
// passes violations, but a fast-forward plays the run, and so stops at the first new one.
type seek struct {
	Arrival
	ticks int // since the start

	fastForward bool
	until       netsim.Time    // the destination of a fast-forward
	lastEvent   netsim.EventID // a fast-forward gives up there
}

const (
	// longSeekTicks is the number of ticks after which a seek shows its progress.
	longSeekTicks = TicksPerSecond / 6
	// hurryFactor is the factor by which a tick of a fast-forward, or of a long jump, may exceed its budget.
	hurryFactor = 4
)

// Seeking reports whether the playhead is on its way, in a jump or a fast-forward.
func (p *Player) Seeking() bool { return p.seek != nil }

// Jumping reports whether the playhead is in a jump. The view then shows some instant on the way.
func (p *Player) Jumping() bool { return p.seek != nil && !p.seek.fastForward }

// SeekIsLong reports whether a seek takes long enough to show its progress.
func (p *Player) SeekIsLong() bool {
	return p.seek != nil && p.seek.ticks >= longSeekTicks && !p.Dragging
}

// InTransit reports whether views should not follow the playhead, because it is on its way. They
// do follow the first tick of a drag.
func (p *Player) InTransit() bool { return p.seek != nil && (!p.Dragging || p.seek.ticks > 1) }

// Arrived reports whether the playhead rests at the destination of the last jump.
func (p *Player) Arrived() bool { return p.arrival == p.Travel.Now() }

// Progress returns the finished share of the seek, from 0 to 1. There must be a seek.
func (p *Player) Progress() float32 {
	if p.seek.fastForward {
		return float32(p.View.Now) / float32(max(p.seek.until, 1))
	}
	permille, _ := p.Travel.Seeking()
	return float32(permille) / 1000
}

// Jump pauses the run and moves the playhead to the target that aim sets in Travel. It replaces a seek in progress,
// whose callbacks then never run. A near target is reached at once, so end.Arrived may run before Jump returns.
func (p *Player) Jump(aim func(), end Arrival) {
	p.Halt()
	aim()
	p.seek = &seek{Arrival: end}
	p.Alarm = false
	p.jumped = true // advanceSeek below uses this tick's budget, so the next ContinueSeek does no work
	p.owner.Jumped()
	p.advanceSeek()
}

// JumpTo jumps to an instant in a future.
func (p *Player) JumpTo(to Playhead, end Arrival) {
	p.Jump(func() {
		p.Travel.Switch(to.Future)
		p.Travel.SeekMoment(to.At)
	}, end)
}

// JumpToEvent jumps to the instant after an event of the current future.
func (p *Player) JumpToEvent(event netsim.EventID, end Arrival) {
	p.Jump(func() { p.Travel.SeekEvent(event) }, end)
}

// JumpToTime jumps to a time in the current future.
func (p *Player) JumpToTime(at netsim.Time, end Arrival) {
	p.Jump(func() { p.Travel.SeekTime(at) }, end)
}

// DragTo jumps to a time for one tick of a drag.
func (p *Player) DragTo(at netsim.Time) {
	p.Jump(func() { p.Travel.DragTo(at, p.dragBudget()) }, Arrival{})
}

// dragBudget returns the limit of events per tick while the user drags the playhead. It is lower than the usual budget, so
// that the picture keeps up with the pointer.
func (p *Player) dragBudget() int {
	const maxDragEvents = 2560
	return min(p.Budget-p.Budget/5, maxDragEvents)
}

// StepBack goes back one event. It does nothing during a seek, whose playhead is not at its destination.
func (p *Player) StepBack() {
	if p.seek == nil {
		p.JumpToEvent(max(p.View.Events-1, 1), Arrival{})
	}
}

// JumpToNotable goes to the next or the previous won election, commit, fault, retry or violation.
func (p *Player) JumpToNotable(forward bool) {
	if p.seek != nil || (forward && p.Refuses()) {
		return
	}
	p.Jump(func() { p.Travel.SeekNotable(forward) }, Arrival{Arrived: func() {
		if forward && !p.atNotable() && !p.AtQuestion() {
			p.owner.Say("No election, commit, fault or retry happened up to here.", false)
		}
	}})
}

// atNotable reports whether the last event has a notable note.
func (p *Player) atNotable() bool {
	notes, _ := p.Travel.Notes(1, 0)
	return slices.ContainsFunc(notes, func(n cluster.Note) bool { return n.ID == p.View.Events && n.Notable() })
}

// FastForward plays the run to a time as fast as the ticks allow, and stops early at a violation.
// It jumps to a time before the playhead. hold pauses the run at the destination.
func (p *Player) FastForward(at netsim.Time, hold bool) {
	if p.Refuses() {
		return
	}
	end := Arrival{Plays: p.Playing && !hold}
	p.Halt()
	if at < p.View.Now {
		p.JumpToTime(at, end)
		return
	}
	p.seek = &seek{Arrival: end, fastForward: true, until: at, lastEvent: p.World.Events() + MaxEvents}
	p.Playing = true
}

// OnArrival calls arrived at the end of the present jump, or at once if there is no seek.
// It replaces the jump's own Arrived.
func (p *Player) OnArrival(arrived func()) {
	if p.seek == nil {
		arrived()
		return
	}
	p.seek.Arrived = arrived
}

// Cancel ends a seek at the user's request.
func (p *Player) Cancel() {
	cancelled := p.seek
	p.Halt()
	if cancelled != nil && cancelled.Cancelled != nil {
		cancelled.Cancelled()
	}
}

// ContinueSeek gives one tick to the seek. It reports whether a seek has used the tick's budget.
func (p *Player) ContinueSeek() bool {
	switch {
	case p.jumped:
		p.jumped = false
	case p.seek != nil:
		p.advanceSeek()
	default:
		return false
	}
	return true
}

func (p *Player) advanceSeek() {
	p.seek.ticks++
	if p.seek.fastForward {
		p.advanceFastForward(p.seek)
	} else {
		p.advanceJump(p.seek)
	}
}

// advanceFastForward plays one tick of a fast-forward. It gives up after MaxEvents.
func (p *Player) advanceFastForward(s *seek) {
	switch {
	case p.PassTo(s.until, hurryFactor*p.Budget):
		p.seek = nil
		// PassTo has cleared Playing if it stopped at an alarm, a question or the end of the run. That pause stays.
		p.Playing = p.Playing && s.Plays
	case p.World.Events() >= s.lastEvent:
		p.Halt()
		p.owner.Say(Unreached(s.until, p.World.Now()), true)
	}
}

// advanceJump computes one tick of a jump, and ends the jump at its destination.
func (p *Player) advanceJump(s *seek) {
	budget := p.Budget
	if p.Dragging {
		budget = p.dragBudget()
	} else if s.ticks > longSeekTicks {
		budget *= hurryFactor
	}
	done := p.Travel.Work(budget)
	p.Refresh()
	if !done {
		return
	}

	// The playhead has arrived. If a violation is at this very event, it raises the alarm, unless the user drags the
	// playhead or reads the explanation of an event. Arrived runs last, because it may start another jump.
	p.seek = nil
	p.Playing = s.Plays && !p.Full()
	p.owner.Settled()
	here := slices.IndexFunc(p.View.Verdict.Violations, func(v check.Violation) bool { return v.Event == p.View.Events })
	if here >= 0 && !p.Dragging && !p.owner.ShowsStory() {
		p.raiseAlarm(here)
	}
	p.arrival = p.Travel.Now()
	if s.Arrived != nil {
		s.Arrived()
	}
}
