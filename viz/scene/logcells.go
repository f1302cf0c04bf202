package scene

import (
	"strconv"
	"strings"
	"unicode/utf8"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/text"
	"raftarium/viz/ui"
)

// logCell draws the entry that a server has at an index.
func (f *Frame) logCell(l *logLayout, s *cluster.ServerView, i raft.Index, y float32) {
	th, sc := f.theme(), f.scratch()
	e := s.Raft.Entry(i)
	whole, old := f.cellRect(l, i, y), overwritten(s, i)
	r := whole
	if old != nil && whole.W >= f.pt(30) {
		r = f.shareCell(l, old, whole)
	}
	color, ink := th.Term(e.Term), th.OnTerm
	radius := min(4, l.high*0.25)
	what := sc.cell(e)
	committed, durable := f.committed(s, i), i <= s.Durable
	switch {
	case committed && s.Up:
		f.List.Rect(r, radius, color)
	case committed:
		f.List.Box(r, radius, th.Panel.Mix(color, 0.28), th.Panel.Mix(color, 0.5), 1)
		ink = th.Text.Mix(th.Panel, 0.25)
	case s.Up && l.high < f.pt(17): // a strong outline would run into the text
		f.List.DashedBox(r, radius, th.Panel.Mix(color, 0.12), f.ink(color).Fade(0.7), 1, 4, 3)
		ink = th.Text
	case s.Up:
		f.List.DashedBox(inset(r, 0.75), radius, th.Panel.Mix(color, 0.07), f.ink(color), 1.5, 4, 3)
		ink = th.Text
	default:
		f.List.DashedBox(inset(r, 0.75), radius, 0, th.Panel.Mix(color, 0.5), 1.25, 4, 3)
		ink = th.Dim
	}
	if !durable {
		f.hatch(inset(r, 2), color.Mix(th.Text, 0.2), committed)
	}
	if l.high >= f.pt(textLeast) {
		term, size := f.termText(e.Term), f.cellSize(l)
		w, shade := f.termWidth(term, size), color.Fade(0.2)
		if committed && s.Up {
			shade = color.Mix(draw.RGB(0xffffff), 0.38)
		}
		if r.W-w >= f.pt(commandLeast) {
			f.List.Rect(draw.Rect{X: r.X + r.W - w, Y: r.Y, W: w, H: r.H}, radius, shade)
		}
		f.cellTexts(r, what, term, size, ink)
	}
	me := ThingCell(s.ID, i)
	f.causeBox(me, whole, radius)
	if f.Options.Selected == me || f.Options.Hover == me {
		f.List.Box(inset(whole, -1), radius+1, 0, th.Text, 2) // the accent colour resembles the colour of a term
	}
	said := sc.said(saidOf{server: s.ID, index: i, term: e.Term, committed: committed, durable: durable, text: what})
	if said.id == "" {
		t := &sc.kept
		said.id = t.begin().str("cell/").num(uint64(s.ID)).str("/").num(uint64(i)).end()
		said.label = t.begin().str("Entry ").num(uint64(i)).str(" of ").server(s.ID).end()
		if e.Kind == raft.EntryConfig {
			what = t.configWords(e.Data)
		}
		said.value = cellWords(t, what, e.Term, committed, durable)
	}
	value := said.value
	if old != nil {
		value = sc.texts.begin().str(value).str(", replaced ").str(sc.cell(old)).str(" of term ").num(uint64(old.Term)).end()
	}
	if r = whole.Intersect(l.grid.Cells); !r.Empty() {
		f.addThing(me, ui.Node{ID: said.id, Role: ui.RoleImage, Label: said.label, Value: value, Rect: r, Focusable: true, Selected: f.Options.Selected == me})
	}
}

// cellRect returns the cell of an index in the row at y.
func (f *Frame) cellRect(l *logLayout, i raft.Index, y float32) draw.Rect {
	return draw.Rect{X: l.x(i), Y: y, W: l.grid.Pitch - f.cellGap(), H: l.high}
}

// cellSize returns the font size in cells.
func (f *Frame) cellSize(l *logLayout) float32 {
	switch {
	case l.high < f.pt(12):
		return cellLeast - 1
	case l.high >= f.pt(19) && l.grid.Pitch >= f.pt(80):
		return sizeBody
	}
	return sizeLabel
}

func (f *Frame) termText(term raft.Term) string {
	if term < 100 { // strconv has these texts ready
		return strconv.Itoa(int(term))
	}
	return f.scratch().texts.begin().num(uint64(term)).end()
}

// termWidth returns the width of the part of a cell that shows the term.
func (f *Frame) termWidth(term string, size float32) float32 {
	return float32(int(f.pt(size*0.55*float32(len(term)) + max(2*size-17, 5))))
}

// commandLeast is the minimum width of the command in a cell.
const commandLeast = 22

// cellTexts writes the term at the right end of r, and the entry's text into the rest if it has room.
func (f *Frame) cellTexts(r draw.Rect, what, term string, size float32, ink draw.Color) {
	w := f.termWidth(term, size)
	if r.W-w < f.pt(commandLeast) {
		w = r.W
	}
	r.W -= w
	f.text(draw.Point{X: r.X + r.W + w/2, Y: r.Center().Y}, term, draw.SansBold, max(size-1, cellLeast-1), draw.Center, ink)
	if r.W == 0 {
		return
	}
	for room := r.W - cellPadding; f.width(what, draw.Sans, size) > room; size-- {
		if size <= cellLeast { // a small text is better than a shortened one
			what = f.fitCell(what, draw.Sans, size, room)
			break
		}
	}
	f.text(r.Center(), what, draw.Sans, size, draw.Center, ink)
}

// cellLeast is the smallest font size in a cell of normal height. cellPadding is the margin on both
// sides. textLeast is the minimum height of a cell with text.
const (
	cellLeast   = sizeSmall
	cellPadding = 4
	textLeast   = 9.5
)

// fitCell shortens the text of a cell to the width w. It cuts the start of an operation's value,
// because successive appended values differ at the end.
func (f *Frame) fitCell(s string, font draw.Font, size, w float32) string {
	if f.width(s, font, size) <= w {
		return s
	}
	if op := strings.IndexByte(s, '=') + 1; op > 0 {
		left := w - f.width(s[:op], font, size) - text.Advance(font, f.pt(size), '…')
		at := len(s)
		for at > op {
			_, n := utf8.DecodeLastRuneInString(s[:at])
			if f.width(s[at-n:], font, size) > left {
				break
			}
			at -= n
		}
		if len(s)-at >= 2 { // a shorter rest is useless
			return f.scratch().texts.begin().str(s[:op]).str(text.Ellipsis).str(s[at:]).end()
		}
	}
	return f.fitEnds(s, font, size, w)
}

// hatch marks an entry that is not on disk yet.
func (f *Frame) hatch(r draw.Rect, c draw.Color, onFill bool) {
	if onFill {
		c = f.theme().OnTerm
	}
	step := max(f.pt(8), 4)
	for x := r.X - r.H + step/2; x < r.X+r.W; x += step {
		a, b := draw.Point{X: x, Y: r.Y + r.H}, draw.Point{X: x + r.H, Y: r.Y}
		if a.X < r.X {
			a = draw.Point{X: r.X, Y: r.Y + r.H - (r.X - x)}
		}
		if over := b.X - (r.X + r.W); over > 0 {
			b = draw.Point{X: r.X + r.W, Y: r.Y + over}
		}
		f.List.Line(c.Fade(0.3), 1, a, b)
	}
}

func cellWords(t *texts, what string, term raft.Term, committed, durable bool) string {
	t.begin().str(what).str(", term ").num(uint64(term))
	if committed {
		t.str(", committed")
	} else {
		t.str(", not committed")
	}
	if !durable {
		t.str(", not on disk")
	}
	return t.end()
}
