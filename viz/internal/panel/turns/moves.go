package turns

import (
	"cmp"
	"slices"
	"strings"

	"raftarium/netsim/cluster"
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
//
// The place of a move is the server or client that it belongs to, or zero. The stage is the area of the cluster.

// MoveID returns the ID of the button for the move with a name: "move/cut-off-s1".
func MoveID(name string) string { return "move/" + strings.ToLower(strings.ReplaceAll(name, " ", "-")) }

// offer has the moves among which the player can choose in one state of the cluster.
type offer struct {
	moves []*lecture.Move
	// serverIsolated means that a server is cut off. Cutting off another one then reconnects the first, so
	// the label of such a move ends with "instead".
	serverIsolated bool
}

func (in *In) offer() offer {
	return offer{moves: in.Offered, serverIsolated: hasIsolatedServer(in.View)}
}

// hasIsolatedServer reports whether a server has lost its links to all others, in both directions.
func hasIsolatedServer(v *cluster.View) bool {
	isIsolated := func(s cluster.ServerView) bool {
		return !slices.ContainsFunc(v.Servers, func(other cluster.ServerView) bool {
			a, b := script.Endpoint{Server: s.ID}, script.Endpoint{Server: other.ID}
			return a != b && !(v.IsCut(a, b) && v.IsCut(b, a))
		})
	}
	return len(v.Servers) > 1 && slices.ContainsFunc(v.Servers, isIsolated)
}

// lastAction returns the action that characterizes a move. Earlier ones only prepare it: "Cut off S1" records its name,
// heals the network, and then isolates S1.
func lastAction(move *lecture.Move) script.Action { return move.Actions[len(move.Actions)-1] }

// suffix returns the words that a button adds to the name of a move, so that it says all that it does.
func (m offer) suffix(move *lecture.Move) string {
	cutsOff := script.TraitsOf(lastAction(move)).Divides // it splits the servers into sides without a link
	ofServer := move.Place.Server != raft.None
	if m.serverIsolated && cutsOff && ofServer {
		return " instead"
	}
	return ""
}

// button returns the button of a move, labelled with its whole name: "Cut off S1".
func (m offer) button(c widget.Surface, move *lecture.Move) ui.Button {
	return ui.Button{ID: c.On(MoveID(move.Name), Play{move}), Label: move.Name + m.suffix(move), Kind: ui.Outlined, Strong: true, Centered: true}
}

// shortButtons returns the buttons of moves that stand at their server or client, so that their labels can
// omit its name: "Cut off". Screen readers still get the whole name.
func (m offer) shortButtons(c widget.Surface, moves []*lecture.Move) (list []ui.Button) {
	for _, move := range moves {
		b := m.button(c, move)
		b.Name = b.Label
		b.Label = move.Label + m.suffix(move)
		list = append(list, b)
	}
	return list
}

// group has the moves of one server or client, or those without a place.
type group struct {
	place script.Endpoint
	moves []*lecture.Move
}

// groups returns the moves, grouped by their place. The groups of the servers come first, in the order of
// their IDs.
func (m offer) groups() (list []group) {
	for _, move := range m.moves {
		i := slices.IndexFunc(list, func(g group) bool { return g.place == move.Place })
		if i < 0 {
			i = len(list)
			list = append(list, group{place: move.Place})
		}
		list[i].moves = append(list[i].moves, move)
	}
	rank := func(g group) raft.ID { return cmp.Or(g.place.Server, raft.MaxServers+1) } // without a server: last
	slices.SortStableFunc(list, func(a, b group) int { return cmp.Compare(rank(a), rank(b)) })
	return list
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
func (m offer) linesBelow(c widget.Surface, g group, area draw.Point) [][]ui.Button {
	switches := slices.DeleteFunc(slices.Clone(g.moves), func(move *lecture.Move) bool { return !isSwitch(move) })
	others := slices.DeleteFunc(slices.Clone(g.moves), isSwitch)
	lines := slices.Concat(wrap(c, m.shortButtons(c, switches), area.X), wrap(c, m.shortButtons(c, others), area.X))
	if float32(len(lines))*linePitch(c) > area.Y+1 {
		return wrap(c, m.shortButtons(c, g.moves), area.X)
	}
	return lines
}

// linesFit reports whether lines of buttons fit into an area of the given size, with one point for
// rounding.
func linesFit(c widget.Surface, lines [][]ui.Button, area draw.Point) bool {
	tooWide := func(line []ui.Button) bool { return lineWidth(c, line) > area.X }
	return float32(len(lines))*linePitch(c) <= area.Y+1 && !slices.ContainsFunc(lines, tooWide)
}

// clientsWidth is the room of the clients at the left of the servers, at scale 1.
const clientsWidth = 170

// roomBelowServers returns the height of the buttons below each server in a stage of a size, or 0 if they
// would leave the servers too little room.
func (in *In) roomBelowServers(c widget.Surface, stage draw.Point) float32 {
	const leastServer = 108 // the least height of a row of servers without its buttons, at scale 1
	const lines = 2         // of buttons below each server
	const barShare = 0.8    // the moves without a server may be this wide, as a share of the stage
	area := draw.Point{X: (stage.X - clientsWidth*in.Scale) / float32(in.Grid.Columns), Y: lines * linePitch(c)}
	if in.Narrow || stage.Y/float32(in.Grid.Rows)-area.Y < leastServer*in.Scale {
		return 0
	}

	// Measure the first moves with their longest labels, so that the result stays the same during play.
	first := offer{moves: in.FirstMoves, serverIsolated: true}
	var inBar float32 // the width of the moves that belong to no server
	for _, g := range first.groups() {
		if g.place.Server == raft.None {
			inBar += lineWidth(c, first.shortButtons(c, g.moves))
		} else if !linesFit(c, first.linesBelow(c, g, area), area) {
			return 0
		}
	}
	if inBar > stage.X*barShare {
		return 0
	}
	return area.Y
}

// drawBelowServers draws each move at its server or client, and returns the buttons that have no place.
func (in *In) drawBelowServers(c widget.Surface, stage draw.Rect, places *scene.Geometry) (unplaced []ui.Button) {
	c.Add(ui.Node{ID: "moves", Role: ui.RoleGroup, Label: "Moves", Rect: stage})
	m := in.offer()
	for _, g := range m.groups() {
		area := places.ButtonArea(g.place)
		size := draw.Point{X: area.W, Y: area.H}
		lines := m.linesBelow(c, g, size)
		if !linesFit(c, lines, size) {
			for _, move := range g.moves {
				unplaced = append(unplaced, m.button(c, move))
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
