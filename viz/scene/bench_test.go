package scene_test

import (
	"slices"
	"testing"

	"raftarium/viz/scene"
	"raftarium/viz/scene/internal/scenetest"
	"raftarium/viz/ui"
)

// BenchmarkScene measures the layout of the whole window with nine servers, 300 messages in flight
// and full logs.
func BenchmarkScene(b *testing.B) {
	f := scenetest.BusyView()
	p := scenetest.Take(&f.View, 1440, 900, scenetest.Options(&ui.Dark, scene.ThingServer(3)), new(scene.Scratch))
	b.ReportAllocs()
	for b.Loop() {
		f.View.Now += scenetest.Ms / 100
		p.Paint()
	}
	b.ReportMetric(float64(len(p.List.Cmds)), "cmds")
	b.ReportMetric(float64(len(p.Tree.Nodes)), "nodes")
}

// BenchmarkPartition measures the layout of a partition of 25 servers into 25 sides, for which
// the search for the best islands is longest.
func BenchmarkPartition(b *testing.B) {
	p := scenetest.Take(&scenetest.Divided(100, 0, slices.Repeat([]int{1}, 25)...).View, 390, 844, scenetest.Options(&ui.Dark, scene.Thing{}), new(scene.Scratch))
	b.ReportAllocs()
	for b.Loop() {
		p.Paint()
	}
}
