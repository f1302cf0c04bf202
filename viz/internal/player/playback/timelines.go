package playback

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/scene"
)

// timelines collects each future's timeline data. Package travel calls observe whenever it computes a new segment of a
// future.
type timelines struct {
	byFuture map[*travel.Future]*scene.Timeline
	view     cluster.View // scratch space for observe
	changes  int          // the number of segments observed
}

func (ts *timelines) observe(f *travel.Future, s *cluster.Session, notes []cluster.Note) {
	t := ts.timeline(f)
	ts.byFuture[f] = t
	ts.changes++
	for i := range notes {
		t.Add(notes[i])
	}
	s.ViewLogEnds(&ts.view)
	t.Observe(&ts.view)
}

// timeline returns f's timeline. Until f has an event of its own, that's its parent's timeline up to the fork.
func (ts *timelines) timeline(f *travel.Future) *scene.Timeline {
	switch {
	case ts.byFuture[f] != nil:
		return ts.byFuture[f]
	case f.Parent() == nil:
		return new(scene.Timeline)
	}
	return ts.timeline(f.Parent()).Until(f.Fork().Events, f.Fork().At)
}
