package ui

import (
	"raftarium/viz/draw"
	"raftarium/viz/text"
)

const (
	maxTooltipWidth = 280 // the width at which the text wraps
	tooltipGap      = 6   // between a tooltip and its anchor
	tooltipPadX     = 8   // at the sides of the contents, and before the key cap
	tooltipPadY     = 5   // above and below the text
)

// tooltip is a note with its scaled sizes.
type tooltip struct {
	text     string
	fontSize float32
	keyCap   keyCap // not shown if its key is ""
}

// size returns the size of the contents and their margins, rounded up to whole points.
func (tip *tooltip) size() (w, h float32) {
	var room [8]string
	lines := tip.appendLines(room[:0])
	for _, line := range lines {
		w = max(w, text.Width(draw.Sans, tip.fontSize, line))
	}
	if tip.keyCap.key != "" {
		w += tip.keyCap.w + tooltipPadX
	}
	return floor(w + (2*tooltipPadX + 1)), floor(float32(len(lines))*text.LineHeight(tip.fontSize) + (2*tooltipPadY + 1))
}

func (tip *tooltip) appendLines(lines []string) []string {
	return text.AppendWrap(lines, draw.Sans, tip.fontSize, tip.text, maxTooltipWidth)
}

func (tip *tooltip) draw(l *draw.List, t *Theme, r draw.Rect) {
	drawFloatingBox(l, t, r, 5)
	lineHeight := text.LineHeight(tip.fontSize)
	y := r.Y + tooltipPadY + lineHeight/2
	if tip.keyCap.key != "" {
		tip.keyCap.draw(l, draw.Point{X: r.X + r.W - tooltipPadX, Y: y}, plainKeyCap(t))
	}
	var room [8]string
	for _, line := range tip.appendLines(room[:0]) {
		l.Text(draw.Point{X: r.X + tooltipPadX, Y: y}, line, draw.Sans, tip.fontSize, draw.Left, t.Text)
		y += lineHeight
	}
}

// place returns the rectangle below anchor, or above it if there is no room.
func (tip *tooltip) place(bounds, anchor draw.Rect) draw.Rect {
	w, h := tip.size()
	p := draw.Point{X: anchor.Center().X - w/2, Y: anchor.Y + anchor.H + tooltipGap}
	if p.Y+h > bounds.Y+bounds.H {
		p.Y = anchor.Y - h - tooltipGap
	}
	return placeInside(bounds, p, w, h)
}

// placeClear returns the rectangle for Context.TooltipClear.
func (tip *tooltip) placeClear(bounds, anchor, beside draw.Rect, keep []draw.Rect) draw.Rect {
	w, h := tip.size()
	p := draw.Point{X: anchor.Center().X - w/2, Y: anchor.Y + anchor.H + tooltipGap}
	if !beside.Empty() {
		p = draw.Point{X: beside.X + beside.W + tooltipGap, Y: anchor.Center().Y - h/2}
	}
	r := placeInside(bounds, p, w, h)

	// Moving below one rectangle may put the tooltip on another that was already checked, so the search repeats. Each
	// round clears at least one rectangle.
	for range keep {
		for _, k := range keep {
			if over := r.Intersect(k); over.W > 0 && over.H > 0 {
				r.Y = floor(k.Y + k.H + tooltipGap)
			}
		}
	}

	r = placeInside(bounds, draw.Point{X: r.X, Y: r.Y}, w, h)
	if !r.Intersect(anchor).Empty() { // there is no room below it
		r = placeInside(bounds, draw.Point{X: r.X, Y: anchor.Y - h - tooltipGap}, w, h)
	}
	return r
}
