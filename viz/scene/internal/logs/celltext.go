package logs

import (
	"strconv"
	"unicode/utf8"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/canvas"
)

// A cell has up to two texts: the label, which is the entry's command, and the term. A tall cell has the label
// above the term. A low cell has only one line, so only the first cell of each term shows the term, on a small tab
// at its left. A cell without room for its label shows the term alone.
//
// This file places those texts. label.go chooses and shortens the label.
//
// Font sizes are at scale 1, and the canvas applies the user's text size. Rectangles are already scaled. So a constant
// length passes through Pt, and a length that becomes a font size is divided by Pt. ink is the colour of the text.

// styledText is a text with its font, and its font size at scale 1.
type styledText struct {
	text string
	font draw.Font
	size float32
}

// termNumber returns a term as "3".
func (lt *table) termNumber(term raft.Term) string {
	if term < 100 { // strconv has these texts ready
		return strconv.Itoa(int(term))
	}
	return lt.Texts.Begin().Num(uint64(term)).End()
}

// termWord returns a term as "term 3".
func (lt *table) termWord(term raft.Term) string {
	return lt.Texts.Begin().Str("term ").Num(uint64(term)).End()
}

// drawCellTexts writes the label and the term of an entry into its cell r. firstOfTerm means
// that the entry is the first visible one of its term.
func (lt *table) drawCellTexts(r draw.Rect, e *raft.Entry, label string, firstOfTerm bool, ink draw.Color) {
	if lt.in.Hidden.Terms() {
		lt.drawLabelAlone(r, label, ink)
		return
	}

	tall := lt.hasTallCells()
	room := lt.textRoom(r)
	term := lt.termNumber(e.Term)
	spellsTerm := lt.spellsTerm && label != "" // lt.spellsTerm is the result of termWordFits
	if spellsTerm {
		term = lt.termWord(e.Term)
	}

	// shown.text is "" if the entry has no label, or if no form of the label fits.
	size := lt.lowLabelSize(r)
	if tall {
		size = lt.tallLabelSize(r)
	}
	shown := lt.fitLabel(e, lt.styleLabel(r, e, label, size), room)

	switch {
	case tall && lt.Entries.Decode(e).ID.Client == cluster.GivenClient:
		// The entry is part of the scenario's initial logs, and has no label, as in Figure 7.
		lt.drawNumberAlone(r, term, draw.SansBold, shown.size, ink)
	case shown.text == "" && spellsTerm:
		lt.Text(r.Center(), term, draw.Sans, canvas.Small, draw.Center, ink)
	case shown.text == "":
		lt.drawTermAlone(r, e.Term, shown.size, ink)
	case tall && lt.Width(term, draw.Sans, canvas.Small) > room: // the label fits, but the term below it would not
		lt.drawTermAlone(r, e.Term, shown.size, ink)
	case tall:
		lt.drawLabelAboveTerm(r, shown, room, term, ink)
	case firstOfTerm:
		lt.drawLabelAfterTab(r, e, label, ink)
	default:
		lt.drawLowLabel(r.X+(r.W-room)/2, r, shown, room, ink)
	}
}

// labelMargin keeps the label of a low cell clear of its dashes, at scale 1.
const labelMargin = 2.5

// termWordFits reports whether every visible cell has room for "term 3" in place of "3".
func (lt *table) termWordFits() bool {
	if !lt.hasTallCells() || lt.mergesCells { // only a tall cell of its own has a line for the term
		return false
	}

	var highest raft.Term
	for i := range lt.View.Servers {
		s := &lt.View.Servers[i]
		for index := lt.firstShown; index <= lt.lastShown; index++ {
			for _, e := range [...]*raft.Entry{s.Raft.Entry(index), lt.overwrites.at(s.ID, index)} {
				if e != nil {
					highest = max(highest, e.Term)
				}
			}
		}
	}
	return lt.Width(lt.termWord(highest), draw.Sans, canvas.Small) <= lt.textRoom(draw.Rect{W: lt.Pitch - lt.cellGap})
}

// tallLabelSize returns the largest font size of a label that stands above its term in r.
func (lt *table) tallLabelSize(r draw.Rect) float32 {
	const largest, heightShare, widthShare = 24, 0.42, 0.55
	return plane.Clamp(plane.Truncate(min(r.H*heightShare, r.W*widthShare)/lt.Pt(1)), canvas.Small, largest)
}

// lowLabelSize returns the largest font size of a label that is the only line in r.
func (lt *table) lowLabelSize(r draw.Rect) float32 {
	const largest, leading = 16, 1.4
	return plane.Clamp(plane.Truncate(r.H/lt.Pt(leading)), canvas.Small, largest)
}

// styleLabel gives the label in the cell r its font, and a font size of at most size. Only a command of one or two
// letters may be very large. The label of a no-op or of a configuration is not bold.
func (lt *table) styleLabel(r draw.Rect, e *raft.Entry, label string, size float32) styledText {
	const maxLetters = 2
	s := styledText{text: label, font: draw.SansBold, size: size}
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

// drawLabelAlone writes the label of an entry whose term is hidden.
func (lt *table) drawLabelAlone(r draw.Rect, label string, ink draw.Color) {
	room := r.W - lt.Pt(8)
	size := lt.ShrunkSize(label, draw.SansBold, min(max(r.H/lt.Pt(1.6), canvas.Small), lt.largestLabel(r)), room)
	lt.Text(r.Center(), lt.Fit(label, draw.SansBold, size, room), draw.SansBold, size, draw.Center, ink)
}

// drawTermAlone writes the number of a term into a cell without a label, if it stays clear of its neighbours.
func (lt *table) drawTermAlone(r draw.Rect, term raft.Term, size float32, ink draw.Color) {
	const largest = 20
	number := lt.termNumber(term)
	// The number may reach into the gaps beside its cell, as long as one point stays free between two numbers.
	if lt.Width(number, draw.Sans, canvas.Small) <= r.W+lt.cellGap-1 {
		lt.drawNumberAlone(r, number, draw.Sans, min(size, largest), ink)
	}
}

// drawNumberAlone writes a number into the middle of a cell. If the number reaches the sides of a cell that is not
// filled, a patch of the background hides the outline behind it.
func (lt *table) drawNumberAlone(r draw.Rect, number string, font draw.Font, size float32, ink draw.Color) {
	size = lt.ShrunkSize(number, font, size, lt.textRoom(r))
	// The ink reveals the shape: drawCellShape and drawDuplicateCell use these two colours only on a filled cell.
	isFilled := ink == lt.Theme.OnTerm || ink == lt.Theme.OnAccent
	if lt.Width(number, font, size) > lt.textRoom(r) && !isFilled {
		patch := lt.TextRect(r.Center(), r.W+1, size, draw.Center)
		patch.H = min(patch.H, r.H-2*lt.strokeWidth())
		patch.Y = r.Center().Y - patch.H/2
		lt.List.Rect(patch, 0, lt.Theme.Background)
	}
	lt.Text(r.Center(), number, font, size, draw.Center, ink)
}

// textRoom returns the width in which a text stays clear of the dashes of a cell.
func (lt *table) textRoom(r draw.Rect) float32 {
	return r.W - max(lt.Pt(5), 2*lt.strokeWidth()+2)
}

// drawLabelAboveTerm writes the two lines of a tall cell. room is the width that the label may take.
func (lt *table) drawLabelAboveTerm(r draw.Rect, label styledText, room float32, term string, ink draw.Color) {
	x := r.Center().X
	size := lt.ShrunkSize(label.text, label.font, label.size, room-lt.Pt(2))

	// The label is about in the middle of the height that a line of 13 for the term leaves. The middle of the term is
	// 23% of the height above the lower edge, but at least 9, so that it stays inside a small cell.
	lt.Text(draw.Point{X: x, Y: r.Y + (r.H-lt.Pt(13))*0.48}, label.text, label.font, size, draw.Center, ink)
	lt.Text(draw.Point{X: x, Y: r.Y + r.H - max(r.H*0.23, lt.Pt(9))}, term, draw.Sans, canvas.Small, draw.Center, ink)
}

// drawLowLabel writes a label into the room from x on in the low cell r.
func (lt *table) drawLowLabel(x float32, r draw.Rect, label styledText, room float32, ink draw.Color) {
	size := lt.ShrunkSize(label.text, label.font, label.size, room-lt.Pt(2))
	lt.Text(draw.Point{X: x + room/2, Y: r.Center().Y}, label.text, label.font, size, draw.Center, ink)
}

// drawLabelAfterTab writes the term on a tab at the left of a low cell, and the label after it if that has room.
// A term after the label would make the letter C in term 1 look like the client C1.
func (lt *table) drawLabelAfterTab(r draw.Rect, e *raft.Entry, label string, ink draw.Color) {
	const padding = 4
	number := lt.termNumber(e.Term)
	tab := r
	tab.W = min(lt.Width(number, draw.SansBold, canvas.Small)+lt.Pt(padding), r.W)
	room := r.W - tab.W - lt.Pt(labelMargin)
	shown := lt.fitLabel(e, lt.styleLabel(r, e, label, lt.lowLabelSize(r)), room)

	lt.drawTermTab(tab, lt.Theme.Term(e.Term), number)
	lt.usedMarks |= markTerm
	if shown.text != "" {
		lt.drawLowLabel(r.X+tab.W, r, shown, room, ink)
	}
}

// drawTermTab draws the number of a term on a pale patch of its colour.
func (lt *table) drawTermTab(r draw.Rect, color draw.Color, number string) {
	const white, paleness = 0xffffff, 0.6
	lt.List.Box(r.Inset(0.5), min(lt.cornerRadius(), r.W/3), color.Mix(draw.RGB(white), paleness), lt.StrokeColor(color), 1)
	lt.Text(r.Center(), number, draw.SansBold, canvas.Small, draw.Center, lt.Theme.OnTerm)
}
