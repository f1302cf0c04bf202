package inspector

import (
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/text"
)

// The sizes of the inspector, at scale 1, which means before Pt applies the user's text size.
const (
	sidePadding  = 12
	endPadding   = 8  // above the first row and below the last
	lineHeight   = 18 // of a heading
	wrappedLine  = 17 // the distance between the lines of one value
	aboveHeading = 9
	belowHeading = 2
	belowValue   = 3
)

// layout has the sizes of the rows. A heading takes the whole width. Any other row has its label at the left and its
// value at the right, where a long value wraps.
type layout struct {
	x, w   float32
	labels float32  // the part of w that the labels have
	height float32  // of the whole content
	boxes  []box    // one for each row
	lines  []string // the storage for the lines of all boxes
}

// box is a row with its size.
type box struct {
	*row
	lines  []string // the wrapped value
	height float32
	margin float32 // the part of height above the text, which makes a link large enough to press
}

// measure replaces the layout with that of rows in an area. It reuses only the storage.
func (l *layout) measure(rows []row, style *canvas.Style, area draw.Rect) {
	const labelsWidth = 98 // room for "prevLogIndex"
	const maxLabelsShare = 0.36
	pad := style.Pt(sidePadding)
	*l = layout{
		x: area.X + pad, w: area.W - 2*pad, labels: min(style.Pt(labelsWidth), area.W*maxLabelsShare),
		height: 2 * style.Pt(endPadding), boxes: l.boxes[:0], lines: l.lines[:0],
	}

	for i := range rows {
		b := box{row: &rows[i]}
		switch {
		case b.kind == headingRow && i == 0: // it needs no gap above it
			b.height = style.Pt(lineHeight) + style.Pt(belowHeading)
		case b.kind == headingRow:
			b.height = style.Pt(aboveHeading) + style.Pt(lineHeight) + style.Pt(belowHeading)
		default:
			first := len(l.lines)
			l.lines = text.AppendWrap(l.lines, draw.Sans, style.Pt(canvas.Small), b.value, l.w-l.labels)
			b.lines = l.lines[first:]
			b.height = float32(max(len(b.lines), 1))*style.Pt(wrappedLine) + style.Pt(belowValue)
		}
		if b.kind == linkRow {
			b.margin = max(style.MinHitSize()-b.height, 0) / 2
			b.height += 2 * b.margin
		}
		l.boxes = append(l.boxes, b)
		l.height += b.height
	}
}
