package eventlog

import (
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
)

// Each line of the event log has a small shape, its mark, between its time and its text. A line that folds several
// notes has a chevron, and the notes of an open line share a vertical stroke. Any other line has a shape for the
// kind of its event, such as a star for a new leader.

// drawLineMark draws the mark of a line around p. r is the whole line.
func (ld *listDrawer) drawLineMark(n *Line, p draw.Point, r draw.Rect) {
	switch {
	case n.Open:
		draw.IconChevronDown.Draw(ld.List, p, ld.Pt(12), ld.Theme.Accent)
	case n.Folds > 0:
		draw.IconChevronRight.Draw(ld.List, p, ld.Pt(12), ld.Theme.Accent)
	case n.Inner:
		ld.List.Rect(draw.Rect{X: p.X - 0.5, Y: r.Y, W: 1, H: r.H}, 0, ld.Theme.Dim)
	default:
		ld.drawNoteMark(&n.Note, p)
	}
}

// drawNoteMark draws a small shape for the kind of a note, in the colour of its term.
func (ld *listDrawer) drawNoteMark(n *cluster.Note, p draw.Point) {
	th := ld.Theme
	r := ld.Pt(4.5)
	c := th.Dim
	if n.Term > 0 {
		c = ld.Ink(th.Term(n.Term))
	}

	switch n.Kind {
	case cluster.NoteLeader:
		draw.Star(ld.List, p, r*1.25, c)
	case cluster.NoteElection:
		ld.List.DashedCircle(p, r*0.85, 0, c, 1.75, r*0.55, r*0.5)
	case cluster.NoteStepDown:
		draw.Chevron(ld.List, p, r*0.8, draw.Point{Y: 1}, c)
	case cluster.NoteAction:
		ld.UprightDiamond(p, r*1.1, th.Accent)
	case cluster.NoteCommit:
		draw.Check(ld.List, p, r, th.OK)
	case cluster.NoteClient:
		ld.List.Box(draw.Rect{X: p.X - r*0.75, Y: p.Y - r*0.75, W: r * 1.5, H: r * 1.5}, r*0.35, 0, th.Dim, 1.5)
	case cluster.NoteDuplicate: // two overlapping squares, like the icon for a copy
		b := draw.Rect{X: p.X - r*0.95, Y: p.Y - r*0.95, W: r * 1.3, H: r * 1.3}
		ld.List.Box(b, r*0.3, 0, th.OK, 1.25)
		b.X += r * 0.6
		b.Y += r * 0.6
		ld.List.Box(b, r*0.3, th.OK, th.OK, 1.25)
	case cluster.NoteViolation:
		draw.WarningIcon(ld.List, p, r*1.3, th.Danger)
	case cluster.NoteConflict:
		draw.Cross(ld.List, p, r*0.7, 1.75, th.Warning)
	default:
		ld.List.Circle(p, r*0.4, th.Dim, 0, 0)
	}
}
