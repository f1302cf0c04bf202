package logs

import (
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/plane"
	"raftarium/viz/scene/internal/thing"
)

// This file draws the shapes that only a figure has: see [Figure].

// plainCell draws the shape of an entry without its commit state, and returns the colour for its text. It is much
// paler than a committed entry.
func (lt *table) plainCell(s *cluster.ServerView, i raft.Index, r draw.Rect) (ink draw.Color) {
	th := lt.Theme
	color := th.Term(s.Raft.Entry(i).Term)
	if !s.Up {
		lt.List.Rect(r, lt.radius(), th.Panel.Mix(color, 0.12))
		return th.Dim
	}
	lt.List.Rect(r, lt.radius(), th.Panel.Mix(color, 0.34))
	return th.Text
}

func (lt *table) isPlain() bool { return lt.in.Figure != nil && lt.in.Figure.Plain }

// boldTerm writes the term of an entry into its plain cell.
func (lt *table) boldTerm(e *raft.Entry, r draw.Rect, ink draw.Color) {
	const largest = 18
	size := max(min(plane.Whole(min(r.H*0.45, r.W*0.6)), largest), canvas.Small)
	lt.Text(r.Center(), lt.termNumber(e.Term), draw.SansBold, size, draw.Center, ink)
}

// remnantAbove draws an overwritten entry into the top of the cell r, and returns the rest for its successor.
func (lt *table) remnantAbove(old *raft.Entry, r draw.Rect) draw.Rect {
	const share, gap = 0.36, 2
	remnant := r
	remnant.H = max(lt.Pt(minRow), r.H*share)
	lt.commandOrTerm(old, remnant, lt.struckBox(old, remnant))

	r.Y += remnant.H + lt.Pt(gap)
	r.H -= remnant.H + lt.Pt(gap)
	return r
}

// outlineMarked draws a line around each run of marked cells in a server's row.
func (lt *table) outlineMarked(s *cluster.ServerView, y float32) {
	if lt.in.Figure == nil {
		return
	}
	color := lt.Theme.Accent
	if lt.in.Figure.Harm {
		color = lt.Theme.Danger
	}
	for from := lt.from; from <= lt.to; from++ {
		to := from
		for lt.IsMarked(thing.OfCell(s.ID, to)) {
			to++
		}
		if to > from {
			lt.outline(lt.span(from, to-1, y), color)
			from = to
		}
	}
}

func (lt *table) outline(cells draw.Rect, color draw.Color) {
	distance := min(lt.gap/2, lt.Pt(2.5))
	lt.List.Box(cells.Inset(-distance), lt.radius()+distance, 0, color, lt.Pt(2.5))
}

// comparisons outlines the cells that a follower compares, and draws = or ≠ at the follower's cell.
func (lt *table) comparisons() {
	if lt.in.Figure == nil || lt.in.Series == nil {
		return
	}
	for _, c := range lt.in.Figure.Comparisons {
		own := lt.View.Server(c.Follower).Raft.Entry(c.Index)
		equal := own != nil && own.Term == lt.View.Server(c.Leader).Raft.Entry(c.Index).Term
		color := lt.Theme.Warning
		if equal {
			color = lt.Theme.OK
		}

		leader := lt.span(c.Index, c.Index, lt.rowOf(c.Leader))
		follower := lt.span(c.Index, c.Index, lt.rowOf(c.Follower))
		lt.outline(leader, lt.Theme.Accent)
		lt.outline(follower, color)
		lt.comparisonSign(lt.placeSign(leader, follower, color), equal, color)
	}
}

// signRadius is the radius of the disc with = or ≠, at scale 1.
const signRadius = 9

// placeSign returns the place of the sign for two compared cells. Between neighbouring rows with room for it, it
// also draws a line from one cell to the other. Otherwise the sign is at the right of the follower's cell.
func (lt *table) placeSign(leader, follower draw.Rect, color draw.Color) draw.Point {
	gap := follower.Y - leader.Y - leader.H
	between := gap >= lt.Pt(2*signRadius) && gap < lt.row
	if !between {
		return draw.Point{X: follower.X + follower.W + lt.Pt(signRadius/3), Y: follower.Y + lt.Pt(signRadius/3)}
	}
	x := follower.Center().X
	lt.List.Line(color, lt.Pt(2), draw.Point{X: x, Y: follower.Y - gap + 2}, draw.Point{X: x, Y: follower.Y - 2})
	return draw.Point{X: x, Y: follower.Y - gap/2}
}

func (lt *table) comparisonSign(at draw.Point, equal bool, color draw.Color) {
	r := lt.Pt(signRadius)
	line := func(x1, y1, x2, y2 float32) {
		from := draw.Point{X: at.X + x1*r, Y: at.Y + y1*r}
		to := draw.Point{X: at.X + x2*r, Y: at.Y + y2*r}
		lt.List.Line(lt.Theme.Background, lt.Pt(1.6), from, to)
	}
	lt.List.Circle(at, r, color, 0, 0)
	line(-0.5, -0.22, 0.5, -0.22)
	line(-0.5, 0.22, 0.5, 0.22)
	if !equal {
		line(-0.28, 0.6, 0.28, -0.6)
	}
}
