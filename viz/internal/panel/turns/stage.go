package turns

import (
	"slices"

	"raftarium/netsim/cluster/lecture"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// Where there is room, the buttons of a server's moves stand below that server, with short labels such as
// "Cut off". Moves without a place in the cluster go to the bottom bar. Whether there is room depends only
// on the window and on the moves at the start of the task, so the buttons do not change sides during play.
// Without room, all moves are in the tray (tray.go).

// stage determines the size of the cluster's area in the landscape layout. None of its fields changes during play.
type stage struct {
	grid       scene.Grid      // the rows and columns in which the servers stand
	firstMoves []*lecture.Move // those that the task offers at its start
	logsFirst  bool            // the logs are the subject, so the cluster gets at most half of the width
}

// clientsWidth is the room of the clients at the left of the servers, at scale 1.
const clientsWidth = 170

// width returns the width of the cluster in a wide area. A small cluster gets only the room that its
// buttons need, because the logs decide a task.
func (s *stage) width(c *canvas, r draw.Rect) float32 {
	const leastLogsWidth, serverWidth = 480, 215 // at scale 1
	const leastShare, mostShare = 0.5, 0.58      // of the width, for the cluster
	usual := r.W * min(max(1-leastLogsWidth*c.scale/r.W, leastShare), mostShare)
	if s.logsFirst {
		usual = r.W / 2
	}

	// tight is just enough for the clients and the columns of servers. It applies only if the moves still fit below the
	// servers.
	tight := c.scale * (clientsWidth + serverWidth*float32(s.grid.Columns))
	if tight < usual && s.roomBelowServers(c, draw.Point{X: tight, Y: r.H}) > 0 {
		return tight
	}
	return usual
}

// roomBelowServers returns the height of the buttons below each server in a stage of a size, or 0 if they
// would leave the servers too little room.
func (s *stage) roomBelowServers(c *canvas, size draw.Point) float32 {
	const leastServer = 108 // the least height of a row of servers without its buttons, at scale 1
	const lines = 2         // of buttons below each server
	const barShare = 0.8    // the moves without a server may be this wide, as a share of the stage
	area := draw.Point{X: (size.X - clientsWidth*c.scale) / float32(s.grid.Columns), Y: lines * linePitch(c)}
	if c.narrow || size.Y/float32(s.grid.Rows)-area.Y < leastServer*c.scale {
		return 0
	}

	var inBar float32 // the width of the moves that belong to no server
	for _, g := range groupByPlace(s.firstMoves) {
		if g.place.Server == raft.None {
			inBar += lineWidth(c, longestLabels.shortButtons(g.moves))
		} else if !linesFit(c, linesBelow(c, longestLabels, g, area), area) {
			return 0
		}
	}
	if inBar > size.X*barShare {
		return 0
	}
	return area.Y
}

// drawBelowServers draws each move at its server or client, and returns the buttons that have no place.
func drawBelowServers(c *canvas, r draw.Rect, places *scene.Geometry, o offer) (unplaced []button) {
	c.Add(ui.Node{ID: "moves", Role: ui.RoleGroup, Label: "Moves", Rect: r})
	for _, g := range groupByPlace(o.moves) {
		area := places.ButtonArea(g.place)
		size := draw.Point{X: area.W, Y: area.H}
		lines := linesBelow(c, o.labels, g, size)
		if !linesFit(c, lines, size) {
			for _, move := range g.moves {
				unplaced = append(unplaced, o.labels.button(move))
			}
			continue
		}
		for _, line := range lines {
			row := widget.CutTop(&area, linePitch(c))
			row.H = c.ControlHeight()
			drawCentredLine(c, row, line)
		}
	}
	return unplaced
}

// isSwitch reports whether a move is one of a pair that undo each other, such as Crash and Restart.
func isSwitch(move *lecture.Move) bool {
	switch lastAction(move).(type) {
	case script.Heal, script.Crash, script.Restart:
		return true
	}
	return script.TraitsOf(lastAction(move)).Divides
}

// linesBelow arranges the moves of a group in an area of the given size. A server always offers one move of
// each pair such as Crash and Restart, so these moves get the first line, where they keep their places. If
// that takes too many lines, all moves share the lines.
func linesBelow(c *canvas, l labels, g group, area draw.Point) [][]button {
	var switches, others []button
	for _, move := range g.moves {
		if isSwitch(move) {
			switches = append(switches, l.shortButton(move))
		} else {
			others = append(others, l.shortButton(move))
		}
	}
	lines := append(wrap(c, switches, area.X), wrap(c, others, area.X)...)
	if float32(len(lines))*linePitch(c) > area.Y+1 {
		return wrap(c, l.shortButtons(g.moves), area.X)
	}
	return lines
}

// linesFit reports whether lines of buttons fit into an area of the given size, with one point for
// rounding.
func linesFit(c *canvas, lines [][]button, area draw.Point) bool {
	tooWide := func(line []button) bool { return lineWidth(c, line) > area.X }
	return float32(len(lines))*linePitch(c) <= area.Y+1 && !slices.ContainsFunc(lines, tooWide)
}
