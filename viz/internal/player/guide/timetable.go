package guide

import (
	"slices"
	"strings"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/player/playback"
)

// timetable divides real time among the periods between two stops of a lesson. Messages that bring news get most of it,
// and a wait gets little, however long it is in virtual time.
//
// For example, a leader crashes, a follower times out 300 ms later, and its election takes 30 ms. At a constant speed,
// the user would wait for 4.5 s and then miss the election. The timetable gives the wait 1.1 s and the election 2 s.
type timetable struct {
	periods []period // in time order, without gaps
	// firstEvent is the time of the first visible action or message with news, or else the time of the stop.
	firstEvent netsim.Time
	end        netsim.Time // the time of the stop

	// The ticks that must still pass before the first event and before the stop, so that the user can read the caption.
	untilFirstEvent, untilStop int
}

// period is a span of virtual time that plays at a constant speed.
type period struct {
	from, to netsim.Time
	// hop is the latency of the fastest message with news that is in flight. It is 0 in a wait, which has no such
	// message.
	hop          time.Duration
	followsFault bool    // it begins with a fault or a repair
	ticks        float64 // its length in real time
}

// The real time that a timetable gives out, in ticks.
const (
	ticksPerHop     = 0.7 * playback.TicksPerSecond // for a message's trip
	maxMessageTicks = 2.8 * playback.TicksPerSecond // for all trips together
	maxWaitTicks    = 1.1 * playback.TicksPerSecond // for one wait, enough to see a timer run out
	lastWaitTicks   = 0.3 * playback.TicksPerSecond // between the last event and the next note
	faultTicks      = 0.6 * playback.TicksPerSecond // the least time between a fault or repair and what follows
)

// The time that a caption gets, in ticks.
const (
	leadTicks    = playback.TicksPerSecond     // before the first event
	ticksPerWord = playback.TicksPerSecond / 5 // before the next note replaces it
)

// waitPerTick is the virtual time that a tick of a short wait covers.
const waitPerTick = 4 * time.Millisecond

// maxTimetableEvents limits how far newTimetable runs ahead, because it does so within one frame.
const maxTimetableEvents = 3000

// newTimetable runs a copy of world up to stop. It returns nil if that takes too many events. caption is the text that
// the lesson shows on the way, or "" if it has none of its own.
func newTimetable(world *cluster.Session, stop travel.Moment, caption string) *timetable {
	if stop.Events > world.Events()+maxTimetableEvents {
		return nil
	}
	t := &timetable{
		firstEvent:      stop.At,
		end:             stop.At,
		untilFirstEvent: leadTicks,
		untilStop:       ticksPerWord * len(strings.Fields(caption)),
	}
	t.findPeriods(world.Clone(), stop)
	t.assignTicks()
	return t
}

// findPeriods advances s to stop, and records the periods and the first event. An action ends a wait.
func (t *timetable) findPeriods(s *cluster.Session, stop travel.Moment) {
	var view cluster.View
	followsAction, followsFault := false, false
	for s.Events() < stop.Events {
		s.View(&view)
		next := period{from: view.Now, hop: fastestNews(&view), followsFault: followsFault}
		ahead := s.Ahead()
		if !s.Step() {
			return
		}
		next.to = s.Now()

		if next.hop > 0 {
			t.firstEvent = min(t.firstEvent, next.from)
		}
		if next.to > next.from {
			t.add(next, followsAction)
			followsAction, followsFault = false, false
		}
		if len(s.Ahead()) < len(ahead) && isVisible(ahead[0]) {
			t.firstEvent = min(t.firstEvent, next.to)
			followsAction = true
			followsFault = isFaultOrRepair(ahead[0])
		}
	}
}

// add appends next, or extends the last period if next only continues it.
func (t *timetable) add(next period, followsAction bool) {
	last := len(t.periods) - 1
	if last >= 0 && t.periods[last].hop == next.hop && !followsAction {
		t.periods[last].to = next.to
		return
	}
	t.periods = append(t.periods, next)
}

// assignTicks sets each period's length in real time.
func (t *timetable) assignTicks() {
	var hops float64
	for _, p := range t.periods {
		if p.hop > 0 {
			hops += float64(p.to-p.from) / float64(p.hop)
		}
	}

	for i := range t.periods {
		p := &t.periods[i]
		length := float64(p.to - p.from)
		switch {
		case p.hop > 0:
			p.ticks = length / float64(p.hop) * min(ticksPerHop, maxMessageTicks/hops)
		case p.to == t.end:
			p.ticks = lastWaitTicks
		default:
			p.ticks = min(length/float64(waitPerTick), maxWaitTicks)
		}
		if p.followsFault {
			p.ticks = max(p.ticks, faultTicks)
		}
	}
}

// tick returns the virtual length of the tick that begins at now. It is 0 if the next event is due, but has to wait for
// the user to read the caption.
func (t *timetable) tick(now netsim.Time) time.Duration {
	d := t.periodsTick(now)
	t.untilFirstEvent--
	t.untilStop--
	if t.untilFirstEvent > 0 && now <= t.firstEvent {
		d = min(d, t.firstEvent.Sub(now)/time.Duration(t.untilFirstEvent+1))
	}
	inLastPeriod := len(t.periods) == 0 || now >= t.periods[len(t.periods)-1].from
	if t.untilStop > 0 && inLastPeriod {
		d = min(d, t.end.Sub(now)/time.Duration(t.untilStop+1))
	}
	return d
}

// periodsTick is like tick, but ignores the caption. The result is always positive.
func (t *timetable) periodsTick(now netsim.Time) time.Duration {
	at := now
	left := 1.0 // the part of the tick that is still to be played
	for _, p := range t.periods {
		if p.to <= at {
			continue
		}
		timePerTick := float64(p.to-p.from) / p.ticks
		needed := float64(p.to-at) / timePerTick
		if needed >= left {
			at += netsim.Time(left * timePerTick)
			break
		}
		left -= needed
		at = p.to
	}
	return max(at.Sub(now), time.Nanosecond)
}

// isFaultOrRepair reports whether step changes the picture at a stroke. A timeout or a client's operation sends messages
// instead, which get their own time.
func isFaultOrRepair(step script.Step) bool {
	switch script.Final(step.Action).(type) {
	case script.Crash, script.Restart, script.Partition, script.Isolate, script.Bridge, script.Cut, script.Heal:
		return true
	}
	return false
}

// fastestNews returns the shortest latency among the messages in flight that bring news, or 0 if there are none.
func fastestNews(v *cluster.View) time.Duration {
	var latencies []time.Duration
	for i := range v.InFlight {
		if m := &v.InFlight[i]; bringsNews(v, m) {
			latencies = append(latencies, m.Due.Sub(m.Sent))
		}
	}
	if latencies == nil {
		return 0
	}
	return slices.Min(latencies)
}
