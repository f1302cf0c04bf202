package travel

import (
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

const (
	allEvents = ^netsim.EventID(0) >> 1
	lastTime  = netsim.Time(script.MaxDuration)
	unlimited = int(^uint(0) >> 1)

	// The longest intervals between calls of Options.Observe.
	observeEvents = 1024
	observeTime   = 250 * time.Millisecond
)

// cursor is a session that moves forward through a future.
type cursor struct {
	session   *cluster.Session
	future    *Future
	plan      []script.Step
	eventAt   netsim.Time // time of the last event
	noted     int         // number of the first note after that event
	firstNote int         // number of the first note that it has computed itself
	trail     *trail
	cloned    bool // it started from a checkpoint
	copied    bool // it has clones; a wrong one may write to its memory
	spoiled   bool // it must not continue
}

// newCursor makes a session follow a future. The session is directly after an event.
func (r *Run) newCursor(f *Future, s *cluster.Session) *cursor {
	c := &cursor{session: s, future: f, eventAt: s.Now(), trail: newTrail(s.Events())}
	if r.head != nil && r.head.future == f {
		c.plan = r.head.plan
	} else {
		c.plan = r.plan(f)
	}
	kept, next := s.Notes(0)
	c.noted, c.firstNote = next, next-len(kept)
	s.Follow(s.Taken(), c.plan[s.Taken():])
	return c
}

func (c *cursor) moment() Moment { return Moment{c.session.Events(), c.session.Now()} }

// target is the destination of a cursor: the last instant that exceeds neither the events nor
// the time of the moment.
type target struct {
	Moment
	atEvent   bool           // the clock stays at the last event
	violation bool           // stop after an event with a violation
	fork      bool           // stop at the fork of the cursor's future
	notable   netsim.EventID // if not 0, stop after a notable event with at least this number
}

func eventTarget(n netsim.EventID) target {
	return target{Moment: Moment{min(max(n, 1), allEvents), lastTime}, atEvent: true}
}

// allows reports whether a session has not passed the target.
func (t *target) allows(s *cluster.Session) bool {
	return s.Events() <= t.Events && s.Now() <= t.At && (t.notable == 0 || s.Events() < t.notable)
}

// outcome is the reason why a cursor stopped.
type outcome uint8

const (
	arrived outcome = iota
	paused          // by the budget or a violation
	spoiled         // another cursor must go to the target
)

// usable reports whether a cursor may continue.
func (r *Run) usable(c *cursor) bool {
	return !c.spoiled && !((c.cloned || c.copied) && r.journalOnly())
}

// approach returns the cursor with the shortest way to a target: c, which may be nil, or a new one.
func (r *Run) approach(c *cursor, f *Future, t *target) *cursor {
	from := r.latest(f, t.allows)
	if c == nil || c.future != f || !r.usable(c) || !t.allows(c.session) ||
		t.atEvent && c.session.Events() == t.Events && c.session.Now() > c.eventAt ||
		from != nil && from.session.Events() > c.session.Events()+restoreEvents {
		return r.restore(f, from)
	}
	return c
}

// move brings *c towards a target, and replaces it if necessary. It reports whether it arrived.
func (r *Run) move(c **cursor, f *Future, t *target, budget *int) bool {
	*c = r.approach(*c, f, t)
	return r.proceed(c, t, budget)
}

// proceed continues a move.
func (r *Run) proceed(c **cursor, t *target, budget *int) bool {
	for {
		if result := r.drive(*c, t, budget); result != spoiled {
			return result == arrived
		}
		*c = r.approach(nil, (*c).future, t)
	}
}

// drive moves a cursor forward and subtracts its events from the budget. It records new events
// and checks known ones. If the target does not exist, it changes t to the nearest instant.
func (r *Run) drive(c *cursor, t *target, budget *int) outcome {
	t.At = min(t.At, lastTime)
	if end := r.opt.Recording; end != (Moment{}) {
		t.Events, t.At = min(t.Events, end.Events), min(t.At, end.At)
	}
	f := c.future.computed()
	defer func() {
		if r.usable(c) || len(r.unseen) > 0 {
			r.observe(c, f)
		}
	}()
	expected := r.expected(f)
	violations := len(c.session.Judge().Violations())
	for r.usable(c) {
		last := c.session.Events() >= t.Events
		if last && t.atEvent || t.fork && f == c.future || c.session.Now() > t.At || c.session.Full() != nil {
			return arrived
		}
		if *budget <= 0 && !last {
			return paused
		}
		ahead := c.session.Ahead()
		if last || len(ahead) > 0 || len(expected) > 0 {
			c.session.Wait(min(t.At, nextFork(c, expected)))
			if len(expected) > 0 && !c.moment().Before(f.end) && r.findForks(c, expected) {
				f = c.future.computed()
				expected = r.expected(f)
				continue
			}
		}
		transitions, triggered := c.session.Transitions(), c.session.Triggering()
		action := len(ahead) > 0 && c.session.Due(&ahead[0])
		switch {
		case last && (!action || c.session.Now() == t.At):
			return arrived
		case action:
			if !c.session.Perform() {
				*budget--
				continue
			}
			if last { // the moment ends at this action
				t.At, c.spoiled = c.session.Now(), true
			}
		case !c.session.World.Step(t.At):
			return c.idle(t)
		}
		*budget--
		m := r.record(c, f)
		changed := action || triggered || c.session.Transitions() != transitions
		if c.session.Events() > f.end.Events && (changed || c.session.Events() >= f.end.Events+observeEvents || c.session.Now().Sub(f.end.At) >= observeTime) {
			r.observe(c, f)
		}
		if c.session.Events()%nearEvery == 0 || c.session.Events()%stepEvery == 0 && r.seek != nil && t.Events-c.session.Events() < nearEvery {
			r.keep(c, t)
			if c.session.Events() == keepEvery+nearEvery {
				r.observe(c, f)
				r.probe(f)
			}
		}
		switch {
		case !r.usable(c):
		case t.notable != 0 && c.session.Events() >= t.notable && m&markNotable != 0:
			return arrived
		case t.violation && len(c.session.Judge().Violations()) > violations:
			return paused
		}
	}
	return spoiled
}

// idle ends a move that has no further event before its target.
func (c *cursor) idle(t *target) outcome {
	if !t.atEvent {
		c.session.Wait(t.At)
		return arrived
	}
	// The search for an event has consumed the timers of paused servers ahead of the clock.
	*t, c.spoiled = target{Moment: c.moment()}, true
	return spoiled
}

// observe extends a future up to a cursor, and reports the new part.
func (r *Run) observe(c *cursor, f *Future) {
	now := c.moment()
	if now.Before(f.end) || now == f.observed {
		return
	}
	f.end, f.observed = now, now
	if r.opt.Observe != nil {
		r.opt.Observe(f, c.session, r.unseen)
	}
	r.unseen = r.unseen[:0]
}
