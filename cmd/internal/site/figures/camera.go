package figures

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/travel"
)

// camera advances a session frame by frame.
type camera struct {
	session  *cluster.Session
	end      travel.Moment
	captions func(*cluster.Session) string // must see the session after every event
	pacer    pacer

	view cluster.View // the session's current state
}

// shootAll yields every frame up to c.end, leaving the shots' lengths unset.
func (c *camera) shootAll(yield func(*cluster.View, shot) bool) {
	v := &c.view
	s := c.shoot()
	s.hold = 0 // the first frame doesn't count as a change
	s.hasEvents = v.Events > 0
	s.hasMoved = s.hasEvents && len(v.InFlight) > 0

	firstMessages := v.Stats.Messages
	firstState := visibleState(v)
	for yield(v, s) && !c.isAtEnd() {
		events := v.Events
		next := c.advance(s)
		next.hasEvents = v.Events != events
		next.hasMoved = s.hasMoved
		if next.hasEvents && !s.hasMoved {
			next.hasMoved = v.Stats.Messages != firstMessages || len(v.InFlight) > 0 || visibleState(v) != firstState
		}
		s = next
	}
}

func (c *camera) isAtEnd() bool {
	return c.session.Events() >= c.end.Events && c.session.Now() >= c.end.At
}

// shoot refreshes c.view and returns a shot of the current state.
func (c *camera) shoot() shot {
	c.session.View(&c.view)
	return shot{at: c.session.Now(), caption: c.captions(c.session), hold: c.pacer.holdFor(&c.view)}
}

// advance plays on to the next frame. That's normally one pacer step later, but an event that changes the caption or
// needs a hold cuts the step short. For example, with an 8 ms step and a crash at 103 ms, the frame at 100 ms is
// followed by one at 103 ms, so the crash caption matches the frame that it first appears on.
func (c *camera) advance(previous shot) shot {
	step, awaitsWrite := c.pacer.step(&c.view)
	target := min(c.session.Now().Add(step), c.end.At)
	for {
		reached := c.session.AdvanceWithin(target, 1) // at most one event
		next := c.shoot()
		if next.caption != previous.caption || next.hold > 0 {
			c.pacer.recordNews(next.at)
			return next
		}
		if reached || c.isAtEnd() {
			next.afterWrite = awaitsWrite
			return next
		}
	}
}
