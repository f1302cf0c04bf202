package scenetest

import (
	"cmp"
	"testing"

	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// This file lays out the views together, roughly as the real window does, so that tests can check them without the
// application. The sizes are only examples, and needn't match the application's.

// Typical cluster view areas: in a large window, on a laptop, with Details open, on a phone, and in a lesson on a
// phone.
var (
	StageArea = draw.Rect{X: 236, Y: 48, W: 888, H: 572}
	Laptop    = draw.Rect{X: 20, Y: 110, W: 670, H: 480}
	Details   = draw.Rect{W: 510, H: 390}
	OnPhone   = draw.Rect{W: 390, H: 300}
	InLesson  = draw.Rect{W: 390, H: 190}
)

// Frame returns an empty frame for the cluster.
func (f *Cluster) Frame(o scene.Options) *scene.Frame {
	return &scene.Frame{View: &f.View, List: new(draw.List), Tree: new(ui.Tree), Options: o, Scratch: new(scene.Scratch)}
}

// Staged returns a frame with the cluster view drawn at laptop size.
func (f *Cluster) Staged(o scene.Options) *scene.Frame {
	fr := f.Frame(o)
	fr.Stage(Laptop)
	return fr
}

// Arrange lays out v's servers and clients in area.
func Arrange(v *cluster.View, area draw.Rect, o scene.Options) *scene.Geometry {
	return (&scene.Frame{View: v, List: new(draw.List), Tree: new(ui.Tree), Options: o}).Stage(area)
}

// Options returns free-play options with sel selected.
func Options(t *ui.Theme, sel scene.Thing) scene.Options {
	return scene.Options{Theme: t, Selected: sel, Labels: true, Live: true}
}

// Shot is a whole window, laid out like the real interface but without buttons.
type Shot struct {
	W, H    float32
	List    draw.List
	Tree    ui.Tree
	Areas   map[string]draw.Rect
	Frame   scene.Frame
	Outline scene.Timeline
}

// Take lays out a window of the given size.
func Take(v *cluster.View, w, h float32, o scene.Options, s *scene.Scratch) *Shot {
	p := &Shot{W: w, H: h, Areas: map[string]draw.Rect{}}
	for _, n := range Notes() {
		p.Outline.Add(n)
	}
	p.Outline.Observe(v)
	o.Narrow = w < 600
	p.Frame = scene.Frame{View: v, Options: o, List: &p.List, Tree: &p.Tree, Scratch: s}
	p.Paint()
	return p
}

// Theme returns the theme of the window.
func (p *Shot) Theme() *ui.Theme { return cmp.Or(p.Frame.Options.Theme, &ui.Dark) }

// Paint lays out the window again.
func (p *Shot) Paint() {
	f := &p.Frame
	o := f.Options
	th := p.Theme()
	p.List.Reset()
	p.Tree.Reset()
	if f.Scratch != nil {
		f.Scratch.Begin()
	}

	area := func(name string, r draw.Rect) draw.Rect {
		p.Areas[name] = r
		return r
	}

	scale := cmp.Or(o.Type, 1)
	p.List.Rect(draw.Rect{W: p.W, H: p.H}, 0, th.Background)
	pill := float32(150)
	f.Pill(area("pill", draw.Rect{X: p.W - pill - 16, Y: 9, W: pill, H: 30 * scale}))
	banner := float32(0)
	if len(f.View.Without) > 0 {
		banner += 38
	}

	stage := draw.Rect{X: 236, Y: 92, W: p.W - 236 - 316, H: p.H - 92 - 282*scale}
	logs := draw.Rect{Y: p.H - 282*scale, W: p.W, H: 216 * scale}
	side := draw.Rect{X: p.W - 316, Y: 48, W: 316, H: logs.Y - 48}
	if o.Narrow {
		stage = draw.Rect{Y: 100, W: p.W, H: 379}
		logs = draw.Rect{Y: p.H - 309, W: p.W, H: 195}
		side = draw.Rect{}
	}

	strip := draw.Rect{Y: logs.Y + logs.H, W: p.W, H: 66 * scale}
	if o.Narrow {
		strip.H = 58
	}

	p.List.Rect(logs, 0, th.Panel)
	p.List.Rect(strip, 0, th.Panel)
	p.List.Rect(draw.Rect{Y: logs.Y, W: p.W, H: 1}, 0, th.Line)
	p.List.Rect(draw.Rect{Y: strip.Y, W: p.W, H: 1}, 0, th.Line)
	if !side.Empty() {
		p.List.Rect(side, 0, th.Panel)
		p.List.Rect(draw.Rect{X: side.X, Y: side.Y, W: 1, H: side.H}, 0, th.Line)
		half := side
		half.H *= 0.58
		f.Inspector(area("inspector", half), 0)
		f.Narration(area("narration", draw.Rect{X: side.X, Y: side.Y + half.H, W: side.W, H: side.H - half.H}), EventLogLines(Notes()), 0)
	}

	stage.Y, stage.H = stage.Y+banner, stage.H-banner
	f.Stage(area("stage", stage))
	f.Logs(area("logs", logs), scene.LogScroll{Follow: true})
	f.Timeline(area("timeline", strip), &p.Outline, 0)
}

// Standard lists the scenes that most tests use, each with a selection.
var Standard = []struct {
	Name     string
	View     func() *Cluster
	Selected scene.Thing
}{
	{"partition", PartitionView, scene.ThingServer(2)},
	{"election", ElectionView, scene.ThingServer(3)},
	{"concurrent", ConcurrentView, scene.ThingCell(7, 28)},
	{"violation", ViolationView, scene.Thing{}},
	{"busy", BusyView, scene.Thing{}},
	{"single", func() *Cluster { return EmptyView(1, 1) }, scene.Thing{}},
	{"folded", FoldedView, scene.ThingServer(2)},
	{"joint", JointView, scene.ThingServer(9)},
	{"pair", func() *Cluster { return EmptyView(2, 0) }, scene.Thing{}},
	{"crowd", func() *Cluster { return EmptyView(25, 100) }, scene.Thing{}},
}

// Windows lists the standard window sizes.
var Windows = []struct {
	Name string
	W, H float32
}{{"wide", 1440, 900}, {"narrow", 390, 844}}

// Each runs a test on all standard scenes at all window sizes.
func Each(t *testing.T, test func(t *testing.T, p *Shot, f *Cluster)) {
	for _, s := range Standard {
		for _, w := range Windows {
			t.Run(s.Name+"/"+w.Name, func(t *testing.T) {
				f := s.View()
				test(t, Take(&f.View, w.W, w.H, Options(&ui.Dark, s.Selected), new(scene.Scratch)), f)
			})
		}
	}
}
