package guide

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/scene"
)

// Still is a stop that is drawn on paper, without a player.
type Still struct {
	Lesson  string // the scenario's name, or "" if it isn't built in
	Servers int    // the cluster's initial size
	Stop    int    // 0-based
	InCase  bool   // the scenario is a case of "Find the bug"
	Text    string
	View    *cluster.View
}

// Focus is like [Picture.Focus].
func (s Still) Focus() scene.Focus {
	f := scene.Focus{Heartbeats: mentionsHeartbeats(s.Text)}
	if s.InCase {
		f.Places = ringPlaces(s.View, s.Servers)
		f.Evidence = !s.View.Hidden.Has(script.PartTools)
	}
	style, hasStyle := lessonStyles[s.Lesson]
	if !hasStyle {
		return f
	}

	f.Unmentioned = scene.AllDetails &^ style.details
	f.Cells = style.cellsAt(s.Stop)
	if !style.showsPartitionSides {
		f.Places = ringPlaces(s.View, s.Servers)
	}
	return f
}

// Omitted is like [Picture.Omitted].
func (s Still) Omitted() scene.LogParts {
	if s.InCase {
		return omittedInCase
	}
	return lessonStyles[s.Lesson].omitsAt(s.Stop)
}
