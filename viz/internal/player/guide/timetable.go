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

// timetable divides real time among the periods of a [beat], or of a whole stretch between two stops of a lesson.
// Messages that bring news get most of it, and a wait gets little, however long it is in virtual time.
//
// For example, a leader crashes, a follower times out 300 ms later, and its election takes 30 ms. At a constant speed,
// the user would wait for 4.5 s and then miss the election. The timetable gives the wait 1.1 s and the election 2 s.
type timetable struct {
	periods []period // in time order, without gaps
	// firstEvent is the time of the first visible action or message with news, or else end.
	firstEvent netsim.Time
	end        netsim.Time
	endsAtStop bool // otherwise another timetable follows

	// The ticks that must still pass before the first event and before the end, so that the user can read the caption.
	untilFirstEvent, untilEnd int
	// pause is the number of ticks for which the run has yet to stand still at the end.
	pause int
}

// period is a span of virtual time that plays at a constant speed.
type period struct {
	from, to netsim.Time
	// hop is the latency of the fastest message with news that is in flight. It is 0 in a wait, which has no such
	// message.
	hop          time.Duration
	followsEvent bool    // it begins with a visible action, or with news that is due at that instant
	followsFault bool    // it begins with a fault or a repair
	ticks        float64 // its length in real time
}

// beginsWithEvent reports whether there is something to see from the period's start.
func (p period) beginsWithEvent() bool { return p.hop > 0 || p.followsEvent }

// flight is the trip of a message with news.
type flight struct{ sent, due netsim.Time }

// The real time that a timetable gives to waits, in ticks. A [pace] has the time for messages.
const (
	maxWaitTicks  = 1.1 * playback.TicksPerSecond // for one wait, enough to see a timer run out
	lastWaitTicks = 0.3 * playback.TicksPerSecond // between the last event and the next note
	faultTicks    = 0.6 * playback.TicksPerSecond // the least time between a fault or repair and what follows
)

// The time that a caption gets, in ticks.
const (
	leadTicks      = playback.TicksPerSecond         // before the first event
	laterLeadTicks = playback.TicksPerSecond * 3 / 4 // likewise, for a beat that follows another
	ticksPerWord   = playback.TicksPerSecond / 5     // before the next caption or note replaces it
)

// waitPerTick is the virtual time that a tick of a short wait covers.
const waitPerTick = 4 * time.Millisecond

// maxTimetableEvents limits how far newTimetables runs ahead, because it does so within one frame.
const maxTimetableEvents = 3000

// newTimetables runs a copy of world up to stop, and returns a timetable for each beat that is still ahead, and one for
// the rest of the stretch. It returns nil if that takes too many events. caption is the text that a stretch without
// beats shows, or "" if it has none of its own.
func newTimetables(world *cluster.Session, stop travel.Moment, beats []beat, caption string) (all []*timetable) {
	if stop.Events > world.Events()+maxTimetableEvents {
		return nil
	}
	periods, flights := findPeriods(world.Clone(), stop)
	start := world.Now()
	add := func(paceFrom, end netsim.Time, p pace, lead int, caption string) {
		leadUp := clip(periods, start, paceFrom)
		t := &timetable{
			periods:         slices.Concat(leadUp, clip(periods, max(start, paceFrom), end)),
			firstEvent:      end,
			end:             end,
			endsAtStop:      end == stop.At,
			untilFirstEvent: lead,
			untilEnd:        ticksPerWord*len(strings.Fields(caption)) - p.pause,
			pause:           p.pause,
		}
		if i := slices.IndexFunc(t.periods, period.beginsWithEvent); i >= 0 {
			t.firstEvent = t.periods[i].from
		}
		t.assignTicks(t.periods[:len(leadUp)], quick)
		t.assignTicks(t.periods[len(leadUp):], p)
		if last, ok := flightEndingAt(flights, end); ok && p.lastHop > 0 {
			t.stretch(max(start, last.sent), last.due, p.lastHop)
		}
		all = append(all, t)
		start = end + 1 // see beatAt
	}

	if beats == nil {
		add(start, stop.At, wholeStretch, leadTicks, caption)
		return all
	}
	lead := leadTicks
	for _, b := range beats {
		if end := netsim.Time(b.until); end >= start {
			add(netsim.Time(b.paceFrom), end, b.pace, lead, b.text)
			lead = laterLeadTicks
		}
	}
	add(start, stop.At, afterLastBeat, 0, "") // that beat's caption has been read
	return all
}

// findPeriods advances s to stop, and returns the periods on the way, and the flights in order of arrival. An action
// ends a wait.
func findPeriods(s *cluster.Session, stop travel.Moment) (periods []period, flights []flight) {
	var view cluster.View
	followsEvent, followsFault := false, false
	for s.Events() < stop.Events {
		s.View(&view)
		next := period{from: view.Now, hop: fastestNews(&view), followsEvent: followsEvent, followsFault: followsFault}
		arrival, hasArrival := nextNews(&view)
		ahead := s.Ahead()
		if !s.Step() {
			break
		}
		next.to = s.Now()
		if hasArrival && arrival.due == next.to {
			flights = append(flights, arrival)
		}

		if next.to > next.from {
			periods = extend(periods, next)
			followsEvent, followsFault = false, false
		} else if next.hop > 0 {
			followsEvent = true
		}
		if len(s.Ahead()) < len(ahead) && isVisible(ahead[0]) {
			followsEvent = true
			followsFault = isFaultOrRepair(ahead[0])
		}
	}
	return periods, flights
}

// flightEndingAt returns the last flight that arrives at or just before end.
func flightEndingAt(flights []flight, end netsim.Time) (last flight, ok bool) {
	const justBefore = 3 * time.Millisecond // a beat ends this soon after its event
	for _, f := range slices.Backward(flights) {
		if f.due <= end {
			return f, end.Sub(f.due) <= justBefore
		}
	}
	return flight{}, false
}

// extend appends next, or lengthens the last period if next only continues it.
func extend(periods []period, next period) []period {
	last := len(periods) - 1
	if last >= 0 && periods[last].hop == next.hop && !next.followsEvent {
		periods[last].to = next.to
		return periods
	}
	return append(periods, next)
}

// clip returns the parts of the periods that lie between start and end. Each part keeps its speed.
func clip(periods []period, start, end netsim.Time) (parts []period) {
	for _, p := range periods {
		ticksPerTime := p.ticks / float64(p.to-p.from)
		if p.from < start {
			p = period{from: start, to: p.to, hop: p.hop} // its event belongs to an earlier beat
		}
		p.to = min(p.to, end)
		p.ticks = ticksPerTime * float64(p.to-p.from)
		if p.from < p.to {
			parts = append(parts, p)
		}
	}
	return parts
}

// assignTicks sets the length in real time of the given periods, which are a part of t's.
func (t *timetable) assignTicks(periods []period, pace pace) {
	var hops float64
	for _, p := range periods {
		if p.hop > 0 {
			hops += float64(p.to-p.from) / float64(p.hop)
		}
	}

	for i := range periods {
		p := &periods[i]
		length := float64(p.to - p.from)
		switch {
		case p.hop > 0:
			p.ticks = length / float64(p.hop) * min(pace.hop, pace.trips/hops)
		case p.to == t.end && t.endsAtStop:
			p.ticks = lastWaitTicks
		default:
			p.ticks = min(length/float64(waitPerTick), maxWaitTicks)
		}
		pauseFollows := p.to == t.end && !t.endsAtStop
		if p.followsFault && !pauseFollows {
			p.ticks = max(p.ticks, faultTicks)
		}
	}
}

// stretch gives the span between from and to the given number of ticks, at a constant speed.
func (t *timetable) stretch(from, to netsim.Time, ticks float64) {
	if from >= to { // the user pressed Play after it
		return
	}
	span := period{from: from, to: to, hop: to.Sub(from), ticks: ticks}
	t.periods = slices.Concat(clip(t.periods, 0, from), []period{span}, clip(t.periods, to, t.end))
}

// isOver reports whether the next timetable takes over at now.
func (t *timetable) isOver(now netsim.Time) bool {
	return !t.endsAtStop && (now > t.end || (now == t.end && t.pause <= 0))
}

// tick returns the virtual length of the tick that begins at now. It is 0 during the pause, and if the next event is
// due, but has to wait for the user to read the caption.
func (t *timetable) tick(now netsim.Time) time.Duration {
	d := t.periodsTick(now)
	if !t.endsAtStop {
		d = min(d, t.end.Sub(now))
	}
	if now == t.end {
		t.pause--
	}

	t.untilFirstEvent--
	t.untilEnd--
	if t.untilFirstEvent > 0 && now <= t.firstEvent {
		d = min(d, t.firstEvent.Sub(now)/time.Duration(t.untilFirstEvent+1))
	}
	inLastPeriod := len(t.periods) == 0 || now >= t.periods[len(t.periods)-1].from
	if t.untilEnd > 0 && inLastPeriod {
		d = min(d, t.end.Sub(now)/time.Duration(t.untilEnd+1))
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
	case script.Crash, script.Restart, script.Partition, script.Isolate, script.Bridge, script.Cut, script.Heal, script.Add:
		return true
	}
	return false
}

// nextNews returns the flight of the next message with news to arrive.
func nextNews(v *cluster.View) (next flight, ok bool) {
	for i := range v.InFlight {
		if m := &v.InFlight[i]; bringsNews(v, m) && (!ok || m.Due < next.due) {
			next = flight{sent: m.Sent, due: m.Due}
			ok = true
		}
	}
	return next, ok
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
