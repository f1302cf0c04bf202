package turns

import (
	"cmp"
	"slices"
	"strings"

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

// group has the offered moves of one server or client, or those without a place.
type group struct {
	place script.Endpoint
	moves []*lecture.Move
}

// groups returns the offered moves by their place: of the servers, of the clients, and the others.
func (in *In) groups() (list []group) {
	for _, m := range in.Offered {
		i := slices.IndexFunc(list, func(g group) bool { return g.place == m.Place })
		if i < 0 {
			i = len(list)
			list = append(list, group{place: m.Place})
		}
		list[i].moves = append(list[i].moves, m)
	}
	rank := func(g group) raft.ID { return cmp.Or(g.place.Server, raft.MaxServers+1) }
	slices.SortStableFunc(list, func(a, b group) int { return cmp.Compare(rank(a), rank(b)) })
	return list
}

// buttons returns the buttons of a group. With short, their place must show their server.
func (g group) buttons(c widget.Surface, short bool) (list []ui.Button) {
	for _, m := range g.moves {
		b := ui.Button{ID: c.On(MoveID(m.Name), Play{m}), Label: m.Name, Kind: ui.Outlined, Strong: true, Centered: true}
		if short {
			b.Label = m.Label
			b.Name = m.Name
		}
		list = append(list, b)
	}
	return list
}

// buttonRoom remembers the room that the moves have needed. It only grows, so that few moves shift the
// picture.
type buttonRoom struct {
	task   *lecture.Task
	window draw.Rect
	touch  bool

	lines     int // below a server
	trayLines int
}

func (b *buttonRoom) resetFor(task *lecture.Task, window draw.Rect, touch bool) {
	if b.task != task || b.window != window || b.touch != touch {
		*b = buttonRoom{task: task, window: window, touch: touch, lines: 1, trayLines: 1}
	}
}

// belowServers returns the height of the buttons below each server in a stage of a size, or 0 if they
// would leave the servers too little room.
func (b *buttonRoom) belowServers(c widget.Surface, in *In, stage draw.Point) float32 {
	const (
		clientsWidth = 170
		leastServer  = 108 // the height of a row without its buttons
		tooMany      = 99
	)
	columns, rows := in.Grid.Columns, in.Grid.Rows
	width := (stage.X - clientsWidth*in.Scale) / float32(columns)
	var others float32
	for _, g := range in.groups() {
		list := g.buttons(c, true)
		switch {
		case g.place.Server == raft.None:
			others += lineWidth(c, list)
		case slices.ContainsFunc(list, func(b ui.Button) bool { return c.ButtonWidth(b) > width }):
			b.lines = tooMany
		default:
			b.lines = max(b.lines, len(wrap(c, list, width)))
		}
	}
	if others > stage.X*0.8 { // the bar has no room for them
		b.lines = tooMany
	}
	room := float32(b.lines) * pitch(c)
	if in.Narrow || stage.Y/float32(rows)-room < leastServer*in.Scale {
		return 0
	}
	return room
}

// drawBelowServers draws each move at its server or client, and returns the buttons that have no place.
func (in *In) drawBelowServers(c widget.Surface, stage draw.Rect, places *scene.Geometry) (unplaced []ui.Button) {
	c.Add(ui.Node{ID: "moves", Role: ui.RoleGroup, Label: "Moves", Rect: stage})
	for _, g := range in.groups() {
		area := places.ButtonArea(g.place)
		lines := wrap(c, g.buttons(c, true), area.W)
		if float32(len(lines))*pitch(c) > area.H+1 || lineWidth(c, lines[0]) > area.W {
			unplaced = append(unplaced, g.buttons(c, false)...)
			continue
		}
		for _, line := range lines {
			row := widget.CutTop(&area, pitch(c))
			row.H = c.ControlHeight()
			widget.CutLeft(&row, (row.W-lineWidth(c, line))/2)
			drawLine(c, &row, line)
		}
	}
	return unplaced
}

// trayLine is a line of buttons, with the name of their server if their labels lack it.
type trayLine struct {
	server  string
	buttons []ui.Button
}

// serverColumn is the width of the names in the tray, before the scale.
const serverColumn = 30

// trayLines returns a line for each server if they are few, and otherwise all moves with their whole names.
func (in *In) trayLines(c widget.Surface, width float32) (lines []trayLine) {
	const mostRows, widestRow = 3, 600
	var all []ui.Button
	byServer := in.Servers <= mostRows && width < widestRow && len(in.Offered) > 0
	for _, g := range in.groups() {
		all = append(all, g.buttons(c, false)...)
		line := trayLine{strings.ToUpper(g.place.String()), g.buttons(c, true)}
		lines = append(lines, line)
		byServer = byServer && g.place.Server != raft.None && lineWidth(c, line.buttons) <= width-c.Size(serverColumn)
	}
	if byServer {
		return lines
	}

	if in.Over() && in.Narrow {
		all = in.sideButtons(c)
	}
	lines = nil
	for _, line := range wrap(c, all, width) {
		lines = append(lines, trayLine{buttons: line})
	}
	return lines
}

func (b *buttonRoom) trayHeight(c widget.Surface, in *In, width float32) float32 {
	lines := len(in.trayLines(c, width))
	if in.Over() || in.Replay != nil { // the result and the list need the room
		return float32(lines) * pitch(c)
	}
	b.trayLines = max(b.trayLines, lines)
	return float32(b.trayLines) * pitch(c)
}

func (in *In) drawTray(c widget.Surface, r draw.Rect) {
	if r.Empty() {
		return
	}
	c.Add(ui.Node{ID: "moves", Role: ui.RoleGroup, Label: "Moves", Rect: r})
	for _, line := range in.trayLines(c, r.W) {
		row := widget.CutTop(&r, pitch(c))
		row.H = min(row.H, c.ControlHeight())
		if line.server != "" {
			name := widget.CutLeft(&row, c.Size(serverColumn))
			c.Text(draw.Point{X: name.X + 2, Y: name.Center().Y}, line.server, draw.SansBold, 14, draw.Left, 0, c.Theme.Text)
		}
		drawLine(c, &row, line.buttons)
	}
}
