package shell

import (
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/viz/scene"
)

// clock moves the run through time.
type clock struct {
	playing bool
	seek    *seeking
	budget  int // events per tick
}

// seeking advances time to the next interesting event or to a given time, over several ticks if
// necessary.
type seeking struct {
	noted int         // notes that were examined
	until netsim.Time // the time at which a search ends, or the destination
	// goes advances to a given time and ignores interesting events. Time counts as running on the
	// way, so that a pause stops the run there.
	goes  bool
	plays bool           // time continues to run at the destination
	stop  netsim.EventID // the event at which the search ends
	ticks int            // ticks since the start
}

// seekFor is the maximum virtual time of a search for an interesting event.
const seekFor = 30 * time.Second

// playPause starts or stops time.
type playPause struct{}

func (playPause) apply(m *model) {
	if m.refuse() {
		return
	}
	m.playing, m.seek, m.frozen, m.alarm = !m.playing, nil, 0, false
}

// stepEvent executes one event.
type stepEvent struct{}

func (stepEvent) apply(m *model) {
	if m.refuse() {
		return
	}
	m.playing, m.seek = false, nil
	if !m.world.Step() {
		m.say("Nothing is left to happen.", false)
	}
	m.refresh()
}

// nextInteresting advances to the next election, new leader, conflict, duplicate or violation.
type nextInteresting struct{}

func (nextInteresting) apply(m *model) {
	if m.refuse() {
		return
	}
	m.playing = false
	m.seek = &seeking{noted: m.noted, until: m.world.Now().Add(seekFor)}
}

// setSpeed sets the speed of virtual time.
type setSpeed struct{ Speed speed }

func (i setSpeed) apply(m *model) {
	m.settings.Speed = i.Speed.Clamp()
	m.remember()
}

// GoTo advances time to At as fast as the ticks allow. Hold pauses the run there.
type GoTo struct {
	At   netsim.Time
	Hold bool
}

func (i GoTo) apply(m *model) {
	if m.refuse() {
		return
	}
	m.seek = &seeking{until: i.At, goes: true, plays: m.playing && !i.Hold, stop: m.world.Events() + mostEvents}
	m.playing = true
}

// speed returns the speed of virtual time. Time passes more slowly while the pointer is on a
// message.
func (m *model) speed() speed {
	if m.playing && m.hover.Kind == scene.Message && m.settings.Speed > hoverSpeed {
		return hoverSpeed
	}
	return m.settings.Speed
}

// tick advances the model by one tick. It reports whether the picture may have changed.
func (m *model) tick() bool {
	changed := false
	if m.toast != nil {
		if m.toast.left--; m.toast.left <= 0 {
			m.toast, changed = nil, true
		}
	}
	switch {
	case m.seek != nil && m.seek.goes:
		m.goOn()
	case m.seek != nil:
		m.search()
	case m.playing:
		m.pass()
	default:
		return changed
	}
	m.refresh()
	m.concludeLesson()
	return true
}

// pass advances virtual time by one tick, but not beyond the end of a lesson.
func (m *model) pass() {
	d := m.speed().perTick()
	if left, ok := m.lessonLeft(); ok && (d == 0 || d > left) {
		if d = left; d <= 0 {
			return
		}
	}
	advance(m.world, d, m.budget, m.seen)
}

// stop reports whether there is a violation that was not shown yet.
func (m *model) stop() bool { return len(m.world.Judge().Violations()) > m.seen }

// search continues the search for the next interesting event.
func (m *model) search() {
	for range m.budget {
		if !m.world.Step() || m.stop() {
			m.seek = nil
			return
		}
		notes, next := m.world.Notes(m.seek.noted)
		for i := range notes {
			if interesting(notes[i].Kind) {
				m.seek = nil
				return
			}
		}
		m.seek.noted = next
		if m.world.Now() >= m.seek.until {
			m.seek = nil
			m.say("Nothing of note in "+seekFor.String()+".", false)
			return
		}
	}
}

// hurry is the factor by which a tick may exceed its limit of events on the way to a given time.
// Nobody follows the events by eye then.
const hurry = 4

// longWay is the number of ticks after which a toast reports the progress of a jump.
const longWay = TicksPerSecond

// goOn continues the way to a given time by one tick.
func (m *model) goOn() {
	to := m.seek // refresh clears it if a checker reports a violation
	to.ticks++
	switch {
	case m.passTo(to.until, hurry*m.budget):
		m.seek, m.playing = nil, m.playing && to.plays
		if to.ticks > longWay {
			m.toast = nil // it reported the progress
		}
	case to.ticks == longWay:
		m.say("On the way to "+to.until.Duration().String()+". Space stops it.", false)
	case m.world.Events() >= to.stop:
		m.seek, m.playing = nil, false
		m.say(tooMuch(to.until.Duration(), m.world.Now()), true)
	}
}

// interesting reports whether a search stops at a note of this kind.
func interesting(k cluster.NoteKind) bool {
	switch k {
	case cluster.NoteElection, cluster.NoteLeader, cluster.NoteStepDown, cluster.NoteViolation, cluster.NoteConflict, cluster.NoteDuplicate:
		return true
	}
	return false
}

// glance is the maximum virtual time between two updates of the view during a jump. The world keeps
// only the newest notes, and the timeline needs all of them.
const glance = 250 * time.Millisecond

// The view is updated more often if more than manyEvents happen between two updates, and less often
// below fewEvents. That keeps the limit of events per tick.
const (
	fewEvents  = 256
	manyEvents = 1024
)

// passTo advances time to at, or until a checker reports a violation. It stops soon after the given
// number of events, and returns false in that case.
func (m *model) passTo(at netsim.Time, events int) bool {
	stop := m.world.Events() + netsim.EventID(events)
	for piece := time.Millisecond; ; {
		before := m.world.Events()
		next := min(at, m.world.Now().Add(piece))
		more := m.world.AdvanceTo(next)
		m.refresh()
		if !more || next >= at || m.full() {
			return true
		}
		now := m.world.Events()
		if now >= stop {
			return false
		}
		switch n := now - before; {
		case n < fewEvents:
			piece = min(2*piece, glance)
		case n > manyEvents:
			piece = max(piece/2, time.Microsecond)
		}
	}
}
