package scene

import (
	"cmp"
	"slices"

	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// side is a set of servers that are connected by links that are open in at least one direction.
type side struct {
	ids    [raft.MaxServers]raft.ID
	size   int
	sumX   float32      // of the places of its servers
	quorum bool         // one of its servers reaches a majority
	newest *raft.Status // of its server with the most up-to-date log
}

// findSides sets Scratch.sides, from left to right, and the number of each server's side. It returns
// the number of the main side: one with a quorum, or else the largest.
func (f *Frame) findSides(g *Geometry, cuts *cutTable) (main int) {
	s, best := f.scratch(), 0
	s.sides = s.sides[:0]
	for i := range g.servers {
		p := &g.servers[i]
		if p.side == 0 {
			s.sides = append(s.sides, side{})
			g.join(cuts, p, len(s.sides))
		}
		d := &s.sides[p.side-1]
		d.ids[d.size] = p.id
		d.size++
		d.sumX += p.at.X
		d.quorum = d.quorum || f.View.Servers[i].Quorum
		if r := &f.View.Servers[i].Raft; d.newest == nil || cmp.Or(cmp.Compare(lastTerm(r), lastTerm(d.newest)), cmp.Compare(r.Last(), d.newest.Last())) > 0 {
			d.newest = r
		}
		rank := d.size
		if d.quorum {
			rank += len(g.servers)
		}
		if rank > best {
			main, best = p.side, rank
		}
	}
	slices.SortStableFunc(s.sides, func(a, b side) int { return cmp.Compare(int(a.sumX)/a.size, int(b.sumX)/b.size) })
	return main
}

func lastTerm(r *raft.Status) raft.Term {
	if e := r.Entry(r.Last()); e != nil {
		return e.Term
	}
	return r.Snapshot.Term
}

// votersOf returns the voters by which a side counts. During a membership change, the sides of a
// partition may know different ones (section 6).
func (f *Frame) votersOf(d *side) (voters, outgoing []raft.ID) {
	if d.newest != nil && len(d.newest.Config.Voters) > 0 {
		return d.newest.Config.Voters, d.newest.Config.Outgoing
	}
	return f.View.Config.Voters, f.View.Config.Outgoing
}

// join puts a server and all servers that are connected to it on a side.
func (g *Geometry) join(cuts *cutTable, p *serverPlace, side int) {
	p.side = side
	for i := range g.servers {
		if q := &g.servers[i]; q.side == 0 && (cuts[p.id][q.id] == 0 || cuts[q.id][p.id] == 0) {
			g.join(cuts, q, side)
		}
	}
}

// tally counts the voters of a configuration: all, those on a side, and those of them that run.
type tally struct{ all, here, up int }

func (c tally) majority() bool { return c.up >= raft.Quorum(c.all) }

// tally counts voters on a side. Without a list of voters, it counts all servers with a vote.
func (f *Frame) tally(d *side, voters []raft.ID) (c tally) {
	for i := range f.View.Servers {
		s := &f.View.Servers[i]
		if len(voters) == 0 && !hasVote(s) || len(voters) > 0 && !contains(voters, s.ID) {
			continue
		}
		c.all++
		if contains(d.ids[:d.size], s.ID) {
			c.here++
			if s.Up && !s.Paused {
				c.up++
			}
		}
	}
	c.all = max(c.all, len(voters)) // a voter may have left the stage
	return c
}

// tally writes "2 of 5", or "2 of 5 up" if the side has voters that do not run.
func (t *texts) tally(c tally) *texts {
	if t.num(uint64(c.up)).str(" of ").num(uint64(c.all)); c.up < c.here {
		t.str(" up")
	}
	return t
}

// sideWords returns "S4 S5: 2 of 5, no majority", its part before the verdict, and whether the side
// can commit.
func (f *Frame) sideWords(d *side) (long, short string, ok bool) {
	t := f.scratch().texts.begin().members(d.ids[:d.size], "S").str(": ")
	voters, outgoing := f.votersOf(d)
	c := f.tally(d, voters)
	majority, yes, no := c.majority(), ", a majority", ", no majority"
	if len(outgoing) > 0 {
		old := f.tally(d, outgoing)
		majority, yes, no = majority && old.majority(), ", both majorities", ", no quorum"
		t.str("C-old ").tally(old).str(", C-new ")
	}
	short = t.tally(c).end()
	switch {
	case !majority:
		t.str(no)
	case !d.quorum: // cuts within the side
		t.str(", no quorum")
	default:
		t.str(yes)
	}
	return t.end(), short, majority && d.quorum
}

// sideForm is a way to write the counts of the sides.
type sideForm struct {
	size    float32
	dots    bool
	stacked bool // the verdict is in a second line
}

// sideForms are in order of decreasing width.
var sideForms = [...]sideForm{{size: 14, dots: true}, {size: sizeBody}, {size: sizeLabel}, {size: sizeSmall, stacked: true}}

// dotPitch is the distance between the dots of a side.
const dotPitch = 13

// sideCounts writes the count of each side into row. It reports whether the counts have room.
func (f *Frame) sideCounts(row draw.Rect) bool {
	s := f.scratch()
	for _, form := range sideForms {
		left := row.W
		for i := 0; i < len(s.sides) && left > 0; i++ {
			left -= f.sideCount(&s.sides[i], form, row, false)
		}
		gap := left / float32(len(s.sides)-1)
		if gap < f.pt(12) {
			continue
		}
		for i := range s.sides {
			row.X += f.sideCount(&s.sides[i], form, row, true) + gap
		}
		return true
	}
	return false
}

// sideCount returns the width of the count of a side. If paint is set, it draws the count at the
// left of r.
func (f *Frame) sideCount(d *side, form sideForm, r draw.Rect, paint bool) float32 {
	th, s := f.theme(), f.scratch()
	words, count, ok := f.sideWords(d)
	line, below := words, ""
	if form.stacked {
		line, below = count, words[len(count)+len(", "):]
	}
	var dots tally
	r.W = max(f.width(line, draw.Sans, form.size), f.width(below, draw.Sans, form.size))
	if voters, outgoing := f.votersOf(d); form.dots && len(outgoing) == 0 {
		dots = f.tally(d, voters)
		r.W += f.pt(dotPitch*float32(dots.all) + 6)
	}
	if !paint {
		return r.W
	}
	color, y := th.Warning, r.Center().Y
	if ok {
		color = th.OK
	}
	for i := range dots.all {
		at := draw.Point{X: r.X + f.pt(5+dotPitch*float32(i)), Y: y}
		if i < dots.up {
			f.List.Circle(at, f.pt(5), color, 0, 0)
		} else {
			f.List.Circle(at, f.pt(4.4), 0, th.Dim, 1.25)
		}
	}
	if form.stacked {
		f.text(draw.Point{X: r.X, Y: y - f.pt(7)}, line, draw.Sans, form.size, draw.Left, color)
		f.text(draw.Point{X: r.X, Y: y + f.pt(5)}, below, draw.Sans, form.size, draw.Left, color)
		r.Y, r.H = y-f.pt(12), f.pt(24)
	} else {
		f.text(draw.Point{X: r.X + r.W, Y: y}, line, draw.Sans, form.size, draw.Right, color)
	}
	f.Tree.Add(ui.Node{ID: s.texts.begin().str("stage/side/").num(uint64(d.ids[0])).end(), Role: ui.RoleText, Label: "Side", Value: words, Rect: r})
	s.take(r)
	return r.W
}
