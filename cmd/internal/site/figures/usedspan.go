package figures

import (
	"raftarium/viz/draw"
	"raftarium/viz/text"
	"raftarium/viz/ui"
)

// This file finds the part of a wide picture in which its frames draw. A slide enlarges that part.

// span is a range of x.
type span struct{ left, right float32 }

// usedSpan returns the part that the layout allows any frame to use.
func (f *figure) usedSpan() span {
	whole := wideFigure + f.excessOfRows(false)
	hasChart := f.view.Service || f.view.Time || f.operations != nil
	hasOnlyRows := f.wide.rows != nil && !f.view.Cluster
	hasOnlyRing := f.wide.rows == nil && !f.view.Logs

	used := whole
	switch {
	case hasChart:
	case hasOnlyRows:
		used = f.wide.rows.UsedWidth() + 2*wideMargin
	case hasOnlyRing && !f.room.hasClients: // clients stand at the left edge
		used = loneCluster
	}
	return span{(whole - used) / 2, (whole + used) / 2}
}

// usedSpan narrows the span of a ring to what its beats draw, because the frames between them only move messages from one
// node to another. The runs of a choice keep the span of their layout, which is the same for all of them.
func (b *storyboard) usedSpan() span {
	const margin = 12
	allowed := b.figure.usedSpan()
	if !b.view.Cluster || b.view.Time || len(b.direction.Alternatives) > 1 {
		return allowed
	}

	drawn := span{left: allowed.right, right: allowed.left}
	for beat := range b.direction.Beats {
		for _, c := range b.picture(b.frameAt(beat), ui.Light, false).List.Cmds {
			if s, isKnown := spanOf(c); isKnown {
				drawn.left = min(drawn.left, s.left-margin)
				drawn.right = max(drawn.right, s.right+margin)
			}
		}
	}
	return span{max(drawn.left, allowed.left), min(drawn.right, allowed.right)}
}

// spanOf returns the span of a text, a rectangle or a circle. The lines of a ring run between such shapes.
func spanOf(c draw.Cmd) (s span, isKnown bool) {
	switch c.Op {
	case draw.OpText:
		width := text.Width(c.Font, c.Size, c.Text)
		left := c.Center.X - width*map[draw.Align]float32{draw.Center: 0.5, draw.Right: 1}[c.Align]
		return span{left, left + width}, true
	case draw.OpRect:
		return span{c.Rect.X, c.Rect.X + c.Rect.W}, true
	case draw.OpCircle:
		return span{c.Center.X - c.Radius, c.Center.X + c.Radius}, true
	}
	return span{}, false
}
