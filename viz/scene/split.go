package scene

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
)

// This file divides the main area between the picture of the cluster and the table of the logs. Lengths pass
// through Pt, which applies the user's text size. The shares and the aspect ratio are not scaled.

// Split divides an area between the cluster and the logs of n servers. The logs are at the right,
// or below the cluster if the area is narrow or upright. With LogsFirst, the cluster keeps only the
// room that it needs to stay legible. Hidden logs get no room.
func (o *Options) Split(area draw.Rect, n int) (cluster, logs draw.Rect) {
	const minAspect, minWidth = 1.2, 520 // of an area with the logs at the right
	if o.hidden().Logs() {
		return area, draw.Rect{}
	}
	style := o.style()
	cluster, logs = area, area
	if area.W >= area.H*minAspect && area.W >= style.Pt(minWidth) {
		gap := style.Pt(16)
		cluster.W = o.clusterWidth(area.W, gap)
		logs.X = area.X + cluster.W + gap
		logs.W = area.W - cluster.W - gap
		return cluster, logs
	}
	logs.H = o.logsHeight(area.H, n)
	cluster.H = area.H - logs.H
	logs.Y += cluster.H
	return cluster, logs
}

// clusterWidth returns the cluster's part of a width that it shares with a gap and the logs.
func (o *Options) clusterWidth(all, gap float32) float32 {
	const (
		usualShare = 0.505
		smallShare = 0.34 // with LogsFirst
		legible    = 270  // the width that the cluster needs to stay legible
	)
	style := o.style()
	w := (all - gap) * usualShare
	if o.LogsFirst {
		w = min(w, max(all*smallShare, style.Pt(legible)))
	}
	return plane.Truncate(w)
}

// logsHeight returns the part of a height that the logs of n servers get below the cluster.
func (o *Options) logsHeight(all float32, n int) float32 {
	const legibleCluster = 170 // the height that the cluster needs to stay legible
	const usualServers = 5
	style := o.style()
	// size has the heights of the logs' heading and of one row, at scale 1, and the logs' largest share of all.
	type size struct{ heading, row, maxShare float32 }
	table := func(s size) float32 {
		return min(style.Pt(s.heading+s.row*float32(n)), all*s.maxShare)
	}

	// Each case below can only raise the height. With many servers, a share of 0.33 would make the usual rows lower
	// than 17, and least then wins.
	least := table(size{heading: 22, row: 17, maxShare: 0.5}) // legible logs matter more than a large cluster
	usual := table(size{heading: 24, row: 44, maxShare: 0.33})
	h := max(least, usual)
	if o.Narrow && n <= usualServers { // with a line for the legend
		h = max(h, table(size{heading: 40, row: 17, maxShare: 0.42}))
	}
	// A lesson for beginners hides the tools, which are the controls of free play. Its rows must be high enough for
	// the word "term" in each cell.
	if o.hidden().Tools() {
		h = max(h, table(size{heading: 48, row: 42, maxShare: 0.4}))
	}
	if o.LogsFirst {
		h = max(h, min(table(size{heading: 24, row: 48, maxShare: 0.6}), all-style.Pt(legibleCluster)))
	}
	return plane.Truncate(h)
}
