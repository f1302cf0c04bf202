package figures

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/travel"
)

// camera moves a session from one frame of a film to the next.
type camera struct {
	session  *cluster.Session
	end      travel.Moment
	captions func(*cluster.Session) string // must see the session after every event
	pacer    pacer

	view cluster.View // of the session's present state
}

// shootAll yields each frame up to the end. The shots have no lengths yet.
func (c *camera) shootAll(yield func(*cluster.View, shot) bool) {
	v := &c.view
	s := c.shoot()
	s.hold = 0 // the first picture is no change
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

// shoot renews the view, and returns a shot of the present instant.
func (c *camera) shoot() shot {
	c.session.View(&c.view)
	return shot{at: c.session.Now(), caption: c.captions(c.session), hold: c.pacer.holdFor(&c.view)}
}

// advance plays up to the frame after a shot. That is one step of the pacer later, unless an event on the way changes the
// caption or needs a hold. With a step of 8 ms and a crash at 103 ms, the frame after 100 ms is thus at 103 ms, and the
// caption of the crash is true of its first picture.
func (c *camera) advance(previous shot) shot {
	step, awaitsWrite := c.pacer.step(&c.view)
	target := min(c.session.Now().Add(step), c.end.At)
	for {
		reached := c.session.AdvanceWithin(target, 1) // at most one event
		next := c.shoot()
		if next.caption != previous.caption || next.hold > 0 {
			c.pacer.news(next.at)
			return next
		}
		if reached || c.isAtEnd() {
			next.afterWrite = awaitsWrite
			return next
		}
	}
}
