package logs

import (
	"strings"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/thing"
	"raftarium/viz/ui"
)

const overwrittenPrefix = "overwritten/"

// IsOverwrittenID reports whether a node is that of an overwritten entry. Its thing is the cell that it stands in.
func IsOverwrittenID(node string) bool { return strings.HasPrefix(node, overwrittenPrefix) }

// addOverwritten adds the node of an overwritten entry, so that a click can ask about it.
func (lt *table) addOverwritten(s *cluster.ServerView, i raft.Index, r draw.Rect) {
	t := &lt.Texts
	lt.AddThing(thing.OfCell(s.ID, i), ui.Node{
		ID:    t.Begin().Str(overwrittenPrefix).Num(uint64(s.ID)).Str("/").Num(uint64(i)).End(),
		Label: t.Begin().Str("Overwritten entry ").Num(uint64(i)).Str(" of ").Server(s.ID).End(),
		Role:  ui.RoleImage,
		Rect:  r,
	})
}

// overwrittenPart returns the part of a cell that has the overwritten entry: above its successor, or on either side.
// The middle of the cell belongs to the successor.
func overwrittenPart(cell, successor draw.Rect) draw.Rect {
	const most = 0.45
	switch {
	case successor.Y > cell.Y:
		cell.H = min(cell.H-successor.H, cell.H*most)
	case successor.X > cell.X:
		cell.W = min(successor.W, cell.W*most)
	default:
		width := min(cell.W-successor.W, cell.W*most)
		cell.X += cell.W - width
		cell.W = width
	}
	return cell
}
