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

// The sizes of the frame in which a chapter plays its puzzle, as in the manual's puzzle.css, and of a phone's window.
var (
	wideScreen   = draw.Point{X: 928, Y: 540}
	narrowScreen = draw.Point{X: 390, Y: 620}
)

// narrowPoster is the height of the part of a phone's window that the chapter shows before the click.
const narrowPoster = 400

// seekTicks limits the work for an address that opens late in a run.
const seekTicks = 100

// Screen returns the first frame of the visualizer at an address, which is the part after the "#".
func Screen(ctx context.Context, code cluster.Code, address string, size draw.Point, dark bool) (*picture.Picture, error) {
	s, err := shell.New(shell.Options{Code: code, Host: firstVisit{dark: dark}})
	if err != nil {
		return nil, err
	}
	s.OpenAddress(address, true)
	// A layout may use the measurements of the previous one, so there are at least two.
	for i := 0; i < 2 || (s.Arriving() && i < seekTicks); i++ {
		if ctx.Err() != nil {
			return nil, context.Cause(ctx)
		}
		s.Update(shell.Tick{Size: size})
		s.Layout()
	}
	return &picture.Picture{List: *s.List(), Width: size.X, Height: size.Y, Background: s.Theme().Background}, nil
}

// screenFigure returns the still picture that stands for the visualizer until the reader clicks it.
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

// firstVisit is a platform without saved settings. It reduces motion, so that the first frame
// catches no transition.
type firstVisit struct{ dark bool }

func (firstVisit) Load(string) string               { return "" }
func (firstVisit) Store(_, _ string)                {}
func (firstVisit) Save(_, _ string) (string, error) { return "", errors.ErrUnsupported }
func (h firstVisit) Dark() bool                     { return h.dark }
func (firstVisit) ReducedMotion() bool              { return true }
