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

// way plays the run to a stop, at a pace that lets the user follow it, and pauses it there.
type way struct {
	player  *playback.Player
	owner   Owner
	stops   *StopList
	pos     *Position
	staging *Staging
	picture *Picture

	pace    time.Duration // the usual least virtual time of a tick on the way to the destination; larger is faster
	showing showTime
}

const (
	// longestWayTicks is the maximum time in which the run plays to the next stop, in ticks. The actions and the
	// decisions of a lesson add to it.
	longestWayTicks = 5 * playback.TicksPerSecond
	// showTicks is the least time that the speed Auto gives to a drawn decision, and to an action of a lesson.
	showTicks = playback.TicksPerSecond
)

// showTime has the ticks that remain of showTicks. Time stands still for a decision, because the next one may follow
// at any event. After an action it runs on, but so slowly that the next action waits.
type showTime struct {
	decision, action int
	drawn            string // the facts of the last decision that has got its time
}

// depart starts time, with a stop as the destination. The playhead must be in the stop's future.
func (w *way) depart(stop int) {
	p := w.player
	p.Playing = true
	p.Alarm = false
	w.pos.headFor(stop)
	w.pace = w.stops.all[stop].At.Sub(p.View.Now) // the whole way in one tick
	if w.isWorthWatching(stop-1, w.pace) {
		w.pace /= longestWayTicks
	} else {
		w.showing.drawn = w.picture.Taught().facts(&p.View) // the stop itself shows this decision
	}
}

// isWorthWatching reports whether the run should play visibly from a stop to the next one. length is the virtual time
// between them. The result is false only in a built-in lesson, for a short way that follows a stop without a question
// and has no caption. Such a way only leads to a further remark on the same scene.
func (w *way) isWorthWatching(stop int, length time.Duration) bool {
	const shortWay = 20 * time.Millisecond
	style, isBuiltIn := w.pos.lessonStyle()
	return !isBuiltIn || stop == NoStop || length > shortWay || w.stops.question(stop) != nil || style.watchAfter(stop) != ""
}

// advance lets the virtual time d of one tick pass, at most up to a stop. On the way to a destination, a tick may be
// longer than d.
func (w *way) advance(stop int, d time.Duration, speed playback.Speed) {
	p := w.player
	if w.pos.PlaysToStop() {
		d = max(d, w.leastPace())
	}
	to := w.stops.instantOf(stop)
	to.At = min(to.At, p.View.Now.Add(d))
	if speed == playback.Auto && w.pos.InLesson() && w.owner.Setting().File.Lesson() {
		w.advanceSlowly(to)
	} else {
		p.Travel.AdvanceTo(to, p.Budget)
		p.Refresh()
	}
	if p.View.Events >= to.Events {
		w.arrive()
	}
}

// arrive pauses the run, which has reached a stop or the end of a turn.
func (w *way) arrive() {
	w.player.Playing = false
	w.pos.Interrupt()
	w.showing = showTime{}
	w.owner.Reached()
}

// leastPace returns the least virtual time of a tick on the way to a stop. While parts are hidden, no
// caption follows the events. So the run hurries through its waits, and leaves time to follow each message
// that has an effect.
func (w *way) leastPace() time.Duration {
	const ticksPerHop = playback.TicksPerSecond / 2
	v := &w.player.View
	switch {
	case w.staging.Hidden() == 0:
		return w.pace
	case showsEffect(v): // half a second for a message, but at least a quarter of the usual pace
		return min(w.pace, max(v.Network.MaxLatency/ticksPerHop, w.pace/4))
	}
	return w.pace * 2
}

// advanceSlowly advances the run for one tick, at most to an instant. It ends after an action or a drawn decision.
func (w *way) advanceSlowly(to travel.Moment) {
	p, left := w.player, &w.showing
	left.decision = max(left.decision-1, 0)
	left.action = max(left.action-1, 0)
	// The logs show an overwrite only when it is on the disk, so the receiver of a request may finish its write.
	request := w.picture.Taught().Request
	isWriting := request != nil && p.View.Server(request.Server).Writing > 0
	if left.decision > 0 && !isWriting {
		return
	}
	if next := slices.IndexFunc(p.World.Ahead(), isVisible); next >= 0 && left.action > 0 {
		wait := p.World.Ahead()[next].At - p.View.Now
		if wait <= 0 {
			return
		}
		to.At = min(to.At, p.View.Now+wait/netsim.Time(left.action+1))
	}

	for range p.Budget {
		event := p.View.Events + 1
		ahead := p.World.Ahead()
		p.Travel.AdvanceTo(travel.Moment{Events: event, At: to.At}, p.Budget)
		p.Refresh()

		if len(p.World.Ahead()) < len(ahead) && isVisible(ahead[0]) {
			left.action = showTicks
		}
		if now := w.picture.Taught().facts(&p.View); now != left.drawn && now != "" {
			left.drawn = now
			left.decision = showTicks
		}
		showsNews := left.action == showTicks || left.decision == showTicks
		if showsNews || p.View.Events < event || event >= to.Events || !p.Playing {
			return
		}
	}
}

// isVisible reports whether a step of a scenario is an action that the user can watch, and no text or setting.
func isVisible(step script.Step) bool {
	switch action := script.Final(step.Action).(type) {
	case script.Latency, script.Clients, script.With, script.Without:
		return false
	default:
		return !script.Commentary(action)
	}
}

// showsEffect reports whether a message with an effect is in flight.
func showsEffect(v *cluster.View) bool {
	return slices.ContainsFunc(v.InFlight, func(m cluster.MessageView) bool { return hasEffect(v, &m) })
}

// hasEffect reports whether a message is more than a heartbeat or an acknowledgement, and can arrive.
func hasEffect(v *cluster.View, m *cluster.MessageView) bool {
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
