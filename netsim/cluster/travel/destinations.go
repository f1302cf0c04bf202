package travel

import (
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
)

// This file has the seeks that must first compute their destination.

// dragTolerance is the distance from its destination at which a drag may show the run.
const dragTolerance = netsim.Time(time.Second)

// DragTo is like SeekTime, for a destination that the next frame may replace. If the way takes
// more than so many events, the first call of Work heads for the cheapest instant within a second
// of t. Further calls go to t.
func (r *Run) DragTo(t netsim.Time, events int) {
	from := r.lastCheckpointTime(t) // the time at which the way to t would start
	if now := r.head.session.Now(); now <= t {
		from = max(from, now)
	}
	end := r.End()
	timePerEvent := end.At / netsim.Time(end.Events) // on average; a run has at least one event
	reach := timePerEvent * netsim.Time(events)      // the time that so many events cover
	if t >= end.At || t-from <= reach {
		r.SeekTime(t)
		return
	}

	// An instant at a checkpoint costs no events. With checkpoints at 2s and 6s, and the playhead at the
	// start, a drag to 5.5s first shows 6s. A drag to 4s first shows 3s, which is the nearest to 2s that it may show.
	checkpoint := r.lastCheckpointTime(min(t+dragTolerance, end.At))
	r.seekWithPreview(max(from, t-dragTolerance, checkpoint), t)
}

// lastCheckpointTime returns the time of the current future's last checkpoint up to t, or 0.
func (r *Run) lastCheckpointTime(t netsim.Time) netsim.Time {
	if c := r.latestCheckpoint(r.Current(), func(s *cluster.Session) bool { return s.Now() <= t }); c != nil {
		return c.session.Now()
	}
	return 0
}

// notableWithin is the time after the end in which SeekNotable looks for a new notable event.
const notableWithin = 30 * time.Second

// SeekNotable starts a move to the next or previous notable event. Without one, the move ends
// 30 s after the end or at the start.
func (r *Run) SeekNotable(forward bool) {
	r.endSeek()
	f, event := r.Current(), r.head.session.Events()
	if !forward {
		if r.head.session.Now() == r.head.eventAt { // the playhead is at this event, so look before it
			event--
		}
		r.SeekEvent(f.previous(event, markNotable))
		return
	}

	if next := f.following(event, markNotable); next != 0 {
		r.SeekEvent(next)
		return
	}
	// No computed event is notable, so compute new ones up to the first that is.
	r.beginSeek(r.head, target{Moment: afterAllEventsAt(f.Until().Add(notableWithin)), notable: f.End().Events + 1})
}

// Switch makes a future current, and seeks the time of the playhead in it, or its end.
func (r *Run) Switch(f *Future) {
	if f == r.Current() || !r.futures.contains(f) {
		return
	}
	if r.seek != nil && r.seek.atEvent { // such a seek does not know the time of its destination yet
		r.endSeek()
	}
	to := r.Now()
	if r.seek != nil {
		to = r.seek.Moment
	}
	r.enter(f, counterpart(to, r.Parting(f, r.Current()), f.newest()))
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
