package outline

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// Lane is one server's history as a list of spans. A new span starts when the server's role or term changes, or when it
// loses or regains contact with a majority.
type Lane struct {
	Spans []Span
}

// Span is a period during which a server's state didn't change. It ends where the next span begins.
type Span struct {
	From netsim.Time
	Term raft.Term
	Role Role
	Cut  bool // a link is cut, and the server is outside the group that can elect and commit
}

// Role is a server's state during a span.
type Role uint8

// The roles. Runs relies on the running roles coming before Paused.
const (
	Follower Role = iota
	Candidate
	Leader
	Paused
	Down
	Away // not a member, and not running
)

// Runs reports whether a server with this role is running.
func (r Role) Runs() bool { return r < Paused }

// RoleOf returns a server's role from its Glance, the small part of its state that is cheap to read after every event.
func RoleOf(g *cluster.Glance) Role {
	switch {
	case g.Away:
		return Away
	case !g.Up:
		return Down
	case g.Paused:
		return Paused
	case g.Role == raft.Leader:
		return Leader
	case g.Role == raft.Candidate:
		return Candidate
	}
	return Follower
}

// roleOfServer is like RoleOf, for a server in a view.
func roleOfServer(s *cluster.ServerView) Role {
	away := !s.Up && s.Standing == cluster.Outside
	return RoleOf(&cluster.Glance{Away: away, Up: s.Up, Paused: s.Paused, Role: s.Raft.Role})
}

// End returns when span i ends. For the last span it returns end, the end of the run.
func (l *Lane) End(i int, end netsim.Time) netsim.Time {
	if i+1 < len(l.Spans) {
		return l.Spans[i+1].From
	}
	return end
}

// last returns the current span. A server with no history is Away.
func (l *Lane) last() Span {
	if len(l.Spans) == 0 {
		return Span{Role: Away}
	}
	return l.Spans[len(l.Spans)-1]
}

// add starts a new span if the server's state has changed. If the last span started at the same time, s replaces it.
func (l *Lane) add(s Span) {
	old := l.last()
	unchanged := old.Term == s.Term && old.Role == s.Role && old.Cut == s.Cut
	if len(l.Spans) > 0 && unchanged {
		return
	}
	if n := len(l.Spans); n > 0 && l.Spans[n-1].From == s.From {
		l.Spans[n-1] = s
		return
	}
	l.Spans = append(l.Spans, s)
	if len(l.Spans) > maxSpans {
		l.mergeShortSpans(s.From/laneResolution + 1)
	}
}

// mergeShortSpans merges adjacent spans that together last less than limit, and keeps the state of the longer one. A
// span of at least that length is never moved or extended, because it's long enough to be seen.
//
// Afterwards, any two adjacent spans last at least limit, not counting the last span, which hasn't ended yet.
func (l *Lane) mergeShortSpans(limit netsim.Time) {
	last := len(l.Spans) - 1
	kept := l.Spans[:1]
	for i := 1; i < last; i++ {
		previous := &kept[len(kept)-1]
		next := l.Spans[i]
		end := l.Spans[i+1].From

		switch {
		case end-previous.From >= limit:
			kept = append(kept, next)
		case end-next.From > next.From-previous.From:
			next.From = previous.From
			*previous = next
		}
	}
	l.Spans = append(kept, l.Spans[last])
}
