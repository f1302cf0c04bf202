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
	// unlimited is a budget of events that never runs out.
	unlimited = int(^uint(0) >> 1)
)

// target is the destination of a cursor: the last instant that exceeds neither the events nor the time
// of the moment. atEvent, stopAtFork and notable make the cursor stop earlier.
// If event 40 is at 1s, and event 41 at 3s:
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

// momentTarget returns the target at a moment, which may be out of range.
func momentTarget(m Moment) target {
	return target{Moment: Moment{min(max(m.Events, 1), allEvents), min(max(m.At, 0), lastTime)}}
}

// timeTarget returns the target after all events at a time.
func timeTarget(t netsim.Time) target { return momentTarget(afterAllEventsAt(t)) }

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
	significantEvent                // an action, or a change of a role or a term
	skippedStep                     // a step did not fit, such as the crash of a server that is down, and made no event
	nothingLeft                     // the session is at the target
	noSuchEvent                     // the target has atEvent, but the events have ended before it
)

// approach computes at most one event of a session. A step of its plan comes before an event of the world, such as
// a delivery or a timer. Call Session.Wait first, because a step is due only when the clock has reached it.
func (t *target) approach(s *cluster.Session) approachResult {
	hasAllEvents := s.Events() >= t.Events
	atTarget := hasAllEvents && s.Now() == t.At
	stepIsDue := len(s.Ahead()) > 0 && s.Due(&s.Ahead()[0])

	// Try a step even with all events, because the clock can go on if the session skips it.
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
	isAction := s.Triggering() // of a "when" whose fact holds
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

// corrected returns the nearest instant that exists, after a session has missed t and stopped at a moment:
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
