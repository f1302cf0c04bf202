package picture

import (
	"context"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/text"
	"raftarium/viz/ui"
)

// Subject is the run that a view draws.
type Subject struct {
	Code     cluster.Code
	Scenario *script.Scenario
	// Run has its playhead at the instant of the picture. A view may move it.
	Run *travel.Run
	// Timed reports whether the user named this instant.
	Timed bool
	// Caption is the note or question at this instant, or "".
	Caption string
	// Asking reports whether the caption is a question.
	Asking bool
	Theme  *ui.Theme
}

// View is a value of `raftarium run --view`.
type View struct {
	Name string
	// Whole makes the end of the run the default instant, in place of the scenario's picture.
	Whole bool
	// Draw returns an error if the context ends, or if the run has no such view.
	Draw func(context.Context, *Subject) (*Picture, error)
}

// Views returns all views. The first is the default.
func Views() []View {
	return []View{
		{Name: "cluster", Draw: drawCluster},
		{Name: "space-time", Whole: true, Draw: drawSpaceTime},
		{Name: "histories", Whole: true, Draw: drawHistories},
		{Name: "futures", Whole: true, Draw: drawFutures},
		{Name: "service", Draw: drawService},
		{Name: "logs", Draw: drawLogs},
	}
}

// The usual size of a picture, in points.
const (
	Width  = 1280
	Height = 720
)

func drawCluster(_ context.Context, s *Subject) (*Picture, error) {
	var v cluster.View
	s.Run.Session().View(&v)
	o := scene.Options{Theme: s.Theme, Asking: s.Asking, Hidden: v.Hidden, Progress: scene.AboutProgress(s.Scenario)}
	o.Sessions = scene.AboutSessions(s.Scenario)
	return Slide(&v, o, s.Caption, Width, Height, slideText), nil
}

func drawService(_ context.Context, s *Subject) (*Picture, error) {
	var v cluster.View
	s.Run.Session().View(&v)
	p, f, r := page(&v, scene.Options{Theme: s.Theme, Asking: s.Asking}, s.Caption, Width, Height, slideText)
	f.Service(r, 0)
	return p, nil
}

// slideText is the smallest font size in a picture of the usual size.
const slideText = 16

// Slide draws the cluster and the logs below a caption, which may be "". The options must have a
// theme. size is the smallest font size.
func Slide(v *cluster.View, o scene.Options, caption string, w, h, size float32) *Picture {
	p, f, r := page(v, o, caption, w, h, size)
	stage, logs := f.Options.Split(r, len(v.Servers))
	f.Stage(stage)
	if !logs.Empty() {
		f.Logs(logs, scene.LogScroll{Follow: true})
	}
	return p
}

// page returns a picture with a caption, a frame that draws into it, and the area below the caption.
func page(v *cluster.View, o scene.Options, caption string, w, h, size float32) (*Picture, *scene.Frame, draw.Rect) {
	o.Labels = true
	o.Whole = true
	o.Type = size / 12
	p := &Picture{Width: w, Height: h, Background: o.Theme.Background}
	r := draw.Rect{W: w, H: h}.Inset(size * 0.8)
	if caption != "" {
		top, large := draw.Rect{X: r.X + size/2, Y: r.Y, W: r.W - size, H: h * 0.22}, size*2
		for large > size*1.1 && len(text.Wrap(draw.SansBold, large, caption, top.W)) > 2 {
			large -= size * 0.2
		}
		used := text.Paragraph(&p.List, top, caption, draw.SansBold, large, o.Theme.Text)
		used = max(used, 2*text.LineHeight(size*2)) + size // successive pictures have the same layout
		r.Y, r.H = r.Y+used, r.H-used
	}
	return p, &scene.Frame{View: v, List: &p.List, Tree: new(ui.Tree), Options: o}, r
}

// seekEvents is the number of events between two checks of the context.
const seekEvents = 10_000

// Finish completes the seek of a run, unless the context ends first.
func Finish(ctx context.Context, run *travel.Run) error {
	if err := until(ctx, func() bool { return run.Work(seekEvents) }); err != nil {
		return err
	}
	return run.Session().Full() // otherwise the picture would show an earlier instant
}
