package logs

import (
	"cmp"
	"strconv"
	"unicode/utf8"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/canvas"
)

// This file places the label and the term in a cell. label.go chooses and shortens the label.

// styledText is a text with its font, and its font size at scale 1.
type styledText struct {
	text string
	font draw.Font
	size float32
}

func (lt *table) termNumber(term raft.Term) string {
	if term < 100 { // strconv has these texts ready
		return strconv.Itoa(int(term))
	}
	return lt.Texts.Begin().Num(uint64(term)).End()
}

func (lt *table) termWord(term raft.Term) string {
	return lt.Texts.Begin().Str("term ").Num(uint64(term)).End()
}

// cellTexts writes the label of an entry above its term. A low cell has the term on a tab, and only if startsRun
// says that the cell to the left has another term. A cell without room for the label has only the term.
func (lt *table) cellTexts(r draw.Rect, e *raft.Entry, label string, startsRun bool, ink draw.Color) {
	if lt.in.Hidden.Terms() {
		lt.labelAlone(r, label, ink)
		return
	}
	stacked := r.H >= lt.Pt(stackedHeight)
	room := lt.textRoom(r)
	term := lt.termNumber(e.Term)
	spelled := lt.spelled && label != ""
	if spelled {
		term = lt.termWord(e.Term)
	}

	// The half below an overwritten entry has one line: for the command, or else for the term.
	isLowerHalf := r.H < lt.height
	if isLowerHalf && e.Kind == raft.EntryNoOp {
		label = ""
	}
	shown := lt.fitLabel(e, lt.styleLabel(r, e, label, stacked), room)

	switch {
	case stacked && lt.Entries.Decode(e).ID.Client == cluster.GivenClient: // its term is all that it has
		lt.numberAlone(r, term, draw.SansBold, shown.size, ink)
	case shown.text == "" && spelled:
		lt.Text(r.Center(), term, draw.Sans, canvas.Small, draw.Center, ink)
	case shown.text == "", stacked && lt.Width(term, draw.Sans, canvas.Small) > room:
		lt.termAlone(r, e.Term, shown.size, ink)
	case stacked:
		lt.labelAboveTerm(r, shown, room, term, ink)
	case startsRun && !lt.stacked():
		lt.labelAfterTab(r, e, label, ink)
	default:
		lt.lowLabel(r.X+lt.Pt(labelMargin), r, shown, room, ink)
	}
}

// labelMargin keeps the label of a low cell clear of its dashes, at scale 1.
const labelMargin = 2.5

// termWordFits reports whether every visible cell has room for "term 3" in place of "3".
func (lt *table) termWordFits() bool {
	if !lt.stacked() || lt.dense {
		return false
	}
	var highest raft.Term
	for i := range lt.View.Servers {
		s := &lt.View.Servers[i]
		for index := lt.from; index <= lt.to; index++ {
			if e := cmp.Or(s.Raft.Entry(index), facts.Overwritten(s, index)); e != nil {
				highest = max(highest, e.Term)
			}
		}
	}
	return lt.Width(lt.termWord(highest), draw.Sans, canvas.Small) <= lt.textRoom(lt.span(lt.from, lt.from, 0))
}

// styleLabel gives a label the largest font size that suits its cell.
func (lt *table) styleLabel(r draw.Rect, e *raft.Entry, label string, stacked bool) styledText {
	const (
		largestStacked = 24
		largestLow     = 16
		maxLetters     = 2 // a label of this length may have the largest size
	)
	s := styledText{text: label, font: draw.SansBold}
	if stacked {
		s.size = plane.Clamp(plane.Whole(min(r.H*0.42, r.W*0.55)/lt.Pt(1)), canvas.Small, largestStacked)
	} else {
		s.size = plane.Clamp(plane.Whole(r.H/lt.Pt(1.4)), canvas.Small, largestLow)
	}
	if e.Kind == raft.EntryNoOp || e.Kind == raft.EntryConfig {
		s.font = draw.Sans
		s.size = min(s.size, canvas.Body)
	}
	if utf8.RuneCountInString(label) > maxLetters {
		s.size = min(s.size, lt.largestLabel(r))
	}
	return s
}

// largestLabel returns the largest font size of a command in a cell. Only a lesson has cells that are
// wide enough for more than the usual size.
func (lt *table) largestLabel(r draw.Rect) float32 {
	const wideCell, usual, large = 76, 15, 19
	if lt.in.Lesson && r.W >= lt.Pt(wideCell) {
		return large
	}
	return usual
}

// labelAlone writes the label of an entry whose term is hidden.
func (lt *table) labelAlone(r draw.Rect, label string, ink draw.Color) {
	room := r.W - lt.Pt(8)
	size := lt.Shrunk(label, draw.SansBold, min(max(r.H/lt.Pt(1.6), canvas.Small), lt.largestLabel(r)), room)
	lt.Text(r.Center(), lt.Fit(label, draw.SansBold, size, room), draw.SansBold, size, draw.Center, ink)
}

// termAlone writes the number of a term into a cell without a label, if it stays clear of its neighbours.
func (lt *table) termAlone(r draw.Rect, term raft.Term, size float32, ink draw.Color) {
	const largest = 20
	number := lt.termNumber(term)
	if lt.Width(number, draw.Sans, canvas.Small) <= r.W+lt.gap-1 {
		lt.numberAlone(r, number, draw.Sans, min(size, largest), ink)
	}
}

// numberAlone writes a number into the middle of a cell. If it reaches the sides, it interrupts the outline there.
func (lt *table) numberAlone(r draw.Rect, number string, font draw.Font, size float32, ink draw.Color) {
	size = lt.Shrunk(number, font, size, lt.textRoom(r))
	isFilled := ink == lt.Theme.OnTerm || ink == lt.Theme.OnAccent
	if lt.Width(number, font, size) > lt.textRoom(r) && !isFilled {
		patch := lt.TextRect(r.Center(), r.W+1, size, draw.Center)
		patch.H = min(patch.H, r.H-2*lt.stroke())
		patch.Y = r.Center().Y - patch.H/2
		lt.List.Rect(patch, 0, lt.Theme.Background)
	}
	lt.Text(r.Center(), number, font, size, draw.Center, ink)
}

// textRoom returns the width in which a text stays clear of the dashes of a cell.
func (lt *table) textRoom(r draw.Rect) float32 { return r.W - max(lt.Pt(5), 2*lt.stroke()+2) }

func (lt *table) labelAboveTerm(r draw.Rect, label styledText, room float32, term string, ink draw.Color) {
	x := r.Center().X
	size := lt.Shrunk(label.text, label.font, label.size, room-lt.Pt(2))
	lt.Text(draw.Point{X: x, Y: r.Y + (r.H-lt.Pt(13))*0.48}, label.text, label.font, size, draw.Center, ink)
	lt.Text(draw.Point{X: x, Y: r.Y + r.H - max(r.H*0.23, lt.Pt(9))}, term, draw.Sans, canvas.Small, draw.Center, ink)
}

// lowLabel writes a label into the room from x on in the low cell r.
func (lt *table) lowLabel(x float32, r draw.Rect, label styledText, room float32, ink draw.Color) {
	size := lt.Shrunk(label.text, label.font, label.size, room-lt.Pt(2))
	lt.Text(draw.Point{X: x + room/2, Y: r.Center().Y}, label.text, label.font, size, draw.Center, ink)
}

// labelAfterTab writes the term on a tab at the left of a low cell, and the label after it if that has room.
// A term after the label would make the letter C in term 1 look like the client C1.
func (lt *table) labelAfterTab(r draw.Rect, e *raft.Entry, label string, ink draw.Color) {
	const padding = 4
	number := lt.termNumber(e.Term)
	tab := r
	tab.W = min(lt.Width(number, draw.SansBold, canvas.Small)+lt.Pt(padding), r.W)
	room := r.W - tab.W - lt.Pt(labelMargin)
	shown := lt.fitLabel(e, lt.styleLabel(r, e, label, false), room)

	lt.termTab(tab, lt.Theme.Term(e.Term), number)
	lt.marks |= markTerm
	if shown.text != "" {
		lt.lowLabel(r.X+tab.W, r, shown, room, ink)
	}
}

// termTab draws the number of a term on a pale patch of its colour.
func (lt *table) termTab(r draw.Rect, color draw.Color, number string) {
	const white, paleness = 0xffffff, 0.6
	lt.List.Box(r.Inset(0.5), min(lt.radius(), r.W/3), color.Mix(draw.RGB(white), paleness), lt.Ink(color), 1)
	lt.Text(r.Center(), number, draw.SansBold, canvas.Small, draw.Center, lt.Theme.OnTerm)
}
