package shell

import "raftarium/viz/draw"

// valuesPanel is the view of the service: the values and the session table of each server.
type valuesPanel struct {
	top      float32 // the scroll position, in points; draw limits it to the range from 0 to overflow
	overflow float32 // the height that had no room in the last layout, in points
}

// draw draws the view in r. With labels, it also draws the labels of messages.
func (p *valuesPanel) draw(f frame, r draw.Rect, labels bool) {
	f.Options.Labels = labels
	p.overflow = f.Service(r, p.top)
	p.top = min(max(p.top, 0), p.overflow)
}

// Scroll implements widget.Scroller.
func (p *valuesPanel) Scroll(by draw.Point) { p.top += by.Y }

// Fits implements widget.Fitter.
func (p *valuesPanel) Fits() bool { return p.overflow <= 0 }
