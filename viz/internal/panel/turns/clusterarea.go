package turns

import (
	"slices"

	"raftarium/internal/teach/lecture"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// If there's space, each server's move buttons go below it, with short labels such as "Cut off", and moves that can't
// be placed go in the bottom bar. Otherwise all the moves go in the tray (tray.go). The choice depends only on the
// window and the task's initial moves, so the layout doesn't switch during play.

// clusterArea computes the cluster view's size in the landscape layout. Its fields are constant during play.
type clusterArea struct {
	grid       scene.Grid      // how the servers are arranged
	firstMoves []*lecture.Move // the moves available at the start
	logsFirst  bool            // the task is about the logs, so the cluster gets at most half the width
}

// clientsWidth is reserved for the clients, to the left of the servers, at scale 1.
const clientsWidth = 170

// width returns the cluster view's width within r. A small cluster gets only what its buttons need, because tasks hinge
// on the logs.
func (a *clusterArea) width(c *canvas, r draw.Rect) float32 {
	const minLogsWidth, serverWidth = 480, 215 // at scale 1
	const minShare, maxShare = 0.5, 0.58       // the cluster's fraction of the width
	usual := r.W * min(max(1-minLogsWidth*c.scale/r.W, minShare), maxShare)
	if a.logsFirst {
		usual = r.W / 2
	}

	// tight is just enough for the clients and the columns of servers. It applies only if the moves still fit below the
	// servers.
	tight := c.scale * (clientsWidth + serverWidth*float32(a.grid.Columns))
	if tight < usual && a.buttonsHeight(c, draw.Point{X: tight, Y: r.H}) > 0 {
		return tight
	}
	return usual
}

// buttonsHeight returns the height to reserve for buttons below each server in a cluster view of the given size, or 0
// if they don't fit.
func (a *clusterArea) buttonsHeight(c *canvas, size draw.Point) float32 {
	const minServerHeight = 108 // per row of servers, excluding buttons, at scale 1
	const lines = 2             // lines of buttons per server
	const barShare = 0.8        // width limit for non-server moves, as a fraction of size.X
	area := draw.Point{X: (size.X - clientsWidth*c.scale) / float32(a.grid.Columns), Y: lines * linePitch(c)}
	if c.narrow || size.Y/float32(a.grid.Rows)-area.Y < minServerHeight*c.scale {
		return 0
	}

	var inBar float32 // total width of non-server moves
	for _, g := range groupByPlace(a.firstMoves) {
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

// drawBelowServers draws each move next to its server or client, and returns buttons for the moves that it couldn't
// place.
func drawBelowServers(c *canvas, r draw.Rect, places *scene.Geometry, available availableMoves) (unplaced []button) {
	c.Add(ui.Node{ID: "moves", Role: ui.RoleGroup, Label: "Moves", Rect: r})
	for _, g := range groupByPlace(available.moves) {
		area := places.ButtonArea(g.place)
		size := draw.Point{X: area.W, Y: area.H}
		lines := linesBelow(c, available.labels, g, size)
		if !linesFit(c, lines, size) {
			for _, move := range g.moves {
				unplaced = append(unplaced, available.labels.button(move))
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

// isToggle reports whether move is one of a pair that undo each other, such as Crash and Restart.
func isToggle(move *lecture.Move) bool {
	switch lastAction(move).(type) {
	case script.Heal, script.Crash, script.Restart:
		return true
	}
	return script.TraitsOf(lastAction(move)).Divides
}

// linesBelow arranges g's moves into lines for an area of the given size. One move from each toggle pair is always
// available, so toggles get the first line, where they stay put. If that needs too many lines, all the moves are
// wrapped together.
func linesBelow(c *canvas, l labels, g group, area draw.Point) [][]button {
	var toggles, others []button
	for _, move := range g.moves {
		if isToggle(move) {
			toggles = append(toggles, l.shortButton(move))
		} else {
			others = append(others, l.shortButton(move))
		}
	}
	lines := append(wrap(c, toggles, area.X), wrap(c, others, area.X)...)
	if float32(len(lines))*linePitch(c) > area.Y+1 {
		return wrap(c, l.shortButtons(g.moves), area.X)
	}
	return lines
}

// linesFit reports whether lines fit in area, allowing one point for rounding.
func linesFit(c *canvas, lines [][]button, area draw.Point) bool {
	tooWide := func(line []button) bool { return lineWidth(c, line) > area.X }
	return float32(len(lines))*linePitch(c) <= area.Y+1 && !slices.ContainsFunc(lines, tooWide)
}
