package stage

import (
	"math"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
)

// A glyph is the shape of a message that carries no operation or entry. Requests are filled and point in their
// direction. Replies are hollow and contain a + or a -. Election messages are diamonds, with dashed sides in a
// pre-vote. A leadership transfer is a star, and a part of a snapshot is a block.
//
// All sizes are multiples of unit, the result of messageScale, which grows with the servers. A diamond has two sizes:
// half of its length in the direction of flight (long), and half of its width (wide).

// drawGlyph draws the shape of a message at a point. dir is its direction of flight, with length 1.
func (st *stage) drawGlyph(m *cluster.MessageView, at, dir draw.Point, unit float32, color draw.Color) {
	bg := st.Theme.Background
	switch payload := m.Payload.(type) {
	case *raft.RequestVote:
		st.DrawDiamond(at, dir, 9.5*unit, 6*unit, color)
	case *raft.RequestVoteReply:
		st.DrawDiamond(at, dir, 9*unit, 8*unit, color)
		st.DrawDiamond(at, dir, 6.4*unit, 5.6*unit, bg)
		st.drawSign(at, 2.6*unit, payload.Granted, color)
	case *raft.PreVote:
		st.drawDashedDiamond(at, dir, 9.5*unit, 6*unit, unit, color)
	case *raft.PreVoteReply:
		st.drawDashedDiamond(at, dir, 9*unit, 8*unit, unit, color)
		if unit >= roomForSign {
			st.drawSign(at, 2.6*unit, payload.Granted, color)
		}
	case *raft.TimeoutNow:
		draw.Star(st.List, at, 7*unit, color)
	case *raft.AppendEntries:
		st.DrawTriangle(at, dir, 10*unit, 9*unit, color)
	case *raft.AppendEntriesReply:
		st.List.Circle(at, 6*unit, bg, color, 1.6*unit)
		st.drawSign(at, 3*unit, payload.Success, color)
	case *raft.InstallSnapshot:
		st.drawSnapshotChunk(at, unit, payload, color)
	case *raft.InstallSnapshotReply:
		st.List.Box(draw.Rect{X: at.X - 4*unit, Y: at.Y - 4*unit, W: 8 * unit, H: 8 * unit}, unit, bg, color, 1.5*unit)
	default:
		st.List.Circle(at, 4*unit, color, 0, 0)
	}
}

// roomForSign is the least unit at which a + or a - has room inside a dashed diamond.
const roomForSign = 0.8

// drawDashedDiamond draws a hollow diamond with gaps in its sides, for a pre-vote message. There may be
// hundreds, so it consists of few shapes: a diamond, its inside, and two bars that cover the middle
// of its sides.
func (st *stage) drawDashedDiamond(at, dir draw.Point, long, wide, unit float32, color draw.Color) {
	bg := st.Theme.Background
	side := float32(math.Hypot(float64(long), float64(wide)))

	// The outline is 1.5 units wide, but at least 1.25 points, because a thinner one would blur. edge is half of that
	// width, as a share of the distance from the middle of the diamond to a side, which is long*wide/side.
	edge := max(1.5*unit, 1.25) * side / (2 * long * wide)
	st.DrawDiamond(at, dir, long*(1+edge), wide*(1+edge), color)
	st.DrawDiamond(at, dir, long*(1-edge), wide*(1-edge), bg)

	// Each bar extends slightly beyond the middles of two opposite sides.
	reach := 0.5 * (1 + 2*edge)
	along := draw.Point{X: dir.X * long * reach, Y: dir.Y * long * reach}
	across := draw.Point{X: -dir.Y * wide * reach, Y: dir.X * wide * reach}
	frontRight := draw.Point{X: at.X + along.X + across.X, Y: at.Y + along.Y + across.Y}
	backLeft := draw.Point{X: at.X - along.X - across.X, Y: at.Y - along.Y - across.Y}
	frontLeft := draw.Point{X: at.X + along.X - across.X, Y: at.Y + along.Y - across.Y}
	backRight := draw.Point{X: at.X - along.X + across.X, Y: at.Y - along.Y + across.Y}
	st.List.Line(bg, 0.34*side, frontRight, backLeft)
	st.List.Line(bg, 0.34*side, frontLeft, backRight)
}

// drawSign draws a plus or a minus.
func (st *stage) drawSign(at draw.Point, r float32, plus bool, color draw.Color) {
	w := max(r*0.6, 1.2)
	st.List.Line(color, w, draw.Point{X: at.X - r, Y: at.Y}, draw.Point{X: at.X + r, Y: at.Y})
	if plus {
		st.List.Line(color, w, draw.Point{X: at.X, Y: at.Y - r}, draw.Point{X: at.X, Y: at.Y + r})
	}
}

// drawSnapshotChunk draws a message with a part of a snapshot. The filled part of the block is the progress
// after this message.
func (st *stage) drawSnapshotChunk(at draw.Point, unit float32, m *raft.InstallSnapshot, color draw.Color) {
	r := draw.Rect{X: at.X - 9*unit, Y: at.Y - 6*unit, W: 18 * unit, H: 12 * unit}
	st.List.Box(r, 2*unit, st.Theme.Background, color, 1.6*unit)
	r = r.Inset(3 * unit)
	r.W *= float32(min(m.Offset+uint64(len(m.Data)), m.Size)) / float32(max(m.Size, 1))
	st.List.Rect(r, unit, color)
}

// DrawGlyph draws the shape of a message outside the stage, as if it flew to the right.
func DrawGlyph(cv *canvas.Canvas, m *cluster.MessageView, at draw.Point, unit float32, color draw.Color) {
	st := stage{Canvas: cv}
	st.drawGlyph(m, at, draw.Point{X: 1}, unit, cv.StrokeColor(color))
}
