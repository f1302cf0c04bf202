package scene

import (
	"slices"
	"testing"

	"raftarium/viz/ui"
)

// BenchmarkScene measures the layout of the whole window with nine servers, 300 messages in flight
// and full logs.
func BenchmarkScene(b *testing.B) {
	f := busyView()
	p := take(&f.v, 1440, 900, options(&ui.Dark, ThingServer(3)), new(Scratch))
	b.ReportAllocs()
	for b.Loop() {
		f.v.Now += ms / 100
		p.paint()
	}
	b.ReportMetric(float64(len(p.list.Cmds)), "cmds")
	b.ReportMetric(float64(len(p.tree.Nodes)), "nodes")
}

// BenchmarkPartition measures the layout of a partition of 25 servers into 25 sides, for which
// the search for the best islands is longest.
func BenchmarkPartition(b *testing.B) {
	p := take(&divided(100, 0, slices.Repeat([]int{1}, 25)...).v, 390, 844, options(&ui.Dark, Thing{}), new(Scratch))
	b.ReportAllocs()
	for b.Loop() {
		p.paint()
	}
}
