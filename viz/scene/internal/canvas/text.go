package canvas

import (
	"raftarium/viz/draw"
	"raftarium/viz/text"
)

// The font sizes at scale 1, which means before Pt applies the user's text size. No text has less than 12 pixels.
const (
	Body  = 13
	Small = 12
)

// The methods with go:noinline are called in very many places, and their copies would make the page larger.

// Text draws one line at p. size is at scale 1.
//
//go:noinline
func (cv *Canvas) Text(p draw.Point, s string, font draw.Font, size float32, align draw.Align, c draw.Color) {
	if s != "" {
		cv.List.Text(p, s, font, cv.Pt(size), align, c)
	}
}

// Width returns the width of s in points. size is at scale 1.
//
//go:noinline
func (cv *Canvas) Width(s string, font draw.Font, size float32) float32 {
	return text.Width(font, cv.Pt(size), s)
}

// TextRect returns the rectangle of a line of text. p is at half its height, and at its left edge, its middle or its
// right edge, as align says. w is the width in points, but size is at scale 1.
func (cv *Canvas) TextRect(p draw.Point, w, size float32, align draw.Align) draw.Rect {
	h := cv.Pt(size) * 1.25
	switch align {
	case draw.Center:
		p.X -= w / 2
	case draw.Right:
		p.X -= w
	}
	return draw.Rect{X: p.X, Y: p.Y - h/2, W: w, H: h}
}

// ShrunkSize returns the largest font size up to size at which s is at most w wide. It returns at least Small, even if
// s does not fit then.
func (cv *Canvas) ShrunkSize(s string, font draw.Font, size, w float32) float32 {
	if wide := cv.Width(s, font, size); wide > w {
		return max(float32(int(size*w/wide)), Small)
	}
	return size
}

// FirstFitting returns the first of the texts that is at most w wide, or "".
func (cv *Canvas) FirstFitting(w float32, font draw.Font, size float32, texts ...string) string {
	for _, s := range texts {
		if s != "" && cv.Width(s, font, size) <= w {
			return s
		}
	}
	return ""
}

// DrawFirstFitting writes the first of the texts that fits into r, in the smallest font size.
func (cv *Canvas) DrawFirstFitting(r draw.Rect, font draw.Font, ink draw.Color, texts ...string) {
	cv.Text(r.Center(), cv.FirstFitting(r.W-cv.Pt(2), font, Small, texts...), font, Small, draw.Center, ink)
}

// MeasureOnly is the colour with which a wrapped text is only measured, and not drawn.
const MeasureOnly draw.Color = 0

// DrawWrapped writes a text at the top of r, in at most maxLines lines, and returns its height. It shortens the last
// line if the text is longer. maxLines must be at least 1, and c may be MeasureOnly. It overwrites cv.Lines.
func (cv *Canvas) DrawWrapped(r draw.Rect, s string, font draw.Font, size float32, maxLines int, c draw.Color) float32 {
	const leading = 1.32 // the distance between two lines, as a multiple of the font size
	if s == "" {
		return 0
	}
	cv.Lines = text.AppendWrap(cv.Lines[:0], font, cv.Pt(size), s, max(r.W, 1))
	if len(cv.Lines) > maxLines {
		rest := cv.Lines[maxLines-1] + " " + cv.Lines[maxLines]
		cv.Lines = append(cv.Lines[:maxLines-1], cv.Fit(rest, font, size, r.W))
	}

	height := cv.Pt(size * leading)
	if c != MeasureOnly {
		for i, line := range cv.Lines {
			cv.Text(draw.Point{X: r.X, Y: r.Y + height*(float32(i)+0.5)}, line, font, size, draw.Left, c)
		}
	}
	return height * float32(len(cv.Lines))
}
