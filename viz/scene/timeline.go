package scene

import (
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// timeChart draws the timeline.
type timeChart struct {
	*canvas
	now     netsim.Time
	servers []cluster.ServerView
}

// TimeStrip describes the layout of the timeline.
type TimeStrip struct {
	Strip draw.Rect   // the area of the lanes
	End   netsim.Time // the time at the right edge; the left edge is 0
	lane  float32     // the height of a server's lane
}

// X returns the position of a time.
func (s *TimeStrip) X(at netsim.Time) float32 {
	return s.Strip.X + s.Strip.W*float32(float64(at)/float64(max(s.End, 1)))
}

// TimeAt returns the time at x, within the strip.
func (s *TimeStrip) TimeAt(x float32) netsim.Time {
	if s.Strip.W <= 0 {
		return 0
	}
	return netsim.Time(min(max(float64((x-s.Strip.X)/s.Strip.W), 0), 1) * float64(s.End))
}

// Snap returns the time of the first violation whose diamond is at x, or else the time at x.
func (s *TimeStrip) Snap(t *Timeline, x float32) netsim.Time {
	for _, at := range t.violations {
		if d := s.X(at) - x; max(d, -d) <= 6 {
			return at
		}
	}
	return s.TimeAt(x)
}

// steps are the possible distances between ticks.
var steps = [...]time.Duration{
	100 * time.Millisecond, 200 * time.Millisecond, 500 * time.Millisecond,
	time.Second, 2 * time.Second, 5 * time.Second, 10 * time.Second, 20 * time.Second, 30 * time.Second,
	time.Minute, 2 * time.Minute, 5 * time.Minute, 10 * time.Minute, 20 * time.Minute, 30 * time.Minute,
	time.Hour, 2 * time.Hour, 6 * time.Hour, 12 * time.Hour, 24 * time.Hour,
}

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

// TimelineHeight returns the preferred height of the timeline for a number of servers.
func (o *Options) TimelineHeight(servers int) float32 {
	pitch := float32(14)
	if o.Narrow {
		pitch = 9
	}
	return o.pt(aboveLanes + belowLanes + min(pitch*float32(servers), 84))
}

// strip lays out the lanes.
func (tc *timeChart) strip(area draw.Rect, end netsim.Time) TimeStrip {
	pad := tc.pt(16)
	if tc.Options.Narrow {
		pad = 12
	}
	n := float32(max(len(tc.servers), 1))
	above, below := min(tc.pt(aboveLanes), area.H*0.4), min(tc.pt(belowLanes), area.H*0.15)
	lane := min(max((area.H-above-below)/n, narrowLane), tc.pt(wideLane))
	s := TimeStrip{
		Strip: draw.Rect{X: area.X + pad, Y: area.Y + above, W: max(area.W-2*pad, 0), H: lane * n},
		End:   roundEnd(max(end, tc.now)), lane: lane,
	}
	if lane >= tc.pt(namedLane) {
		names := tc.pt(24)
		s.Strip.X, s.Strip.W = s.Strip.X+names, max(s.Strip.W-names, 0)
	}
	return s
}

// roundEnd returns a round time at or after the end of a run, so that the scale changes rarely.
func roundEnd(end netsim.Time) netsim.Time {
	round := 2 * time.Second
	for round < end.Duration() {
		round = rounder(round)
	}
	return netsim.Time(round)
}

// rounder returns the round length after d: the sequence is 2, 3, 4, 6, 8, 10, 15, 20, 30 and so on.
func rounder(d time.Duration) time.Duration {
	for unit := time.Second; ; unit *= 10 {
		for _, n := range [...]time.Duration{2, 3, 4, 6, 8, 10, 15} {
			if n*unit > d {
				return n * unit
			}
		}
	}
}

// Timeline draws a lane for each server. Colour shows the term, a thick line a leader, a gap a crash,
// and red shading a server that is cut off. The part after the present is faint. The scale reaches
// at least to end.
func (f *Frame) Timeline(area draw.Rect, t *Timeline, end netsim.Time) TimeStrip {
	tc := f.timeChart()
	th, now := tc.theme, tc.now
	s := tc.strip(area, max(t.observed, end))
	tc.List.Clip(area)
	flag, label := tc.flag(area, &s)
	tc.ticks(area, &s, flag)
	for i := range tc.servers {
		if id := int(tc.servers[i].ID); id <= len(t.lanes) {
			tc.cutOff(&s, i, &t.lanes[id-1], t.observed)
		}
	}
	for i := range tc.servers {
		server := &tc.servers[i]
		mid := s.mid(i)
		if s.lane >= tc.pt(namedLane) {
			tc.text(draw.Point{X: s.Strip.X - tc.pt(8), Y: mid}, tc.texts.begin().server(server.ID).end(), draw.Sans, sizeSmall, draw.Right, th.Dim)
		}
		if id := int(server.ID); id <= len(t.lanes) {
			tc.lane(&s, mid, &t.lanes[id-1], t.observed)
		}
	}
	tc.commits(&s, t)
	tc.stars(&s, t)
	if ahead := s.X(now); t.observed > now {
		tc.List.Rect(draw.Rect{X: ahead, Y: s.Strip.Y, W: s.X(t.observed) - ahead + 1, H: s.Strip.H}, 0, th.Panel.Fade(0.4))
	}
	last := float32(-1e9) // the position of the last mark; marks do not overlap
	for _, at := range t.actions {
		if x := s.X(at); x-last >= tc.pt(5) {
			last = x
			tc.diamond(draw.Point{X: x, Y: s.Strip.Y - tc.pt(3)}, draw.Point{X: 1}, tc.pt(2.4), tc.pt(2.4), th.Accent)
		}
	}
	last = -1e9
	for _, at := range t.violations {
		x := s.X(at)
		tc.List.Rect(draw.Rect{X: x - 1, Y: s.Strip.Y, W: 2, H: s.Strip.H}, 0, th.Danger)
		if x-last >= tc.pt(11) {
			last = x
			tc.diamond(draw.Point{X: x, Y: s.Strip.Y + s.Strip.H}, draw.Point{X: 1}, tc.pt(6), tc.pt(6), th.Danger)
		}
	}
	x := s.X(now)
	tc.List.Rect(draw.Rect{X: x - 1, Y: s.Strip.Y - tc.pt(5), W: 2, H: s.Strip.H + tc.pt(8)}, 1, th.Text)
	tc.List.Rect(flag, tc.pt(3), th.Text)
	tc.text(draw.Point{X: flag.X + flag.W/2, Y: flag.Y + flag.H/2}, label, draw.Sans, sizeLabel, draw.Center, th.Background)
	tc.List.Clip(draw.Rect{})
	tc.addSlider(LanesID, area, t)
	return s
}

// The IDs of the nodes of the track and of the lanes.
const (
	TrackID = "timeline"
	LanesID = "lanes"
)

func (tc *timeChart) addSlider(id string, area draw.Rect, t *Timeline) {
	now := tc.now
	w := tc.texts.begin().clock(now).str(" of ").clock(max(t.observed, now)).str(" seconds, ").plural(t.terms, "term", "terms")
	if n := len(t.violations); n > 0 {
		w.str(", ").plural(n, "violation", "violations")
	}
	tc.Tree.Add(ui.Node{
		ID: id, Role: ui.RoleSlider, Label: "Time", Value: w.end(), Rect: area, Focusable: true,
		Max: max(t.observed, now).Duration().Seconds(), Now: now.Duration().Seconds(),
	})
}

// Track draws the timeline as one line in the colours of the leaders' terms, with marks for actions
// and violations.
func (f *Frame) Track(area draw.Rect, t *Timeline, end netsim.Time) TimeStrip {
	tc := f.timeChart()
	th, mid := tc.theme, area.Center().Y
	s := TimeStrip{Strip: draw.Rect{X: area.X + 12, Y: mid - 3, W: max(area.W-24, 0), H: 6}, End: roundEnd(max(t.observed, end, tc.now))}
	part := func(from, to netsim.Time, c draw.Color) {
		tc.List.Rect(draw.Rect{X: s.X(from), Y: s.Strip.Y, W: max(s.X(to)-s.X(from), 1), H: s.Strip.H}, 3, c)
	}
	part(0, s.End, th.Line)
	part(0, t.observed, th.Down)
	for _, r := range t.reigns(0) {
		part(r.from, r.to, th.Term(r.term))
	}
	marks := func(times []netsim.Time, y, size float32, c draw.Color) {
		last := float32(-1e9)
		for _, at := range times {
			if x := s.X(at); x-last >= 2*size {
				last = x
				tc.diamond(draw.Point{X: x, Y: y}, draw.Point{X: 1}, size, size, c)
			}
		}
	}
	marks(t.actions, mid-12, 3, th.Accent)
	marks(t.violations, mid-13, 5, th.Danger)
	tc.List.Circle(draw.Point{X: s.X(tc.now), Y: mid}, 8, th.Text, 0, 0)
	tc.addSlider(TrackID, area, t)
	return s
}

// mid returns the middle of the lane in a row.
func (s *TimeStrip) mid(row int) float32 { return s.Strip.Y + s.lane*(float32(row)+0.5) }

// cutOff shades the times at which a server was cut off.
func (tc *timeChart) cutOff(s *TimeStrip, row int, l *lane, end netsim.Time) {
	for i := 0; i < len(l.spans); i++ {
		if !l.spans[i].cut {
			continue
		}
		from := s.X(l.spans[i].from)
		for i+1 < len(l.spans) && l.spans[i+1].cut {
			i++
		}
		r := draw.Rect{X: from, Y: s.Strip.Y + s.lane*float32(row), W: max(s.X(l.end(i, end))-from, 1), H: s.lane}
		tc.List.Rect(r, 0, tc.theme.Danger.Fade(0.3))
	}
}

// end returns the end of a span.
func (l *lane) end(i int, end netsim.Time) netsim.Time {
	if i+1 < len(l.spans) {
		return l.spans[i+1].from
	}
	return end
}

// lane draws the roles and terms of a server.
func (tc *timeChart) lane(s *TimeStrip, mid float32, l *lane, end netsim.Time) {
	thin, thick := max(s.lane*0.16, 1), max(s.lane*0.62, min(s.lane, 2))
	for i := range l.spans {
		sp := &l.spans[i]
		x := s.X(sp.from)
		w := max(s.X(l.end(i, end))-x, 0.5)
		c := tc.ink(tc.theme.Term(sp.term))
		if sp.term == 0 {
			c = tc.theme.Line
		}
		switch sp.role {
		case laneFollows:
			tc.List.Rect(draw.Rect{X: x, Y: mid - thin/2, W: w, H: thin}, 0, c.Fade(0.8))
		case laneStands:
			tc.List.Rect(draw.Rect{X: x, Y: mid - thick/4, W: w, H: thick / 2}, 0, c.Fade(0.7))
		case laneLeads:
			tc.List.Rect(draw.Rect{X: x, Y: mid - thick/2, W: w, H: thick}, 0, tc.theme.Term(sp.term))
		case lanePaused:
			tc.List.DashedLine(tc.theme.Down, thin, 2, 3, draw.Point{X: x, Y: mid}, draw.Point{X: x + w, Y: mid})
		}
	}
}

// stars marks each won election. A star covers the ticks of the first commits.
func (tc *timeChart) stars(s *TimeStrip, t *Timeline) {
	th, r := tc.theme, s.lane*0.5
	for row := range tc.servers {
		id, term := int(tc.servers[row].ID), raft.Term(0)
		if id > len(t.lanes) || r < tc.pt(3.5) {
			continue
		}
		l := &t.lanes[id-1]
		for i, sp := range l.spans {
			if x := s.X(sp.from); sp.role == laneLeads && sp.term != term && s.X(l.end(i, t.observed))-x >= 2*r {
				term = sp.term
				tc.List.Rect(draw.Rect{X: x, Y: s.mid(row) - r, W: 2 * r, H: 2 * r}, 2, th.Term(term))
				draw.Star(tc.List, draw.Point{X: x + r, Y: s.mid(row)}, r*0.75, th.OnTerm)
			}
		}
	}
}

// commits draws a tick for each advance of the commit index, on the lane of the leader. Ticks keep
// a distance, so that the lane stays visible.
func (tc *timeChart) commits(s *TimeStrip, t *Timeline) {
	last := float32(-1e9)
	for _, c := range t.commits {
		x := s.X(c.at)
		if c.leader == raft.None || x-last < tc.pt(7) {
			continue
		}
		for row := range tc.servers {
			if tc.servers[row].ID == c.leader {
				last = x
				tc.List.Rect(draw.Rect{X: x - 0.6, Y: s.mid(row) - s.lane*0.45, W: 1.2, H: s.lane * 0.9}, 0, tc.theme.Text)
			}
		}
	}
}

// flag returns the place and the text of the flag with the present time.
func (tc *timeChart) flag(area draw.Rect, s *TimeStrip) (draw.Rect, string) {
	label := tc.texts.begin().clock(tc.now).str(" s").end()
	w, h := tc.width(label, draw.Sans, sizeLabel)+tc.pt(10), tc.pt(15)
	x := min(max(s.X(tc.now)-w/2, area.X+2), area.X+area.W-w-2)
	return draw.Rect{X: x, Y: max(s.Strip.Y-tc.pt(5)-h, area.Y), W: w, H: h}, label
}

// ticks draws the times above the strip, at the smallest step that has room. The flag hides the times
// behind it.
func (tc *timeChart) ticks(area draw.Rect, s *TimeStrip, flag draw.Rect) {
	step := steps[len(steps)-1]
	for _, d := range steps {
		if s.Strip.W*float32(float64(d)/float64(max(s.End, 1))) >= tc.pt(86) {
			step = d
			break
		}
	}
	y := max(s.Strip.Y-tc.pt(13), area.Y+tc.pt(8))
	for at := time.Duration(0); at <= s.End.Duration(); at += step {
		t := tc.texts.begin()
		switch {
		case step >= time.Minute:
			t.num(uint64(at / time.Minute)).str(" min")
		case step >= time.Second:
			t.num(uint64(at / time.Second)).str(" s")
		default:
			t.num(uint64(at / time.Second)).str(".").num(uint64(at/(100*time.Millisecond)) % 10).str(" s")
		}
		align, x := draw.Center, s.X(netsim.Time(at))
		switch {
		case at == 0:
			align = draw.Left
		case x+tc.pt(16) > s.Strip.X+s.Strip.W:
			align = draw.Right
		}
		text := t.end()
		r := tc.textRect(draw.Point{X: x, Y: y}, tc.width(text, draw.Sans, sizeSmall), sizeSmall, align)
		if r.X+r.W < flag.X-2 || r.X > flag.X+flag.W+2 {
			tc.text(draw.Point{X: x, Y: y}, text, draw.Sans, sizeSmall, align, tc.theme.Dim)
		}
		tc.List.Rect(draw.Rect{X: x - 0.5, Y: s.Strip.Y - tc.pt(3), W: 1, H: tc.pt(3)}, 0, tc.theme.Line)
	}
}
