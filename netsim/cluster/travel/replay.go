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

// follows reports whether the replay has the present steps of f. An action replaces their list.
func (p *Replay) follows(f *Future) bool {
	if p.future != f || len(p.steps) != len(f.steps) {
		return false
	}
	return len(f.steps) == 0 || &p.steps[0] == &f.steps[0]
}
