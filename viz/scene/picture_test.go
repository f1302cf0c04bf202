package scene_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftarium/kv"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/scene/internal/scenetest"
	"raftarium/viz/ui"
)

// TestPictures writes the standard scenes as SVG images for visual inspection, if
// RAFTARIUM_PICTURES names a directory.
func TestPictures(t *testing.T) {
	dir := os.Getenv("RAFTARIUM_PICTURES")
	if dir == "" {
		t.Skip("RAFTARIUM_PICTURES names no directory")
	}
	for _, s := range scenetest.Standard {
		for _, w := range scenetest.Windows {
			for _, th := range []*ui.Theme{&ui.Dark, &ui.Light} {
				p := scenetest.Take(&s.View().View, w.W, w.H, scenetest.Options(th, s.Selected), new(scene.Scratch))
				write(t, filepath.Join(dir, s.Name+"-"+w.Name+"-"+th.Name+".svg"), p, w.W, w.H)
			}
		}
	}
	f := scenetest.PartitionView()
	for i, value := range []string{"", "0123456789", "z"} {
		f.Server(i + 1).KV.Keys = append(f.Server(i+1).KV.Keys, kv.KeyValue{Key: "zz-long-name", Value: []byte(strings.Repeat("abc", 30) + value)})
	}
	for _, w := range []float32{390, 888} {
		for _, th := range []*ui.Theme{&ui.Dark, &ui.Light} {
			p := &scenetest.Shot{}
			p.Frame = scene.Frame{View: &f.View, Options: scenetest.Options(th, scene.Thing{}), List: &p.List, Tree: &p.Tree}
			p.Frame.Service(draw.Rect{W: w, H: 300}, 0)
			g := p.Frame.Stage(draw.Rect{Y: 300, W: w, H: 420})
			p.Frame.Slice(g, []draw.Point{{X: w * 0.7, Y: 310}, {X: w * 0.6, Y: 520}})
			p.Frame.Lasso(g, []draw.Point{{X: w * 0.3, Y: 580}, {X: w * 0.6, Y: 580}, {X: w * 0.5, Y: 715}}, nil)
			write(t, filepath.Join(dir, fmt.Sprintf("keys-%v-%s.svg", w, th.Name)), p, w, 720)
		}
	}
	f = scenetest.PartitionView()
	o := scenetest.Options(&ui.Dark, scene.ThingServer(2))
	o.Type = 1.5
	write(t, filepath.Join(dir, "projector.svg"), scenetest.Take(&f.View, 1920, 1200, o, new(scene.Scratch)), 1920, 1200)
}

func write(t *testing.T, name string, p *scenetest.Shot, w, h float32) {
	t.Helper()
	file, err := os.Create(name)
	if err != nil {
		t.Fatalf("creating the picture's file: %v", err)
	}
	if err := draw.WriteSVG(file, &p.List, w, h, p.Theme().Background); err != nil {
		t.Fatalf("writing %s: %v", name, err)
	}
	if err := file.Close(); err != nil {
		t.Fatalf("closing the picture's file: %v", err)
	}
}
