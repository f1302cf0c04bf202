package guide

import (
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/player/playback"
)

// stopPlayer plays the run up to a stop, at a pace that the user can follow, and pauses there.
type stopPlayer struct {
	player  *playback.Player
	owner   Owner
	stops   *StopList
	pos     *Position
	staging *Staging
	picture *Picture

	pace  time.Duration // the usual minimum virtual time per tick; larger is faster
	holds holdTimers
	// timetables replace pace in a lesson at Auto speed, one after the other. They may be nil.
	timetables []*timetable
	// timedAt is where the last tick at Auto speed ended. Without a destination, the user may have moved the playhead
	// since, and the timetables then no longer apply.
	timedAt playback.Playhead
}

const (
	// maxTicksToStop is the usual limit on how long it takes to play to the next stop. A lesson at Auto speed
	// follows its timetables instead. Hidden parts change the pace too; see minPace.
	maxTicksToStop = 5 * playback.TicksPerSecond
	// maxTicksToRuleNote replaces maxTicksToStop in a rule's lesson or a case, which should take little longer than
	// its reading.
	maxTicksToRuleNote = 3 * playback.TicksPerSecond
	// holdTicks is the minimum time that Auto spends on a lesson's action or drawn decision.
	holdTicks = playback.TicksPerSecond
	// wipeTicks replaces holdTicks for a wiped disk, whose entries take 1.1 s to fall away.
	wipeTicks = playback.TicksPerSecond * 7 / 4
)

// holdTimers tracks the holds, which give the user time to see something. Each counts down in ticks. Time freezes
// for a decision, because any event could bring the next one. After an action, time keeps running, but slowly enough to
// delay the next action.
type holdTimers struct {
	decision, action int
	drawn            string // the fingerprint of the last decision that was held
}

func (h *holdTimers) countDown() {
	h.decision = max(h.decision-1, 0)
	h.action = max(h.action-1, 0)
}

// depart starts playing towards stop. The playhead must already be in stop's future.
func (s *stopPlayer) depart(stop int) {
	p := s.player
	p.Playing = true
	p.Alarm = false
	s.pos.headFor(stop)
	s.timetables = nil
	s.pace = s.stops.all[stop].At.Sub(p.View.Now) // get there in a single tick
	switch {
	case s.owner.Setting().ShowsRule || s.pos.InCase():
		s.pace /= maxTicksToRuleNote
	case s.isWorthWatching(stop-1, s.pace):
		s.pace /= maxTicksToStop
		if s.inCourseLesson() {
			style, _ := s.pos.lessonStyle()
			s.timetables = newTimetables(p.World, s.stops.positionOf(stop), s.pos.beats(), style.watchAfter(stop-1))
		}
	default:
		s.holds.drawn = s.picture.Taught().fingerprint(&p.View) // the stop itself shows this decision
	}
}

// inCourseLesson reports whether the user is following a lesson of a course, as opposed to a puzzle, a case or a rule's
// lesson.
func (s *stopPlayer) inCourseLesson() bool {
	return s.pos.InLesson() && s.owner.Setting().File.Lesson()
}

// isWorthWatching reports whether to animate the stretch from stop to the next one, which lasts length in virtual time.
// It's only false for a short stretch in a built-in lesson that has no caption and doesn't follow a question. Such a
// stretch just leads to another remark about the same scene.
func (s *stopPlayer) isWorthWatching(stop int, length time.Duration) bool {
	const shortStretch = 20 * time.Millisecond
	style, isBuiltIn := s.pos.lessonStyle()
	return !isBuiltIn || stop == NoStop || length > shortStretch || s.stops.question(stop) != nil || style.watchAfter(stop) != ""
}

// advance plays one tick of virtual length d, without passing stop. If there is a destination, the tick may be longer
// than d, and a timetable ignores d.
func (s *stopPlayer) advance(stop int, d time.Duration, speed playback.Speed) {
	p := s.player
	isPaced := speed == playback.Auto && s.inCourseLesson()
	if isPaced && !s.pos.PlaysToStop() {
		s.planForPlay(stop)
	}
	switch {
	case isPaced && s.timetables != nil:
		d = s.timedTick()
	case s.pos.PlaysToStop():
		d = max(d, s.minPace())
	}
	s.holds.countDown()

	to := s.stops.positionOf(stop)
	to.At = min(to.At, p.View.Now.Add(d))
	switch {
	case d == 0 && isPaced: // even the events at this very time must wait
	case isPaced:
		s.advanceWithHolds(to)
	default:
		p.Travel.AdvanceTo(to, p.Budget)
		p.Refresh()
	}
	if isPaced {
		s.timedAt = p.Playhead()
	}
	if p.View.Events >= to.Events {
		s.arrive()
	}
}

// planForPlay sets the timetables after the user has pressed Play instead of Next. Only beats need them, because their
// captions would otherwise change too fast to be read.
func (s *stopPlayer) planForPlay(stop int) {
	beats := s.pos.beats()
	switch {
	case beats == nil:
		s.timetables = nil
	case s.timetables == nil || s.timedAt != s.player.Playhead():
		s.timetables = newTimetables(s.player.World, s.stops.positionOf(stop), beats, "")
	}
}

// timedTick returns the virtual length of the next tick according to the timetables.
func (s *stopPlayer) timedTick() time.Duration {
	now := s.player.View.Now
	for s.timetables[0].isOver(now) { // the last one never is
		ended := s.timetables[0].end
		s.timetables = s.timetables[1:]
		if now == ended {
			return time.Nanosecond // this brings up the next beat's caption
		}
	}
	return s.timetables[0].tick(now)
}

// arrive pauses the run, which has reached a stop or the end of a turn.
func (s *stopPlayer) arrive() {
	s.player.Playing = false
	s.pos.Interrupt()
	s.holds = holdTimers{}
	s.timetables = nil
	s.owner.Reached()
}

// minPace returns the minimum virtual time per tick. While parts are hidden, no captions narrate the events, so it
// hurries through waits and slows down for each significant message.
func (s *stopPlayer) minPace() time.Duration {
	const ticksPerMessage = playback.TicksPerSecond / 2
	v := &s.player.View
	switch {
	case s.staging.Hidden() == 0:
		return s.pace
	case hasSignificantMessage(v): // half a second per message, but at least a quarter of the usual pace
		return min(s.pace, max(v.Network.MaxLatency/ticksPerMessage, s.pace/4))
	}
	return s.pace * 2
}

// advanceWithHolds plays one tick, going no further than to. It ends the tick early after an action or a drawn
// decision.
func (s *stopPlayer) advanceWithHolds(to travel.Moment) {
	p, holds := s.player, &s.holds
	// The logs only show an overwrite once it's on disk, so let the request's receiver finish writing.
	request := s.picture.Taught().Request
	isWriting := request != nil && p.View.Server(request.Server).Writing > 0
	if holds.decision > 0 && !isWriting {
		return
	}
	if next := slices.IndexFunc(p.World.Ahead(), isVisible); next >= 0 {
		action := p.World.Ahead()[next]
		wait := action.At - p.View.Now
		if holds.action > 0 && wait <= 0 {
			return
		}
		// A tick that goes past an instant performs all of its actions, but a wipe must be seen on its own.
		if holds.action > 0 || isWipe(action) {
			to.At = min(to.At, p.View.Now+wait/netsim.Time(holds.action+1))
		}
	}

	for range p.Budget {
		event := p.View.Events + 1
		ahead := p.World.Ahead()
		p.Travel.AdvanceTo(travel.Moment{Events: event, At: to.At}, p.Budget)
		p.Refresh()

		acted := len(p.World.Ahead()) < len(ahead) && isVisible(ahead[0])
		if acted {
			holds.action = holdAfter(ahead[0])
		}
		if now := s.picture.Taught().fingerprint(&p.View); now != holds.drawn && now != "" {
			holds.drawn = now
			holds.decision = holdTicks
		}
		showsNews := acted || holds.decision == holdTicks
		if showsNews || p.View.Events < event || event >= to.Events || !p.Playing {
			return
		}
	}
}

// holdAfter returns the least number of ticks between a visible action and the next one.
func holdAfter(step script.Step) int {
	if isWipe(step) {
		return wipeTicks
	}
	return holdTicks
}

func isWipe(step script.Step) bool {
	_, wipes := script.Final(step.Action).(script.Wipe)
	return wipes
}

// isVisible reports whether step is an action that the user can watch, as opposed to commentary or a setting.
func isVisible(step script.Step) bool {
	switch action := script.Final(step.Action).(type) {
	case script.Latency, script.Clients, script.With, script.Without:
		return false
	default:
		return !script.Commentary(action)
	}
}
