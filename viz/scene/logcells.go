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
func (lt *logTable) logCell(l *logLayout, s *cluster.ServerView, i raft.Index, y float32) {
	th := lt.theme
	e := s.Raft.Entry(i)
	whole, old := lt.cellRect(l, i, y), overwritten(s, i)
	r := whole
	if old != nil && whole.W >= lt.pt(30) {
		r = lt.shareCell(l, old, whole)
	}
	color, ink := th.Term(e.Term), th.OnTerm
	radius := min(4, l.high*0.25)
	entry, repeat := lt.decoded(e), repeatAt(lt.View, s, i)
	what, label := entry.text, entry.text
	committed, durable := isCommitted(lt.View, s, i), i <= s.Durable
	switch {
	case repeat != nil:
		label, ink = lt.repeatCell(repeat, what, r, radius)
	case committed && s.Up:
		lt.List.Rect(r, radius, color)
	case committed:
		lt.List.Box(r, radius, th.Panel.Mix(color, 0.28), th.Panel.Mix(color, 0.5), 1)
		ink = th.Text.Mix(th.Panel, 0.25)
	case s.Up && l.high < lt.pt(17): // a strong outline would run into the text
		lt.List.DashedBox(r, radius, th.Panel.Mix(color, 0.12), lt.ink(color).Fade(0.7), 1, 4, 3)
		ink = th.Text
	case s.Up:
		lt.List.DashedBox(r.Inset(0.75), radius, th.Panel.Mix(color, 0.07), lt.ink(color), 1.5, 4, 3)
		ink = th.Text
	default:
		lt.List.DashedBox(r.Inset(0.75), radius, 0, th.Panel.Mix(color, 0.5), 1.25, 4, 3)
		ink = th.Dim
	}
	if !durable {
		lt.hatch(r.Inset(2), color.Mix(th.Text, 0.2), committed)
	}
	if l.high >= lt.pt(textLeast) {
		term, size := lt.termText(e.Term), lt.cellSize(l)
		w, shade := lt.termWidth(term, size), color.Fade(0.2)
		if committed && s.Up && repeat == nil {
			shade = color.Mix(draw.RGB(0xffffff), 0.38)
		}
		if r.W-w >= lt.pt(commandLeast) {
			lt.List.Rect(draw.Rect{X: r.X + r.W - w, Y: r.Y, W: w, H: r.H}, radius, shade)
		}
		lt.cellTexts(r, label, term, size, ink)
	}
	me := ThingCell(s.ID, i)
	lt.causeBox(me, whole, radius)
	if lt.picked(me) || lt.highlighted(entry.op) {
		lt.List.Box(whole.Inset(-1), radius+1, 0, th.Text, 2) // the accent colour resembles the colour of a term
	}
	said := lt.said(saidOf{server: s.ID, index: i, term: e.Term, committed: committed, durable: durable, text: what})
	if said.id == "" {
		t := &lt.kept
		said.id = t.begin().str("cell/").num(uint64(s.ID)).str("/").num(uint64(i)).end()
		said.label = t.begin().str("Entry ").num(uint64(i)).str(" of ").server(s.ID).end()
		if e.Kind == raft.EntryConfig {
			what = t.configWords(e.Data)
		}
		said.value = cellWords(t, what, e.Term, committed, durable)
	}
	value := said.value
	if old != nil {
		value = lt.texts.begin().str(value).str(", replaced ").str(lt.cell(old)).str(" of term ").num(uint64(old.Term)).end()
	}
	if repeat != nil {
		value = lt.texts.begin().str(value).str(", ").repeat(repeat).end()
	}
	if r = whole.Intersect(l.grid.Cells); !r.Empty() {
		lt.addThing(me, ui.Node{ID: said.id, Role: ui.RoleImage, Label: said.label, Value: value, Rect: r, Focusable: true, Selected: lt.Options.Selected == me})
	}
}

// cellRect returns the cell of an index in the row at y.
func (lt *logTable) cellRect(l *logLayout, i raft.Index, y float32) draw.Rect {
	return draw.Rect{X: l.x(i), Y: y, W: l.grid.Pitch - lt.cellGap(), H: l.high}
}

// cellSize returns the font size in cells.
func (lt *logTable) cellSize(l *logLayout) float32 {
	switch {
	case l.high < lt.pt(12):
		return cellLeast - 1
	case l.high >= lt.pt(19) && l.grid.Pitch >= lt.pt(80):
		return sizeBody
	}
	return sizeLabel
}

func (cv *canvas) termText(term raft.Term) string {
	if term < 100 { // strconv has these texts ready
		return strconv.Itoa(int(term))
	}
	return cv.texts.begin().num(uint64(term)).end()
}

// termWidth returns the width of the part of a cell that shows the term.
func (lt *logTable) termWidth(term string, size float32) float32 {
	return float32(int(lt.pt(size*0.55*float32(len(term)) + max(2*size-17, 5))))
}

// commandLeast is the minimum width of the command in a cell.
const commandLeast = 22

// cellTexts writes the term at the right end of r, and the entry's text into the rest if it has room.
func (lt *logTable) cellTexts(r draw.Rect, what, term string, size float32, ink draw.Color) {
	w := lt.termWidth(term, size)
	if r.W-w < lt.pt(commandLeast) {
		w = r.W
	}
	r.W -= w
	lt.text(draw.Point{X: r.X + r.W + w/2, Y: r.Center().Y}, term, draw.SansBold, max(size-1, cellLeast-1), draw.Center, ink)
	if r.W == 0 {
		return
	}
	for room := r.W - cellPadding; lt.width(what, draw.Sans, size) > room; size-- {
		if size <= cellLeast { // a small text is better than a shortened one
			what = lt.fitCell(what, draw.Sans, size, room)
			break
		}
	}
	lt.text(r.Center(), what, draw.Sans, size, draw.Center, ink)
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
func (cv *canvas) fitCell(s string, font draw.Font, size, w float32) string {
	if cv.width(s, font, size) <= w {
		return s
	}
	if op := strings.IndexByte(s, '=') + 1; op > 0 {
		left := w - cv.width(s[:op], font, size) - text.Advance(font, cv.pt(size), '…')
		at := len(s)
		for at > op {
			_, n := utf8.DecodeLastRuneInString(s[:at])
			if cv.width(s[at-n:], font, size) > left {
				break
			}
			at -= n
		}
		if len(s)-at >= 2 { // a shorter rest is useless
			return cv.texts.begin().str(s[:op]).str(text.Ellipsis).str(s[at:]).end()
		}
	}
	return cv.fitEnds(s, font, size, w)
}

// hatch marks an entry that is not on disk yet.
func (cv *canvas) hatch(r draw.Rect, c draw.Color, onFill bool) {
	if onFill {
		c = cv.theme.OnTerm
	}
	step := max(cv.pt(8), 4)
	for x := r.X - r.H + step/2; x < r.X+r.W; x += step {
		a, b := draw.Point{X: x, Y: r.Y + r.H}, draw.Point{X: x + r.H, Y: r.Y}
		if a.X < r.X {
			a = draw.Point{X: r.X, Y: r.Y + r.H - (r.X - x)}
		}
		if over := b.X - (r.X + r.W); over > 0 {
			b = draw.Point{X: r.X + r.W, Y: r.Y + over}
		}
		cv.List.Line(c.Fade(0.3), 1, a, b)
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

// isCommitted reports whether the cluster has committed the entry that a server has at an index. The
// server's own commit index is not enough: it rises later, and a crash resets it.
func isCommitted(v *cluster.View, s *cluster.ServerView, i raft.Index) bool {
	if i <= s.Raft.Commit {
		return true
	}
	mine := s.Raft.Entry(i)
	return mine != nil && v.Ledger != nil && v.Ledger.CommittedTerm(i) == mine.Term
}
