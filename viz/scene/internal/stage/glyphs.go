package stage

import (
	"math"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
)

// glyph draws the shape of a message without beads. Requests are filled and point in their direction.
// Replies are hollow and contain a + or a -. Election messages are diamonds, with dashed sides in a
// pre-vote. A leadership transfer is a star.
func (st *stage) glyph(m *cluster.MessageView, p, d draw.Point, u float32, c draw.Color) {
	bg := st.Theme.Background
	switch q := m.Payload.(type) {
	case *raft.RequestVote:
		st.Diamond(p, d, 9.5*u, 6*u, c)
	case *raft.RequestVoteReply:
		st.Diamond(p, d, 9*u, 8*u, c)
		st.Diamond(p, d, 6.4*u, 5.6*u, bg)
		st.sign(p, 2.6*u, q.Granted, c)
	case *raft.PreVote:
		st.dashedDiamond(p, d, 9.5*u, 6*u, u, c)
	case *raft.PreVoteReply:
		st.dashedDiamond(p, d, 9*u, 8*u, u, c)
		if u >= roomForSign {
			st.sign(p, 2.6*u, q.Granted, c)
		}
	case *raft.TimeoutNow:
		draw.Star(st.List, p, 7*u, c)
	case *raft.AppendEntries:
		st.Triangle(p, d, 10*u, 9*u, c)
	case *raft.AppendEntriesReply:
		st.List.Circle(p, 6*u, bg, c, 1.6*u)
		st.sign(p, 3*u, q.Success, c)
	case *raft.InstallSnapshot:
		st.chunk(p, u, q, c)
	case *raft.InstallSnapshotReply:
		st.List.Box(draw.Rect{X: p.X - 4*u, Y: p.Y - 4*u, W: 8 * u, H: 8 * u}, u, bg, c, 1.5*u)
	default:
		st.List.Circle(p, 4*u, c, 0, 0)
	}
}

// roomForSign is the unit above which a sign has room inside a dashed diamond.
const roomForSign = 0.8

// dashedDiamond draws a hollow diamond with gaps in its sides, for a pre-vote message. There may be
// hundreds, so it consists of few shapes: a diamond, its inside, and two bars that cover the middle
// of its sides.
func (st *stage) dashedDiamond(p, d draw.Point, long, wide, u float32, c draw.Color) {
	bg := st.Theme.Background
	side := float32(math.Hypot(float64(long), float64(wide)))
	// The edge is 1.5u wide, half of it outside the diamond. An edge below one point would blur.
	edge := max(1.5*u, 1.25) * side / (2 * long * wide)
	st.Diamond(p, d, long*(1+edge), wide*(1+edge), c)
	st.Diamond(p, d, long*(1-edge), wide*(1-edge), bg)
	// Each bar extends slightly beyond the middles of two opposite sides.
	k := 0.5 * (1 + 2*edge)
	x := draw.Point{X: d.X * long * k, Y: d.Y * long * k}
	y := draw.Point{X: -d.Y * wide * k, Y: d.X * wide * k}
	st.List.Line(bg, 0.34*side, draw.Point{X: p.X + x.X + y.X, Y: p.Y + x.Y + y.Y}, draw.Point{X: p.X - x.X - y.X, Y: p.Y - x.Y - y.Y})
	st.List.Line(bg, 0.34*side, draw.Point{X: p.X + x.X - y.X, Y: p.Y + x.Y - y.Y}, draw.Point{X: p.X - x.X + y.X, Y: p.Y - x.Y + y.Y})
}

// sign draws a plus or a minus.
func (st *stage) sign(p draw.Point, r float32, plus bool, c draw.Color) {
	w := max(r*0.6, 1.2)
	st.List.Line(c, w, draw.Point{X: p.X - r, Y: p.Y}, draw.Point{X: p.X + r, Y: p.Y})
	if plus {
		st.List.Line(c, w, draw.Point{X: p.X, Y: p.Y - r}, draw.Point{X: p.X, Y: p.Y + r})
	}
}

// chunk draws a message with a part of a snapshot. The filled part of the block is the progress
// after this message.
func (st *stage) chunk(p draw.Point, u float32, m *raft.InstallSnapshot, c draw.Color) {
	r := draw.Rect{X: p.X - 9*u, Y: p.Y - 6*u, W: 18 * u, H: 12 * u}
	st.List.Box(r, 2*u, st.Theme.Background, c, 1.6*u)
	r = r.Inset(3 * u)
	r.W *= float32(min(m.Offset+uint64(len(m.Data)), m.Size)) / float32(max(m.Size, 1))
	st.List.Rect(r, u, c)
}
