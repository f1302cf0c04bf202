package timeline

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/outline"
)

// Lanes are at least narrowLane high and at most wideLane, in points. Lanes of at least namedLane
// have the names of their servers.
const (
	narrowLane = 2
	namedLane  = 12
	wideLane   = 15
)

// The room above the lanes, for the times and the flag with the present time, and below them.
const (
	aboveLanes = 24
	belowLanes = 8
)

// LanesHeight returns the preferred height of the lanes of a number of servers.
func LanesHeight(style canvas.Style, servers int) float32 {
	const usualLane, phoneLane, maxAll = 14, 9, 84
	lane := float32(usualLane)
	if style.Narrow {
		lane = phoneLane
	}
	return style.Pt(aboveLanes + belowLanes + min(lane*float32(servers), maxAll))
}

// laneChart draws a lane for each server.
type laneChart struct {
	timeChart
	servers []cluster.ServerView
}

// DrawLanes draws a lane for each server. Colour shows the term, a thick line a leader, a gap a crash,
// and red shading a server that is cut off. The part after the present is faint. The scale reaches
// at least to end.
func DrawLanes(cv *canvas.Canvas, v *cluster.View, area draw.Rect, run *outline.Timeline, end netsim.Time) TimeStrip {
	lc := laneChart{timeChart: timeChart{Canvas: cv, run: run, now: v.Now}, servers: v.Servers}
	lc.arrange(area, max(run.End(), end, v.Now))
	lc.List.Clip(area)
	flag, label := lc.flag(area)
	lc.ticks(area, flag)

	for row := range lc.servers {
		lc.cutOff(row)
	}
	for row := range lc.servers {
		lc.name(row)
		lc.roles(row)
	}
	lc.commits()
	for row := range lc.servers {
		lc.stars(row)
	}

	lc.veilFuture()
	lc.diamonds(outline.Actions(run), lc.strip.Strip.Y-lc.Pt(3), lc.Pt(2.4), lc.Pt(5), lc.Theme.Accent)
	lc.violations()
	lc.playhead(flag, label)
	lc.List.Clip(draw.Rect{})
	lc.addSlider(LanesID, area)
	return lc.strip
}

// arrange lays out the lanes.
func (lc *laneChart) arrange(area draw.Rect, end netsim.Time) {
	const maxAboveShare, maxBelowShare, namesWidth = 0.4, 0.15, 24
	margin := lc.Pt(16)
	if lc.Narrow {
		margin = 12
	}
	n := float32(max(len(lc.servers), 1))
	above := min(lc.Pt(aboveLanes), area.H*maxAboveShare)
	below := min(lc.Pt(belowLanes), area.H*maxBelowShare)

	s := &lc.strip
	s.End = roundEnd(end)
	s.lane = plane.Clamp((area.H-above-below)/n, narrowLane, lc.Pt(wideLane))
	s.Strip = draw.Rect{X: area.X + margin, Y: area.Y + above, W: max(area.W-2*margin, 0), H: s.lane * n}
	if lc.hasNames() {
		s.Strip.X += lc.Pt(namesWidth)
		s.Strip.W = max(s.Strip.W-lc.Pt(namesWidth), 0)
	}
}

func (lc *laneChart) hasNames() bool { return lc.strip.lane >= lc.Pt(namedLane) }

// lane returns the history of the server in a row. It is empty if the server has none yet.
func (lc *laneChart) lane(row int) outline.Lane {
	lanes := outline.Lanes(lc.run)
	if id := int(lc.servers[row].ID); id <= len(lanes) {
		return lanes[id-1]
	}
	return outline.Lane{}
}

func (lc *laneChart) name(row int) {
	if lc.hasNames() {
		at := draw.Point{X: lc.strip.Strip.X - lc.Pt(8), Y: lc.strip.mid(row)}
		lc.Text(at, lc.Texts.Begin().Server(lc.servers[row].ID).End(), draw.Sans, canvas.Small, draw.Right, lc.Theme.Dim)
	}
}

// cutOff shades the times at which a server was cut off.
func (lc *laneChart) cutOff(row int) {
	s := &lc.strip
	l := lc.lane(row)
	for i := 0; i < len(l.Spans); i++ {
		if !l.Spans[i].Cut {
			continue
		}
		from := s.X(l.Spans[i].From)
		for i+1 < len(l.Spans) && l.Spans[i+1].Cut {
			i++
		}
		to := s.X(l.End(i, lc.run.End()))
		lc.List.Rect(draw.Rect{X: from, Y: s.Strip.Y + s.lane*float32(row), W: max(to-from, 1), H: s.lane}, 0, lc.Theme.Danger.Fade(0.3))
	}
}

// roles draws the roles and terms of a server.
func (lc *laneChart) roles(row int) {
	s, th := &lc.strip, lc.Theme
	y := s.mid(row)
	thin := max(s.lane*0.16, 1)
	thick := max(s.lane*0.62, min(s.lane, 2))
	l := lc.lane(row)
	for i, span := range l.Spans {
		x := s.X(span.From)
		w := max(s.X(l.End(i, lc.run.End()))-x, 0.5)
		ink := th.Line
		if span.Term > 0 {
			ink = lc.Ink(th.Term(span.Term))
		}
		switch span.Role {
		case outline.Follower:
			lc.List.Rect(draw.Rect{X: x, Y: y - thin/2, W: w, H: thin}, 0, ink.Fade(0.8))
		case outline.Candidate:
			lc.List.Rect(draw.Rect{X: x, Y: y - thick/4, W: w, H: thick / 2}, 0, ink.Fade(0.7))
		case outline.Leader:
			lc.List.Rect(draw.Rect{X: x, Y: y - thick/2, W: w, H: thick}, 0, th.Term(span.Term))
		case outline.Paused:
			lc.List.DashedLine(th.Down, thin, 2, 3, draw.Point{X: x, Y: y}, draw.Point{X: x + w, Y: y})
		}
	}
}

// commits draws a tick for each advance of the commit index, on the lane of the leader.
func (lc *laneChart) commits() {
	s := &lc.strip
	ticks := newSpacer(lc.Pt(commitDistance))
	for _, c := range outline.Commits(lc.run) {
		x := s.X(c.At)
		for row := range lc.servers {
			if lc.servers[row].ID == c.Leader && ticks.admit(x) {
				lc.List.Rect(draw.Rect{X: x - 0.6, Y: s.mid(row) - s.lane*0.45, W: 1.2, H: s.lane * 0.9}, 0, lc.Theme.Text)
			}
		}
	}
}

// stars marks each election that a server has won. A star covers the ticks of the first commits.
func (lc *laneChart) stars(row int) {
	const minRadius = 3.5
	s := &lc.strip
	r := s.lane / 2
	if r < lc.Pt(minRadius) {
		return
	}
	l := lc.lane(row)
	var starred raft.Term
	for i, span := range l.Spans {
		x := s.X(span.From)
		if span.Role != outline.Leader || span.Term == starred || s.X(l.End(i, lc.run.End()))-x < 2*r {
			continue
		}
		starred = span.Term
		lc.List.Rect(draw.Rect{X: x, Y: s.mid(row) - r, W: 2 * r, H: 2 * r}, 2, lc.Theme.Term(span.Term))
		draw.Star(lc.List, draw.Point{X: x + r, Y: s.mid(row)}, r*0.75, lc.Theme.OnTerm)
	}
}

// veilFuture makes the part after the playhead faint.
func (lc *laneChart) veilFuture() {
	s := &lc.strip
	if end := lc.run.End(); end > lc.now {
		x := s.X(lc.now)
		lc.List.Rect(draw.Rect{X: x, Y: s.Strip.Y, W: s.X(end) - x + 1, H: s.Strip.H}, 0, lc.Theme.Panel.Fade(0.4))
	}
}

// violations draws a line across the lanes for each violation, with a diamond at its foot.
func (lc *laneChart) violations() {
	lanes := lc.strip.Strip
	marks := newSpacer(lc.Pt(violationDistance))
	for _, at := range outline.Violations(lc.run) {
		x := lc.strip.X(at)
		lc.List.Rect(draw.Rect{X: x - 1, Y: lanes.Y, W: 2, H: lanes.H}, 0, lc.Theme.Danger)
		if marks.admit(x) {
			lc.UprightDiamond(draw.Point{X: x, Y: lanes.Y + lanes.H}, lc.Pt(6), lc.Theme.Danger)
		}
	}
}
