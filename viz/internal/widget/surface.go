// Package widget provides the building blocks that all panels share: a drawing surface that binds nodes to intents,
// gestures, rectangle layout and dialog helpers.
//
// The shell owns the run and the panels. As a panel draws on a [Surface], it adds nodes: rectangles with IDs, used for
// pointer input, focus and screen readers. It binds each clickable node to an [Intent], a value that tells the shell
// what the user wants.
//
// By convention, a panel is a package with three kinds of types:
//
//   - Panel holds the panel's own state, such as a scroll position.
//   - In holds its inputs, other than the [scene.Frame]. The shell fills it in for each layout pass.
//   - The types in intents.go are its requests to the shell.
//
// To receive wheel and drag input, a panel implements [Scroller], [Wheeler] or [Grabber]. To receive keys while one of
// its nodes has focus, it implements [KeyHandler].
package widget

import (
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// Surface is a panel's drawing context. It also records what each node does when clicked.
type Surface struct {
	*ui.Context
	Bindings Bindings
}

// Bindings maps node IDs to their bindings for one layout pass.
type Bindings map[string]Binding

// Binding holds a node's intent and tooltip.
type Binding struct {
	Intent Intent
	// Command is the ID of the command that supplies the tooltip, or "".
	Command string
	// Help is the node's own tooltip, or "". It takes priority over the command's.
	Help string
}

// On binds intent i to the node with the given ID until the next layout pass, and returns id. Inlining its many calls
// would bloat the web build.
//
//go:noinline
func (c Surface) On(id string, i Intent) string {
	c.Bindings[id] = Binding{Intent: i}
	return id
}

// OnFor is like On, but also associates the node with a command, which several nodes may share.
func (c Surface) OnFor(id string, i Intent, command string) string {
	c.Bindings[id] = Binding{Intent: i, Command: command}
	return id
}

// SetTooltip sets the tooltip of a node that is already bound.
func (c Surface) SetTooltip(id, help string) {
	b := c.Bindings[id]
	b.Help = help
	c.Bindings[id] = b
}

// Item is an intent with a label: a menu item, or a button that the shell passes to a panel.
type Item struct {
	Label  string
	Intent Intent
	// Command is an optional command ID. Menus show the command's shortcut, and fall back on it if Label or Intent is
	// unset.
	Command string
	Chosen  bool // marked as selected in a menu
}

// Link returns a link-style button that leads to more information.
func (c Surface) Link(id string, to Item) ui.Button {
	return ui.Button{ID: c.On(id, to.Intent), Label: to.Label, Kind: ui.Link, Icon: draw.IconChevronRight, IconAfter: true}
}

// ButtonInRow draws b at the left end of row, then shrinks row by the button's width plus [Gap].
func (c Surface) ButtonInRow(row *draw.Rect, b ui.Button) {
	c.Button(CutLeftWithGap(row, c.ButtonWidth(b)), b)
}

// CloseButton returns the button that closes a card.
func CloseButton(id string) ui.Button {
	return ui.Button{ID: id, Label: "Close", Icon: draw.IconCross, IconOnly: true, Kind: ui.Quiet}
}

// Highlight gives b the primary style if its ID is id. That style marks the recommended next step.
func Highlight(b *ui.Button, id string) {
	if b.ID == id {
		b.Kind = ui.Primary
	}
}
