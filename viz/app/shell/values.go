package shell

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
)

// valuesPanel is the Service view, which shows each server's values and session table.
type valuesPanel struct {
	widget.ScrollPosition
	overflow float32 // height that didn't fit in the last layout, in points
}

// draw draws the view in r, including message labels if labels is set.
func (p *valuesPanel) draw(f frame, r draw.Rect, labels bool) {
	f.Options.Labels = labels
	p.overflow = f.Service(r, p.ScrollY)
	p.ClampScroll(p.overflow)
}

// Fits implements widget.Fitter.
func (p *valuesPanel) Fits() bool { return p.overflow <= 0 }
