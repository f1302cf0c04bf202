// Package canvas provides the text, shape and highlighting primitives that all views share.
//
// Views draw through a [Canvas], which has two outputs. List receives shapes and text, and Tree receives a node for
// each element that a screen reader or the keyboard can reach.
//
// Lengths are in points. An unscaled length must first go through [Style.Pt], which applies the user's text size. Font
// sizes are passed unscaled.
package canvas

import (
	"math"
	"slices"
	"unicode/utf8"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/translation"
	"raftarium/viz/scene/internal/thing"
	"raftarium/viz/scene/internal/viewtext"
	"raftarium/viz/text"
	"raftarium/viz/ui"
)

// The go:noinline methods have so many callers that inlining them would bloat the web build.

// Canvas is the surface that a view draws on. Its owner sets the fields from Style to Tree before each view, and the
// rest are buffers reused between frames. A Canvas must not be copied.
type Canvas struct {
	Style
	Marks
	Translations *translation.Table // for sentences; nil if they stay English

	Theme *ui.Theme
	List  *draw.List
	Tree  *ui.Tree

	Texts   viewtext.Builder // builds one string at a time, so call End before the next Begin
	Entries facts.Entries    // decodes log entries
	Lines   []string         // the most recently wrapped text; overwritten by the next wrap

	reservations
	hitMap
	highlighted []facts.OpID // see FindHighlighted
}

// Style describes the user's display.
type Style struct {
	// Type is the scale factor for text and the shapes that depend on it. 0 means 1.
	Type float32
	// Narrow selects the phone layout. Touch enlarges hit areas.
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

// Minimum hit area sizes, in points.
const (
	MouseHit = 24
	touchHit = 44
)

// MinHitSize returns the minimum width and height of a hit area, in points.
func (s *Style) MinHitSize() float32 {
	if s.Touch {
		return touchHit
	}
	return MouseHit
}

// StrokeColor adapts a term colour for thin lines. On a light background it darkens bright colours, so that a yellow
// ring stays visible. Filled shapes use the original colour.
func (cv *Canvas) StrokeColor(c draw.Color) draw.Color {
	const (
		lightBackground = 0.5  // minimum luma of a light background
		brightColor     = 0.48 // colours are darkened by how far they exceed this luma
		alpha           = 0xff // alpha mask for 0xRRGGBBAA
	)
	if luma(cv.Theme.Background) < lightBackground {
		return c
	}
	dark := cv.Theme.Text&^alpha | c&alpha // the text colour with c's opacity
	return c.Mix(dark, max(luma(c)-brightColor, 0)*0.75)
}

// luma returns the Rec. 709 brightness of c (0xRRGGBBAA), from 0 to 1.
func luma(c draw.Color) float32 {
	return (0.2126*float32(c>>24) + 0.7152*float32(c>>16&0xff) + 0.0722*float32(c>>8&0xff)) / 255
}

// Unscaled font sizes. No text is smaller than 12 unscaled points.
const (
	Body  = 13
	Small = 12
)

// Text draws one line at p. size is unscaled.
//
//go:noinline
func (cv *Canvas) Text(p draw.Point, s string, font draw.Font, size float32, align draw.Align, c draw.Color) {
	if s != "" {
		cv.List.Text(p, s, font, cv.Pt(size), align, c)
	}
}

// Width returns the width of s in points. size is unscaled.
//
//go:noinline
func (cv *Canvas) Width(s string, font draw.Font, size float32) float32 {
	return text.Width(font, cv.Pt(size), s)
}

// TextRect returns the bounds of a line of text that is vertically centred on p and aligned to it by align. The width w
// is in points, but size is unscaled.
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

// ShrunkSize reduces the font size until s fits in width w. It stops at Small, even if s still doesn't fit.
func (cv *Canvas) ShrunkSize(s string, font draw.Font, size, w float32) float32 {
	if width := cv.Width(s, font, size); width > w {
		return max(float32(int(size*w/width)), Small)
	}
	return size
}

// FirstFitting returns the first non-empty string in texts that fits in width w, or "".
func (cv *Canvas) FirstFitting(w float32, font draw.Font, size float32, texts ...string) string {
	for _, s := range texts {
		if s != "" && cv.Width(s, font, size) <= w {
			return s
		}
	}
	return ""
}

// DrawFirstFitting draws the first string that fits in r, centred and in the small font.
func (cv *Canvas) DrawFirstFitting(r draw.Rect, font draw.Font, ink draw.Color, texts ...string) {
	cv.Text(r.Center(), cv.FirstFitting(r.W-cv.Pt(2), font, Small, texts...), font, Small, draw.Center, ink)
}

// MeasureOnly is a colour that makes DrawWrapped measure text without drawing it.
const MeasureOnly draw.Color = 0

// DrawWrapped draws s word-wrapped at the top of r, truncated to maxLines lines, and returns its height. maxLines must
// be at least 1, and c may be MeasureOnly. It overwrites cv.Lines.
func (cv *Canvas) DrawWrapped(r draw.Rect, s string, font draw.Font, size float32, maxLines int, c draw.Color) float32 {
	const leading = 1.32 // line spacing, as a multiple of the font size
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

// DrawSentence is like DrawWrapped, but for prose, which is translated. A translation keeps the height of the English
// text, unless even the smallest type needs more.
func (cv *Canvas) DrawSentence(r draw.Rect, s string, font draw.Font, size float32, maxLines int, c draw.Color) float32 {
	if c != MeasureOnly {
		cv.Translations.Show(s)
	}
	shown := cv.Translations.Lookup(s)
	if shown == s {
		return cv.DrawWrapped(r, s, font, size, maxLines, c)
	}
	room := cv.DrawWrapped(r, s, font, size, maxLines, MeasureOnly)
	size = translation.Shrink(size, func(size float32) bool {
		return cv.DrawWrapped(r, shown, font, size, math.MaxInt, MeasureOnly) <= room
	})
	return max(room, cv.DrawWrapped(r, shown, font, size, maxLines, c))
}

// Fit truncates s to width w with an ellipsis, at a word boundary if possible. FitEnds, CutMiddle and ValueEnd elide
// other parts of a string. In all four, widths are in points and font sizes are unscaled.
func (cv *Canvas) Fit(s string, font draw.Font, size, w float32) string {
	size = cv.Pt(size)
	if text.Fit(font, size, s, w) == len(s) {
		return s
	}
	n := text.Fit(font, size, s, w-text.Advance(font, size, '…'))
	if n == 0 {
		return ""
	}
	return cv.Texts.Begin().Str(s[:text.WordEnd(s, n)]).Str(text.Ellipsis).End()
}

// FitEnds shortens s to width w by eliding its middle, because similar names usually differ at the end.
func (cv *Canvas) FitEnds(s string, font draw.Font, size, w float32) string {
	if cv.Width(s, font, size) <= w {
		return s
	}
	if short := cv.CutMiddle(s, font, size, w); short != "" {
		return short
	}
	return cv.Fit(s, font, size, w)
}

// CutMiddle replaces the middle of s, which must be wider than w, with an ellipsis. It returns "" if it can't fit both
// ends.
func (cv *Canvas) CutMiddle(s string, font draw.Font, size, w float32) string {
	const keptBytes = 4
	suffix := viewtext.LastBytes(s, keptBytes)
	available := w - cv.Width(suffix, font, size) - text.Advance(font, cv.Pt(size), '…')
	prefixLen := text.Fit(font, cv.Pt(size), s, available)
	// Give up if no prefix fits, or if the prefix and suffix meet and leave nothing to elide.
	if prefixLen == 0 || prefixLen+len(suffix) >= len(s) {
		return ""
	}
	return cv.Texts.Begin().Str(s[:prefixLen]).Str(text.Ellipsis).Str(suffix).End()
}

// ValueEnd returns the longest suffix of value that fits in width w in the small font. A truncated value starts with an
// ellipsis, at a word boundary if possible. It keeps the end because that's what an Append changes.
func (cv *Canvas) ValueEnd(value []byte, font draw.Font, w float32) string {
	size := cv.Pt(Small)
	ellipsis := text.Advance(font, size, '…')

	// Measure backwards from the end. The ellipsis only needs space if the whole value doesn't fit.
	var used float32
	kept := len(value) // start of the longest suffix that fits beside the ellipsis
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

// DrawCross draws the cross that marks a lost message or a cut link.
func (cv *Canvas) DrawCross(p draw.Point, r float32, c draw.Color) {
	draw.Cross(cv.List, p, r, max(r*0.42, 1.5), c)
}

// DrawTriangle draws a filled triangle centred on p and pointing along the unit vector d. length is measured along d,
// and width across the base.
func (cv *Canvas) DrawTriangle(p, d draw.Point, length, width float32, c draw.Color) {
	n := draw.Point{X: -d.Y * width / 2, Y: d.X * width / 2}
	back := draw.Point{X: p.X - d.X*length/2, Y: p.Y - d.Y*length/2}
	cv.List.Polygon(c,
		draw.Point{X: p.X + d.X*length/2, Y: p.Y + d.Y*length/2},
		draw.Point{X: back.X + n.X, Y: back.Y + n.Y},
		draw.Point{X: back.X - n.X, Y: back.Y - n.Y})
}

// DrawDiamond draws a filled diamond centred on p, with its length along the unit vector d.
func (cv *Canvas) DrawDiamond(p, d draw.Point, halfLength, halfWidth float32, c draw.Color) {
	n := draw.Point{X: -d.Y * halfWidth, Y: d.X * halfWidth}
	cv.List.Polygon(c,
		draw.Point{X: p.X + d.X*halfLength, Y: p.Y + d.Y*halfLength}, draw.Point{X: p.X + n.X, Y: p.Y + n.Y},
		draw.Point{X: p.X - d.X*halfLength, Y: p.Y - d.Y*halfLength}, draw.Point{X: p.X - n.X, Y: p.Y - n.Y})
}

// DrawUprightDiamond draws a filled square rotated by 45 degrees.
func (cv *Canvas) DrawUprightDiamond(p draw.Point, r float32, c draw.Color) {
	cv.DrawDiamond(p, draw.Point{X: 1}, r, r, c)
}

// DrawScrollThumb draws a scrollbar at the right edge of area, unless the content fits. height is the full content
// height, and top is the scroll offset.
func (cv *Canvas) DrawScrollThumb(area draw.Rect, top, height float32) {
	const margin, minLength = 4, 24
	if height <= area.H || area.H <= 0 {
		return
	}
	track := area.H - 2*margin
	length := max(track*area.H/height, minLength)
	y := area.Y + margin + (track-length)*draw.Clamp(top/(height-area.H), 0, 1)
	cv.List.Rect(draw.Rect{X: area.X + area.W - 6, Y: y, W: 3, H: length}, 1.5, cv.Theme.Dim.Fade(0.5))
}

// FindHighlighted selects the operations to highlight: those in the hovered thing or, failing that, the selected thing.
// The selection is ignored while anything is Marked. A view that shows operations must call this before Highlighted,
// HasHighlighted or DrawHighlight.
//
// A client operation appears in many places: messages, log cells, values and sessions. Pointing at one outlines them
// all, so the user can follow the operation through the cluster.
func (cv *Canvas) FindHighlighted(v *cluster.View) {
	cv.highlighted = cv.appendOperations(cv.highlighted[:0], v, cv.Hover)
	if len(cv.highlighted) == 0 && !cv.HasMarked() {
		cv.highlighted = cv.appendOperations(cv.highlighted, v, cv.Selected)
	}
}

// appendOperations appends the operations shown by t to list.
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

// Highlighted reports whether FindHighlighted selected op.
func (cv *Canvas) Highlighted(op facts.OpID) bool {
	// Client 0 means no operation, as in a no-op entry. A scenario's initial log entries belong to GivenClient and are
	// numbered by index, so different entries can share an OpID. They're never highlighted.
	return op.Client != 0 && op.Client != cluster.GivenClient && slices.Contains(cv.highlighted, op)
}

// HasHighlighted reports whether any operation is highlighted.
func (cv *Canvas) HasHighlighted() bool { return slices.ContainsFunc(cv.highlighted, cv.Highlighted) }

// DrawHighlight outlines r if op is highlighted. It uses the text colour, because the accent looks too much like a term
// colour.
func (cv *Canvas) DrawHighlight(op facts.OpID, r draw.Rect, radius float32) {
	if cv.Highlighted(op) {
		cv.List.Box(r.Inset(-1), radius+1, 0, cv.Theme.Text, 2)
	}
}

// DrawCauseRing draws a red ring and a badge around t if it helped cause a violation.
func (cv *Canvas) DrawCauseRing(t thing.Thing, c draw.Point, r float32) {
	if cv.IsCause(t) {
		cv.List.Circle(c, r, 0, cv.Theme.Danger, 2.5)
		const upperRight = 0.16 // in turns, clockwise from the top
		cv.DrawCauseBadge(draw.Polar(c, r, upperRight), max(r*0.24, cv.Pt(8)))
	}
}

// DrawCauseBox is like DrawCauseRing, but for rectangular things.
func (cv *Canvas) DrawCauseBox(t thing.Thing, r draw.Rect, radius float32) {
	if cv.IsCause(t) {
		cv.List.Box(r.Inset(-1.5), radius+1.5, 0, cv.Theme.Danger, 2.5)
		cv.DrawCauseBadge(draw.Point{X: r.X + 2, Y: r.Y + 2}, min(cv.Pt(8), r.H/2))
	}
}

// DrawDamageFrame marks r as damage, with a red frame and the violation badge on its top right corner. fill may be 0.
func (cv *Canvas) DrawDamageFrame(r draw.Rect, radius float32, fill draw.Color) {
	cv.List.Box(r, radius, fill, cv.Theme.Danger, 2)
	size := draw.Clamp(r.H/4, cv.Pt(5), cv.Pt(9))
	if cv.Narrow { // a phone has no margins for the badge to reach into
		r = r.Inset(size - cv.Pt(3))
	}
	cv.DrawCauseBadge(draw.Point{X: r.X + r.W, Y: r.Y}, size)
}

// DamageFill returns the background for red text inside a damage frame.
func (cv *Canvas) DamageFill() draw.Color { return cv.Theme.Panel.Mix(cv.Theme.Danger, 0.08) }

// DrawCauseBadge draws the violation badge, a red diamond with an exclamation mark.
func (cv *Canvas) DrawCauseBadge(p draw.Point, r float32) {
	th := cv.Theme
	cv.DrawUprightDiamond(p, r+2, th.Background)
	cv.DrawUprightDiamond(p, r, th.Danger)

	// The exclamation mark.
	cv.List.Line(th.Background, r*0.24, draw.Point{X: p.X, Y: p.Y - r*0.52}, draw.Point{X: p.X, Y: p.Y + r*0.12})
	cv.List.Circle(draw.Point{X: p.X, Y: p.Y + r*0.4}, r*0.14, th.Background, 0, 0)
}

// AddThing adds n to the tree as the node for t. If t helped cause a violation, it says so in n.Value, which screen
// readers speak after the label.
func (cv *Canvas) AddThing(t thing.Thing, n ui.Node) {
	if cv.IsCause(t) {
		n.Value = cv.Texts.Begin().Str(n.Value).Str(", a cause of the violation").End()
	}
	cv.things = append(cv.things, thingNode{id: n.ID, thing: t})
	cv.Tree.Add(n)
}

// AddClient adds a tree node that describes the client's state.
func (cv *Canvas) AddClient(c *cluster.ClientView, r draw.Rect) {
	t := &cv.Texts
	me := thing.OfClient(c.ID)
	state := viewtext.ClientState(t, c)
	if flaw := cv.Damage.OfClient(c); flaw != "" {
		state = t.Begin().Str(state).Str(", its result is ").Str(flaw).End()
	}
	if cv.Damage.ShowsLostWrite(c) {
		state = t.Begin().Str(state).Str(", but its write is lost").End()
	} else if cv.Damage.HasLostWrite(c) {
		state = t.Begin().Str(state).Str(", but an earlier write is lost").End()
	}
	cv.AddThing(me, ui.Node{
		ID:    t.Begin().Str("client/").Num(uint64(c.ID)).End(),
		Label: t.Begin().Str("Client ").Client(c.ID).End(),
		Value: state,
		Role:  ui.RoleImage, Rect: r, Focusable: true, Selected: cv.Selected == me,
	})
}

// AddLink adds n to the tree as a button that jumps to the given position in the run. to.Event is 0 if only the
// time is known.
func (cv *Canvas) AddLink(to check.Moment, n ui.Node) {
	cv.links = append(cv.links, linkNode{id: n.ID, to: to})
	n.Role = ui.RoleButton
	n.Focusable = true
	cv.Tree.Add(n)
}

// AddSymbol records a symbol that has just been drawn.
func (cv *Canvas) AddSymbol(s Symbol) {
	s.Above = len(cv.List.Cmds)
	cv.symbols = append(cv.symbols, s)
}

// DrawStar draws a leader's star with radius r. whole bounds the server that the star belongs to (see Symbol.Whole),
// and may be empty.
func (cv *Canvas) DrawStar(at draw.Point, r float32, color draw.Color, whole draw.Rect) {
	draw.Star(cv.List, at, r, color)
	cv.AddSymbol(Symbol{Kind: LeaderStar, Rect: draw.Square(at, r), Whole: whole})
}
