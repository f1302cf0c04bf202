package scene

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/text"
	"raftarium/viz/ui"
)

// cellLabel returns the command in a cell. An Append to the key in use has only its value. A given
// entry has no label, as in Figure 7.
func (lt *logTable) cellLabel(e *raft.Entry) string {
	d := lt.decoded(e)
	if d.op.client == cluster.GivenClient {
		return ""
	}
	if lt.writesKeyInUse(&d, kv.Append) {
		return d.text[d.value:]
	}
	return d.text
}

// writesKeyInUse reports whether an entry has an operation of a kind on the key that the table shows.
func (lt *logTable) writesKeyInUse(d *decodedEntry, kind kv.Kind) bool {
	return lt.Key != "" && d.command.Kind == kind && d.command.Key == lt.Key
}

// narrowLabel returns the label of a cell that has no room for cellLabel. A Put to the key in use
// loses its key too.
func (lt *logTable) narrowLabel(e *raft.Entry) cellText {
	switch d := lt.decoded(e); {
	case lt.writesKeyInUse(&d, kv.Append):
		return cellText{text: d.text[d.value:]}
	case lt.writesKeyInUse(&d, kv.Put):
		const sign = len("=")
		return cellText{d.text[d.value-sign:], sign}
	case d.command.Kind == kv.Append || d.command.Kind == kv.Put:
		return d.cellText
	default:
		return cellText{text: d.text}
	}
}

// cellBox draws the shape of one or more entries, and returns the colour for their text.
func (lt *logTable) cellBox(s *cluster.ServerView, i raft.Index, conflicts bool, r draw.Rect) (ink draw.Color) {
	th, radius := lt.theme, lt.radius()
	color, stroke := th.Term(s.Raft.Entry(i).Term), min(lt.pt(2), max(lt.high/16, 1))
	solid := s.Up && i <= s.Raft.Commit
	switch edge := r.Inset(min(stroke, r.W/2) / 2); {
	case solid:
		lt.List.Rect(r, radius, color)
		ink, lt.marks = th.OnTerm, lt.marks|markSolid
	case s.Up:
		lt.List.DashedBox(edge, radius, th.Panel.Mix(color, 0.1), lt.ink(color), stroke, lt.pt(4), lt.pt(3))
		ink, lt.marks = th.Text, lt.marks|markDashed
	default:
		lt.List.DashedBox(edge, radius, 0, th.Background.Mix(lt.ink(color), 0.6), stroke, lt.pt(4), lt.pt(3))
		ink, lt.marks = th.Dim, lt.marks|markDashed
	}
	if i > s.Durable {
		lt.marks |= markHatched
		if solid {
			lt.hatch(r.Inset(stroke), th.OnTerm)
		} else {
			lt.hatch(r.Inset(stroke), color.Mix(th.Text, 0.3))
		}
	}
	if conflicts {
		lt.List.Box(r.Inset(-stroke/3), radius+1, 0, th.Warning, stroke)
		lt.marks |= markConflict
	}
	return ink
}

// logCell draws the entry that a server has at an index.
func (lt *logTable) logCell(s *cluster.ServerView, i raft.Index, conflicts bool, y float32) {
	th, t, e := lt.theme, &lt.texts, s.Raft.Entry(i)
	whole, old, repeat := lt.span(i, i, y), overwritten(s, i), repeatAt(lt.View, s, i)
	r, label, ink := whole, lt.cellLabel(e), th.Text
	switch {
	case old == nil:
	case i == lt.wide:
		r = lt.replacement(old, whole)
	case overwriteIsRecent(s) || i == lt.Options.Subject.Index:
		r = lt.shareCell(old, e, whole)
	}
	switch {
	case repeat == nil:
		ink = lt.cellBox(s, i, conflicts, r)
	case repeat.Skipped:
		lt.List.Box(r.Inset(lt.pt(1)), lt.radius(), th.Panel, lt.ink(th.Term(e.Term)), lt.pt(2))
		lt.marks |= markSkipped
	default:
		lt.List.Rect(r, lt.radius(), th.Danger)
		ink, lt.marks = th.OnAccent, lt.marks|markDoubled
	}
	if repeat != nil && r.H >= lt.pt(stackedHigh) { // it points to the first entry
		if long := t.begin().str(label).str(" ←").num(uint64(repeat.First)).end(); lt.width(long, draw.SansBold, sizeNote) < r.W-lt.pt(8) {
			label = long
		}
	}
	lt.cellTexts(r, e, label, ink)

	me, entry := ThingCell(s.ID, i), lt.decoded(e)
	lt.causeBox(me, whole, lt.radius())
	if lt.picked(me) || lt.highlighted(entry.op) {
		lt.List.Box(whole.Inset(-1), lt.radius()+1, 0, th.Text, lt.pt(2)) // the accent colour resembles the colour of a term
	}
	if e.Kind == raft.EntryConfig {
		entry.text = t.configWords(e.Data)
	}
	t.begin().str(entry.text)
	if !lt.Options.hidesTerms() {
		t.str(", term ").num(uint64(e.Term))
	}
	switch {
	case s.Up && i <= s.Raft.Commit:
		t.str(", committed")
	case lt.Options.Asking:
		t.str(", beyond its commit index")
	case isCommitted(lt.View, s, i):
		t.str(", committed, but beyond its commit index")
	default:
		t.str(", not committed")
	}
	if conflicts {
		t.str(", ").str(lt.fate(s))
	}
	if i > s.Durable {
		t.str(", not on disk")
	}
	if old != nil {
		t.str(", replaced ").str(lt.cell(old))
		if !lt.Options.hidesTerms() {
			t.str(" of term ").num(uint64(old.Term))
		}
	}
	if repeat != nil {
		t.str(", ").repeat(repeat)
	}
	lt.addThing(me, ui.Node{
		Value: t.end(), ID: t.begin().str("cell/").num(uint64(s.ID)).str("/").num(uint64(i)).end(),
		Label: t.begin().str("Entry ").num(uint64(i)).str(" of ").server(s.ID).end(),
		Role:  ui.RoleImage, Rect: whole, Focusable: true, Selected: lt.Options.Selected == me,
	})
}

// runs draws a range of entries as one block for each run with the same term and state.
func (lt *logTable) runs(s *cluster.ServerView, from, to, conflict raft.Index, y float32) {
	for i := from; i <= to; i++ {
		term := s.Raft.Entry(i).Term
		if i < to && s.Raft.Entry(i+1).Term == term && i != s.Raft.Commit && i != s.Durable && i+1 != conflict {
			continue
		}
		r := lt.span(from, i, y)
		ink := lt.cellBox(s, i, conflict > 0 && i >= conflict, r)
		if !lt.Options.hidesTerms() {
			lt.firstFit(r.Inset(lt.pt(1)), draw.Sans, ink, lt.texts.begin().str("term ").num(uint64(term)).end(), lt.termText(term))
		}
		from = i + 1
	}
}

// cellTexts writes the label of an entry above its term, or beside it in a low cell. A cell without
// room for both has only the term.
func (lt *logTable) cellTexts(r draw.Rect, e *raft.Entry, label string, ink draw.Color) {
	if lt.Options.hidesTerms() {
		lt.labelAlone(r, label, ink)
		return
	}
	term, room, c := lt.termText(e.Term), r.W-lt.pt(5), r.Center()
	size := min(max(float32(int(min(r.H*0.42, r.W*0.55)/lt.pt(1))), sizeNote), 24)
	stacked, word := r.H >= lt.pt(stackedHigh), lt.texts.begin().str("term ").str(term).end()
	if w := lt.width(word, draw.Sans, sizeNote); label != "" && (stacked && w <= room || max(lt.label, lt.pt(36))+w+lt.pt(12) <= room) {
		term = word
	}
	termW := lt.width(term, draw.Sans, sizeNote)
	if !stacked {
		size, room = min(max(float32(int(r.H/lt.pt(1.4))), sizeNote), 16), room-termW-lt.pt(2)
	}
	font := draw.SansBold
	if e.Kind == raft.EntryNoOp || e.Kind == raft.EntryConfig {
		font, size = draw.Sans, min(size, sizeBody)
	}
	if utf8.RuneCountInString(label) > 2 {
		size = min(size, lt.largestLabel(r))
	}
	switch {
	case room < lt.pt(10) || loaded(lt.View) && room < lt.pt(40): // few labels would fit
		label = ""
	case label == "" || lt.width(label, font, sizeNote) <= room:
	case e.Kind == raft.EntryNoOp:
		label, font, lt.marks = "·", draw.SansBold, lt.marks|markNoOp
	case e.Kind == raft.EntryConfig && room >= lt.width("config", font, sizeNote):
		label = "config"
	default:
		font, size = draw.Sans, sizeNote
		narrow := lt.narrowLabel(e)
		if start := lt.startOfPut(e, narrow, room); start != "" {
			label = start
			break
		}
		// A few letters from the end of a label would tell nothing.
		short := lt.fitCell(narrow, font, sizeNote, room)
		if short != narrow.text && room < lt.pt(34) {
			short = ""
		}
		if short == "" {
			short = lt.firstLetter(e, room)
		}
		label = short
	}
	if stacked && lt.decoded(e).op.client == cluster.GivenClient { // its term is all that it has
		lt.text(c, term, draw.SansBold, lt.shrunk(term, draw.SansBold, size, r.W-lt.pt(4)), draw.Center, ink)
		return
	}
	if label == "" && stacked && term == word { // the label has no room, and a bare number would read as a value
		lt.text(c, term, draw.Sans, sizeNote, draw.Center, ink)
		return
	} else if label == "" {
		if term = lt.termText(e.Term); lt.width(term, draw.Sans, sizeNote) <= r.W+lt.gap-1 {
			lt.text(c, term, draw.Sans, lt.shrunk(term, draw.Sans, min(size, 20), r.W-lt.pt(4)), draw.Center, ink)
		}
		return
	}
	size = lt.shrunk(label, font, size, room-lt.pt(2))
	if stacked {
		lt.text(draw.Point{X: c.X, Y: r.Y + (r.H-lt.pt(13))*0.48}, label, font, size, draw.Center, ink)
		lt.text(draw.Point{X: c.X, Y: r.Y + r.H - max(r.H*0.23, lt.pt(9))}, term, draw.Sans, sizeNote, draw.Center, ink)
		return
	}
	lt.text(draw.Point{X: r.X + lt.pt(2) + room/2, Y: c.Y}, label, font, size, draw.Center, ink)
	if x := r.X + r.W - termW - lt.pt(4.5); term != word && utf8.RuneCountInString(label) > 1 { // a bare number would read as a part of the label
		lt.List.Line(ink.Fade(0.45), 1, draw.Point{X: x, Y: r.Y + lt.pt(3)}, draw.Point{X: x, Y: r.Y + r.H - lt.pt(3)})
	}
	lt.text(draw.Point{X: r.X + r.W - lt.pt(3), Y: c.Y}, term, draw.Sans, sizeNote, draw.Right, ink)
}

// largestLabel returns the largest font size of a command in a cell. Only a lesson has cells that are
// wide enough for more than the usual size.
func (lt *logTable) largestLabel(r draw.Rect) float32 {
	if lt.Options.Lesson && r.W >= lt.pt(76) {
		return 19
	}
	return 15
}

// firstLetter returns the first letter of the value that an entry writes, with an ellipsis if the value
// goes on and both fit a width. It returns "" for another entry, and under load, whose values begin alike.
func (lt *logTable) firstLetter(e *raft.Entry, w float32) string {
	op := lt.decoded(e).command
	value := strings.TrimSpace(headBytes(op.Value))
	if op.Kind == kv.Get || value == "" || loaded(lt.View) {
		return ""
	}
	_, n := utf8.DecodeRuneInString(value)
	letter := value[:n]
	if longer := lt.texts.begin().str(letter).str(text.Ellipsis).end(); n < len(value) && lt.width(longer, draw.Sans, sizeNote) <= w {
		return longer
	}
	if lt.width(letter, draw.Sans, sizeNote) > w {
		return ""
	}
	return letter
}

// startOfPut shortens the label of a Put at its end. It returns "" for another entry, if too little of
// the value remains, and under load, whose values differ at the end.
func (lt *logTable) startOfPut(e *raft.Entry, label cellText, w float32) string {
	op := lt.decoded(e).command
	if op.Kind != kv.Put || loaded(lt.View) {
		return ""
	}
	value := headBytes(op.Value)
	start := lt.fit(lt.texts.begin().str(label.text[:label.value]).str(value).end(), draw.Sans, sizeNote, w)
	if len(start) < label.value+2+len(text.Ellipsis) {
		return ""
	}
	return start
}

func (cv *canvas) termText(term raft.Term) string {
	if term < 100 { // strconv has these texts ready
		return strconv.Itoa(int(term))
	}
	return cv.texts.begin().num(uint64(term)).end()
}

// fitCell shortens the text of a cell to the width w. It cuts the start of an operation's value,
// because successive appended values differ at the end. It returns "" if the end does not fit.
func (cv *canvas) fitCell(label cellText, font draw.Font, size, w float32) string {
	s := label.text
	if cv.width(s, font, size) <= w {
		return s
	}
	if op := label.value; op > 0 {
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
	return cv.cutMiddle(s, font, size, w)
}

// hatch marks an entry that is not on disk yet.
func (cv *canvas) hatch(r draw.Rect, c draw.Color) {
	step := cv.pt(8)
	for d := step / 2; d < r.W+r.H; d += step { // d is the distance from the top left corner, along the edges
		cv.List.Line(c.Fade(0.4), cv.pt(1), draw.Point{X: r.X + max(d-r.H, 0), Y: r.Y + min(d, r.H)}, draw.Point{X: r.X + min(d, r.W), Y: r.Y + max(d-r.W, 0)})
	}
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

// overwritten returns the entry that a server had at an index and no longer has, or nil.
func overwritten(s *cluster.ServerView, i raft.Index) *raft.Entry {
	k, ok := slices.BinarySearchFunc(s.Overwritten, i, func(e raft.Entry, i raft.Index) int { return cmp.Compare(e.Index, i) })
	if !ok || i < s.Raft.FirstIndex() {
		return nil
	}
	if now := s.Raft.Entry(i); now != nil && now.Term == s.Overwritten[k].Term {
		return nil // a later leader restored it
	}
	return &s.Overwritten[k]
}

// overwriteIsRecent reports whether a row still shows its overwritten entries. They disappear when
// the log has grown well beyond them.
func overwriteIsRecent(s *cluster.ServerView) bool {
	const entries = 8
	return len(s.Overwritten) > 0 && s.Raft.Last() < s.Overwritten[len(s.Overwritten)-1].Index+entries
}

// rowEnd returns the last index at which a server has an entry or an overwritten entry.
func rowEnd(s *cluster.ServerView) raft.Index {
	if n := len(s.Overwritten); n > 0 {
		return max(s.Raft.Last(), s.Overwritten[n-1].Index)
	}
	return s.Raft.Last()
}

// shareCell draws an overwritten entry in a part of its successor's cell r, if both have room. In the
// subject's column, or beside a no-op, the successor needs room only for its term. It returns the rest of
// the cell.
func (lt *logTable) shareCell(old, successor *raft.Entry, r draw.Rect) draw.Rect {
	part, least := r, lt.pt(30)
	if old.Index == lt.Options.Subject.Index || successor.Kind == raft.EntryNoOp {
		least = lt.pt(24)
	}
	switch {
	case r.H >= lt.pt(twoLinesHigh):
		part.H = max(lt.pt(14), r.H*0.33)
		r.Y, r.H = r.Y+part.H+lt.pt(1), r.H-part.H-lt.pt(1)
	case r.W >= least:
		gap := lt.pt(2)
		part.W = min(lt.struckWidth(old), max(r.W/2, lt.pt(16))) - gap
		r.W -= part.W + gap
		part.X += r.W + gap
	default:
		return r
	}
	lt.struckPart(old, part)
	return r
}

// struckWidth returns the width that an overwritten entry takes beside its successor.
func (lt *logTable) struckWidth(e *raft.Entry) float32 {
	return min(max(lt.width(lt.narrowLabel(e).text, draw.SansBold, sizeNote), lt.pt(8)), lt.pt(40)) + lt.pt(8)
}

// struck draws an overwritten entry that has no successor: faint and struck through.
func (lt *logTable) struck(e *raft.Entry, r draw.Rect) {
	ink := lt.struckInk(e)
	lt.cellTexts(r, e, lt.cellLabel(e), ink)
	lt.strike(e, r, ink)
}

// struckPart draws an overwritten entry in a part of a cell, which has room for one text.
func (lt *logTable) struckPart(e *raft.Entry, r draw.Rect) {
	ink := lt.struckInk(e)
	lt.commandOrTerm(e, r, ink)
	lt.strike(e, r, ink)
}

// commandOrTerm writes the command of an entry. The term takes its place only if there is none, or if it
// does not fit.
func (lt *logTable) commandOrTerm(e *raft.Entry, r draw.Rect, ink draw.Color) {
	term := lt.termText(e.Term)
	if lt.Options.hidesTerms() {
		term = ""
	}
	if label := lt.cellLabel(e); label == "" {
		lt.firstFit(r, draw.SansBold, ink, term)
	} else {
		lt.firstFit(r, draw.SansBold, ink, label, lt.narrowLabel(e).text, term)
	}
}

func (lt *logTable) struckInk(e *raft.Entry) draw.Color {
	return lt.theme.Readable(lt.ink(lt.theme.Term(e.Term)).Mix(lt.theme.Dim, 0.4), lt.theme.Background)
}

// strike draws the outline of an overwritten entry, and the line through it.
func (lt *logTable) strike(e *raft.Entry, r draw.Rect, ink draw.Color) {
	middle, rise := r.Center().Y, min(r.H, r.W)*0.25
	lt.List.Box(r.Inset(0.5), min(lt.radius(), r.H/4), 0, lt.ink(lt.theme.Term(e.Term)).Fade(0.45), 1)
	lt.List.Line(ink.Fade(0.8), lt.pt(1), draw.Point{X: r.X + 2, Y: middle + rise}, draw.Point{X: r.X + r.W - 2, Y: middle - rise})
	lt.marks |= markStruck
}
