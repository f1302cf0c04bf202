// Package popup has the parts that appear for a moment: the menu, the tooltip and the toast.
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

// Menu is the open menu: the actions of a thing, or the entries behind a button.
type Menu struct {
	Of scene.Thing // the thing whose actions the menu lists, or the zero value
	At draw.Point  // the place of the pointer that opened the menu
	// Centered places the menu beside its thing or its button, and ignores At. It is set if a key or a
	// button opened the menu.
	Centered bool
	Title    string // "" for the name of the thing
	Button   string // the node of the button that opened the menu, or ""
}

// Entry is an entry of a menu.
type Entry struct {
	Label  string
	Key    string // its keyboard shortcut, or ""
	Line   string // its action line, "" if it changes nothing in the cluster
	Intent widget.Intent
	Chosen bool // the entry is the present setting, and has a mark

	OpensMenu bool // the entry leads to a further menu, and has an arrow
}

// Placer finds the place for a box of a given size.
type Placer interface {
	Place(w, h float32) draw.Rect
}

// MenuIn has the contents of a menu and its surroundings.
type MenuIn struct {
	Entries []Entry
	Areas   *window.Areas
	// Card places the card of the thing, or is nil. A centered menu stands in the place of this card.
	Card Placer
}

// windowMargin is the least distance between a menu and the edge of the window, in points.
const windowMargin = 6

// chevronInset is the distance of the sign of a further menu from the end of its row, in points.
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

		// The action line of the current entry is shown below the menu, so that users learn the action language.
		isCurrent := id == c.Hover || id == c.Focus
		if isCurrent && e.Line != "" {
			c.Tooltip(in.Areas.Whole, r, e.Line, "")
		}
	}
}

// corner returns the preferred position of the menu's top left corner: at the pointer, in the place of the thing's
// card, beside the thing, or at the button that opened the menu.
// It looks the thing and the button up in c.Tree, so they must be drawn before the menu.
func (m *Menu) corner(c widget.Surface, box ui.Menu, in MenuIn) draw.Point {
	if !m.Centered {
		return m.At
	}
	if in.Card != nil {
		r := in.Card.Place(c.MenuSize(box))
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
	if in.Areas.Bar.Contains(r.Center()) { // there is no room below it
		_, height := c.MenuSize(box)
		return draw.Point{X: r.X, Y: r.Y - height}
	}
	return draw.Point{X: r.X, Y: r.Y + r.H}
}

// thingName returns the displayed name of a thing.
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
