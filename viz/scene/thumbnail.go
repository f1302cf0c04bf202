package scene

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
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
	f := Frame{View: v, Options: Options{Theme: theme}, List: list}
	tn := thumbnail{f.stage()}
	g := &Geometry{Area: r, ring: r}
	if from, to := logRange(v, thumbnailColumns); to > 0 {
		g.ring.W = min(r.W*0.46, r.H*1.3)
		gap := r.W * 0.05
		w := min(r.W-g.ring.W-gap, float32(to+1-from)*r.H*0.2)
		g.ring.X += (r.W - g.ring.W - gap - w) / 2
		tn.thumbnailLogs(draw.Rect{X: g.ring.X + g.ring.W + gap, Y: r.Y, W: w, H: r.H}, from, to)
	}
	g.fillRing(v, &tn.Options, r.H*0.11, 0)
	cuts := tn.cutTable(tn.View)
	tn.arrangeBands(g, cuts)
	for _, band := range tn.mem.bands {
		for i, p := range band {
			band[i] = around(p, g.Radius, g.ring).Center()
		}
		list.RoundLine(theme.Background.Mix(theme.Danger, 0.35), g.Radius*0.7, band...)
	}
	tn.thumbnailLinks(g, cuts)
	for i := range v.Servers {
		tn.thumbnailServer(&v.Servers[i], g.servers[i].at, g.Radius)
	}
	if len(v.Verdict.Violations) > 0 {
		tn.causeBadge(draw.Point{X: r.X + r.H*0.1, Y: r.Y + r.H*0.1}, r.H*0.09)
	}
}

// thumbnailLinks draws the cuts that no band shows, and an arrow from each candidate to its voters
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
			p, q, _ := g.Line(script.Endpoint{Server: a.ID}, script.Endpoint{Server: b.ID})
			switch {
			case i == j || g.servers[i].side != g.servers[j].side:
			case cuts[a.ID][b.ID] != 0:
				tn.List.Line(th.Danger.Fade(faintDanger), 1, p, mix(p, q, 0.5))
				tn.cross(mix(p, q, 0.5), g.Radius*0.28, th.Danger)
			case sends[a.ID][b.ID] || a.Up && a.Raft.Role == raft.Candidate && contains(a.Raft.Votes, b.ID):
				draw.Arrow(tn.List, p, q, 1.25, g.Radius*0.55, tn.ink(th.Term(a.Raft.Term)))
			}
		}
	}
}

func (tn *thumbnail) thumbnailServer(s *cluster.ServerView, c draw.Point, r float32) {
	th := tn.theme
	color := th.Term(s.Raft.Term)
	switch {
	case !s.Up:
		tn.List.DashedCircle(c, r*0.8, th.Background, th.Dim, r*0.13, r*0.3, r*0.22)
		tn.cross(c, r*0.25, th.Dim)
	case starred(s):
		tn.List.Circle(c, r*1.05, color, 0, 0)
		draw.Star(tn.List, c, r*0.68, th.OnTerm)
	case !hasVote(s) && !promoted(s):
		tn.List.Circle(c, r*0.7, th.Background, th.Dim, r*0.13)
		tn.sign(c, r*0.34, s.Standing == cluster.Learner, th.Text)
	case s.Raft.Role == raft.Candidate || asking(s):
		tn.List.DashedCircle(c, r*0.85, th.Panel, tn.ink(color), r*0.28, r*0.42, r*0.25)
	default:
		tn.List.Circle(c, r*0.8, th.Panel, tn.ink(color), r*0.28)
	}
}

func (tn *thumbnail) thumbnailLogs(area draw.Rect, from, to raft.Index) {
	th, n := tn.theme, float32(len(tn.View.Servers))
	pitch := max(float32(int(min(area.H/n, area.H*0.16))), 1)
	l := slideGrid{from: from, left: area.X, pitch: max(float32(int(area.W/float32(to+1-from))), 1), gap: min(2, pitch/4)}
	row := draw.Rect{Y: area.Y + (area.H-n*pitch)/2, H: pitch - l.gap}
	for k := range tn.View.Servers {
		s := &tn.View.Servers[k]
		first := s.Raft.FirstIndex()
		if snapshotBefore(s, from) && s.Raft.Last() > from+4 { // it takes the place of the first entries
			first = from + 4
		}
		if first > from {
			tn.List.Rect(l.span(from, first-1, row), 1.5, th.Down)
		}
		for i := max(from, first); i <= s.Raft.Last(); i++ {
			if r, color := l.span(i, i, row), th.Term(s.Raft.Entry(i).Term); isCommitted(tn.View, s, i) {
				tn.List.Rect(r, 1.5, color)
			} else {
				tn.List.DashedBox(r.Inset(0.5), 1.5, color.Fade(0.15), tn.ink(color), 1.25, 3, 1.5)
			}
		}
		row.Y += pitch
	}
}
