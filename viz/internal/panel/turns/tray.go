package turns

import (
	"slices"

	"raftarium/netsim/cluster/lecture"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// The tray has the moves if they have no room below the servers.

// trayLine is a line of buttons. Its title has the part of their names that they share, or is "".
type trayLine struct {
	title   string
	buttons []ui.Button
}

// trayType is the font size of the titles, before the scale.
const trayType = 13

func (l *trayLine) titleWidth(c widget.Surface) float32 {
	if l.title == "" {
		return 0
	}
	return c.Width(draw.SansBold, trayType, l.title) + widget.Gap + 2
}

func (l *trayLine) fits(c widget.Surface, width float32) bool {
	return l.titleWidth(c)+lineWidth(c, l.buttons) <= width
}

// fewServers is the largest number of servers that each get a line of a narrow tray.
const fewServers = 3

// narrowTray is the width below which the buttons of a line share a title.
const narrowTray = 600

// trayLines arranges moves in a tray of a width.
func (m offer) trayLines(c widget.Surface, width float32, servers int) (lines []trayLine) {
	rest := m
	switch {
	case width >= narrowTray:
	case servers <= fewServers:
		if lines = m.linesByServer(c, width); lines != nil {
			return lines
		}
	default:
		lines, rest = m.linesByLabel(c, width)
	}

	var all []ui.Button
	for _, g := range rest.groups() {
		all = append(all, rest.buttons(c, g.moves, false)...)
	}
	for _, line := range wrap(c, all, width) {
		lines = append(lines, trayLine{buttons: line})
	}
	return lines
}

// linesByServer returns a line for each server, or nil if a move has no server or a line is too long.
func (m offer) linesByServer(c widget.Surface, width float32) (lines []trayLine) {
	for _, g := range m.groups() {
		line := trayLine{names.Server(g.place.Server), m.buttons(c, g.moves, true)}
		if g.place.Server == raft.None || !line.fits(c, width) {
			return nil
		}
		lines = append(lines, line)
	}
	return lines
}

// linesByLabel returns a line for each move that many servers offer, and the other moves.
func (m offer) linesByLabel(c widget.Surface, width float32) (lines []trayLine, rest offer) {
	rest = m
	for _, first := range m.moves {
		differs := func(move *lecture.Move) bool { return move.Label != first.Label || move.Place.Server == raft.None }
		same := slices.DeleteFunc(slices.Clone(rest.moves), differs)
		line := trayLine{m.label(first), m.buttons(c, same, true)}
		for i, move := range same {
			line.buttons[i].Label = names.Server(move.Place.Server)
		}
		if len(same) >= fewServers && line.fits(c, width) {
			lines = append(lines, line)
			rest.moves = slices.DeleteFunc(slices.Clone(rest.moves), func(move *lecture.Move) bool { return !differs(move) })
		}
	}
	return lines, rest
}

func (in *In) trayLines(c widget.Surface, width float32) (lines []trayLine) {
	if !in.Over() || !in.Narrow {
		return in.offer().trayLines(c, width, len(in.View.Servers))
	}
	_, others := in.fittingButtons(c, width)
	for _, line := range wrap(c, slices.Concat(others, in.sideButtons(c)), width) {
		lines = append(lines, trayLine{buttons: line})
	}
	return lines
}

func (in *In) trayHeight(c widget.Surface, width float32) float32 {
	return float32(len(in.trayLines(c, width))) * pitch(c)
}

// usualTrayHeight returns the room that the tray keeps during the whole task. With many servers, later
// positions often have more moves than the first one, so it has a spare line.
func (in *In) usualTrayHeight(c widget.Surface, width float32) float32 {
	servers := len(in.View.Servers)
	lines := len(offer{moves: in.FirstMoves, instead: true}.trayLines(c, width, servers))
	if servers > fewServers {
		lines++
	}
	return float32(max(lines, 1)) * pitch(c)
}

func (in *In) drawTray(c widget.Surface, r draw.Rect) {
	if r.Empty() {
		return
	}
	c.Add(ui.Node{ID: "moves", Role: ui.RoleGroup, Label: "Moves", Rect: r})
	for _, line := range in.trayLines(c, r.W) {
		row := widget.CutTop(&r, pitch(c))
		row.H = min(row.H, c.ControlHeight())
		title := widget.CutLeft(&row, line.titleWidth(c))
		if line.title != "" {
			c.Text(draw.Point{X: title.X + 2, Y: title.Center().Y}, line.title, draw.SansBold, trayType, draw.Left, 0, c.Theme.Text)
		}
		drawLine(c, &row, line.buttons)
	}
}
