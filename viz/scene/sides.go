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
func (st *stage) findSides(g *Geometry, cuts *cutTable) (main int) {
	best := 0
	st.mem.sides = st.mem.sides[:0]
	for i := range g.servers {
		p := &g.servers[i]
		if p.side == 0 {
			st.mem.sides = append(st.mem.sides, side{})
			g.join(cuts, p, len(st.mem.sides))
		}
		d := &st.mem.sides[p.side-1]
		d.ids[d.size] = p.id
		d.size++
		d.sumX += p.at.X
		d.quorum = d.quorum || st.View.Servers[i].Quorum
		if r := &st.View.Servers[i].Raft; d.newest == nil || cmp.Or(cmp.Compare(lastTerm(r), lastTerm(d.newest)), cmp.Compare(r.Last(), d.newest.Last())) > 0 {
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
	slices.SortStableFunc(st.mem.sides, func(a, b side) int { return cmp.Compare(int(a.sumX)/a.size, int(b.sumX)/b.size) })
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
func (st *stage) votersOf(d *side) (voters, outgoing []raft.ID) {
	if d.newest != nil && len(d.newest.Config.Voters) > 0 {
		return d.newest.Config.Voters, d.newest.Config.Outgoing
	}
	return st.View.Config.Voters, st.View.Config.Outgoing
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
func (st *stage) tally(d *side, voters []raft.ID) (c tally) {
	for i := range st.View.Servers {
		s := &st.View.Servers[i]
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
func (st *stage) sideWords(d *side) (long, short string, ok bool) {
	t := st.texts.begin().members(d.ids[:d.size], "S").str(": ")
	voters, outgoing := st.votersOf(d)
	c := st.tally(d, voters)
	majority, yes, no := c.majority(), ", a majority", ", no majority"
	if len(outgoing) > 0 {
		old := st.tally(d, outgoing)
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
func (st *stage) sideCounts(row draw.Rect) bool {
	for _, form := range sideForms {
		left := row.W
		for i := 0; i < len(st.mem.sides) && left > 0; i++ {
			left -= st.sideCount(&st.mem.sides[i], form, row, false)
		}
		gap := left / float32(len(st.mem.sides)-1)
		if gap < st.pt(12) {
			continue
		}
		for i := range st.mem.sides {
			row.X += st.sideCount(&st.mem.sides[i], form, row, true) + gap
		}
		return true
	}
	return false
}

// sideCount returns the width of the count of a side. If paint is set, it draws the count at the
// left of r.
func (st *stage) sideCount(d *side, form sideForm, r draw.Rect, paint bool) float32 {
	words, count, ok := st.sideWords(d)
	line, below := words, ""
	if form.stacked {
		line, below = count, words[len(count)+len(", "):]
	}
	var dots tally
	r.W = max(st.width(line, draw.Sans, form.size), st.width(below, draw.Sans, form.size))
	if voters, outgoing := st.votersOf(d); form.dots && len(outgoing) == 0 {
		dots = st.tally(d, voters)
		r.W += st.pt(dotPitch*float32(dots.all) + 6)
	}
	if !paint {
		return r.W
	}
	color, y := st.theme.Warning, r.Center().Y
	if ok {
		color = st.theme.OK
	}
	for i := range dots.all {
		at := draw.Point{X: r.X + st.pt(5+dotPitch*float32(i)), Y: y}
		if i < dots.up {
			st.List.Circle(at, st.pt(5), color, 0, 0)
		} else {
			st.List.Circle(at, st.pt(4.4), 0, st.theme.Dim, 1.25)
		}
	}
	if form.stacked {
		st.text(draw.Point{X: r.X, Y: y - st.pt(7)}, line, draw.Sans, form.size, draw.Left, color)
		st.text(draw.Point{X: r.X, Y: y + st.pt(5)}, below, draw.Sans, form.size, draw.Left, color)
		r.Y, r.H = y-st.pt(12), st.pt(24)
	} else {
		st.text(draw.Point{X: r.X + r.W, Y: y}, line, draw.Sans, form.size, draw.Right, color)
	}
	st.Tree.Add(ui.Node{ID: st.texts.begin().str("stage/side/").num(uint64(d.ids[0])).end(), Role: ui.RoleText, Label: "Side", Value: words, Rect: r})
	st.take(r)
	return r.W
}
