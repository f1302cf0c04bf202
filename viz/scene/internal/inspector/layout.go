package inspector

import (
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/text"
)

// Unscaled metrics. Pt applies the user's text size.
const (
	sidePadding  = 12
	endPadding   = 8  // above the first row and below the last
	lineHeight   = 18 // for headings
	wrappedLine  = 17 // line spacing within a wrapped value
	aboveHeading = 9
	belowHeading = 2
	belowValue   = 3
)

// layout holds the measured rows. Headings span the full width. Other rows have a label on the left and a value, which
// may wrap, on the right.
type layout struct {
	x, w       float32
	labelWidth float32  // included in w
	height     float32  // full content height
	boxes      []box    // one for each row
	lines      []string // backing storage for every box's lines
}

// box is a measured row.
type box struct {
	*row
	lines  []string // the wrapped value
	height float32
	margin float32 // padding above and below the text, to make a link easier to click
}

// measure lays out rows in area, replacing the previous layout but reusing its buffers.
func (l *layout) measure(rows []row, style *canvas.Style, area draw.Rect) {
	const labelsWidth = 98 // fits "prevLogIndex"
	const maxLabelsShare = 0.36
	pad := style.Pt(sidePadding)
	*l = layout{
		x: area.X + pad, w: area.W - 2*pad, labelWidth: min(style.Pt(labelsWidth), area.W*maxLabelsShare),
		height: 2 * style.Pt(endPadding), boxes: l.boxes[:0], lines: l.lines[:0],
	}

	for i := range rows {
		b := box{row: &rows[i]}
		switch {
		case b.kind == headingRow && i == 0: // no gap above the first heading
			b.height = style.Pt(lineHeight) + style.Pt(belowHeading)
		case b.kind == headingRow:
			b.height = style.Pt(aboveHeading) + style.Pt(lineHeight) + style.Pt(belowHeading)
		default:
			first := len(l.lines)
			l.lines = text.AppendWrap(l.lines, draw.Sans, style.Pt(canvas.Small), b.value, l.w-l.labelWidth)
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
