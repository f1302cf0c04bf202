package figures

import (
	"context"
	"errors"

	"raftarium/cmd/internal/article"
	"raftarium/netsim/cluster"
	"raftarium/viz/app/shell"
	"raftarium/viz/draw"
	"raftarium/viz/picture"
)

// The sizes of a chapter's puzzle iframe (see the manual's puzzle.css) and of a phone's window.
var (
	wideScreen   = draw.Point{X: 928, Y: 540}
	narrowScreen = draw.Point{X: 390, Y: 620}
)

// narrowPoster is the height to which the phone screenshot is cropped.
const narrowPoster = 400

// seekTicks limits the ticks spent seeking when a link opens late in a run.
const seekTicks = 100

// Screen returns the visualizer's first frame for address, a URL fragment without the "#".
func Screen(ctx context.Context, code cluster.Code, address string, size draw.Point, dark bool) (*picture.Picture, error) {
	s, err := shell.New(shell.Options{Code: code, Host: firstVisit{dark: dark}})
	if err != nil {
		return nil, err
	}
	s.OpenAddress(address, true)
	// Lay out at least twice, because a pass may use measurements from the previous pass.
	for i := 0; i < 2 || (s.Arriving() && i < seekTicks); i++ {
		if ctx.Err() != nil {
			return nil, context.Cause(ctx)
		}
		s.Update(shell.Tick{Size: size})
		s.Layout()
	}
	return &picture.Picture{List: *s.List(), Width: size.X, Height: size.Y, Background: s.Theme().Background}, nil
}

// screenFigure returns the screenshot that stands in for the visualizer until the reader clicks it.
func screenFigure(ctx context.Context, code cluster.Code, address string) (f article.Figure, err error) {
	for _, variant := range []struct {
		svg    *string
		size   draw.Point
		height float32
		dark   bool
	}{
		{&f.Wide.Light, wideScreen, wideScreen.Y, false},
		{&f.Wide.Dark, wideScreen, wideScreen.Y, true},
		{&f.Narrow.Light, narrowScreen, narrowPoster, false},
		{&f.Narrow.Dark, narrowScreen, narrowPoster, true},
	} {
		p, err := Screen(ctx, code, address, variant.size, variant.dark)
		if err != nil {
			return f, err
		}
		p.Height = variant.height
		*variant.svg = p.Inline("")
	}
	return f, nil
}

// firstVisit is a host with no saved settings. It asks for reduced motion, so that the first frame isn't caught
// mid-animation.
type firstVisit struct{ dark bool }

func (firstVisit) Load(string) string               { return "" }
func (firstVisit) Store(_, _ string)                {}
func (firstVisit) Save(_, _ string) (string, error) { return "", errors.ErrUnsupported }
func (h firstVisit) Dark() bool                     { return h.dark }
func (firstVisit) ReducedMotion() bool              { return true }
