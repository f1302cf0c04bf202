package travel

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

const (
	// allEvents and lastTime are beyond any run. See afterAllEventsAt.
	allEvents = ^netsim.EventID(0) >> 1
	lastTime  = netsim.Time(script.MaxDuration)
	// unlimited is an event budget that never runs out.
	unlimited = int(^uint(0) >> 1)
)

// target is a cursor's destination: the last position that exceeds neither Events nor At. atEvent, stopAtFork and
// notable make the cursor stop earlier. If event 40 is at 1s and event 41 at 3s:
//
//	{40, 2s}                stops at {40, 2s}
//	{40, 2s} with atEvent   stops at {40, 1s}
//	{allEvents, 2s}         stops at {40, 2s}
type target struct {
	Moment
	purpose    purpose
	atEvent    bool           // the clock stays at the last event
	stopAtFork bool           // stop at the fork of the cursor's future
	notable    netsim.EventID // if not 0, stop after a notable event with at least this number
}

// purpose is the reason why a cursor moves. Only the playhead plays or seeks, and only it leaves nearby checkpoints.
type purpose uint8

const (
	inBackground purpose = iota
	playing              // it pauses after an event with a violation
	seeking
)

// eventTarget returns the target directly after event n.
func eventTarget(n netsim.EventID) target {
	return target{Moment: Moment{min(max(n, 1), allEvents), lastTime}, atEvent: true}
}

// positionTarget returns the target at m, clamped to the valid range.
func positionTarget(m Moment) target {
	return target{Moment: Moment{min(max(m.Events, 1), allEvents), min(max(m.At, 0), lastTime)}}
}

// timeTarget returns the target after all events at time t.
func timeTarget(t netsim.Time) target { return positionTarget(afterAllEventsAt(t)) }

// allows reports whether a session has not passed the target.
func (t *target) allows(s *cluster.Session) bool {
	return s.Events() <= t.Events && s.Now() <= t.At && !t.stopsIfNotable(s.Events())
}

func (t *target) stopsIfNotable(event netsim.EventID) bool {
	return t.notable != 0 && event >= t.notable
}

// approachResult is the result of target.approach.
type approachResult uint8

const (
	ordinaryEvent    approachResult = iota
	significantEvent                // an action, or a role or term change
	skippedStep                     // a step was refused, such as crashing a server that is down, so no event happened
	nothingLeft                     // the session is at the target
	noSuchEvent                     // atEvent is set, but the run ends before that event
)

// approach advances s by at most one event. A due step takes precedence over a world event such as a delivery or timer.
// Call Session.Wait first, because a step isn't due until the clock reaches it.
func (t *target) approach(s *cluster.Session) approachResult {
	hasAllEvents := s.Events() >= t.Events
	atTarget := hasAllEvents && s.Now() == t.At
	stepIsDue := len(s.Ahead()) > 0 && s.Due(&s.Ahead()[0])

	// Try the step even at the target's event count, because the clock can keep going if the step is skipped.
	if stepIsDue && !atTarget {
		if performed := s.Perform(); !performed {
			return skippedStep
		}
		return significantEvent
	}
	if hasAllEvents {
		return nothingLeft
	}

	transitions := s.Transitions()
	isAction := s.Triggering() // a "when" is about to fire
	stepped := s.World.Step(t.At)
	switch {
	case !stepped && t.atEvent:
		return noSuchEvent
	case !stepped:
		s.Wait(t.At)
		return nothingLeft
	case isAction || s.Transitions() != transitions:
		return significantEvent
	}
	return ordinaryEvent
}

// corrected returns the nearest position that exists, after a session has missed t and ended up at stop:
//
//	target              stopped at   because                   result
//	{40, 2s}            {41, 1.5s}   a step became event 41    {40, 1.5s}
//	event 40, atEvent   {35, 1s}     no further event comes    {35, 1s}
func (t target) corrected(stop Moment) target {
	if t.atEvent {
		return target{Moment: stop, purpose: t.purpose}
	}
	t.At = stop.At
	return t
}
