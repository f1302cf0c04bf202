package logeditor

import (
	"cmp"
	"fmt"
	"strings"

	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// From top to bottom, the dialog has the grid of the logs (grid.go), a text that says whether Raft can
// produce them, a keypad on touch screens, and the buttons.
//
// Lengths are in points. c.Size scales one with the text, as for a projector, and the others are fixed. The
// widget.Cut functions remove a strip from a rectangle and return it, so their order is the order from the edge.

// CursorID is the node of the cursor.
const CursorID = "editor/cursor"

// buttonWidth is the width of Start and Show me, in points before scaling.
const buttonWidth = 96

// buttonGap is the distance between two buttons or keys, in points.
const buttonGap = 4

// Draw draws the dialog over the logs. Its height leaves room for seven servers and an explanation,
// so that cells do not move during typing.
func (e *Editor) Draw(c widget.Surface, d *widget.Dialog) {
	const dialogWidth, narrowBelow = 860, 600
	const leastServers = 7
	const atBottom = 0.98 // the vertical position, from 0 at the top of the window to 1 at its bottom
	width := d.Width(c.Size(dialogWidth))
	narrow := width < narrowBelow
	button := c.ControlHeight()
	text, ink := e.status(c)

	// textRoom is the height that is reserved for the status text, which has more lines in a narrow dialog.
	textRoom := c.Size(56)
	keyRows := 0
	if c.Touch {
		keyRows = 1
	}
	if narrow {
		textRoom = 116
		keyRows *= 2
	}
	keypad := float32(keyRows) * (button + buttonGap)
	gridRows := max(len(e.Logs), leastServers) + 2 // with the indexes and the row for a new server
	// The last two terms are the room for the foot, the dialog's title and its margins.
	height := c.Size(rowHeight)*float32(gridRows) + textRoom + keypad + 2*button + c.Size(58)

	body := c.DialogAt(d.Window, atBottom, "dialog", "Edit the logs", width, height)
	c.On("dialog/backdrop", nil) // a stray click must not discard the draft
	foot := widget.CutBottom(&body, button)
	keys := widget.CutBottom(&body, keypad+buttonGap)
	status := widget.CutBottom(&body, c.ParagraphHeight(body.W, text, draw.Sans, ui.SizeBody)+4)

	// "Show me" plays a run that leads to these logs. It stands left of Start, or above the foot if that is
	// full.
	if e.origin.Possible && len(e.origin.Run) > 0 {
		at := draw.Rect{X: foot.X + foot.W - 2*c.Size(buttonWidth) - buttonGap, Y: foot.Y}
		if narrow { // the foot is full
			at = widget.CutBottom(&body, button+buttonGap)
		}
		show := ui.Button{ID: c.On("editor/show", ShowOrigin{}), Label: "Show me", Centered: true}
		c.Button(draw.Rect{X: at.X, Y: at.Y, W: c.Size(buttonWidth), H: button}, show)
	}

	e.drawGrid(c, d, body)
	c.Paragraph(status, text, draw.Sans, ui.SizeBody, ink)
	c.Add(ui.Node{ID: "editor/status", Role: ui.RoleStatus, Label: text, Rect: status})
	if keyRows > 0 {
		drawKeypad(c, keys, keyRows)
	}
	e.drawButtons(c, foot)
}

func (e *Editor) drawButtons(c widget.Surface, foot draw.Rect) {
	for _, b := range []ui.Button{
		{ID: c.On("editor/clear", Clear{}), Label: "Clear"},
		{ID: c.On("editor/fewer", Key("-")), Label: "− Server", Disabled: len(e.Logs) == 1},
		{ID: c.On("editor/more", Key("+")), Label: "+ Server", Disabled: len(e.Logs) == script.MaxServers},
	} {
		c.Button(widget.CutLeft(&foot, c.ButtonWidth(b)), b)
		widget.CutLeft(&foot, buttonGap)
	}
	widget.CutLeft(&foot, max(foot.W-c.Size(buttonWidth), 0))
	c.Button(foot, ui.Button{ID: c.On("dialog/ok", Start{}), Label: "Start", Kind: ui.Primary, Centered: true, Disabled: !e.Valid()})
}

// status returns the answer to "Can Raft produce these logs?", and then the help.
func (e *Editor) status(c widget.Surface) (text string, ink draw.Color) {
	th := c.Theme
	help := "Type the term of each entry and Enter for the next server, or paste rows of numbers. Click an index to mark the entries up to it as committed."
	if c.Touch {
		help = "Enter the term of each entry. Tap an index to mark the entries up to it as committed."
	}

	// Two checks give the answer. origin says whether Raft can get from empty logs to the draft, and may be
	// undecided. contradiction is set if no run can start from the draft with its current terms. inferred is the
	// current term that the editor has chosen for the servers without one, or 0 if the default will do.
	o := &e.origin
	switch {
	case e.errorText != "":
		return e.errorText, th.Danger
	case o.Impossible:
		text, ink = "Impossible. "+o.Reason, th.Danger
	case e.contradiction != nil:
		text, ink = "Impossible with these current terms. "+e.contradiction.String(), th.Danger
	case o.Possible && e.inferred != 0:
		text, ink = fmt.Sprintf("Raft can produce these logs, with the current term %d at the left.", e.inferred), th.Dim
	case o.Possible:
		return "Raft can produce these logs. " + cmp.Or(e.remark, help), th.Dim
	default:
		text, ink = "Not decided. "+o.Reason, th.Dim
	}
	return strings.TrimSpace(text + " " + e.remark), ink
}

// drawKeypad draws the keys for a touch screen, whose own keyboard would cover the logs.
func drawKeypad(c widget.Surface, r draw.Rect, rows int) {
	keys := [...]string{"1", "2", "3", "4", "5", "Backspace", "6", "7", "8", "9", "0", "Enter"}
	columns, keyHeight := len(keys)/rows, c.ControlHeight()
	pitch := (r.W + buttonGap) / float32(columns)
	for i, key := range keys {
		b := ui.Button{ID: c.On("editor/key/"+key, Key(key)), Label: key, Centered: true}
		switch key {
		case "Backspace":
			b.Label = "Del"
		case "Enter":
			b.Label = "Next server"
			b.Icon = draw.IconChevronDown
			b.IconOnly = true
		}
		c.Button(draw.Rect{X: r.X + pitch*float32(i%columns), Y: r.Y + (keyHeight+buttonGap)*float32(i/columns), W: pitch - buttonGap, H: keyHeight}, b)
	}
}
