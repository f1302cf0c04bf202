package playback

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/scene"
)

// lanes collects the data that the timeline draws for each future. Package travel calls observe whenever it has
// computed a new part of a future.
type lanes struct {
	of      map[*travel.Future]*scene.Timeline
	view    cluster.View // a buffer of observe
	changes int          // the number of observed parts
}

// observe records a new part of a future.
func (l *lanes) observe(f *travel.Future, s *cluster.Session, notes []cluster.Note) {
	t := l.timeline(f)
	l.of[f] = t
	l.changes++
	for i := range notes {
		t.Add(notes[i])
	}
	s.View(&l.view)
	t.Observe(&l.view)
}

// timeline returns the timeline of a future. Before its first own event, a future has the past of
// its parent.
func (l *lanes) timeline(f *travel.Future) *scene.Timeline {
	switch {
	case l.of[f] != nil:
		return l.of[f]
	case f.Parent() == nil:
		return new(scene.Timeline)
	}
	return l.timeline(f.Parent()).Until(f.Fork().Events, f.Fork().At)
}
