package scene

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/text"
	"raftarium/viz/ui"
)

// stage draws the servers, links, messages and clients.
type stage struct {
	*canvas
	View *cluster.View
	mem  *stageMemory
}

type stageMemory struct {
	service  serviceMemory
	geometry Geometry
	labels   []label
	spots    []spot
	beads    []bead
}

// service returns the view of the service in an area, with two font sizes.
func (st *stage) service(area draw.Rect, size, small float32) *service {
	return &service{st.canvas, st.View, &st.mem.service, size, small, operation{}, area}
}

// Stage draws the cluster: servers on a ring or on islands, clients, messages and cut links. The
// returned Geometry is part of the Scratch and is valid until the next call of Stage.
func (f *Frame) Stage(area draw.Rect) *Geometry {
	st := f.stage()
	g := &st.mem.geometry
	st.taken, st.mem.labels = st.taken[:0], st.mem.labels[:0]
	st.Tree.Add(ui.Node{ID: "stage", Role: ui.RoleGroup, Label: "Cluster", Rect: area})
	if len(st.View.Servers) == 0 {
		*g = Geometry{Area: area}
		return g
	}
	st.List.Clip(area)
	if st.Options.closeUp() && !st.Options.InTurns {
		st.Options.Type = st.Options.closeUpType(area)
	}
	first, cuts := len(st.List.Cmds), st.cutTable(st.View)
	g.Area = area
	g.arrange(st.View, cuts, &st.Options)
	done, rests := st.Options.Glide.move(g)
	held, preview := st.heldServer(g), st.previewSides(g, cuts)

	st.islands(g, done)
	st.previewGround(g, preview)
	st.foot(area)
	st.clientHeading(g)
	for i := range g.clients {
		st.take(g.clients[i].rect)
	}
	var tags [raft.MaxServers]tag
	for i := range g.servers {
		tags[i] = st.placeTag(g, i)
	}
	cue := st.placeCue(g)
	st.links(g, cuts)
	st.messages(g)
	st.messageNodes(g, true)
	st.clients(g)
	for i := range g.servers {
		if s := &g.servers[i]; s != held {
			st.server(g, &st.View.Servers[i], s.at)
		}
	}
	st.previewHeld(g, preview)
	st.messageNodes(g, false)
	for i := range g.servers {
		st.drawTag(g, i, tags[:])
	}
	st.placeLabels(g)
	st.drawCue(cue)
	st.previewHeadings(g, preview)
	if !rests {
		uncover(st.List.Cmds[first:], func(c *draw.Cmd) draw.Rect {
			return st.textRect(c.Center, text.Width(c.Font, c.Size, c.Text), c.Size/st.pt(1.25), c.Align)
		})
	}
	st.List.Clip(draw.Rect{})
	return g
}

// role returns the role of a server as one word: "leader", "follower", "candidate", "crashed",
// "paused" or "stopped". A server is stopped if its machine broke its contract.
func role(s *cluster.ServerView) string {
	switch {
	case s.Failed != "":
		return "stopped"
	case !s.Up:
		if s.Absence != "" {
			return s.Absence
		}
		return "crashed"
	case s.Paused:
		return "paused"
	}
	return s.Raft.Role.String()
}

// roomForFoot is the height, at scale 1, from which the stage has a margin for its foot line.
const roomForFoot = 160

// foot draws the hint, a recent duplicate, or the configurations of joint consensus.
func (st *stage) foot(area draw.Rect) {
	row := draw.Rect{X: area.X + st.pt(6), Y: area.Y + area.H - st.pt(18), W: area.W - st.pt(12), H: st.pt(18)}
	hasRoom := area.H >= st.pt(roomForFoot) && row.W >= st.pt(300)
	if d := recentDuplicate(st.View, &st.Options); d != nil && st.Options.Hint == "" && !loaded(st.View) && hasRoom {
		row.Y, row.H = row.Y-st.pt(4), st.pt(21)
		st.service(row, sizeBody, sizeNote).duplicate(d, row)
		st.take(row)
		return
	}
	line, short, color := st.Options.Hint, "", st.theme.Dim
	if c := &st.View.Config; line == "" && inJoint(st.View) && !st.Options.hidesRoles() {
		short = st.texts.begin().str("C-old ").members(c.Outgoing, "S").str(", C-new ").members(c.Voters, "S").end()
		line, color = st.texts.begin().str("Joint consensus: ").str(short).end(), st.theme.Text
	}
	if line == "" || area.H < 4*row.H {
		return
	}
	shown := st.fitting(row.W, draw.Sans, sizeNote, line, short, st.fit(line, draw.Sans, sizeNote, row.W))
	ground := draw.Rect{X: area.X, Y: row.Y, W: st.width(shown, draw.Sans, sizeNote) + st.pt(12), H: row.H}
	st.List.Rect(ground, st.pt(4), st.theme.Background) // it hides the shore of an island
	st.caption(row, draw.Sans, sizeNote, color, shown)
	st.Tree.Add(ui.Node{ID: "stage/foot", Role: ui.RoleText, Label: "Note", Value: line, Rect: row})
}

// fitting returns the first of the texts that is at most w wide, or "".
func (st *stage) fitting(w float32, font draw.Font, size float32, texts ...string) string {
	for _, s := range texts {
		if s != "" && st.width(s, font, size) <= w {
			return s
		}
	}
	return ""
}

// caption draws the first of the texts that fits into r, and keeps other texts away from it.
func (st *stage) caption(r draw.Rect, font draw.Font, size float32, color draw.Color, texts ...string) {
	s, at := st.fitting(r.W, font, size, texts...), draw.Point{X: r.X, Y: r.Center().Y}
	st.text(at, s, font, size, draw.Left, color)
	st.take(st.textRect(at, st.width(s, font, size), size, draw.Left))
}

// cutTable contains a number for each directed link between servers: 0 if it is not cut, or 1 plus
// its position in NetworkView.Cuts.
type cutTable [raft.MaxServers + 1][raft.MaxServers + 1]int32

func (cv *canvas) cutTable(v *cluster.View) *cutTable {
	t := &cv.cuts
	*t = cutTable{}
	for i := range v.Network.Cuts {
		c := &v.Network.Cuts[i]
		if a, b := c.From.Server, c.To.Server; a != raft.None && b != raft.None && a <= raft.MaxServers && b <= raft.MaxServers {
			t[a][b] = int32(i + 1)
		}
	}
	return t
}

// cutSince returns the time of the later cut between a and b. ok is false unless both directions are
// cut.
func cutSince(v *cluster.View, t *cutTable, a, b raft.ID) (at netsim.Time, ok bool) {
	i, j := t[a][b], t[b][a]
	if i == 0 || j == 0 {
		return 0, false
	}
	cuts := v.Network.Cuts
	return max(cuts[i-1].Since, cuts[j-1].Since), true
}
