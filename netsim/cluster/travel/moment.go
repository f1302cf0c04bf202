package travel

import "raftarium/netsim"

// Moment is the state after a number of events, with the clock at a time before or at the next
// event. The start of a run is event 1.
type Moment struct {
	Events netsim.EventID `json:"events"`
	At     netsim.Time    `json:"at_ns"`
}

// afterAllEventsAt returns the moment after all events up to the time t, however many they are.
func afterAllEventsAt(t netsim.Time) Moment { return Moment{allEvents, t} }

// isTimeOnly reports whether m comes from afterAllEventsAt, and so has no real number of events.
func (m Moment) isTimeOnly() bool { return m.Events == allEvents }

// Before reports whether m is earlier than another moment of the same future.
func (m Moment) Before(o Moment) bool {
	if m.Events != o.Events {
		return m.Events < o.Events
	}
	return m.At < o.At
}

// earlierInTime is like Before, but compares the times first. So it also orders moments of different futures.
func (m Moment) earlierInTime(o Moment) bool {
	if m.At != o.At {
		return m.At < o.At
	}
	return m.Events < o.Events
}

// atMost limits both the events and the time of m.
func (m Moment) atMost(limit Moment) Moment {
	return Moment{min(m.Events, limit.Events), min(m.At, limit.At)}
}

// counterpart translates a moment into another future, which shares the events up to parting, and ends at end.
// Later event numbers mean nothing there, so only the time counts. With the parting {40, 2s} and the end {90, 5s}:
//
//	{30, 1s}   stays
//	{60, 3s}   becomes the moment after all events at 3s
//	{80, 6s}   becomes the end
func counterpart(m, parting, end Moment) Moment {
	if isShared := m.At <= parting.At && m.Before(parting); !isShared {
		m = afterAllEventsAt(m.At)
	}
	if end.earlierInTime(m) {
		return end
	}
	return m
}
