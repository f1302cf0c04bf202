package scene

import (
	"raftarium/viz/draw"
)

// Lengths in this file go through Pt, which applies the user's text size. Fractions and the aspect ratio aren't scaled.

// Split divides area between the cluster view and the logs of n servers. The logs go on the right, or below the cluster
// if the area is narrow, portrait or nearly square. With LogsFirst, the cluster keeps only enough space to stay
// legible. Hidden logs get no space.
func (o *Options) Split(area draw.Rect, n int) (cluster, logs draw.Rect) {
	const minAspect, minWidth = 1.2, 520 // needed to put the logs on the right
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

// clusterWidth returns how much of the total width the cluster gets when the logs are beside it.
func (o *Options) clusterWidth(total, gap float32) float32 {
	const (
		usualShare = 0.505
		smallShare = 0.34 // with LogsFirst
		legible    = 270  // minimum width for a legible cluster
	)
	style := o.style()
	w := (total - gap) * usualShare
	if o.LogsFirst {
		w = min(w, max(total*smallShare, style.Pt(legible)))
	}
	return draw.Truncate(w)
}

// logsHeight returns how much of the total height the logs of n servers get when they're below the cluster.
func (o *Options) logsHeight(total float32, n int) float32 {
	const legibleCluster = 170 // minimum height for a legible cluster
	const usualServers = 5
	style := o.style()
	// size holds unscaled heading and row heights, and the largest fraction of total that the logs may take.
	type size struct{ heading, row, maxShare float32 }
	table := func(s size) float32 {
		return min(style.Pt(s.heading+s.row*float32(n)), total*s.maxShare)
	}

	// The cases below can only increase the height. minimum wins when there are so many servers that a 0.33 share would
	// make the rows shorter than 17.
	minimum := table(size{heading: 22, row: 17, maxShare: 0.5}) // legible logs matter more than a large cluster
	usual := table(size{heading: 24, row: 44, maxShare: 0.33})
	h := max(minimum, usual)
	if o.Narrow && n <= usualServers { // leave a line for the legend
		h = max(h, table(size{heading: 40, row: 17, maxShare: 0.42}))
	}
	// In beginner lessons, which hide the free-play controls, rows must be tall enough for the word "term" in each
	// cell.
	if o.hidden().Tools() {
		h = max(h, table(size{heading: 48, row: 42, maxShare: 0.4}))
	}
	if o.LogsFirst {
		h = max(h, min(table(size{heading: 24, row: 48, maxShare: 0.6}), total-style.Pt(legibleCluster)))
	}
	return draw.Truncate(h)
}
