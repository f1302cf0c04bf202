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

// A View is one kind of picture of a run. View.Open plays the scenario to the instant of the picture, which
// gives a Subject, and View.Draw draws that with package scene, as the visualizer does. This file has the
// views of a single instant. Those of a whole run are in charts.go.

// Subject is the run that a view draws.
type Subject struct {
	Code     cluster.Code
	Scenario *script.Scenario
	// Run stands at the instant of the picture. A view may move it to another one.
	Run *travel.Run
	// Timed reports whether the user named this instant.
	Timed bool
	// Caption is the note or question at this instant, or "".
	Caption string
	// Asking reports whether the caption is a question. The picture then omits remarks that would answer
	// it.
	Asking bool
	Theme  *ui.Theme
}

// View is a value of `raftarium run --view`.
type View struct {
	Name string
	// Whole marks a view of the whole run. Unless the user names an instant, it is drawn at the end of the
	// run, and not at the instant that the scenario proposes for a picture.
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

// drawCluster draws the servers, the messages in flight and the logs.
func drawCluster(_ context.Context, s *Subject) (*Picture, error) {
	var v cluster.View
	s.Run.Session().View(&v)
	// The logs show matchIndex, nextIndex and the session tables only if the texts of the scenario mention them.
	o := scene.Options{Theme: s.Theme, Asking: s.Asking, Hidden: v.Hidden, Progress: scene.AboutProgress(s.Scenario)}
	o.Sessions = scene.AboutSessions(s.Scenario)
	return Slide(&v, o, s.Caption, Width, Height, slideFontSize), nil
}

// drawService draws the state of the key-value service on each server.
func drawService(_ context.Context, s *Subject) (*Picture, error) {
	var v cluster.View
	s.Run.Session().View(&v)
	p, f, r := captionedPage(&v, scene.Options{Theme: s.Theme, Asking: s.Asking}, s.Caption, Width, Height, slideFontSize)
	f.Service(r, 0) // not scrolled
	return p, nil
}

// slideFontSize is the smallest font size in a picture of the usual size.
const slideFontSize = 16

// Slide draws the cluster and the logs below a caption, which may be "". The options must have a
// theme. size is the smallest font size.
func Slide(v *cluster.View, o scene.Options, caption string, w, h, size float32) *Picture {
	p, f, r := captionedPage(v, o, caption, w, h, size)
	stage, logs := f.Options.Split(r, len(v.Servers))
	f.Stage(stage)
	if !logs.Empty() {
		f.Logs(logs, scene.LogScroll{Follow: true})
	}
	return p
}

// captionedPage returns a picture with a caption, a frame that draws into it, and the area below the caption.
// size is the smallest font size, and all margins are shares of it.
func captionedPage(v *cluster.View, o scene.Options, caption string, w, h, size float32) (*Picture, *scene.Frame, draw.Rect) {
	o.Labels = true              // nothing moves, so there is time to read the contents of messages
	o.Whole = true               // a picture cannot scroll, so short logs show from index 1
	o.Type = size / ui.SizeSmall // the scale at which the smallest font has this size
	p := &Picture{Width: w, Height: h, Background: o.Theme.Background}
	r := draw.Rect{W: w, H: h}.Inset(size * 0.8)

	if caption != "" {
		// The caption starts at twice the size, and shrinks until it fits into two lines or is hardly
		// larger than other text.
		area := draw.Rect{X: r.X + size/2, Y: r.Y, W: r.W - size, H: h * 0.22}
		captionSize := size * 2
		for captionSize > size*1.1 && len(text.Wrap(draw.SansBold, captionSize, caption, area.W)) > 2 {
			captionSize -= size * 0.2
		}
		used := text.Paragraph(&p.List, area, caption, draw.SansBold, captionSize, o.Theme.Text)

		// A short caption also takes two large lines, so that successive pictures have the same layout.
		used = max(used, 2*text.LineHeight(size*2)) + size
		r.Y, r.H = r.Y+used, r.H-used
	}
	return p, &scene.Frame{View: v, List: &p.List, Tree: new(ui.Tree), Options: o}, r
}

// eventsPerStep is the number of events between two checks of the context.
const eventsPerStep = 10_000

// Finish plays a run to the destination of its last seek, unless the context ends first. A seek such as
// SeekMoment only sets that destination. It is an error if the run reaches its memory limit on the way.
func Finish(ctx context.Context, run *travel.Run) error {
	if err := repeatUntil(ctx, func() bool { return run.Work(eventsPerStep) }); err != nil {
		return err
	}
	return run.Session().Full() // otherwise the picture would show an earlier instant
}
