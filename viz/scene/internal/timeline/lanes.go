package timeline

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/outline"
)

// This file draws the expanded timeline, with a horizontal lane per server. A lane consists of spans, during which the
// server's state doesn't change. The x axis covers the whole run. Throughout, row is an index into laneChart.servers.

// Lane heights. minLaneHeight is in points, and the others are unscaled.
const (
	minLaneHeight    = 2
	minHeightForName = 12 // shorter lanes omit the server's name
	maxLaneHeight    = 15
)

// Unscaled space above the lanes, for the axis and flag, and below them.
const (
	aboveLanes = 24
	belowLanes = 8
)

// LanesHeight returns the expanded timeline's preferred height for the given number of servers.
func LanesHeight(style canvas.Style, servers int) float32 {
	const defaultLane, phoneLane = 14, 9
	const maxTotal = 84 // limit on the lanes' combined height
	lane := float32(defaultLane)
	if style.Narrow {
		lane = phoneLane
	}
	return style.Pt(aboveLanes + belowLanes + min(lane*float32(servers), maxTotal))
}

// laneChart draws a lane for each server.
type laneChart struct {
	timeChart
	servers []cluster.ServerView
}

// DrawLanes draws a lane for each server. Colour shows the term, a thick line a leader, a gap a crash, and red shading
// a server that is cut off. Everything after the playhead is faded. The axis extends at least to end.
func DrawLanes(cv *canvas.Canvas, v *cluster.View, area draw.Rect, run *outline.Timeline, end netsim.Time) TimeStrip {
	lc := laneChart{timeChart: timeChart{Canvas: cv, run: run, now: v.Now}, servers: v.Servers}
	lc.arrange(area, max(run.End(), end, v.Now))
	lc.List.Clip(area)
	flag, label := lc.layOutFlag(area)
	lc.drawTicks(area, flag)

	for row := range lc.servers {
		lc.drawCutOff(row)
	}
	for row := range lc.servers {
		lc.drawName(row)
		lc.drawRoles(row)
	}
	lc.drawCommits()
	for row := range lc.servers {
		lc.drawStars(row)
	}

	lc.fadeAfterPlayhead()
	lc.strip.actionDistance = lc.Pt(5)
	actions := diamondStyle{radius: lc.Pt(2.4), minDistance: lc.strip.actionDistance, color: lc.Theme.Accent}
	lc.drawDiamonds(outline.Actions(run), lc.strip.Strip.Y-lc.Pt(3), actions)
	lc.drawViolations()
	lc.drawPlayhead(flag, label)
	lc.List.Clip(draw.Rect{})
	lc.addSlider(LanesID, area)
	return lc.strip
}

// arrange fills in lc.strip, which the drawing methods rely on.
func (lc *laneChart) arrange(area draw.Rect, end netsim.Time) {
	const maxAboveShare, maxBelowShare = 0.4, 0.15 // fractions of the area's height
	const namesWidth = 24
	margin := lc.Pt(16)
	if lc.Narrow {
		margin = 12
	}
	n := float32(max(len(lc.servers), 1))
	above := min(lc.Pt(aboveLanes), area.H*maxAboveShare)
	below := min(lc.Pt(belowLanes), area.H*maxBelowShare)

	s := &lc.strip
	s.End = roundEnd(end)
	s.laneHeight = draw.Clamp((area.H-above-below)/n, minLaneHeight, lc.Pt(maxLaneHeight))
	s.Strip = draw.Rect{X: area.X + margin, Y: area.Y + above, W: max(area.W-2*margin, 0), H: s.laneHeight * n}
	if lc.hasNames() {
		s.Strip.X += lc.Pt(namesWidth)
		s.Strip.W = max(s.Strip.W-lc.Pt(namesWidth), 0)
	}
}

// hasNames reports whether the lanes are tall enough to show server names.
func (lc *laneChart) hasNames() bool { return lc.strip.laneHeight >= lc.Pt(minHeightForName) }

// lane returns the history of the server in the given row, which may still be empty.
func (lc *laneChart) lane(row int) outline.Lane {
	lanes := outline.Lanes(lc.run)
	if id := int(lc.servers[row].ID); id <= len(lanes) {
		return lanes[id-1]
	}
	return outline.Lane{}
}

// drawName draws a server's name to the left of its lane, if it fits.
func (lc *laneChart) drawName(row int) {
	if lc.hasNames() {
		at := draw.Point{X: lc.strip.Strip.X - lc.Pt(8), Y: lc.strip.laneMiddle(row)}
		lc.Text(at, lc.Texts.Begin().Server(lc.servers[row].ID).End(), draw.Sans, canvas.Small, draw.Right, lc.Theme.Dim)
	}
}

// drawCutOff shades the periods when a server was cut off from the majority, merging consecutive spans.
func (lc *laneChart) drawCutOff(row int) {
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
		shade := draw.Rect{X: from, Y: s.Strip.Y + s.laneHeight*float32(row), W: max(to-from, 1), H: s.laneHeight}
		lc.List.Rect(shade, 0, lc.Theme.Danger.Fade(0.3))
	}
}

// drawRoles draws a server's spans in their term colours. A follower is a thin line, a leader a thick one, and a
// candidate in between. A paused server is dashed, and a crashed one leaves a gap.
func (lc *laneChart) drawRoles(row int) {
	s, th := &lc.strip, lc.Theme
	y := s.laneMiddle(row)
	thin := max(s.laneHeight*0.16, 1)
	thick := max(s.laneHeight*0.62, min(s.laneHeight, 2))
	l := lc.lane(row)
	for i, span := range l.Spans {
		x := s.X(span.From)
		w := max(s.X(l.End(i, lc.run.End()))-x, 0.5)
		ink := th.Line
		if span.Term > 0 { // term 0 is before the first election
			ink = lc.StrokeColor(th.Term(span.Term))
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

// drawCommits draws a tick on the leader's lane wherever the commit index advanced, skipping ticks that would be too
// close together.
func (lc *laneChart) drawCommits() {
	s := &lc.strip
	ticks := newSpacer(lc.Pt(commitDistance))
	for _, c := range outline.Commits(lc.run) {
		x := s.X(c.At)
		for row := range lc.servers {
			if lc.servers[row].ID == c.Leader && ticks.admit(x) {
				tick := draw.Rect{X: x - 0.6, Y: s.laneMiddle(row) - s.laneHeight*0.45, W: 1.2, H: s.laneHeight * 0.9}
				lc.List.Rect(tick, 0, lc.Theme.Text)
			}
		}
	}
}

// drawStars marks a server's election wins with stars, where they fit. The stars cover the first commit ticks.
func (lc *laneChart) drawStars(row int) {
	const minRadius = 3.5
	s := &lc.strip
	r := s.laneHeight / 2
	if r < lc.Pt(minRadius) {
		return
	}

	l := lc.lane(row)
	var starred raft.Term // the last term with a star; a cut or a pause splits one leadership into several spans
	for i, span := range l.Spans {
		x := s.X(span.From)
		if span.Role != outline.Leader || span.Term == starred {
			continue
		}
		// The span is too short for the star. A later span of the same term may still get it.
		if width := s.X(l.End(i, lc.run.End())) - x; width < 2*r {
			continue
		}
		starred = span.Term
		lc.List.Rect(draw.Rect{X: x, Y: s.laneMiddle(row) - r, W: 2 * r, H: 2 * r}, 2, lc.Theme.Term(span.Term))
		draw.Star(lc.List, draw.Point{X: x + r, Y: s.laneMiddle(row)}, r*0.75, lc.Theme.OnTerm)
	}
}

// fadeAfterPlayhead dims the part of the run after the playhead, which exists once the user has gone back in time.
func (lc *laneChart) fadeAfterPlayhead() {
	s := &lc.strip
	if end := lc.run.End(); end > lc.now {
		x := s.X(lc.now)
		lc.List.Rect(draw.Rect{X: x, Y: s.Strip.Y, W: s.X(end) - x + 1, H: s.Strip.H}, 0, lc.Theme.Panel.Fade(0.4))
	}
}

// drawViolations draws a line across the lanes for each violation, with a diamond at the bottom.
func (lc *laneChart) drawViolations() {
	lanes := lc.strip.Strip
	marks := newSpacer(lc.Pt(violationDistance))
	for _, at := range outline.Violations(lc.run) {
		x := lc.strip.X(at)
		lc.List.Rect(draw.Rect{X: x - 1, Y: lanes.Y, W: 2, H: lanes.H}, 0, lc.Theme.Danger)
		if marks.admit(x) {
			lc.DrawUprightDiamond(draw.Point{X: x, Y: lanes.Y + lanes.H}, lc.Pt(6), lc.Theme.Danger)
		}
	}
}
