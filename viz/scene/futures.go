package scene

import (
	"cmp"
	"slices"

	"raftarium/netsim"
	"raftarium/raft"
	"raftarium/viz/draw"
)

// FutureHeight returns the height of the strip of a future.
func (o *Options) FutureHeight() float32 {
	if o.Narrow {
		return o.pt(15)
	}
	return o.pt(18)
}

// Future draws another future as one strip on the scale of the timeline, from the time at which it
// parts from the current one. The strip shows leaders, commits and violations.
func (f *Frame) Future(area draw.Rect, s *TimeStrip, t *Timeline, from netsim.Time, name string) {
	th, mid, thick := f.theme(), area.Y+area.H/2-1, f.pt(8)
	left, right := s.X(from), s.X(max(t.observed, from))
	f.List.Rect(draw.Rect{X: left - 0.5, Y: area.Y - 2, W: 1, H: mid - area.Y + 2}, 0, th.Dim)
	f.List.Rect(draw.Rect{X: left, Y: mid - 0.5, W: max(right-left, 4), H: 1}, 0, th.Dim)
	type reign struct {
		from, to netsim.Time
		term     raft.Term
	}
	reigns := make([]reign, 0, 32)
	for i := range t.lanes {
		l := &t.lanes[i]
		for k, sp := range l.spans {
			if end := l.end(k, t.observed); sp.role == laneLeads && end > from {
				reigns = append(reigns, reign{max(sp.from, from), end, sp.term})
			}
		}
	}
	slices.SortFunc(reigns, func(a, b reign) int { return cmp.Compare(a.term, b.term) }) // the higher term covers the lower
	for _, r := range reigns {
		f.List.Rect(draw.Rect{X: s.X(r.from), Y: mid - thick/2, W: max(s.X(r.to)-s.X(r.from), 1), H: thick}, 1.5, th.Term(r.term).Mix(th.Panel, 0.2))
	}
	last := left - f.pt(7)
	for _, c := range t.commits {
		if x := s.X(c.at); x-last >= f.pt(7) {
			last = x
			f.List.Rect(draw.Rect{X: x - 0.6, Y: mid - thick*0.6, W: 1.2, H: thick * 1.2}, 0, th.Text)
		}
	}
	f.futureName(area, mid, left, right, name)
	last = -1e9
	for _, at := range t.violations {
		if at >= from && s.X(at)-last >= f.pt(11) {
			last = s.X(at)
			f.diamond(draw.Point{X: s.X(at), Y: mid}, draw.Point{X: 1}, f.pt(6), f.pt(6), th.Danger)
		}
	}
}

// futureName writes the name of a strip before it, after it or, without room, over its start.
func (f *Frame) futureName(area draw.Rect, mid, left, right float32, name string) {
	th, gap := f.theme(), f.pt(10)
	name = f.fitEnds(name, draw.Sans, sizeLabel, area.W*0.6)
	w, x := f.width(name, draw.Sans, sizeLabel), area.X+gap
	switch {
	case left-gap-w >= x:
		x = left - gap - w
	case right+gap+w <= area.X+area.W:
		x = right + gap
	}
	f.List.Rect(draw.Rect{X: x - 3, Y: mid - f.pt(7), W: w + 6, H: f.pt(14)}, 3, th.Panel)
	f.text(draw.Point{X: x, Y: mid}, name, draw.Sans, sizeLabel, draw.Left, th.Dim)
}
