package scene

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// Timeline records what each server did during a run: its roles, terms, crashes and partitions, the
// commits and the violations. Call Add with each note in order, and Observe with the views in
// between. Notes and views of earlier events change nothing, so that a run can return to its past.
// The size is limited for a run of any length, because short intervals are merged. The zero Timeline
// is empty.
type Timeline struct {
	lanes      []lane // of the server with ID i+1 at index i
	commits    []commit
	traffic    traffic
	actions    []netsim.Time
	violations []netsim.Time
	terms      int
	highest    raft.Term
	acted      netsim.Time    // time of the last action
	observed   netsim.Time    // time of the last view
	events     netsim.EventID // number of events up to the last view
}

// lane is the history of one server.
type lane struct {
	spans []span
	won   netsim.Time // time of its last election as leader
}

// span is the time during which the state of a server did not change. It ends where the next begins.
type span struct {
	from netsim.Time
	term raft.Term
	role laneRole
	cut  bool // no group with a majority reaches the server
}

type laneRole uint8

const (
	laneFollows laneRole = iota
	laneStands           // it asks for votes
	laneLeads
	lanePaused
	laneDown
	laneAway // it is no member, and does not run
)

// commit is an advance of the highest commit index, on the lane of a leader.
type commit struct {
	at     netsim.Time
	leader raft.ID
}

// The maximum number of each kind in a Timeline.
const (
	mostSpans      = 600 // for each server
	mostMarks      = 600
	mostViolations = 64
)

// Reset empties the Timeline for a new run.
func (t *Timeline) Reset() { *t = Timeline{} }

// Until returns a copy of the Timeline that ends after a number of events, at a time.
func (t *Timeline) Until(events netsim.EventID, at netsim.Time) *Timeline {
	c := *t
	c.lanes = slices.Clone(t.lanes)
	for i := range c.lanes {
		l := &c.lanes[i]
		l.spans = slices.Clone(before(l.spans, at, func(s *span) netsim.Time { return s.from }))
	}
	itself := func(at *netsim.Time) netsim.Time { return *at }
	c.commits = slices.Clone(before(t.commits, at, func(c *commit) netsim.Time { return c.at }))
	c.actions = slices.Clone(before(t.actions, at-1, itself)) // the futures differ in the action at this time
	c.violations = slices.Clone(before(t.violations, at, itself))
	c.acted, c.observed, c.events = min(c.acted, at), min(c.observed, at), min(c.events, events)
	c.highest, c.traffic = 0, t.traffic.until(at)
	for i := range c.lanes {
		c.highest = max(c.highest, c.lanes[i].last().term)
		c.lanes[i].won = min(c.lanes[i].won, at)
	}
	c.terms = min(c.terms, int(c.highest))
	return &c
}

// before returns the first elements of a list, up to a time.
func before[T any](list []T, at netsim.Time, of func(*T) netsim.Time) []T {
	n := len(list)
	for n > 0 && of(&list[n-1]) > at {
		n--
	}
	return list[:n]
}

// End returns the time of the last view.
func (t *Timeline) End() netsim.Time { return t.observed }

// Add adds one note.
func (t *Timeline) Add(n cluster.Note) {
	if n.ID <= t.events {
		return // known from the first time that the run was here
	}
	switch n.Kind {
	case cluster.NoteElection, cluster.NoteLeader:
		if n.Term > t.highest {
			t.highest = n.Term
			t.terms++
		}
		if l := t.lane(n.Server); l != nil && n.Kind == cluster.NoteLeader {
			l.won = n.At
			l.add(span{from: n.At, term: n.Term, role: laneLeads, cut: l.last().cut})
		}
	case cluster.NoteStepDown:
		if l := t.lane(n.Server); l != nil && l.last().role == laneLeads {
			l.add(span{from: n.At, term: n.Term, role: laneFollows, cut: l.last().cut})
		}
	case cluster.NoteAction:
		t.acted = n.At
		t.actions = append(t.actions, n.At)
		if len(t.actions) > mostMarks {
			t.actions = thin(t.actions, n.At, func(at *netsim.Time) netsim.Time { return *at })
		}
	case cluster.NoteCommit:
		if t.commits = append(t.commits, commit{n.At, n.Server}); len(t.commits) > mostMarks {
			t.commits = thin(t.commits, n.At, func(c *commit) netsim.Time { return c.at })
		}
	case cluster.NoteViolation:
		if len(t.violations) < mostViolations {
			t.violations = append(t.violations, n.At)
		}
	}
}

// lane returns the lane of a server, or nil for [raft.None].
func (t *Timeline) lane(id raft.ID) *lane {
	if id == raft.None {
		return nil
	}
	for len(t.lanes) < int(id) {
		t.lanes = append(t.lanes, lane{})
	}
	return &t.lanes[id-1]
}

// last returns the present span. A server without history is no member.
func (l *lane) last() span {
	if len(l.spans) == 0 {
		return span{role: laneAway}
	}
	return l.spans[len(l.spans)-1]
}

// add starts a new span if the state of the server changed.
func (l *lane) add(s span) {
	if old := l.last(); len(l.spans) > 0 && old.term == s.term && old.role == s.role && old.cut == s.cut {
		return
	}
	if n := len(l.spans); n > 0 && l.spans[n-1].from == s.from {
		l.spans[n-1] = s
		return
	}
	l.spans = append(l.spans, s)
	if len(l.spans) > mostSpans {
		l.spans = thin(l.spans, s.from, func(s *span) netsim.Time { return s.from })
	}
}

// thin removes entries that are too close to their predecessor, until half of the list is gone. It
// keeps the last entry.
func thin[T any](list []T, now netsim.Time, at func(*T) netsim.Time) []T {
	half := len(list) / 2
	for gap := max(now/4096, 1); ; gap *= 2 {
		out := list[:1]
		for i := 1; i < len(list); i++ {
			if i < len(list)-1 && at(&list[i])-at(&out[len(out)-1]) < gap {
				continue
			}
			out = append(out, list[i])
		}
		if list = out; len(list) <= half || gap > now {
			break
		}
	}
	return list
}

// Observe records the state of the servers in a view.
func (t *Timeline) Observe(v *cluster.View) {
	if v.Events < t.events {
		return // the run is in its past
	}
	// An action is exact about the time of its effect, even if the views are far apart.
	changed := v.Now
	if t.acted > t.observed {
		changed = t.acted
	}
	for i := range v.Servers {
		s := &v.Servers[i]
		l := t.lane(s.ID)
		state := span{from: v.Now, term: s.Raft.Term, role: laneRoleOf(s)}
		state.cut = state.role < laneDown && len(v.Network.Cuts) > 0 && !s.InQuorum
		old := l.last()
		switch {
		case len(l.spans) == 0:
			state.from = t.observed
		case state.role == laneLeads && old.role != laneLeads:
			state.from = max(l.won, old.from)
		case state.role != old.role && (state.role >= lanePaused || old.role >= lanePaused), state.cut != old.cut:
			state.from = max(changed, old.from)
		}
		l.add(state)
	}
	t.traffic.observe(v)
	t.observed, t.events = v.Now, v.Events
}

func laneRoleOf(s *cluster.ServerView) laneRole {
	switch {
	case !s.Up && s.Standing == cluster.Outside:
		return laneAway
	case !s.Up:
		return laneDown
	case s.Paused:
		return lanePaused
	case s.Raft.Role == raft.Leader:
		return laneLeads
	case s.Raft.Role == raft.Candidate:
		return laneStands
	}
	return laneFollows
}
