package logs

import (
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/thing"
	"raftarium/viz/ui"
)

// subjectColumn is the frame around the subject's column or fold, plus the badge below it that counts the subject's
// copies. It's drawn behind the heading and rows. Notes, labels and the legend keep clear of it.
type subjectColumn struct {
	index  raft.Index // 0 if no column has a frame
	frame  draw.Rect
	stroke float32   // the frame's line width
	count  string    // "on 3 of 5", or "" if there is no badge
	badge  draw.Rect // empty if count is ""
}

// placeSubjectColumn lays out the frame and the badge. below holds the rows of overwritten entries.
func placeSubjectColumn(cv *canvas.Canvas, v *cluster.View, in *In, g *geometry, below *overwriteRows) subjectColumn {
	const minBadgeHeight = 15
	subject := &in.Subject
	i := subject.Index
	c := subjectColumn{index: i, stroke: min(cv.Pt(2), max(g.cellGap/2, 1.5))}
	rowGap := g.rowPitch - g.cellHeight - g.progressHeight
	cellsEnd := g.cells.Y + g.cells.H - rowGap // includes the marks below the last row
	if below.framed > 0 {
		cellsEnd = below.y(below.framed) - rowGap
	}

	// The frame runs through the gaps beside the column, from the top of the heading to just below the last row.
	bottom := g.area.Y + g.area.H
	column := g.columnOf(i)
	left, right := g.cellX(column.first), g.cellX(column.last+1)
	c.frame = draw.Rect{X: left - g.cellGap/2, Y: g.area.Y + c.stroke/2, W: right - left}
	c.frame.H = min(cellsEnd+min(rowGap, cv.Pt(9))+c.stroke/2, bottom-c.stroke/2) - c.frame.Y

	// Voters is 0 if the caption doesn't count copies. The damage sentence takes over the badge's space.
	top := cellsEnd + min(cv.Pt(7), max(rowGap, cv.Pt(4))/2)
	hasCount := subject.Voters != 0 && !otherEntryIsCommitted(v, subject)
	badgeFits := bottom-top >= cv.Pt(minBadgeHeight) && !statesDamage(cv, in)
	if !hasCount || !badgeFits {
		return c
	}

	c.count = cv.Texts.Begin().Str("on ").Num(uint64(subject.Copies)).Str(" of ").Num(uint64(subject.Voters)).End()
	height := min(bottom-top, cv.Pt(g.headingFontSize()*1.5))
	width := max(cv.Width(c.count, draw.SansBold, g.headingFontSize()), g.pitch) + height*0.7
	middle := draw.Point{X: c.frame.Center().X, Y: top + height/2}
	c.badge = draw.CentredWithin(draw.Rect{W: width, H: height}, middle, g.area)
	if hasShortLegend(&cv.Style, in, bottom-g.cells.Y-g.cells.H-below.height) {
		c.moveBadgeOffLegend(cv, g)
	}
	c.frame.H = c.badge.Y + c.badge.H*0.8 - c.frame.Y // the frame ends behind the badge
	return c
}

// otherEntryIsCommitted reports whether a different entry was committed at the subject's index. If so, a count of the
// subject's copies would seem to describe the committed cells.
func otherEntryIsCommitted(v *cluster.View, subject *thing.Subject) bool {
	e := facts.EntryAt(v, subject.Server, subject.Index)
	committed := facts.CommittedTerm(v, subject.Index)
	return e != nil && committed != 0 && e.Term != committed
}

// moveBadgeOffLegend nudges the badge sideways if the legend's first item, which shares its line, wouldn't fit on
// either side of it. The badge stays below its column.
func (c *subjectColumn) moveBadgeOffLegend(cv *canvas.Canvas, g *geometry) {
	itemWidth := cv.Width(notKnownCommitted, draw.Sans, canvas.Small) + cv.Pt(legendIndent+legendSpacing) + 1
	toRight := g.left + itemWidth - c.badge.X             // shift needed to fit the item on the badge's left
	toLeft := c.badge.X + c.badge.W + itemWidth - g.right // shift needed to fit the item on the badge's right
	distance := min(toRight, toLeft)
	// The item already fits, or the badge would no longer be below the middle of its column.
	if distance <= 0 || distance >= c.badge.W/2 {
		return
	}

	if toLeft < toRight {
		distance = -distance
	}
	c.badge.X += distance
}

// draw draws the frame and the badge, if they exist.
func (c *subjectColumn) draw(cv *canvas.Canvas, g *geometry) {
	if c.index == 0 {
		return
	}
	th := cv.Theme
	cv.List.Box(c.frame, g.cornerRadius()+g.cellGap/2, th.Accent.Fade(0.09), th.Accent, c.stroke)
	if c.count == "" {
		return
	}

	cv.List.Rect(c.badge, c.badge.H/2, th.Accent)
	cv.Text(c.badge.Center(), c.count, draw.SansBold, g.headingFontSize(), draw.Center, th.OnAccent)
	label := cv.Texts.Begin().Str("Copies of entry ").Num(uint64(c.index)).End()
	cv.Tree.Add(ui.Node{ID: "logs/copies", Role: ui.RoleText, Label: label, Value: c.count, Rect: c.badge})
}
