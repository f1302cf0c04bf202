package guide

import (
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/raft"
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
}

const (
	// maxTicksToStop is the usual limit on how long it takes to play to the next stop. Holds can exceed it, and so can
	// a lesson that hides parts; see minPace.
	maxTicksToStop = 5 * playback.TicksPerSecond
	// maxTicksToRuleNote replaces maxTicksToStop in a rule's lesson or a case, which should take little longer than
	// its reading.
	maxTicksToRuleNote = 3 * playback.TicksPerSecond
	// holdTicks is the minimum time that Auto spends on a lesson's action or drawn decision.
	holdTicks = playback.TicksPerSecond
)

// holdTimers tracks the holds, which give the user time to see something. Each counts down from holdTicks. Time freezes
// for a decision, because any event could bring the next one. After an action, time keeps running, but slowly enough to
// delay the next action.
type holdTimers struct {
	decision, action int
	drawn            string // the fingerprint of the last decision that was held
}

// depart starts playing towards stop. The playhead must already be in stop's future.
func (s *stopPlayer) depart(stop int) {
	p := s.player
	p.Playing = true
	p.Alarm = false
	s.pos.headFor(stop)
	s.pace = s.stops.all[stop].At.Sub(p.View.Now) // get there in a single tick
	switch {
	case s.owner.Setting().ShowsRule || s.pos.InCase():
		s.pace /= maxTicksToRuleNote
	case s.isWorthWatching(stop-1, s.pace):
		s.pace /= maxTicksToStop
	default:
		s.holds.drawn = s.picture.Taught().fingerprint(&p.View) // the stop itself shows this decision
	}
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
// than d.
func (s *stopPlayer) advance(stop int, d time.Duration, speed playback.Speed) {
	p := s.player
	if s.pos.PlaysToStop() {
		d = max(d, s.minPace())
	}
	to := s.stops.positionOf(stop)
	to.At = min(to.At, p.View.Now.Add(d))
	if speed == playback.Auto && s.pos.InLesson() && s.owner.Setting().File.Lesson() {
		s.advanceWithHolds(to)
	} else {
		p.Travel.AdvanceTo(to, p.Budget)
		p.Refresh()
	}
	if p.View.Events >= to.Events {
		s.arrive()
	}
}

// arrive pauses the run, which has reached a stop or the end of a turn.
func (s *stopPlayer) arrive() {
	s.player.Playing = false
	s.pos.Interrupt()
	s.holds = holdTimers{}
	s.owner.Reached()
}

// minPace returns the minimum virtual time per tick. While parts are hidden, no captions narrate the events, so it
// hurries through waits and slows down for each significant message.
func (s *stopPlayer) minPace() time.Duration {
	const ticksPerHop = playback.TicksPerSecond / 2
	v := &s.player.View
	switch {
	case s.staging.Hidden() == 0:
		return s.pace
	case hasSignificantMessage(v): // half a second per message, but at least a quarter of the usual pace
		return min(s.pace, max(v.Network.MaxLatency/ticksPerHop, s.pace/4))
	}
	return s.pace * 2
}

// advanceWithHolds plays one tick, going no further than to. It ends the tick early after an action or a drawn
// decision.
func (s *stopPlayer) advanceWithHolds(to travel.Moment) {
	p, holds := s.player, &s.holds
	holds.decision = max(holds.decision-1, 0)
	holds.action = max(holds.action-1, 0)
	// The logs only show an overwrite once it's on disk, so let the request's receiver finish writing.
	request := s.picture.Taught().Request
	isWriting := request != nil && p.View.Server(request.Server).Writing > 0
	if holds.decision > 0 && !isWriting {
		return
	}
	if next := slices.IndexFunc(p.World.Ahead(), isVisible); next >= 0 && holds.action > 0 {
		wait := p.World.Ahead()[next].At - p.View.Now
		if wait <= 0 {
			return
		}
		to.At = min(to.At, p.View.Now+wait/netsim.Time(holds.action+1))
	}

	for range p.Budget {
		event := p.View.Events + 1
		ahead := p.World.Ahead()
		p.Travel.AdvanceTo(travel.Moment{Events: event, At: to.At}, p.Budget)
		p.Refresh()

		if len(p.World.Ahead()) < len(ahead) && isVisible(ahead[0]) {
			holds.action = holdTicks
		}
		if now := s.picture.Taught().fingerprint(&p.View); now != holds.drawn && now != "" {
			holds.drawn = now
			holds.decision = holdTicks
		}
		showsNews := holds.action == holdTicks || holds.decision == holdTicks
		if showsNews || p.View.Events < event || event >= to.Events || !p.Playing {
			return
		}
	}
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

func hasSignificantMessage(v *cluster.View) bool {
	return slices.ContainsFunc(v.InFlight, func(m cluster.MessageView) bool { return isSignificant(v, &m) })
}

// isSignificant reports whether m can be delivered and is more than a heartbeat or an acknowledgement.
func isSignificant(v *cluster.View, m *cluster.MessageView) bool {
	if slices.ContainsFunc(v.Network.Cuts, func(c cluster.CutView) bool { return c.From == m.From && c.To == m.To }) {
		return false
	}
	// A server's message to a crashed server has no effect. A client's request to one still counts.
	if to := v.Server(m.To.Server); to != nil && !to.Up && m.From.Client == 0 {
		return false
	}
	switch q := m.Payload.(type) {
	case *raft.AppendEntries:
		return len(q.Entries) > 0
	case *raft.AppendEntriesReply:
		return !q.Success
	}
	return true
}
