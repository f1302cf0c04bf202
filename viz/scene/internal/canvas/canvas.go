// Package canvas draws the texts, shapes and marks that all views share, and collects their nodes.
package canvas

import (
	"slices"
	"unicode/utf8"

	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/thing"
	"raftarium/viz/scene/internal/viewtext"
	"raftarium/viz/text"
	"raftarium/viz/ui"
)

// Each view draws through a Canvas, which has two outputs. List gets the shapes and texts. Tree gets a node for
// each element that a screen reader or the keyboard can reach.
//
// Lengths are in points. The views state most lengths "at scale 1", and pass them through Pt, which applies the
// user's text size.
//
// The methods with go:noinline are called in very many places, and their copies would make the page larger.

// Canvas is the target of a view. Its owner sets the first fields before each view. The rest is memory that
// successive frames reuse. A Canvas must not be copied.
type Canvas struct {
	Style
	Marks
	Theme *ui.Theme
	List  *draw.List
	Tree  *ui.Tree

	Texts   viewtext.Builder // builds the texts of a frame, one at a time: finish a text before the next Begin
	Entries facts.Entries    // decodes log entries
	Lines   []string         // the rows of the last text that was wrapped; the next one overwrites them

	room
	record
	highlighted []facts.OpID // see FindHighlighted
}

// Style has the properties of the screen.
type Style struct {
	// Type is the size of the type: the scale of all text and of the shapes that depend on it. 0 counts as 1.
	Type float32
	// Narrow selects the layout of a phone. Touch enlarges hit areas.
	Narrow, Touch bool
}

// Pt scales a length by Type.
//
//go:noinline
func (s *Style) Pt(x float32) float32 {
	if s.Type > 0 {
		return x * s.Type
	}
	return x
}

// The minimum side of a hit area, in points.
const (
	MouseHit = 24
	touchHit = 44
)

// MinHitSize returns the minimum side of a hit area, in points.
func (s *Style) MinHitSize() float32 {
	if s.Touch {
		return touchHit
	}
	return MouseHit
}

// StrokeColor returns the colour of a term for thin shapes. On a light background it darkens bright
// colours, so that a yellow ring is visible. Filled shapes use the original colour.
func (cv *Canvas) StrokeColor(c draw.Color) draw.Color {
	const (
		lightBackground = 0.5  // the luma from which a background counts as light
		brightColor     = 0.48 // the luma above which a colour is darkened, the more the brighter it is
		alpha           = 0xff // the mask of the opacity in 0xRRGGBBAA
	)
	if luma(cv.Theme.Background) < lightBackground {
		return c
	}
	dark := cv.Theme.Text&^alpha | c&alpha // the colour of text, with the opacity of c
	return c.Mix(dark, max(luma(c)-brightColor, 0)*0.75)
}

// luma returns the brightness of a colour (0xRRGGBBAA), from 0 to 1, with the weights of Rec. 709.
func luma(c draw.Color) float32 {
	return (0.2126*float32(c>>24) + 0.7152*float32(c>>16&0xff) + 0.0722*float32(c>>8&0xff)) / 255
}

// The font sizes at scale 1, which means before Pt applies the user's text size. No text has less than 12 pixels.
const (
	Body  = 13
	Small = 12
)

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

// Fit shortens s to the width w. It cuts after a word if possible and adds an ellipsis.
// FitEnds, CutMiddle and ValueEnd remove other parts. For all four, the width is in points, and the font size at scale 1.
func (cv *Canvas) Fit(s string, font draw.Font, size, w float32) string {
	size = cv.Pt(size)
	if n, _ := text.Fit(font, size, s, w); n == len(s) {
		return s
	}
	n, _ := text.Fit(font, size, s, w-text.Advance(font, size, '…'))
	if n == 0 {
		return ""
	}
	return cv.Texts.Begin().Str(s[:text.WordEnd(s, n)]).Str(text.Ellipsis).End()
}

// FitEnds shortens s to the width w by cutting its middle, because similar names usually differ at
// the end.
func (cv *Canvas) FitEnds(s string, font draw.Font, size, w float32) string {
	if cv.Width(s, font, size) <= w {
		return s
	}
	if short := cv.CutMiddle(s, font, size, w); short != "" {
		return short
	}
	return cv.Fit(s, font, size, w)
}

// CutMiddle replaces the middle of a text that is wider than w with an ellipsis. It returns "" if there is no room
// for both ends.
func (cv *Canvas) CutMiddle(s string, font draw.Font, size, w float32) string {
	const keptBytes = 4
	end := viewtext.LastBytes(s, keptBytes)
	room := w - cv.Width(end, font, size) - text.Advance(font, cv.Pt(size), '…')
	begin, _ := text.Fit(font, cv.Pt(size), s, room)
	// begin is the number of bytes of the start that fit. Give up if there are none, or if the two ends would meet, so
	// that the ellipsis would stand for nothing.
	if begin == 0 || begin+len(end) >= len(s) {
		return ""
	}
	return cv.Texts.Begin().Str(s[:begin]).Str(text.Ellipsis).Str(end).End()
}

// ValueEnd returns the longest end of a value that fits into w in the small font. It keeps the end because an
// Append changes the end.
func (cv *Canvas) ValueEnd(value []byte, font draw.Font, w float32) string {
	size := cv.Pt(Small)
	ellipsis := text.Advance(font, size, '…')

	// Measure from the end backwards. The ellipsis needs room only if the whole value turns out not to fit.
	var used float32
	kept := len(value) // the start of the longest end that has room beside the ellipsis
	for from := len(value); from > 0; {
		r, n := utf8.DecodeLastRune(value[:from])
		used += text.Advance(font, size, r)
		if used > w {
			return cv.Texts.Begin().Str(text.Ellipsis).Bytes(value[viewtext.WordStart(value, kept):]).End()
		}
		from -= n
		if used+ellipsis <= w {
			kept = from
		}
	}
	return cv.Texts.Begin().Bytes(value).End()
}

// DrawCross draws the mark of a lost message or a cut link.
func (cv *Canvas) DrawCross(p draw.Point, r float32, c draw.Color) {
	draw.Cross(cv.List, p, r, max(r*0.42, 1.5), c)
}

// DrawTriangle draws a filled triangle that points along the unit vector d, with its middle at p. long is its length
// along d, and wide the length of its base.
func (cv *Canvas) DrawTriangle(p, d draw.Point, long, wide float32, c draw.Color) {
	n := draw.Point{X: -d.Y * wide / 2, Y: d.X * wide / 2}
	back := draw.Point{X: p.X - d.X*long/2, Y: p.Y - d.Y*long/2}
	cv.List.Polygon(c,
		draw.Point{X: p.X + d.X*long/2, Y: p.Y + d.Y*long/2},
		draw.Point{X: back.X + n.X, Y: back.Y + n.Y},
		draw.Point{X: back.X - n.X, Y: back.Y - n.Y})
}

// DrawDiamond draws a filled diamond around p. long is half of its length along d, and wide half of its width.
func (cv *Canvas) DrawDiamond(p, d draw.Point, long, wide float32, c draw.Color) {
	n := draw.Point{X: -d.Y * wide, Y: d.X * wide}
	cv.List.Polygon(c,
		draw.Point{X: p.X + d.X*long, Y: p.Y + d.Y*long}, draw.Point{X: p.X + n.X, Y: p.Y + n.Y},
		draw.Point{X: p.X - d.X*long, Y: p.Y - d.Y*long}, draw.Point{X: p.X - n.X, Y: p.Y - n.Y})
}

// DrawUprightDiamond draws a filled square that stands on a corner.
func (cv *Canvas) DrawUprightDiamond(p draw.Point, r float32, c draw.Color) {
	cv.DrawDiamond(p, draw.Point{X: 1}, r, r, c)
}

// DrawScrollThumb draws a scroll bar at the right edge of an area. height is that of the whole contents, and top is
// the scroll position. It draws nothing if the contents fit.
func (cv *Canvas) DrawScrollThumb(area draw.Rect, top, height float32) {
	const margin, minLength = 4, 24
	if height <= area.H || area.H <= 0 {
		return
	}
	track := area.H - 2*margin
	length := max(track*area.H/height, minLength)
	y := area.Y + margin + (track-length)*plane.Clamp(top/(height-area.H), 0, 1)
	cv.List.Rect(draw.Rect{X: area.X + area.W - 6, Y: y, W: 3, H: length}, 1.5, cv.Theme.Dim.Fade(0.5))
}

// FindHighlighted finds the operations to highlight: those of the thing under the pointer, or else those of the
// selected thing. The selection does not count while Marked has things, which an open card or the book has framed. A
// view that shows operations must call this method before Highlighted, HasHighlighted or DrawHighlight.
//
// One operation of a client appears in many places: in a message, in log cells, in a value and in a session. When
// the user points at one of them, all get an outline, so that the user can follow the operation through the
// cluster.
func (cv *Canvas) FindHighlighted(v *cluster.View) {
	cv.highlighted = cv.appendOperations(cv.highlighted[:0], v, cv.Hover)
	if len(cv.highlighted) == 0 && !cv.HasMarked() {
		cv.highlighted = cv.appendOperations(cv.highlighted, v, cv.Selected)
	}
}

// appendOperations appends the operations that a thing shows to list.
func (cv *Canvas) appendOperations(list []facts.OpID, v *cluster.View, t thing.Thing) []facts.OpID {
	switch {
	case t.Kind == thing.Operation:
		return append(list, facts.OpID{Client: t.Client, Seq: t.Seq})
	case t.Kind == thing.Client && v.Client(t.Client) != nil:
		op, _ := facts.OperationOf(v.Client(t.Client))
		return append(list, op)
	case t.Kind == thing.Message && v.Message(t.Message) != nil:
		return cv.Entries.AppendCarried(list, v.Message(t.Message))
	case t.Kind == thing.Cell:
		if e := facts.EntryAt(v, t.Server, t.Index); e != nil {
			return append(list, cv.Entries.Decode(e).ID)
		}
	}
	return list
}

// Highlighted reports whether the user points at an operation.
func (cv *Canvas) Highlighted(op facts.OpID) bool {
	// Client 0 is no operation, as in a no-op entry. The entries of a log that a scenario gives at its start belong to
	// GivenClient, and are numbered by their index. Different entries can thus have the same OpID, so they are never
	// highlighted.
	return op.Client != 0 && op.Client != cluster.GivenClient && slices.Contains(cv.highlighted, op)
}

// HasHighlighted reports whether any operation is highlighted.
func (cv *Canvas) HasHighlighted() bool { return slices.ContainsFunc(cv.highlighted, cv.Highlighted) }

// DrawHighlight outlines r if it shows a highlighted operation. The outline has the colour of text,
// because the accent resembles the colour of a term.
func (cv *Canvas) DrawHighlight(op facts.OpID, r draw.Rect, radius float32) {
	if cv.Highlighted(op) {
		cv.List.Box(r.Inset(-1), radius+1, 0, cv.Theme.Text, 2)
	}
}

// DrawCauseRing draws a red ring with a badge around a round thing, if the thing is a cause of a violation.
func (cv *Canvas) DrawCauseRing(t thing.Thing, c draw.Point, r float32) {
	if cv.IsCause(t) {
		cv.List.Circle(c, r, 0, cv.Theme.Danger, 2.5)
		const upperRight = 0.16 // of a full turn, clockwise from the top
		cv.DrawCauseBadge(plane.Polar(c, r, upperRight), max(r*0.24, cv.Pt(8)))
	}
}

// DrawCauseBox draws a red frame with a badge around a rectangular thing, if the thing is a cause of a violation.
func (cv *Canvas) DrawCauseBox(t thing.Thing, r draw.Rect, radius float32) {
	if cv.IsCause(t) {
		cv.List.Box(r.Inset(-1.5), radius+1.5, 0, cv.Theme.Danger, 2.5)
		cv.DrawCauseBadge(draw.Point{X: r.X + 2, Y: r.Y + 2}, min(cv.Pt(8), r.H/2))
	}
}

// DrawCauseBadge draws a red diamond, the sign of a violation, with an exclamation mark.
func (cv *Canvas) DrawCauseBadge(p draw.Point, r float32) {
	th := cv.Theme
	cv.DrawUprightDiamond(p, r+2, th.Background)
	cv.DrawUprightDiamond(p, r, th.Danger)

	// The stroke and the dot of the exclamation mark.
	cv.List.Line(th.Background, r*0.24, draw.Point{X: p.X, Y: p.Y - r*0.52}, draw.Point{X: p.X, Y: p.Y + r*0.12})
	cv.List.Circle(draw.Point{X: p.X, Y: p.Y + r*0.4}, r*0.14, th.Background, 0, 0)
}

// AddThing adds the node of a thing to the tree. n.Value is the description that a screen reader speaks after the
// label, and AddThing extends it for a cause of a violation.
func (cv *Canvas) AddThing(t thing.Thing, n ui.Node) {
	if cv.IsCause(t) {
		n.Value = cv.Texts.Begin().Str(n.Value).Str(", a cause of the violation").End()
	}
	cv.things = append(cv.things, thingNode{id: n.ID, thing: t})
	cv.Tree.Add(n)
}

// AddClient adds a client to the tree, with its state in words.
func (cv *Canvas) AddClient(c *cluster.ClientView, r draw.Rect) {
	t := &cv.Texts
	me := thing.OfClient(c.ID)
	cv.AddThing(me, ui.Node{
		ID:    t.Begin().Str("client/").Num(uint64(c.ID)).End(),
		Label: t.Begin().Str("Client ").Client(c.ID).End(),
		Value: viewtext.ClientState(t, c),
		Role:  ui.RoleImage, Rect: r, Focusable: true, Selected: cv.Selected == me,
	})
}

// AddInstant adds a node to the tree as a button that links to an instant.
func (cv *Canvas) AddInstant(to Instant, n ui.Node) {
	cv.instants = append(cv.instants, instantNode{id: n.ID, to: to})
	n.Role = ui.RoleButton
	n.Focusable = true
	cv.Tree.Add(n)
}

// AddSymbol records a symbol that has just been drawn.
func (cv *Canvas) AddSymbol(s Symbol) {
	s.Above = len(cv.List.Cmds)
	cv.symbols = append(cv.symbols, s)
}

// DrawStar draws the star of a leader with the radius r, as a part of whole, which may be empty.
func (cv *Canvas) DrawStar(at draw.Point, r float32, color draw.Color, whole draw.Rect) {
	draw.Star(cv.List, at, r, color)
	cv.AddSymbol(Symbol{Kind: LeaderStar, Rect: plane.Square(at, r), Whole: whole})
}
