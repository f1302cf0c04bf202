package travel

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster"
)

// Session returns the state at the playhead. It is read-only, and valid until the playhead
// moves. Its trace and notes may begin shortly before the playhead: see Record and Notes.
func (r *Run) Session() *cluster.Session { return r.head.session }

// Current returns the future of the playhead.
func (r *Run) Current() *Future { return r.head.future }

// Now returns the position of the playhead.
func (r *Run) Now() Moment { return r.head.moment() }

// End returns the newest computed instant of the current future, up to its [Run.Limit].
func (r *Run) End() Moment { return r.clampToLimit(r.Current().End()) }

// Past reports whether the current future continues after the playhead. An action then starts
// a new future.
func (r *Run) Past() bool {
	f := r.Current()
	return r.Now().Before(f.End()) || f.incomplete() || len(r.futures.unforkedAfter(f)) > 0
}

// Step moves the playhead forward by one event, and reports whether there is one.
func (r *Run) Step() bool {
	r.endSeek()
	next := r.head.session.Events() + 1
	r.SeekEvent(next)
	r.finishSeek()
	return r.head.session.Events() == next
}

// Advance plays up to a time: first the recorded events, then new ones. It reports whether it has reached
// that time. It stops early after the given number of events, and after an event with a violation.
// During a seek it works on the seek instead.
func (r *Run) Advance(to netsim.Time, events int) (reached bool) {
	return r.AdvanceTo(afterAllEventsAt(to), events)
}

// AdvanceTo is like Advance, and exceeds neither the events nor the time of a moment.
func (r *Run) AdvanceTo(to Moment, events int) (reached bool) {
	if r.seek != nil {
		r.Work(events)
		return false
	}
	t := target{Moment: r.clampToRun(r.clampToLimit(to)), stopAtViolation: true}
	result := r.drive(r.head, &t, &events)
	if result == missed || result == damaged {
		// A new cursor must return to this event, usually because a Clone has proved wrong. Most wrong
		// clones show within compareUntil events, so this seek is then done at once, and the playhead stays.
		r.beginSeek(nil, eventTarget(r.Now().Events))
		r.Work(compareUntil)
	}
	return result == arrived
}
