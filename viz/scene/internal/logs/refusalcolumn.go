package logs

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/text"
)

// This file lays out and draws the column that explains refusals, such as "Refused: It has no entry 4". refusals.go
// chooses the texts, which it calls reasons.
//
// A lesson keeps the room for this column free from the start, because a refusal often lasts for one round trip
// only, and the cells must not jump. While no server refuses, the usual columns use that room. A tall row has a
// reason's title above its wording, a low row has a single line, and a phone has a single word.
//
// arrangeColumns first subtracts refusalsWidth from the width of the cells. placeRefusalColumn then decides whether
// this frame shows the reasons, and drawReason draws each one. lt.Narrow means a phone, and In.Series an animation.

// The widths of the reasons, at scale 1.
const (
	refusalsWide          = 240 // if the logs have most of the window
	refusalsUsual         = 150
	refusalsLeast         = 115 // a narrower column stays hidden, except in the two cases below
	refusalsLeastInSeries = 100 // the least width in an animation
	refusalsOneWord       = 52  // on a phone, where a row has room for one word
)

// The sizes of a reason, at scale 1.
const (
	largestReason = 15   // the font size
	reasonLeading = 1.25 // the distance of its lines, in font sizes
	reasonIndent  = 20   // the room of the cross
)

// refusalColumn is the layout of the reasons. The column is hidden if w is 0.
type refusalColumn struct {
	x, w     float32
	fontSize float32 // at scale 1
}

// refusalsWidth returns the width that a lesson keeps free for the reasons, or 0. total is the width that they share
// with the cells of a number of entries.
func (lt *table) refusalsWidth(total, entries float32) float32 {
	if s := lt.in.Series; s != nil {
		return lt.seriesRefusalsWidth(total, entries)
	}
	// Only a lesson keeps the room, and not in a puzzle or beside a second future.
	if !lt.in.Lesson || lt.in.inPuzzle() || lt.in.Pair.Paired {
		return 0
	}
	if lt.Narrow {
		return lt.phoneRefusalsWidth(total, entries)
	}

	pitch := lt.Pt(pitchComfortable)
	if lt.Key == "" { // the cells have only their terms
		pitch = lt.Pt(pitchTerm + 8)
	}
	// The cells come first. They keep room for a short log and one further entry.
	spare := total - (min(entries, maxWholeLog)+1)*pitch
	switch {
	case spare >= lt.Pt(refusalsWide) && lt.in.LogsFirst:
		return lt.Pt(refusalsWide)
	case spare >= lt.Pt(refusalsUsual):
		return lt.Pt(refusalsUsual)
	}
	return 0
}

// phoneRefusalsWidth is refusalsWidth for a phone. The cells keep enough room for their terms.
func (lt *table) phoneRefusalsWidth(total, entries float32) float32 {
	if total-min(entries, maxWholeLog)*lt.Pt(pitchTerm) < lt.Pt(refusalsOneWord) {
		return 0
	}
	return lt.Pt(refusalsOneWord)
}

// hasOneWordReasons reports whether each reason is a single word.
func (lt *table) hasOneWordReasons() bool { return lt.Narrow && lt.in.Series == nil }

// seriesRefusalsWidth is refusalsWidth for the frames of an animation. They keep the room only if one of them has a
// reason to show.
func (lt *table) seriesRefusalsWidth(total, entries float32) float32 {
	const pitch = 35 // cells of this pitch leave the reasons only their least width
	spare := total - entries*lt.Pt(pitchTerm)
	if !lt.in.Series.hasReasons || spare < lt.Pt(refusalsLeastInSeries) {
		return 0
	}
	if lt.Narrow {
		return min(spare, lt.Pt(refusalsLeast+reasonIndent))
	}
	return plane.Clamp(total-entries*lt.Pt(pitch), lt.Pt(refusalsLeastInSeries), lt.Pt(refusalsWide))
}

// placeRefusalColumn replaces the columns after the commit index with the reasons, if a server has one and they have
// room. A column of voters is never replaced, because the user needs it to count majorities.
func (lt *table) placeRefusalColumn() {
	left := lt.Cells.X + lt.Cells.W
	if commit := lt.columns[columnCommit]; commit.w > 0 {
		left = commit.x + commit.w
	}
	x := left + lt.Pt(6)

	// The limits for a phone and an animation are those of refusalsWidth, so they measure from left, without the gap.
	// The 0.5 allows for rounding.
	fits := lt.right-x >= lt.Pt(refusalsLeast)
	if lt.hasOneWordReasons() {
		fits = lt.right-left >= lt.Pt(refusalsOneWord)-0.5
	}
	if lt.in.Series != nil {
		fits = lt.right-left >= lt.Pt(refusalsLeastInSeries)-0.5
	}
	// A puzzle explains refusals in its list of moves.
	if !fits || lt.in.inPuzzle() || lt.hasVotersColumn || !lt.hasReasons() {
		return
	}

	clear(lt.columns[columnCommit+1:]) // a column of width 0 is hidden
	c := &lt.refusals
	c.x = x
	c.w = lt.right - x
	c.fontSize = largestReason
	for i := range lt.View.Servers { // all rows have the same font size
		if r := lt.reasonOf(&lt.View.Servers[i]); r.title != "" {
			_, size := lt.fitReason(r)
			c.fontSize = min(c.fontSize, size)
		}
	}
}

// reasonRoom returns the width and the height for a reason's wording. titled means that the row is tall enough for
// a title above the wording.
func (lt *table) reasonRoom() (w, h float32, titled bool) {
	w = lt.refusals.w - lt.wordingIndent()
	h = max(lt.cellHeight, lt.rowPitch-lt.Pt(8))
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

// fitReason returns the lines of the longest wording that has room, and their largest font size. The lines share the
// buffer lt.Lines, so they are valid only until the next text is wrapped.
func (lt *table) fitReason(r reason) (lines []string, size float32) {
	w, h, titled := lt.reasonRoom()
	wordings := [...]string{r.full, r.brief}
	if !titled { // the line begins with the title if that has room, or if it adds a fact, such as "No vote for S3"
		withTitle := lt.Texts.Begin().Str(r.title).Str(": ").Str(r.brief).End()
		if r.title != refusedTitle || lt.Width(withTitle, draw.Sans, canvas.Small) <= w {
			wordings[0] = withTitle
		}
	}

	for _, wording := range wordings {
		if lt.Width(wording, draw.Sans, canvas.Small) <= w {
			largest := max(plane.Truncate(h/lt.Pt(reasonLeading+0.2)), canvas.Small)
			return append(lt.Lines[:0], wording), lt.ShrunkSize(wording, draw.Sans, largest, w)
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
	c := &lt.refusals
	if c.w == 0 || r.title == "" {
		return
	}
	if lt.hasOneWordReasons() {
		if r.refuses { // a row that only gives context has no word
			lt.Text(draw.Point{X: c.x, Y: y + lt.cellHeight/2}, r.word, draw.SansBold, canvas.Small, draw.Left, lt.Theme.Warning)
		}
		return
	}

	w, _, titled := lt.reasonRoom()
	lines, _ := lt.fitReason(r)
	step := lt.Pt(c.fontSize * reasonLeading)
	ink := lt.Theme.Dim
	at := draw.Point{X: c.x + lt.Pt(reasonIndent), Y: y + lt.cellHeight/2 - step*float32(len(lines)-1)/2}
	if titled {
		at.Y -= step / 2
	}
	if r.refuses {
		ink = lt.Theme.Warning
		draw.Cross(lt.List, draw.Point{X: c.x + lt.Pt(8), Y: at.Y}, lt.Pt(c.fontSize*0.36), lt.Pt(2), ink)
	}
	if titled {
		lt.Text(at, r.title, draw.SansBold, lt.ShrunkSize(r.title, draw.SansBold, c.fontSize, w), draw.Left, ink)
		at.X = c.x + lt.wordingIndent()
		at.Y += step
	}
	for _, line := range lines {
		lt.Text(at, line, draw.Sans, c.fontSize, draw.Left, ink)
		at.Y += step
	}
}
