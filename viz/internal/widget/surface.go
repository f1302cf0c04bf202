// Package widget has the parts that all panels of the interface share: a surface that binds nodes
// to intents, gestures, the layout of rectangles, and the frame of a dialog.
//
// A panel is a package with three kinds of types:
//
//   - Panel has its own state, such as a scroll position.
//   - In has all that it may read beside the [scene.Frame]. The shell fills it for each layout.
//   - Each type in its file intents.go is a request to the shell: see [Intent].
//
// A panel receives the wheel and drags in its area if it is a [Scroller], a [Wheeler] or a [Grabber].
// It receives the keys of its focused node if it is a [KeyHandler].
//
// A node is a rectangle with an ID that a panel adds while it draws, for the pointer, the focus and screen readers. An
// intent is a value that describes a request of the user. The shell owns the run and the panels, and applies intents.
package widget

import (
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// Surface is the context in which a panel draws. It also records the meaning of each node.
type Surface struct {
	*ui.Context
	Bindings Bindings
}

// Bindings has the meanings of the nodes of one layout, by the ID of the node.
type Bindings map[string]Binding

// Binding is the meaning of a node.
type Binding struct {
	Intent Intent
	// Command is the ID of the command that explains the node in its tooltip, or "".
	Command string
	// Help is the tooltip of a node that has no command, or "".
	Help string
}

// On makes a press on a node produce an intent, until the next layout. It returns the node's ID.
// Its many inlined copies would make the page larger.
//
//go:noinline
func (c Surface) On(id string, i Intent) string {
	c.Bindings[id] = Binding{Intent: i}
	return id
}

// OnFor is like On, for one of several nodes that share the command with the given ID.
func (c Surface) OnFor(id string, i Intent, command string) string {
	c.Bindings[id] = Binding{Intent: i, Command: command}
	return id
}

// Explain gives a bound node a tooltip.
func (c Surface) Explain(id, help string) {
	b := c.Bindings[id]
	b.Help = help
	c.Bindings[id] = b
}

// Item is a labelled intent: an entry of a menu, or a button that a panel receives from the shell.
type Item struct {
	Label  string
	Intent Intent
	// Command is the ID of the command whose key a menu shows, or "". The command also supplies a
	// missing label and a missing intent.
	Command string
	Chosen  bool // a menu marks it
}

// Link returns a button that leads from a panel to further information.
func (c Surface) Link(id string, to Item) ui.Button {
	return ui.Button{ID: c.On(id, to.Intent), Label: to.Label, Kind: ui.Link, Icon: draw.IconChevronRight, IconAfter: true}
}

// ButtonInRow draws a button at the left of a row, and cuts it and a Gap from the row.
func (c Surface) ButtonInRow(row *draw.Rect, b ui.Button) {
	c.Button(CutLeftWithGap(row, c.ButtonWidth(b)), b)
}

// CloseButton returns the button that closes a card.
func CloseButton(id string) ui.Button {
	return ui.Button{ID: id, Label: "Close", Icon: draw.IconCross, IconOnly: true, Kind: ui.Quiet}
}

// Highlight makes a button the primary one if it has the given ID. That style marks the recommended next step.
func Highlight(b *ui.Button, id string) {
	if b.ID == id {
		b.Kind = ui.Primary
	}
}
