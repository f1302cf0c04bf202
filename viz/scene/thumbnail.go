package scene

import (
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// thumbnail is a stage without text.
type thumbnail struct{ *stage }

// thumbnailColumns is the maximum number of entries in a row of a thumbnail.
const thumbnailColumns = 12

// Thumbnail draws a small picture of a view into r, on the theme's background: roles, cuts, votes
// and logs. It has no text and does not change the clip rectangle.
func Thumbnail(list *draw.List, theme *ui.Theme, v *cluster.View, r draw.Rect) {
	if r = r.Inset(r.H * 0.06); r.Empty() || len(v.Servers) == 0 {
		return
	}
	servers := *v
	servers.Clients = nil
	f := Frame{View: &servers, Options: Options{Theme: theme, Type: r.H / 330}, List: list}
	tn, g := thumbnail{f.stage()}, &Geometry{Area: r}
	var first, last raft.Index
	for i := range v.Servers {
		if s := &v.Servers[i].Raft; i == 0 || s.FirstIndex() < first {
			first = s.FirstIndex()
		}
		last = max(last, v.Servers[i].Raft.Last())
	}
	first = max(max(first, 3)-2, last+1-min(last, thumbnailColumns))
	if last > 0 {
		g.Area.W = min(r.W*0.46, r.H*1.3)
		gap := r.W * 0.05
		w := min(r.W-g.Area.W-gap, float32(last+1-first)*r.H*0.2)
		g.Area.X += (r.W - g.Area.W - gap - w) / 2
		tn.thumbnailLogs(draw.Rect{X: g.Area.X + g.Area.W + gap, Y: r.Y, W: w, H: r.H}, first, last)
	}
	cuts := tn.cutTable(v)
	g.arrange(&servers, cuts, &tn.Options)
	for i := 0; i < len(g.sides) && len(g.sides) > 1; i++ {
		_, _, ok := tn.sideWords(&g.sides[i], false)
		tn.island(&g.sides[i], ok, 1)
	}
	tn.thumbnailLinks(g, cuts)
	for i, p := range g.servers {
		s := v.Servers[i]
		s.Election = cluster.TimerView{Running: true, Left: 1, Total: 1} // a whole ring shows the term
		if ink, _ := tn.disc(&s, p.at, discRadius(g, &s)); starred(&s) {
			draw.Star(list, p.at, g.Radius*0.62, ink)
		}
	}
	if len(v.Verdict.Violations) > 0 {
		tn.causeBadge(draw.Point{X: r.X + r.H*0.1, Y: r.Y + r.H*0.1}, r.H*0.09)
	}
}

// thumbnailLinks draws the cuts that no island shows, and an arrow from each candidate to its voters
// and for each message between servers.
func (tn *thumbnail) thumbnailLinks(g *Geometry, cuts *cutTable) {
	th, v := tn.theme, tn.View
	var sends [raft.MaxServers + 1][raft.MaxServers + 1]bool
	for i := range v.InFlight {
		sends[v.InFlight[i].From.Server][v.InFlight[i].To.Server] = true
	}
	for i := range v.Servers {
		for j := range v.Servers {
			a, b := &v.Servers[i], &v.Servers[j]
			p, q := toward(g.servers[i].at, g.servers[j].at, g.Radius*1.1), toward(g.servers[j].at, g.servers[i].at, g.Radius*1.1)
			switch {
			case i == j || g.servers[i].side != g.servers[j].side:
			case cuts[a.ID][b.ID] != 0:
				tn.List.Line(th.Danger, 1, p, mix(p, q, 0.5))
				tn.cross(mix(p, q, 0.5), g.Radius*0.28, th.Danger)
			case sends[a.ID][b.ID] || a.Up && a.Raft.Role == raft.Candidate && contains(a.Raft.Votes, b.ID):
				draw.Arrow(tn.List, p, q, 1.25, g.Radius*0.55, tn.ink(th.Term(a.Raft.Term)))
			}
		}
	}
}

// thumbnailLogs draws a range of the logs. A cell is solid up to its server's commit index.
func (tn *thumbnail) thumbnailLogs(area draw.Rect, from, to raft.Index) {
	th, n := tn.theme, float32(len(tn.View.Servers))
	high, wide := max(float32(int(min(area.H/n, area.H*0.16))), 1), max(float32(int(area.W/float32(to+1-from))), 1)
	gap := min(2, high/4, wide/4)
	for k := range tn.View.Servers {
		s := &tn.View.Servers[k].Raft
		for i := from; i <= s.Last(); i++ {
			r := draw.Rect{X: area.X + float32(i-from)*wide, Y: area.Y + (area.H-n*high)/2 + float32(k)*high, W: wide - gap, H: high - gap}
			switch e := s.Entry(i); {
			case e == nil: // part of a snapshot
				tn.List.Rect(r, 1.5, th.Down)
			case i <= s.Commit:
				tn.List.Rect(r, 1.5, th.Term(e.Term))
			default:
				tn.List.DashedBox(r.Inset(0.5), 1.5, th.Term(e.Term).Fade(0.15), tn.ink(th.Term(e.Term)), 1.25, 3, 1.5)
			}
		}
	}
}
