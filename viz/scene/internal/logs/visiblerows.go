package logs

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
)

// visibleRows lists the servers in view, from top to bottom. It has a fixed size so that drawing doesn't allocate.
type visibleRows struct {
	list  [raft.MaxServers]visibleRow
	count int
	above int // number of rows scrolled off the top
}

type visibleRow struct {
	server *cluster.ServerView
	y      float32
}

// chooseRows returns the visible rows. If they don't all fit, the table scrolls far enough to show the server kept,
// which may be raft.None. A leader that would be out of view replaces the first or last row, whichever is nearer.
func chooseRows(v *cluster.View, in *In, g *geometry, kept raft.ID) (rows visibleRows) {
	if in.Series != nil { // each server keeps its row throughout, left empty while it's absent
		for i, id := range in.Series.servers[:g.rows] {
			if s := v.Server(id); s != nil {
				rows.add(s, g.cells.Y+g.rowPitch*float32(i))
			}
		}
		return rows
	}

	servers := v.Servers
	leader := v.Leader()
	// top and keptRow are indexes into servers. keptRow is -1 if no cell must stay visible. The table need not scroll
	// to a leader, because the loop below shows it anyway.
	top := min(max(in.Scroll.FirstRow, 0), len(servers)-g.rows)
	keptRow := slices.IndexFunc(servers, func(s cluster.ServerView) bool { return s.ID == kept })
	visibleAsLeader := keptRow >= 0 && leader == &servers[keptRow] && g.rows > 1
	if keptRow >= 0 && !visibleAsLeader {
		top = min(max(top, keptRow+1-g.rows), keptRow)
	}

	rows.above = top
	for i := range g.rows {
		s := &servers[top+i]
		// The leader never replaces keptRow or the only row.
		if leader != nil && g.rows > 1 && top+i != keptRow {
			leaderAbove := i == 0 && leader.ID < s.ID
			leaderBelow := i == g.rows-1 && leader.ID > s.ID
			if leaderAbove || leaderBelow {
				s = leader
			}
		}
		rows.add(s, g.cells.Y+g.rowPitch*float32(i))
	}
	return rows
}

func (r *visibleRows) add(s *cluster.ServerView, y float32) {
	r.list[r.count] = visibleRow{server: s, y: y}
	r.count++
}

func (r *visibleRows) all() []visibleRow { return r.list[:r.count] }

// find returns the top of a server's row, or 0 and false if the row is out of view.
func (r *visibleRows) find(id raft.ID) (y float32, visible bool) {
	for _, row := range r.all() {
		if row.server.ID == id {
			return row.y, true
		}
	}
	return 0, false
}

// drawScrollThumb draws the vertical scrollbar. servers is the total number of rows.
func (r *visibleRows) drawScrollThumb(cv *canvas.Canvas, g *geometry, servers int) {
	track := draw.Rect{X: g.area.X, Y: g.cells.Y, W: g.area.W, H: g.cells.H}
	cv.DrawScrollThumb(track, g.rowPitch*float32(r.above), g.rowPitch*float32(servers))
}
