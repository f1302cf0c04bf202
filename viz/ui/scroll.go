package ui

import "raftarium/viz/draw"

// ScrollArea describes a list that lays out only its visible rows.
type ScrollArea struct {
	ID, Label string
	Offset    float32   // the scroll position, in points
	Heights   []float32 // the heights of the rows, owned by the caller
}

// Height returns the total height of all rows.
func (s *ScrollArea) Height() float32 {
	total := float32(0)
	for _, h := range s.Heights {
		total += h
	}
	return total
}

// scrollView is a rectangle that shows a part of higher content. An edge that hides content fades out and shows a
// chevron, so that the user notices that there is more.
type scrollView struct {
	rect   draw.Rect
	height float32 // of the content
	offset float32 // the height of the content above rect, from 0 to maxOffset
}

// The distances from the right edge of a scrollView at which its parts end or begin.
const (
	scrollRowInset  = 10 // the rows of a list that has a scroll bar
	scrollFadeInset = 8
	scrollBarInset  = 6
)

func newScrollView(r draw.Rect, height, offset float32) scrollView {
	v := scrollView{rect: r, height: height}
	v.offset = min(max(offset, 0), v.maxOffset())
	return v
}

func (v *scrollView) maxOffset() float32 { return max(v.height-v.rect.H, 0) }

// drawEdges fades the content at an edge that hides more of it, and draws a chevron there.
func (v *scrollView) drawEdges(l *draw.List, t *Theme, chevronSize float32) {
	r := v.rect
	// inwards is 1 if the content is below the edge at y, and -1 if it is above.
	drawEdge := func(y, inwards float32, icon draw.Icon) {
		// The fade consists of bands in the colour of the panel, each more transparent than the one before.
		const bandHeight, bands = 7, 4
		for i := range bands {
			top := y + inwards*float32(i)*bandHeight
			if inwards < 0 {
				top -= bandHeight
			}
			l.Rect(draw.Rect{X: r.X, Y: top, W: r.W - scrollFadeInset, H: bandHeight}, 0, t.Panel.Fade(1-0.24*float32(i)))
		}
		icon.Draw(l, draw.Point{X: r.X + r.W/2, Y: y + inwards*8}, chevronSize, t.Text)
	}

	if v.offset > 1 {
		drawEdge(r.Y, 1, draw.IconChevronUp)
	}
	if v.offset < v.maxOffset()-1 {
		drawEdge(r.Y+r.H, -1, draw.IconChevronDown)
	}
}

// drawBar draws the thumb at the right edge, unless the content fits.
func (v *scrollView) drawBar(l *draw.List, t *Theme) {
	r := v.rect
	if v.height <= r.H || r.Empty() {
		return
	}
	h := max(r.H*r.H/v.height, 24) // the thumb's share of the height is the visible share of the content
	y := r.Y + (r.H-h)*v.offset/(v.height-r.H)
	l.Rect(draw.Rect{X: r.X + r.W - scrollBarInset, Y: y + 2, W: 4, H: max(h-4, 4)}, 2, t.Dim.Fade(0.6))
}
