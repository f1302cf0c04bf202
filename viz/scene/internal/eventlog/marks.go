package eventlog

import (
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
)

// lineMark draws the mark of a line around p. r is the whole line.
func (fd *feed) lineMark(n *Line, p draw.Point, r draw.Rect) {
	switch {
	case n.Open:
		draw.IconChevronDown.Draw(fd.List, p, fd.Pt(12), fd.Theme.Accent)
	case n.Folds > 0:
		draw.IconChevronRight.Draw(fd.List, p, fd.Pt(12), fd.Theme.Accent)
	case n.Inner:
		fd.List.Rect(draw.Rect{X: p.X - 0.5, Y: r.Y, W: 1, H: r.H}, 0, fd.Theme.Dim)
	default:
		fd.noteMark(&n.Note, p)
	}
}

// noteMark draws a small shape for the kind of a note, in the colour of its term.
func (fd *feed) noteMark(n *cluster.Note, p draw.Point) {
	th := fd.Theme
	r := fd.Pt(4.5)
	c := th.Dim
	if n.Term > 0 {
		c = fd.Ink(th.Term(n.Term))
	}
	switch n.Kind {
	case cluster.NoteLeader:
		draw.Star(fd.List, p, r*1.25, c)
	case cluster.NoteElection:
		fd.List.DashedCircle(p, r*0.85, 0, c, 1.75, r*0.55, r*0.5)
	case cluster.NoteStepDown:
		draw.Chevron(fd.List, p, r*0.8, draw.Point{Y: 1}, c)
	case cluster.NoteAction:
		fd.UprightDiamond(p, r*1.1, th.Accent)
	case cluster.NoteCommit:
		draw.Check(fd.List, p, r, th.OK)
	case cluster.NoteClient:
		fd.List.Box(draw.Rect{X: p.X - r*0.75, Y: p.Y - r*0.75, W: r * 1.5, H: r * 1.5}, r*0.35, 0, th.Dim, 1.5)
	case cluster.NoteDuplicate:
		b := draw.Rect{X: p.X - r*0.95, Y: p.Y - r*0.95, W: r * 1.3, H: r * 1.3}
		fd.List.Box(b, r*0.3, 0, th.OK, 1.25)
		b.X += r * 0.6
		b.Y += r * 0.6
		fd.List.Box(b, r*0.3, th.OK, th.OK, 1.25)
	case cluster.NoteViolation:
		draw.WarningIcon(fd.List, p, r*1.3, th.Danger)
	case cluster.NoteConflict:
		draw.Cross(fd.List, p, r*0.7, 1.75, th.Warning)
	default:
		fd.List.Circle(p, r*0.4, th.Dim, 0, 0)
	}
}
