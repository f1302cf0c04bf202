package shell

import (
	"cmp"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/scene"
)

// clock moves the run through time.
type clock struct {
	playing bool
	seek    *seeking
	arrival travel.Moment // the destination of the last jump
	jumped  bool          // a jump began in this tick
	budget  int           // events per tick
	speaker speaker
}

// playPause starts or stops time.
type playPause struct{}

func (playPause) apply(m *model) {
	if m.refuse() {
		return
	}
	playing := m.playing || m.seek != nil
	m.halt()
	m.playing, m.frozen, m.alarm, m.speaker.held = !playing, 0, false, playhead{}
}

// stepEvent executes one event.
type stepEvent struct{}

func (stepEvent) apply(m *model) {
	if m.refuse() {
		return
	}
	m.halt()
	if !m.travel.Step() {
		m.say("Nothing is left to happen.", false)
	}
	m.refresh()
}

// setSpeed sets the speed of virtual time.
type setSpeed struct{ Speed speed }

func (i setSpeed) apply(m *model) {
	if m.settings.Speed = i.Speed.Clamp(); i.Speed != auto {
		m.endWait()
	}
	m.remember()
}

// speed returns the speed of virtual time. Time passes more slowly while the pointer is on a
// message.
func (m *model) speed() speed {
	if m.playing && m.hover.Kind == scene.Message && m.settings.Speed.fixed() > hoverSpeed {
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
	if m.browsing() { // the run waits while it is hidden
		return m.library.pictures.work(m.code) || changed
	}
	if m.jumped { // the jump has used the budget of this tick
		m.jumped = false
		return true
	}
	if m.seek != nil {
		m.seekOn()
		return true
	}
	if m.heard.pending {
		m.heard, changed = heard{}, true
	}
	changed = m.survey() || changed
	changed = m.findStops(m.budget) || changed
	if m.judgeEnd() {
		m.refresh()
		changed = true
	}
	changed = m.story.work(m) || changed
	if !m.playing || m.blank {
		return changed
	}
	m.followPlayhead()
	m.pass()
	m.narrate()
	m.concludeLesson()
	return true
}

// pass advances virtual time by one tick, but not beyond the end of a lesson.
func (m *model) pass() {
	d := m.speed().perTick()
	if m.speed() == auto {
		d = m.autoTick()
	}
	if left, ok := m.lessonLeft(); ok && (d == 0 || d > left) {
		if d = left; d <= 0 {
			return
		}
	}
	// The limit counts events and ignores the clock, so that the same input gives the same run on a
	// slow machine.
	if d = cmp.Or(d, longestTick); !m.passStops(d) {
		m.passTo(m.world.Now().Add(d), m.budget)
	}
}

// longestTick is the virtual time of a tick at the highest speed, in a run with few events.
const longestTick = time.Minute

// passTo advances time to at, or until a checker reports a violation. It stops after the given
// number of events, and returns false in that case.
func (m *model) passTo(at netsim.Time, events int) bool {
	seen := m.seen
	reached := m.travel.Advance(at, events)
	m.refresh()
	if reached && m.recording != nil && at >= m.recording.End.At {
		m.playing = false
	}
	return reached || m.seen > seen || m.full()
}

// survey computes a piece of the futures that the timeline does not show yet. It reports whether
// the timeline changed.
func (m *model) survey() bool {
	before := m.lanes.observed
	m.travel.Survey(m.budget)
	return m.lanes.observed != before
}
