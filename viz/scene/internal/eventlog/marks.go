package eventlog

import (
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
)

// drawLineMark draws a line's icon at p: a chevron for a fold, a vertical rule for notes inside an expanded fold, and
// otherwise a shape for the kind of event. r bounds the whole line.
func drawLineMark(cv *canvas.Canvas, n *Line, p draw.Point, r draw.Rect) {
	switch {
	case n.Open:
		draw.IconChevronDown.Draw(cv.List, p, cv.Pt(12), cv.Theme.Accent)
	case n.Folds > 0:
		draw.IconChevronRight.Draw(cv.List, p, cv.Pt(12), cv.Theme.Accent)
	case n.Inner:
		cv.List.Rect(draw.Rect{X: p.X - 0.5, Y: r.Y, W: 1, H: r.H}, 0, cv.Theme.Dim)
	default:
		drawNoteMark(cv, &n.Note, p)
	}
}

// drawNoteMark draws the icon for n's kind, such as a star in the term's colour for a new leader.
func drawNoteMark(cv *canvas.Canvas, n *cluster.Note, p draw.Point) {
	th := cv.Theme
	r := cv.Pt(4.5)
	c := th.Dim
	if n.Term > 0 {
		c = cv.StrokeColor(th.Term(n.Term))
	}

	switch n.Kind {
	case cluster.NoteLeader:
		draw.Star(cv.List, p, r*1.25, c)
	case cluster.NoteElection:
		cv.List.DashedCircle(p, r*0.85, 0, c, 1.75, r*0.55, r*0.5)
	case cluster.NoteStepDown:
		draw.Chevron(cv.List, p, r*0.8, draw.Point{Y: 1}, c)
	case cluster.NoteAction:
		cv.DrawUprightDiamond(p, r*1.1, th.Accent)
	case cluster.NoteCommit:
		draw.Check(cv.List, p, r, th.OK)
	case cluster.NoteClient:
		cv.List.Box(draw.Rect{X: p.X - r*0.75, Y: p.Y - r*0.75, W: r * 1.5, H: r * 1.5}, r*0.35, 0, th.Dim, 1.5)
	case cluster.NoteDuplicate: // two overlapping squares, like a copy icon
		b := draw.Rect{X: p.X - r*0.95, Y: p.Y - r*0.95, W: r * 1.3, H: r * 1.3}
		cv.List.Box(b, r*0.3, 0, th.OK, 1.25)
		b.X += r * 0.6
		b.Y += r * 0.6
		cv.List.Box(b, r*0.3, th.OK, th.OK, 1.25)
	case cluster.NoteViolation:
		draw.WarningIcon(cv.List, p, r*1.3, th.Danger)
	case cluster.NoteConflict:
		draw.Cross(cv.List, p, r*0.7, 1.75, th.Warning)
	default:
		cv.List.Circle(p, r*0.4, th.Dim, 0, 0)
	}
}
