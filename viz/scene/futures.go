package scene

import (
	"cmp"
	"slices"

	"raftarium/netsim"
	"raftarium/raft"
	"raftarium/viz/draw"
)

// FutureHeight returns the height of the strip of a future.
func (o *Options) FutureHeight() float32 { return o.pt(18) }

// Future draws another future as one strip on the scale of the timeline, from the time at which it
// parts from the current one. The strip shows leaders, commits and violations.
func (f *Frame) Future(area draw.Rect, s *TimeStrip, t *Timeline, from netsim.Time, name string) {
	tc := f.timeChart()
	th, mid, thick := tc.theme, area.Y+area.H/2-1, tc.pt(8)
	left, right := s.X(from), s.X(max(t.observed, from))
	top, mark := area.Y-2, tc.pt(6)
	if above := tc.futureName(area, mid, left, right, name); above {
		thick, mark = tc.pt(4), tc.pt(3.5)
		mid = area.Y + area.H - tc.pt(3)
		top = mid - thick/2
	}
	tc.List.Rect(draw.Rect{X: left - 0.5, Y: top, W: 1, H: mid - top}, 0, th.Dim)
	tc.List.Rect(draw.Rect{X: left, Y: mid - 0.5, W: max(right-left, 4), H: 1}, 0, th.Dim)
	for _, r := range t.reigns(from) {
		tc.List.Rect(draw.Rect{X: s.X(r.from), Y: mid - thick/2, W: max(s.X(r.to)-s.X(r.from), 1), H: thick}, 1.5, th.Term(r.term).Mix(th.Panel, 0.2))
	}
	last := left - tc.pt(7)
	for _, c := range t.commits {
		if x := s.X(c.at); x-last >= tc.pt(7) {
			last = x
			tc.List.Rect(draw.Rect{X: x - 0.6, Y: mid - thick*0.6, W: 1.2, H: thick * 1.2}, 0, th.Text)
		}
	}
	last = -1e9
	for _, at := range t.violations {
		if at >= from && s.X(at)-last >= tc.pt(11) {
			last = s.X(at)
			tc.diamond(draw.Point{X: s.X(at), Y: mid}, draw.Point{X: 1}, mark, mark, th.Danger)
		}
	}
}

// futureName writes the name of a strip before it or after it. Without room there, it writes the
// name at the top of the area and returns true.
func (tc *timeChart) futureName(area draw.Rect, mid, left, right float32, name string) (above bool) {
	gap := tc.pt(10)
	name = tc.fitEnds(name, draw.Sans, sizeLabel, area.W-2*gap)
	w, at := tc.width(name, draw.Sans, sizeLabel), draw.Point{Y: mid}
	switch {
	case left-gap-w >= area.X+gap:
		at.X = left - gap - w
	case right+gap+w <= area.X+area.W:
		at.X = right + gap
	default:
		at, above = draw.Point{X: min(left, area.X+area.W-gap-w), Y: area.Y + area.H - tc.pt(12.5)}, true
	}
	tc.text(at, name, draw.Sans, sizeLabel, draw.Left, tc.theme.Dim)
	return above
}

// reign is the time in which a server led a term.
type reign struct {
	from, to netsim.Time
	term     raft.Term
}

// reigns returns the reigns after a time, by term, so that a higher term covers a lower one.
func (t *Timeline) reigns(from netsim.Time) (list []reign) {
	for i := range t.lanes {
		l := &t.lanes[i]
		for k, sp := range l.spans {
			if end := l.end(k, t.observed); sp.role == laneLeads && end > from {
				list = append(list, reign{max(sp.from, from), end, sp.term})
			}
		}
	}
	slices.SortFunc(list, func(a, b reign) int { return cmp.Compare(a.term, b.term) })
	return list
}
