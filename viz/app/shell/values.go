package shell

import "raftarium/viz/draw"

// valuesPanel is the Service view, which shows each server's values and session table.
type valuesPanel struct {
	scrollY  float32 // in points; draw clamps it to [0, overflow]
	overflow float32 // height that didn't fit in the last layout, in points
}

// draw draws the view in r, including message labels if labels is set.
func (p *valuesPanel) draw(f frame, r draw.Rect, labels bool) {
	f.Options.Labels = labels
	p.overflow = f.Service(r, p.scrollY)
	p.scrollY = min(max(p.scrollY, 0), p.overflow)
}

// Scroll implements widget.Scroller.
func (p *valuesPanel) Scroll(by draw.Point) { p.scrollY += by.Y }

// Fits implements widget.Fitter.
func (p *valuesPanel) Fits() bool { return p.overflow <= 0 }
