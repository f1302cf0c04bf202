package travel

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// ReplayUnit is a number of events. A new Replay begins at the start, or after a multiple of it.
const ReplayUnit = nearEvery

// Replay is a private session that follows a future. Its owner moves it. In a recording, it must not
// pass the end of the future.
type Replay struct {
	*cluster.Session
	future *Future
	steps  []script.Step // of the future when the replay began
	cloned bool
}

// Replay returns the session with the shortest way to an instant of a future: old, which may be nil,
// or a new one. before reports whether a session has not passed the instant, as in Copy. An action in
// the future makes old useless.
func (r *Run) Replay(old *Replay, f *Future, before func(*cluster.Session) bool) *Replay {
	from := r.latest(f, func(s *cluster.Session) bool { return s.Events()%ReplayUnit == 0 && before(s) })
	if old != nil && old.follows(f) && !(old.cloned && r.journalOnly()) && before(old.Session) &&
		(from == nil || from.session.Events() <= old.Events()+nearEvery) {
		return old
	}
	c := r.restore(f, from)
	return &Replay{c.session, f, f.steps, c.cloned}
}

// follows reports whether the replay has the present steps of f. An action replaces their list.
func (p *Replay) follows(f *Future) bool {
	return p.future == f && len(p.steps) == len(f.steps) && (len(f.steps) == 0 || &p.steps[0] == &f.steps[0])
}

// Recorded reports whether the run plays back a recording.
func (r *Run) Recorded() bool { return r.opt.Recording != Moment{} }
