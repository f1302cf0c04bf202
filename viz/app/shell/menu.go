package shell

import (
	"cmp"
	"strconv"

	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// menu is the open menu: the actions of a thing.
type menu struct {
	Of scene.Thing
	At draw.Point
	// Centered places the menu beside the thing and ignores At. It is set if a key opened the menu.
	Centered bool
	// list returns the entries of a menu that a button opened. Such a menu has a title, and is beside
	// the node of its button.
	list          func(*Shell) []menuItem
	title, button string
}

// menuItem is an entry of a menu.
type menuItem struct {
	Label  string
	Key    string
	Line   string // its action line, "" if it changes nothing in the cluster
	Intent intent
	Chosen bool
}

// items lists the possible actions on a thing.
func (m *model) items(t scene.Thing) []menuItem {
	return m.menuItems(m.choices().Menu(t, m.questions(t)))
}

// menuItems completes the entries of a panel with the labels, keys and intents of their commands.
func (m *model) menuItems(entries []widget.Item) (items []menuItem) {
	for _, e := range entries {
		item := menuItem{Label: e.Label, Intent: translate(e.Intent), Chosen: e.Chosen}
		if c := command(e.Command); c != nil {
			item.Key = c.Key
			item.Label = cmp.Or(item.Label, c.Label)
			if item.Intent == nil {
				item.Intent = c.intent(m)
			}
		}
		item.Line = lineOf(item.Intent)
		items = append(items, item)
	}
	return items
}

// actionLinesMenu returns the intent that opens the menu with the rarest actions on a server.
func actionLinesMenu(id raft.ID) intent {
	list := func(s *Shell) []menuItem { return s.menuItems(s.choices().ActionLines(id)) }
	return showMenu{menu{Of: scene.ThingServer(id), Centered: true, list: list}}
}

// item returns the menu entry of a command. If label is "", the entry has the command's label.
func (m *model) item(id, label string) menuItem {
	return m.menuItems([]widget.Item{{Command: id, Label: label}})[0]
}

// lineOf returns the action line that an intent performs, or "" if it performs none.
func lineOf(i intent) string {
	switch i := i.(type) {
	case act:
		return i.Action.String()
	case operate:
		return i.Action.String()
	}
	return ""
}

// buttonMenu returns the intent that opens a menu beside a button.
func buttonMenu(button, title string, list func(*Shell) []menuItem) intent {
	return showMenu{menu{Centered: true, list: list, title: title, button: button}}
}

// actionsOf returns the intent that opens the card of a thing, or else its menu. node may be "".
func actionsOf(node string, m menu) intent {
	if hasCard(m.Of) {
		return openCard{Of: m.Of, Node: node}
	}
	return showMenu{m}
}

// showMenu opens the menu of a thing.
type showMenu struct{ Menu menu }

func (i showMenu) apply(m *model) {
	menu := i.Menu
	if m.card != nil {
		closeCard{}.apply(m)
	}
	m.menu = &menu
	if menu.Of.Kind != scene.Nothing && menu.Of != m.selected {
		inDetails := m.inspects()
		m.setSelected(menu.Of)
		m.byMenu = !inDetails
	}
}

// fromMenu is the intent of a menu entry. It also closes the menu.
type fromMenu struct{ intent }

func (i fromMenu) apply(m *model) {
	m.menu = nil
	i.intent.apply(m)
}

func (s *Shell) drawMenu() {
	if s.menu == nil {
		return
	}
	c := &s.ctx
	items := s.items(s.menu.Of)
	if s.menu.list != nil {
		items = s.menu.list(s)
	}
	if len(items) == 0 {
		s.menu = nil
		return
	}
	m := ui.Menu{ID: "menu", Label: cmp.Or(s.menu.title, thingName(s.menu.Of))}
	for i := range items {
		key := widget.KeyCap(items[i].Key)
		if c.Touch {
			key = ""
		}
		m.Items = append(m.Items, ui.MenuItem{ID: s.on("menu/"+strconv.Itoa(i), fromMenu{items[i].Intent}), Label: items[i].Label, Key: key, Selected: items[i].Chosen})
	}
	at := s.menu.At
	if s.menu.Centered && hasCard(s.menu.Of) {
		r := s.cardRoom(s.menu.Of.ID()).Place(c.MenuSize(m))
		at = draw.Point{X: r.X, Y: r.Y}
	} else if s.menu.Centered {
		at = s.areas.Stage.Center()
		if n := s.tree.Find(s.menu.Of.ID()); n != nil && s.menu.Of.Kind != scene.Nothing {
			at = draw.Point{X: n.Rect.X + n.Rect.W, Y: n.Rect.Y}
		} else if n := s.tree.Find(s.menu.button); n != nil && s.menu.button != "" {
			at = (draw.Point{X: n.Rect.X, Y: n.Rect.Y + n.Rect.H})
			if s.areas.Bar.Contains(n.Rect.Center()) {
				_, h := c.MenuSize(m)
				at.Y = n.Rect.Y - h
			}
		}
	}
	r := c.Menu(s.areas.Whole.Inset(6), at, m)
	// The action line of the current entry is shown below the menu, so that users learn the action
	// language.
	for i := range items {
		if id := m.Items[i].ID; items[i].Line != "" && (id == s.under || id == s.focus) {
			c.Tooltip(s.areas.Whole, r, items[i].Line, "")
		}
	}
}

// thingName returns the displayed name of a thing.
func thingName(t scene.Thing) string {
	switch t.Kind {
	case scene.Server:
		return names.Server(t.Server)
	case scene.Client:
		return names.Client(t.Client)
	case scene.Message:
		return "Message " + names.Event(t.Message)
	case scene.Link:
		return names.Link(t.From, t.To)
	case scene.Cell:
		return names.Server(t.Server) + ", index " + strconv.FormatUint(uint64(t.Index), 10)
	}
	return "Cluster"
}
