package travel

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// ReplayUnit is the alignment of replays, in events. A new Replay begins at the start of the run or at a multiple of
// ReplayUnit.
const ReplayUnit = nearEvery

// Replay is a private session that follows a future, and that the caller advances. In a recording, it must not go past
// the future's end.
type Replay struct {
	*cluster.Session
	future  *Future
	steps   []script.Step // the future's steps when the replay began
	isClone bool
}

// follows reports whether the replay still has f's current steps. Comparing addresses is enough, because every action
// replaces the slice.
func (p *Replay) follows(f *Future) bool {
	if p.future != f || len(p.steps) != len(f.steps) {
		return false
	}
	return len(f.steps) == 0 || &p.steps[0] == &f.steps[0]
}
