//go:build !js && !headless

package command

import (
	"context"
	"errors"
	"io"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/viz/app/shell"
	"raftarium/viz/draw"
)

// seekTicks limits the work for an address that opens late in a run.
const seekTicks = 100

// writeFirstScreen writes the first frame of the page as an SVG image.
func writeFirstScreen(ctx context.Context, w io.Writer, screen cli.Screen) error {
	s, err := shell.New(shell.Options{Code: screen.Code, Host: firstVisit{dark: screen.Dark}})
	if err != nil {
		return err
	}
	s.OpenAddress(screen.Address, true)
	size := draw.Point{X: float32(screen.Width), Y: float32(screen.Height)}
	// A layout may use the measurements of the previous one, so there are at least two.
	for i := 0; i < 2 || s.Arriving() && i < seekTicks; i++ {
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
		s.Update(shell.Tick{Size: size})
		s.Layout()
	}
	return draw.WriteSVG(w, s.List(), size.X, size.Y, s.Theme().Background)
}

// firstVisit is a platform without saved settings. It reduces motion, so that the first frame
// catches no transition.
type firstVisit struct{ dark bool }

func (firstVisit) Load(string) string               { return "" }
func (firstVisit) Store(_, _ string)                {}
func (firstVisit) Save(_, _ string) (string, error) { return "", errors.ErrUnsupported }
func (h firstVisit) Dark() bool                     { return h.dark }
func (firstVisit) ReducedMotion() bool              { return true }
