package outline

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// A lane is the history of one server as a list of spans. A new span begins when the server's role or term
// changes, or when it loses or regains the connection to a majority.

// Lane is the history of one server.
type Lane struct {
	Spans []Span
	wonAt netsim.Time // time of its last won election; Timeline.Add sets it
}

// Span is the time during which the state of a server did not change. It ends where the next begins.
type Span struct {
	From netsim.Time
	Term raft.Term
	Role Role
	Cut  bool // a link is cut, and the server is outside the group that can elect and commit
}

// Role is the state of a server in a span.
type Role uint8

// The roles. Those of a running server must come before Paused, because Runs compares with it.
const (
	Follower Role = iota
	Candidate
	Leader
	Paused
	Down
	Away // it is no member, and does not run
)

// Runs reports whether a server with this role takes steps.
func (r Role) Runs() bool { return r < Paused }

// RoleOf returns the role of a server. A Glance is the small part of its state that is cheap to read after every event.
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

// End returns the end of the i-th span. The last one ends with the run, at the time end.
func (l *Lane) End(i int, end netsim.Time) netsim.Time {
	if i+1 < len(l.Spans) {
		return l.Spans[i+1].From
	}
	return end
}

// last returns the present span. A server without history is no member.
func (l *Lane) last() Span {
	if len(l.Spans) == 0 {
		return Span{Role: Away}
	}
	return l.Spans[len(l.Spans)-1]
}

// add starts a new span if the state of the server changed. Of two states at the same instant, only the later one
// remains.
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
		l.Spans = thinOut(l.Spans, s.From, spanTime)
	}
}
