package logs

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
)

// visibleRows has the servers that are in view, from the top. It has a fixed size, so that a picture allocates nothing.
type visibleRows struct {
	list  [raft.MaxServers]visibleRow
	count int
	above int // the number of rows that are scrolled out of view at the top
}

type visibleRow struct {
	server *cluster.ServerView
	y      float32
}

// chooseRows returns the visible rows. If not all rows have room, the table scrolls, but it keeps two servers in view.
// It scrolls to the server kept, whose cell must stay visible, unless that is raft.None. And a leader that is scrolled
// out of view replaces the first or the last row, whichever is nearer to its place.
func chooseRows(v *cluster.View, in *In, g *geometry, kept raft.ID) (rows visibleRows) {
	if in.Series != nil { // each server has its own row in all pictures, which stays empty while it is absent
		for i, id := range in.Series.servers[:g.rows] {
			if s := v.Server(id); s != nil {
				rows.add(s, g.cells.Y+g.rowPitch*float32(i))
			}
		}
		return rows
	}

	servers := v.Servers
	leader := v.Leader()
	// top and keptRow are positions in servers. keptRow is -1 if no cell must stay visible. The table need not scroll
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
		// The leader replaces neither the only row nor keptRow.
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

// find returns the upper edge of a server's row, or 0 and false if the row is out of view.
func (r *visibleRows) find(id raft.ID) (y float32, visible bool) {
	for _, row := range r.all() {
		if row.server.ID == id {
			return row.y, true
		}
	}
	return 0, false
}

// drawScrollThumb shows which part of a number of servers is in view.
func (r *visibleRows) drawScrollThumb(cv *canvas.Canvas, g *geometry, servers int) {
	track := draw.Rect{X: g.area.X, Y: g.cells.Y, W: g.area.W, H: g.cells.H}
	cv.DrawScrollThumb(track, g.rowPitch*float32(r.above), g.rowPitch*float32(servers))
}
