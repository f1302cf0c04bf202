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

// This file draws the cluster and service views. The others are in logs.go and charts.go.

// Subject is the run that a view draws.
type Subject struct {
	Code     cluster.Code
	Scenario *script.Scenario
	// Untitled leaves out the title of the scenario's file, because the run has other settings.
	Untitled bool
	// Run is at the position to be drawn. Drawing may move it.
	Run *travel.Run
	// Timed reports whether the user specified that position.
	Timed bool
	// Caption is the note or question at this position, or "".
	Caption string
	// Asking reports whether the caption is a question, in which case remarks that would answer it are omitted.
	Asking bool
	Theme  *ui.Theme
}

// View is a kind of image, as selected by `raftarium run --view`.
type View struct {
	Name string
	// Whole marks a view of the whole run. By default it's drawn at the end of the run, rather than where the scenario
	// suggests.
	Whole bool
	// Draw draws the subject. It returns an error if the context is cancelled or the view doesn't apply to this run.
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

// The default picture size, in points.
const (
	Width  = 1280
	Height = 720
)

// drawCluster draws the servers, the messages in flight and the logs.
func drawCluster(_ context.Context, s *Subject) (*Picture, error) {
	var v cluster.View
	s.Run.Session().View(&v)
	o := scene.Options{Theme: s.Theme, Asking: s.Asking, Hidden: v.Hidden, Progress: scene.AboutProgress(s.Scenario)}
	o.Sessions = scene.AboutSessions(s.Scenario)
	o.Leases = scene.AboutLeases(s.Scenario)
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

// slideFontSize is the smallest font size in a default-sized picture.
const slideFontSize = 16

// Slide draws the cluster and the logs below an optional caption. o.Theme must be set, and size is the smallest font
// size to use.
func Slide(v *cluster.View, o scene.Options, caption string, w, h, size float32) *Picture {
	p, f, r := captionedPage(v, o, caption, w, h, size)
	clusterArea, logsArea := f.Options.Split(r, len(v.Servers))
	f.Stage(clusterArea)
	if !logsArea.Empty() {
		f.Logs(logsArea, scene.LogScroll{Follow: true})
	}
	return p
}

// captionedPage returns a picture with a caption, a frame that draws into it, and the area below the caption. size is
// the smallest font size, and all margins are proportional to it.
func captionedPage(v *cluster.View, o scene.Options, caption string, w, h, size float32) (*Picture, *scene.Frame, draw.Rect) {
	o.Labels = true              // nothing moves, so there's time to read message labels
	o.Whole = true               // an image can't scroll, so show short logs from index 1
	o.Type = size / ui.SizeSmall // scale the smallest font to size
	p := &Picture{Width: w, Height: h, Background: o.Theme.Background}
	r := draw.Rect{W: w, H: h}.Inset(size * 0.8)

	if caption != "" {
		// Start at double size, and shrink until the caption fits on two lines or is barely larger than other text.
		area := draw.Rect{X: r.X + size/2, Y: r.Y, W: r.W - size, H: h * 0.22}
		captionSize := size * 2
		for captionSize > size*1.1 && len(text.Wrap(draw.SansBold, captionSize, caption, area.W)) > 2 {
			captionSize -= size * 0.2
		}
		used := text.Paragraph(&p.List, area, caption, draw.SansBold, captionSize, o.Theme.Text)

		// Always reserve two full-size lines, so that successive pictures have the same layout.
		used = max(used, 2*text.LineHeight(size*2)) + size
		r.Y, r.H = r.Y+used, r.H-used
	}
	return p, &scene.Frame{View: v, List: &p.List, Tree: new(ui.Tree), Options: o}, r
}

// eventsPerStep is the number of events to run between checks for cancellation.
const eventsPerStep = 10_000

// Finish plays run to the destination set by its last seek, such as SeekMoment. It returns an error if ctx is cancelled
// or the run hits its memory limit first.
func Finish(ctx context.Context, run *travel.Run) error {
	if err := repeatUntil(ctx, func() bool { return run.Work(eventsPerStep) }); err != nil {
		return err
	}
	return run.Session().Full() // don't silently draw an earlier position
}
