package logs

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/text"
)

// The widths of the reasons, at scale 1.
const (
	reasonsAmple = 240
	reasonsUsual = 150
	reasonsLeast = 115
	reasonsPhone = 100 // in a film
	reasonsWord  = 52  // on a phone, where a row has room for one word
)

// The sizes of a reason, at scale 1.
const (
	largestReason = 15   // the font size
	reasonLeading = 1.25 // the distance of its lines, in font sizes
	reasonIndent  = 20   // the room of the cross
)

// reasonColumn is the layout of the reasons. The column is hidden if w is 0.
type reasonColumn struct {
	x, w float32
	size float32 // of the font
}

// reasonsWidth returns the room that a lesson keeps beside a number of entries, out of a width.
func (lt *table) reasonsWidth(all, entries float32) float32 {
	if s := lt.in.Series; s != nil {
		return lt.seriesReasonsWidth(all, entries)
	}
	if !lt.in.Lesson || lt.in.inPuzzle() || lt.in.Pair.Paired {
		return 0
	}
	if lt.Narrow {
		return lt.wordWidth(all, entries)
	}
	pitch := lt.Pt(pitchAmple)
	if lt.Key == "" { // the cells have only their terms
		pitch = lt.Pt(pitchTerm + 8)
	}
	switch spare := all - (min(entries, maxWholeLog)+1)*pitch; {
	case spare >= lt.Pt(reasonsAmple) && lt.in.LogsFirst:
		return lt.Pt(reasonsAmple)
	case spare >= lt.Pt(reasonsUsual):
		return lt.Pt(reasonsUsual)
	}
	return 0
}

// wordWidth is reasonsWidth for a phone. The cells keep the room for their terms.
func (lt *table) wordWidth(all, entries float32) float32 {
	if all-min(entries, maxWholeLog)*lt.Pt(pitchTerm) < lt.Pt(reasonsWord) {
		return 0
	}
	return lt.Pt(reasonsWord)
}

// hasOnlyWords reports whether each reason is a single word.
func (lt *table) hasOnlyWords() bool { return lt.Narrow && lt.in.Series == nil }

// seriesReasonsWidth is reasonsWidth for the frames of a film. They keep the room only if one of them has a refusal.
func (lt *table) seriesReasonsWidth(all, entries float32) float32 {
	const pitch = 35 // at which the cells give up no more room
	spare := all - entries*lt.Pt(pitchTerm)
	if !lt.in.Series.reasons || spare < lt.Pt(reasonsPhone) {
		return 0
	}
	if lt.Narrow {
		return min(spare, lt.Pt(reasonsLeast+reasonIndent))
	}
	return plane.Clamp(all-entries*lt.Pt(pitch), lt.Pt(reasonsPhone), lt.Pt(reasonsAmple))
}

// placeReasons replaces the columns after the commit index with the reasons, if a server has one and they have room.
// The voters stay, because they decide on majorities.
func (lt *table) placeReasons() {
	left := lt.Cells.X + lt.Cells.W
	if commit := lt.columns[columnCommit]; commit.w > 0 {
		left = commit.x + commit.w
	}
	x := left + lt.Pt(6)
	fits := lt.right-x >= lt.Pt(reasonsLeast)
	if lt.hasOnlyWords() {
		fits = lt.right-left >= lt.Pt(reasonsWord)-0.5
	}
	if lt.in.Series != nil {
		fits = lt.right-left >= lt.Pt(reasonsPhone)-0.5
	}
	if !fits || lt.in.inPuzzle() || lt.members || !lt.hasReasons() {
		return
	}
	clear(lt.columns[columnCommit+1:])
	c := &lt.reasons
	c.x = x
	c.w = lt.right - x
	c.size = largestReason
	for i := range lt.View.Servers { // all rows have the same font size
		if r := lt.reasonOf(&lt.View.Servers[i]); r.title != "" {
			_, size := lt.fitReason(r)
			c.size = min(c.size, size)
		}
	}
}

// reasonRoom returns the room of a reason's wording. A high row has it below the title, and a low row
// has only one line.
func (lt *table) reasonRoom() (w, h float32, titled bool) {
	w = lt.reasons.w - lt.wordingIndent()
	h = max(lt.height, lt.row-lt.Pt(8))
	line := lt.Pt(canvas.Small * reasonLeading)
	if h < 2*line {
		return w, h, false
	}
	return w, h - line, true
}

// wordingIndent returns the indent of a reason's wording. On a phone, it begins below the cross.
func (lt *table) wordingIndent() float32 {
	if lt.Narrow {
		return 0
	}
	return lt.Pt(reasonIndent)
}

// fitReason returns the lines of the longest wording that has room, and their largest font size.
func (lt *table) fitReason(r reason) (lines []string, size float32) {
	w, h, titled := lt.reasonRoom()
	wordings := [...]string{r.full, r.brief}
	if !titled && r.title != refusedTitle { // the title names a server
		wordings[0] = lt.Texts.Begin().Str(r.title).Str(": ").Str(r.brief).End()
	}
	for _, wording := range wordings {
		if lt.Width(wording, draw.Sans, canvas.Small) <= w {
			largest := max(plane.Whole(h/lt.Pt(reasonLeading+0.2)), canvas.Small)
			return append(lt.Lines[:0], wording), lt.Shrunk(wording, draw.Sans, largest, w)
		}
		lt.Lines = text.AppendWrap(lt.Lines[:0], draw.Sans, lt.Pt(canvas.Small), wording, w)
		if float32(len(lt.Lines))*lt.Pt(canvas.Small*reasonLeading) <= h {
			return lt.Lines, canvas.Small
		}
	}
	return append(lt.Lines[:0], lt.Fit(r.brief, draw.Sans, canvas.Small, w)), canvas.Small
}

// drawReason draws a reason in the row at y.
func (lt *table) drawReason(r reason, y float32) {
	c := &lt.reasons
	if c.w == 0 || r.title == "" {
		return
	}
	if lt.hasOnlyWords() {
		if r.refuses {
			lt.Text(draw.Point{X: c.x, Y: y + lt.height/2}, r.word, draw.SansBold, canvas.Small, draw.Left, lt.Theme.Warning)
		}
		return
	}
	w, _, titled := lt.reasonRoom()
	lines, _ := lt.fitReason(r)
	step := lt.Pt(c.size * reasonLeading)
	ink := lt.Theme.Dim
	at := draw.Point{X: c.x + lt.Pt(reasonIndent), Y: y + lt.height/2 - step*float32(len(lines)-1)/2}
	if titled {
		at.Y -= step / 2
	}
	if r.refuses {
		ink = lt.Theme.Warning
		draw.Cross(lt.List, draw.Point{X: c.x + lt.Pt(8), Y: at.Y}, lt.Pt(c.size*0.36), lt.Pt(2), ink)
	}
	if titled {
		lt.Text(at, r.title, draw.SansBold, lt.Shrunk(r.title, draw.SansBold, c.size, w), draw.Left, ink)
		at.X = c.x + lt.wordingIndent()
		at.Y += step
	}
	for _, line := range lines {
		lt.Text(at, line, draw.Sans, c.size, draw.Left, ink)
		at.Y += step
	}
}
