package shell

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/travel"
)

// seeking is a move of the playhead that may take several ticks.
type seeking struct {
	ticks int  // since the start
	plays bool // time runs at the destination
	// arrived and cancelled run at the end of the move. They may be nil.
	arrived, cancelled func()

	// goes marks a [GoTo]: the run plays to the time until, and stops at a violation or at the
	// event stop.
	goes  bool
	until netsim.Time
	stop  netsim.EventID
}

// hurry is the factor by which a tick may exceed its limit of events during a jump.
const hurry = 4

// dragBudget returns the limit of events per tick while the user drags the playhead.
func (m *model) dragBudget() int { return min(m.budget-m.budget/5, 2560) }

// longWay is the number of ticks after which a jump shows its progress.
const longWay = TicksPerSecond / 6

// jump pauses the run and moves the playhead to the target that aim sets. A near target is reached
// at once.
func (m *model) jump(aim func(), how seeking) {
	m.halt()
	aim()
	if m.toast != nil && m.toast.swap == nil {
		m.toast = nil // it belongs to another instant
	}
	m.seek, m.alarm, m.frozen, m.feed.skip = &how, false, 0, 0
	m.jumped = true
	m.seekOn()
}

// halt pauses the run and ends a jump where it is.
func (m *model) halt() {
	m.playing, m.talk.bound = false, noStop
	if m.seek != nil {
		m.travel.Cancel()
		m.refresh()
		m.seek = nil
	}
}

// seekOn continues the jump by one tick.
func (m *model) seekOn() {
	to := m.seek
	to.ticks++
	if to.goes {
		m.goOn(to)
		return
	}
	budget := m.budget
	if m.timeline.held {
		budget = m.dragBudget()
	} else if to.ticks > longWay {
		budget *= hurry
	}
	done := m.travel.Work(budget)
	m.refresh()
	if !done {
		return
	}
	m.seek, m.playing = nil, to.plays && !m.full()
	m.forget()
	here := func(v check.Violation) bool { return v.Event == m.view.Events }
	if i := slices.IndexFunc(m.view.Verdict.Violations, here); i >= 0 && !m.timeline.held && !m.story.open() {
		m.fired, m.alarm, m.playing = i, true, false
	}
	m.arrival = m.travel.Now()
	if to.arrived != nil {
		to.arrived()
	}
}

// progress returns the finished share of the jump, from 0 to 1.
func (m *model) progress() float32 {
	if m.seek.goes {
		return float32(m.view.Now) / float32(max(m.seek.until, 1))
	}
	permille, _ := m.travel.Seeking()
	return float32(permille) / 1000
}

// cancelSeek ends a jump.
type cancelSeek struct{}

func (cancelSeek) apply(m *model) {
	to := m.seek
	if m.halt(); to != nil && to.cancelled != nil {
		to.cancelled()
	}
}

// GoTo plays the run to At as fast as the ticks allow, and stops early at a violation. Hold pauses
// the run there.
type GoTo struct {
	At   netsim.Time
	Hold bool
}

func (i GoTo) apply(m *model) {
	m.passQuestionsTo(m.travel.Current(), i.At, 0)
	if m.refuse() {
		return
	}
	plays := m.playing && !i.Hold
	if m.halt(); i.At < m.view.Now { // a lesson opens at its first stop
		m.jump(func() { m.travel.SeekTime(i.At) }, seeking{plays: plays})
		return
	}
	m.seek = &seeking{until: i.At, goes: true, plays: plays, stop: m.world.Events() + mostEvents}
	m.playing = true
}

func (m *model) goOn(to *seeking) {
	switch {
	case m.passTo(to.until, hurry*m.budget):
		m.seek, m.playing = nil, m.playing && to.plays
	case m.world.Events() >= to.stop:
		m.halt()
		m.say(unreachedTimeError(to.until.Duration(), m.world.Now()), true)
	}
}

// stepBack goes back one event.
type stepBack struct{}

func (stepBack) apply(m *model) {
	if m.seek == nil { // during a jump, the playhead is not at its destination
		m.jump(func() { m.travel.SeekEvent(max(m.view.Events-1, 1)) }, seeking{})
	}
}

// toNotable goes to the next or the previous won election, commit, fault, retry or violation.
type toNotable struct{ forward bool }

func (i toNotable) apply(m *model) {
	if m.seek != nil || i.forward && m.refuse() {
		return
	}
	m.jump(func() { m.travel.SeekNotable(i.forward) }, seeking{arrived: func() {
		notes, _ := m.travel.Notes(1, 0)
		if i.forward && !m.asking() && !slices.ContainsFunc(notes, func(n cluster.Note) bool { return n.ID == m.view.Events && n.Notable() }) {
			m.say("No election, commit, fault or retry happened up to here.", false)
		}
	}})
}

// toStart goes to the start of the run. All actions stay.
type toStart struct{}

func (toStart) apply(m *model) { m.jump(func() { m.travel.SeekEvent(1) }, seeking{}) }

// toEnd goes to the newest instant of the current future.
type toEnd struct{}

func (toEnd) apply(m *model) {
	m.logs.at.Follow = true
	m.jump(func() { m.travel.SeekMoment(m.travel.End()) }, seeking{})
}

// visit goes to an event, or to a time if event is 0. The browser's Back returns from there.
type visit struct {
	event netsim.EventID
	at    netsim.Time
}

func (i visit) apply(m *model) {
	m.leave()
	m.jump(func() { i.aim(m.travel) }, seeking{arrived: m.visited})
}

func (i visit) aim(r *travel.Run) {
	if i.event != 0 {
		r.SeekEvent(i.event)
	} else {
		r.SeekTime(i.at)
	}
}
