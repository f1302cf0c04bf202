package scene

import "raftarium/viz/draw"

// Split divides an area between the cluster and the logs of n servers. The logs are at the right,
// or below the cluster if the area is narrow or upright.
func (o *Options) Split(area draw.Rect, n int) (cluster, logs draw.Rect) {
	cluster, logs = area, area
	if area.W >= area.H*1.2 && area.W >= o.pt(520) {
		gap := o.pt(16)
		cluster.W = float32(int((area.W - gap) * 0.505))
		logs.X, logs.W = area.X+cluster.W+gap, area.W-cluster.W-gap
		return cluster, logs
	}
	least := min(o.pt(22+17*float32(n)), area.H*0.5) // the logs matter more than the ring
	logs.H = float32(int(max(min(o.pt(24+44*float32(n)), area.H*0.33), least)))
	cluster.H = area.H - logs.H
	logs.Y += cluster.H
	return cluster, logs
}
