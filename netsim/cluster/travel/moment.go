package travel

import "raftarium/netsim"

// Moment is a position in a run: the number of events so far, and a time no later than the next event. The start of a
// run is event 1.
type Moment struct {
	Events netsim.EventID `json:"events"`
	At     netsim.Time    `json:"at_ns"`
}

// afterAllEventsAt returns the position after all events up to time t, however many there are.
func afterAllEventsAt(t netsim.Time) Moment { return Moment{allEvents, t} }

// isTimeOnly reports whether m comes from afterAllEventsAt, and so has no real event count.
func (m Moment) isTimeOnly() bool { return m.Events == allEvents }

// Before reports whether m precedes o, which must be in the same future.
func (m Moment) Before(o Moment) bool {
	if m.Events != o.Events {
		return m.Events < o.Events
	}
	return m.At < o.At
}

// EarlierInTime is like Before, but compares times first, so it can also order positions in different futures.
func (m Moment) EarlierInTime(o Moment) bool {
	if m.At != o.At {
		return m.At < o.At
	}
	return m.Events < o.Events
}

// atMost clamps m's event count and time to limit.
func (m Moment) atMost(limit Moment) Moment {
	return Moment{min(m.Events, limit.Events), min(m.At, limit.At)}
}

// counterpart maps m into another future, which shares the events up to forkPoint and ends at end. Beyond the fork
// point, event numbers don't carry over, so only the time counts. With fork point {40, 2s} and end {90, 5s}:
//
//	{30, 1s}   is unchanged
//	{60, 3s}   becomes the position after all events at 3s
//	{80, 6s}   becomes end
func counterpart(m, forkPoint, end Moment) Moment {
	if isShared := m.At <= forkPoint.At && m.Before(forkPoint); !isShared {
		m = afterAllEventsAt(m.At)
	}
	if end.EarlierInTime(m) {
		return end
	}
	return m
}
