package shell

import (
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// drawKeys lists all commands with their keys.
func (s *Shell) drawKeys() {
	c := &s.ctx
	a := &s.areas
	row := c.Size(25)
	if c.Touch {
		row = ui.TouchLeast
	}
	columns := 2
	if a.Narrow {
		columns = 1
	}
	var rows []*Command
	for i := range commands {
		if cmd := &commands[i]; s.offers(cmd) {
			rows = append(rows, cmd)
		}
	}
	per := keyRows(rows, columns)
	if !c.Touch { // closer rows are better than two columns that scroll
		row = min(max((a.Whole.H-110)/float32(per+1), 20), row)
	}
	height := float32(per+1) * row
	in := c.Dialog(a.Whole, "dialog", "All actions and their keys", 760, height+90)
	s.dialogFrame.Content(s.surface(), in, height, func(top float32) {
		w := (in.W - 12 - float32(columns-1)*32) / float32(columns)
		x, y, n, group := in.X, top, 0, ""
		for _, cmd := range rows {
			columnFull := n >= per || cmd.Group != group && n >= per-2
			if columns > 1 && x == in.X && columnFull {
				x = in.X + w + 32
				y = top
				n = 0
				group = "" // a group that continues in this column repeats its heading
			}
			if cmd.Group != group {
				group = cmd.Group
				c.Text(draw.Point{X: x, Y: y + row*0.6}, group, draw.SansBold, ui.SizeBody, draw.Left, w, c.Theme.Accent)
				y += row
				n++
			}
			s.keyRow(draw.Rect{X: x, Y: y, W: w, H: row}, cmd)
			y += row
			n++
		}
		c.Paragraph(draw.Rect{X: x + 4, Y: y + 8, W: w - 4}, "1\u20139 select a server. Ctrl+Z undoes. Tab moves to the panels; there arrows move and Space presses.", draw.Sans, ui.SizeSmall, c.Theme.Dim)
	})
}

// keyRows returns the number of rows in a column of the list of keys. A heading takes one row, and
// is repeated if its group continues in the second column. The line about digits takes two rows.
func keyRows(rows []*Command, columns int) int {
	total, group := len(rows)+2+columns-1, ""
	for _, cmd := range rows {
		if cmd.Group != group {
			group = cmd.Group
			total++
		}
	}
	return (total + columns - 1) / columns
}

func (s *Shell) keyRow(r draw.Rect, cmd *Command) {
	c := &s.ctx
	id := s.on("do/"+cmd.ID, fromDialog{cmd})
	c.Add(ui.Node{ID: id, Role: ui.RoleMenuItem, Label: cmd.Label, Key: cmd.Key, Rect: r, Focusable: true})
	if s.under == id || s.focus == id && s.visible {
		c.List.Rect(r, 4, c.Theme.Raised)
	}
	mid := r.Y + r.H/2
	c.Text(draw.Point{X: r.X + 4, Y: mid}, cmd.Label, draw.Sans, ui.SizeBody, draw.Left, r.W-100, c.Theme.Text)
	c.KeyCap(draw.Point{X: r.X + r.W - 4, Y: mid}, keyCap(cmd.Key))
}

// fromDialog closes the list of keys and performs a command of it.
type fromDialog struct{ *Command }

func (i fromDialog) apply(m *model) {
	m.dialog = noDialog
	i.intent(m).apply(m)
}
