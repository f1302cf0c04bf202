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
	future  *Future
	steps   []script.Step // of the future when the replay began
	isClone bool
}

// Replay returns the session with the shortest way to an instant of a future: old, which may be nil,
// or a new one. before reports whether a session has not passed the instant, as in Copy. An action in
// the future makes old useless.
func (r *Run) Replay(old *Replay, f *Future, before func(*cluster.Session) bool) *Replay {
	from := r.latestCheckpoint(f, func(s *cluster.Session) bool { return s.Events()%ReplayUnit == 0 && before(s) })
	if old != nil && old.follows(f) {
		distrusted := old.isClone && !r.health.allowsClones()
		checkpointIsNearer := from != nil && from.session.Events() > old.Events()+nearEvery
		if !distrusted && before(old.Session) && !checkpointIsNearer {
			return old
		}
	}
	c := r.restore(f, from)
	return &Replay{Session: c.session, future: f, steps: f.steps, isClone: c.isClone}
}

// follows reports whether the replay has the present steps of f. An action replaces their list.
func (p *Replay) follows(f *Future) bool {
	if p.future != f || len(p.steps) != len(f.steps) {
		return false
	}
	return len(f.steps) == 0 || &p.steps[0] == &f.steps[0]
}

// Recorded reports whether the run plays back a recording.
func (r *Run) Recorded() bool { return r.opt.Recording != Moment{} }

// Copy returns a private session that continues as the current future. It starts at the latest
// checkpoint for which before is true, or else at the start. before must not change its
// argument, and must stay false once it is false.
func (r *Run) Copy(before func(*cluster.Session) bool) *cluster.Session {
	return r.restore(r.Current(), r.latestCheckpoint(r.Current(), before)).session
}
