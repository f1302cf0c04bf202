// Package popup implements the transient parts of the interface: menus, tooltips and toasts. It also finds glossary
// words on screen, for their tooltips: see [WordAt].
package popup

import (
	"cmp"
	"strconv"

	"raftarium/internal/words"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/window"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// Menu is an open menu: either a context menu for a [scene.Thing], or a button's drop-down.
type Menu struct {
	Of scene.Thing // the context menu's target, or the zero value
	At draw.Point  // pointer position when the menu was opened
	// Anchored places the menu next to its target or button instead of at the pointer. It's set when a key or button
	// opens the menu.
	Anchored bool
	Title    string // defaults to the target's name
	Button   string // node ID of the button that opened the menu, or ""
}

// Entry is a menu item.
type Entry struct {
	Label  string
	Key    string // keyboard shortcut, or ""
	Line   string // the equivalent action line, or "" if the cluster isn't affected
	Intent widget.Intent
	Chosen bool // marked as the current setting

	OpensMenu bool // opens a submenu, and shows an arrow
}

// MenuIn holds the inputs to [Menu.Draw].
type MenuIn struct {
	Entries []Entry
	Areas   *window.Areas
	// PlaceCard positions the target's card, and may be nil. An Anchored menu appears where that card would.
	PlaceCard func(w, h float32) draw.Rect
}

// windowMargin is the minimum distance between a menu and the edge of the window, in points.
const windowMargin = 6

// chevronInset is the distance from a submenu arrow to the end of its row, in points.
const chevronInset = 18

// Draw draws the menu.
func (m *Menu) Draw(c widget.Surface, in MenuIn) {
	box := ui.Menu{ID: "menu", Label: cmp.Or(m.Title, thingName(m.Of))}
	for i, e := range in.Entries {
		item := ui.MenuItem{ID: c.On("menu/"+strconv.Itoa(i), Choose{e.Intent}), Label: e.Label, Selected: e.Chosen}
		if !c.Touch {
			item.Key = widget.KeyCap(e.Key)
		}
		box.Items = append(box.Items, item)
	}
	r := c.Menu(in.Areas.Whole.Inset(windowMargin), m.corner(c, box, in), box)

	for i, e := range in.Entries {
		id := box.Items[i].ID
		if row := c.Tree.Find(id); row != nil && e.OpensMenu {
			end := draw.Point{X: row.Rect.X + row.Rect.W - chevronInset, Y: row.Rect.Center().Y}
			draw.IconChevronRight.Draw(c.List, end, c.Size(12), c.Theme.Dim)
		}

		// Show the current item's action line below the menu, to teach users the action language.
		isCurrent := id == c.Hover || id == c.Focus
		if isCurrent && e.Line != "" {
			c.Tooltip(in.Areas.Whole, r, e.Line, "")
		}
	}
}

// corner returns the preferred position for the menu's top left corner: at the pointer, where the target's card would
// be, beside the target, or at the menu's button. It looks up the target and button in c.Tree, so they must be drawn
// first.
func (m *Menu) corner(c widget.Surface, box ui.Menu, in MenuIn) draw.Point {
	if !m.Anchored {
		return m.At
	}
	if in.PlaceCard != nil {
		r := in.PlaceCard(c.MenuSize(box))
		return draw.Point{X: r.X, Y: r.Y}
	}
	if thing := c.Tree.Find(m.Of.ID()); thing != nil && m.Of.Kind != scene.Nothing {
		return draw.Point{X: thing.Rect.X + thing.Rect.W, Y: thing.Rect.Y}
	}

	button := c.Tree.Find(m.Button)
	if button == nil || m.Button == "" {
		return in.Areas.Stage.Center()
	}
	r := button.Rect
	if in.Areas.Bar.Contains(r.Center()) { // no space below, so open upwards
		_, height := c.MenuSize(box)
		return draw.Point{X: r.X, Y: r.Y - height}
	}
	return draw.Point{X: r.X, Y: r.Y + r.H}
}

// thingName returns t's display name.
func thingName(t scene.Thing) string {
	switch t.Kind {
	case scene.Server:
		return words.Name(t.Server)
	case scene.Client:
		return words.Client(t.Client)
	case scene.Message:
		return "Message " + names.Event(t.Message)
	case scene.Link:
		return names.Link(t.From, t.To)
	case scene.Cell:
		return words.Name(t.Server) + ", index " + strconv.FormatUint(uint64(t.Index), 10)
	}
	return "Cluster"
}
