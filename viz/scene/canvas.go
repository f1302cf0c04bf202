package scene

import (
	"raftarium/viz/draw"
	"raftarium/viz/text"
	"raftarium/viz/ui"
)

// canvas draws the texts and shapes that all views share. It has no access to the cluster.
type canvas struct {
	Options Options
	List    *draw.List
	Tree    *ui.Tree
	theme   *ui.Theme
	plain   ui.Theme // the memory of theme while the roles are hidden

	// Memory that successive frames reuse.
	texts     texts
	kept      texts // the texts of sayings, kept separately so that they do not keep other texts in memory
	sayings   map[uint64]*said
	fresh     []said // not in use yet
	taken     []draw.Rect
	cuts      cutTable
	cells     map[*byte]decodedEntry
	pointed   []operation // the highlighted ones
	inMessage []operation
	lines     []string
	things    []thingNode
	instants  []instantNode
}

// ink returns the colour of a term for thin shapes. On a light background it darkens bright
// colours, so that a yellow ring is visible. Filled shapes use the original colour.
func (cv *canvas) ink(c draw.Color) draw.Color {
	if luma(cv.theme.Background) < 0.5 {
		return c
	}
	return c.Mix(cv.theme.Text&^0xff|c&0xff, max(luma(c)-0.48, 0)*0.75)
}

// luma returns the brightness of a colour, from 0 to 1.
func luma(c draw.Color) float32 {
	return (0.2126*float32(c>>24) + 0.7152*float32(c>>16&0xff) + 0.0722*float32(c>>8&0xff)) / 255
}

// pt scales a length by Options.Type.
//
//go:noinline
func (cv *canvas) pt(x float32) float32 { return cv.Options.pt(x) }

func (o *Options) pt(x float32) float32 {
	if o.Type > 0 {
		return x * o.Type
	}
	return x
}

// hit returns the minimum side of a hit area, in points.
func (o *Options) hit() float32 {
	if o.Touch {
		return 44
	}
	return 24
}

// The font sizes at scale 1. No text has less than 12 pixels.
const (
	sizeBody  = 13
	sizeLabel = 12
	sizeNote  = 12
	sizeSmall = 12
)

// text draws one line at p. size is at scale 1.
func (cv *canvas) text(p draw.Point, s string, font draw.Font, size float32, align draw.Align, c draw.Color) {
	if s != "" {
		cv.List.Text(p, s, font, cv.pt(size), align, c)
	}
}

// width returns the width of s in points. size is at scale 1.
func (cv *canvas) width(s string, font draw.Font, size float32) float32 {
	return text.Width(font, cv.pt(size), s)
}

// textRect returns the rectangle of a line of text, anchored as in List.Text.
func (cv *canvas) textRect(p draw.Point, w, size float32, align draw.Align) draw.Rect {
	h := cv.pt(size) * 1.25
	switch align {
	case draw.Center:
		p.X -= w / 2
	case draw.Right:
		p.X -= w
	}
	return draw.Rect{X: p.X, Y: p.Y - h/2, W: w, H: h}
}

// fit shortens s to the width w. It cuts after a word if possible and adds an ellipsis.
func (cv *canvas) fit(s string, font draw.Font, size, w float32) string {
	size = cv.pt(size)
	if n, _ := text.Fit(font, size, s, w); n == len(s) {
		return s
	}
	n, _ := text.Fit(font, size, s, w-text.Advance(font, size, '…'))
	if n == 0 {
		return ""
	}
	return cv.texts.begin().str(s[:text.WordEnd(s, n)]).str(text.Ellipsis).end()
}

// fitEnds shortens s to the width w by cutting its middle, because similar names usually differ at
// the end.
func (cv *canvas) fitEnds(s string, font draw.Font, size, w float32) string {
	if cv.width(s, font, size) <= w {
		return s
	}
	if short := cv.cutMiddle(s, font, size, w); short != "" {
		return short
	}
	return cv.fit(s, font, size, w)
}

// cutMiddle shortens a text that is wider than w. It returns "" if there is no room for both ends.
func (cv *canvas) cutMiddle(s string, font draw.Font, size, w float32) string {
	end := tail(s, 4)
	begin, _ := text.Fit(font, cv.pt(size), s, w-cv.width(end, font, size)-text.Advance(font, cv.pt(size), '…'))
	if begin == 0 || begin+len(end) >= len(s) {
		return ""
	}
	return cv.texts.begin().str(s[:begin]).str(text.Ellipsis).str(end).end()
}

// head draws the heading of a panel.
func (cv *canvas) head(p draw.Point, s string) {
	cv.text(p, s, draw.SansBold, sizeLabel, draw.Left, cv.theme.Dim)
}

// take marks a rectangle as occupied for texts that are placed later.
func (cv *canvas) take(r draw.Rect) { cv.taken = append(cv.taken, r) }

// free reports whether r overlaps no occupied rectangle.
func (cv *canvas) free(r draw.Rect) bool {
	for _, t := range cv.taken {
		if r.X < t.X+t.W && t.X < r.X+r.W && r.Y < t.Y+t.H && t.Y < r.Y+r.H {
			return false
		}
	}
	return true
}

// inside reports whether r is inside area.
func inside(r, area draw.Rect) bool {
	return r.X >= area.X && r.Y >= area.Y && r.X+r.W <= area.X+area.W && r.Y+r.H <= area.Y+area.H
}

// around returns a square with its middle at p. It moves the square into area.
func around(p draw.Point, side float32, area draw.Rect) draw.Rect {
	return centred(draw.Rect{W: side, H: side}, p, area)
}

// centred moves the middle of r to p, and then r into area.
func centred(r draw.Rect, p draw.Point, area draw.Rect) draw.Rect {
	r.X = max(min(p.X-r.W/2, area.X+area.W-r.W), area.X)
	r.Y = max(min(p.Y-r.H/2, area.Y+area.H-r.H), area.Y)
	return r
}
