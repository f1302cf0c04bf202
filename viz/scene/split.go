package scene

import "raftarium/viz/draw"

// Split divides an area between the cluster and the logs of n servers. The logs are at the right,
// or below the cluster if the area is narrow or upright. With LogsFirst, the cluster keeps only the
// room that it needs to stay legible. Hidden logs get no room.
func (o *Options) Split(area draw.Rect, n int) (cluster, logs draw.Rect) {
	if o.hidesLogs() {
		return area, draw.Rect{}
	}
	cluster, logs = area, area
	if area.W >= area.H*1.2 && area.W >= o.pt(520) {
		gap := o.pt(16)
		width := (area.W - gap) * 0.505
		if o.LogsFirst {
			width = min(width, max(area.W*0.34, o.pt(leastClusterWidth)))
		}
		cluster.W = float32(int(width))
		logs.X, logs.W = area.X+cluster.W+gap, area.W-cluster.W-gap
		return cluster, logs
	}
	least := min(o.pt(22+17*float32(n)), area.H*0.5) // the logs matter more than the ring
	height := max(min(o.pt(24+44*float32(n)), area.H*0.33), least)
	if o.hidesTools() { // a beginner needs the word "term" in each cell
		height = max(height, min(o.pt(48+42*float32(n)), area.H*0.4))
	}
	if o.LogsFirst {
		height = max(height, min(o.pt(24+48*float32(n)), area.H*0.6, area.H-o.pt(leastClusterHeight)))
	}
	logs.H = float32(int(height))
	cluster.H = area.H - logs.H
	logs.Y += cluster.H
	return cluster, logs
}

// The room that LogsFirst leaves for the cluster, at scale 1.
const (
	leastClusterWidth  = 270
	leastClusterHeight = 170
)
