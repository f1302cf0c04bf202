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

// MoveID returns the ID of the button for the move with a name: "move/cut-off-s1".
func MoveID(name string) string { return "move/" + strings.ToLower(strings.ReplaceAll(name, " ", "-")) }

// offer is the moves of one position.
type offer struct {
	moves   []*lecture.Move
	instead bool // a server is cut off, so cutting off another one reconnects it
}

func (in *In) offer() offer {
	return offer{moves: in.Offered, instead: hasIsolatedServer(in.View)}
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

// lastAction returns the action that characterizes a move.
func lastAction(move *lecture.Move) script.Action { return move.Actions[len(move.Actions)-1] }

// suffix returns the words that a button adds to the name of a move, so that it says all that it does.
func (m offer) suffix(move *lecture.Move) string {
	cutsOff := script.TraitsOf(lastAction(move)).Divides
	if isStandard := move.Place.Server != raft.None; m.instead && cutsOff && isStandard {
		return " instead"
	}
	return ""
}

func (m offer) label(move *lecture.Move) string { return move.Label + m.suffix(move) }

// buttons returns the buttons of some moves. With short, their place must show their server.
func (m offer) buttons(c widget.Surface, moves []*lecture.Move, short bool) (list []ui.Button) {
	for _, move := range moves {
		b := ui.Button{ID: c.On(MoveID(move.Name), Play{move}), Label: move.Name + m.suffix(move), Kind: ui.Outlined, Strong: true, Centered: true}
		if short {
			b.Name = b.Label
			b.Label = m.label(move)
		}
		list = append(list, b)
	}
	return list
}

// group has the moves of one server or client, or those without a place.
type group struct {
	place script.Endpoint
	moves []*lecture.Move
}

// groups returns the moves by their place: of the servers, of the clients, and the others.
func (m offer) groups() (list []group) {
	for _, move := range m.moves {
		i := slices.IndexFunc(list, func(g group) bool { return g.place == move.Place })
		if i < 0 {
			i = len(list)
			list = append(list, group{place: move.Place})
		}
		list[i].moves = append(list[i].moves, move)
	}
	rank := func(g group) raft.ID { return cmp.Or(g.place.Server, raft.MaxServers+1) }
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

// linesBelow arranges the moves of a group in an area. A server always has one move of each pair, so those
// get the first line, where they keep their places.
func (m offer) linesBelow(c widget.Surface, g group, area draw.Point) [][]ui.Button {
	switches := slices.DeleteFunc(slices.Clone(g.moves), func(move *lecture.Move) bool { return !isSwitch(move) })
	others := slices.DeleteFunc(slices.Clone(g.moves), isSwitch)
	lines := slices.Concat(wrap(c, m.buttons(c, switches, true), area.X), wrap(c, m.buttons(c, others, true), area.X))
	if float32(len(lines))*pitch(c) > area.Y+1 {
		return wrap(c, m.buttons(c, g.moves, true), area.X)
	}
	return lines
}

func linesFit(c widget.Surface, lines [][]ui.Button, area draw.Point) bool {
	tooWide := func(line []ui.Button) bool { return lineWidth(c, line) > area.X }
	return float32(len(lines))*pitch(c) <= area.Y+1 && !slices.ContainsFunc(lines, tooWide)
}

// clientsWidth is the room of the clients at the left of the servers, at scale 1.
const clientsWidth = 170

// roomBelowServers returns the height of the buttons below each server in a stage of a size, or 0 if they
// would leave the servers too little room.
func (in *In) roomBelowServers(c widget.Surface, stage draw.Point) float32 {
	const (
		leastServer = 108 // the height of a row without its buttons
		lines       = 2
	)
	area := draw.Point{X: (stage.X - clientsWidth*in.Scale) / float32(in.Grid.Columns), Y: lines * pitch(c)}
	if in.Narrow || stage.Y/float32(in.Grid.Rows)-area.Y < leastServer*in.Scale {
		return 0
	}

	first := offer{moves: in.FirstMoves, instead: true}
	var inBar float32
	for _, g := range first.groups() {
		if g.place.Server == raft.None {
			inBar += lineWidth(c, first.buttons(c, g.moves, true))
		} else if !linesFit(c, first.linesBelow(c, g, area), area) {
			return 0
		}
	}
	if inBar > stage.X*0.8 {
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
			unplaced = append(unplaced, m.buttons(c, g.moves, false)...)
			continue
		}
		for _, line := range lines {
			row := widget.CutTop(&area, pitch(c))
			row.H = c.ControlHeight()
			drawCentredLine(c, row, line)
		}
	}
	return unplaced
}
