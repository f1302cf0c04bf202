package shell

import (
	"cmp"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/frame/popup"
	"raftarium/viz/internal/player/choices"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
)

// menuList returns the entries of a menu that a button opened.
type menuList func(*Shell) []widget.Item

// items lists the possible actions on a thing.
func (m *model) items(t scene.Thing) []popup.Entry {
	return m.menuItems(m.choices().Menu(t, m.questions(t)))
}

// menuItems completes the entries of a panel with the labels, keys and intents of their commands.
func (m *model) menuItems(entries []widget.Item) (items []popup.Entry) {
	for _, e := range entries {
		item := popup.Entry{Label: e.Label, Chosen: e.Chosen}
		i := e.Intent
		if c := command(e.Command); c != nil {
			item.Key = c.Key
			item.Label = cmp.Or(item.Label, c.Label)
			if i == nil {
				i = c.intent(m)
			}
		}
		item.Intent = i
		item.Line = lineOf(i)
		_, item.OpensMenu = i.(showMenu)
		items = append(items, item)
	}
	return items
}

// actionLinesMenu returns the intent that opens the menu with the rarest actions on a server.
func actionLinesMenu(id raft.ID) intent {
	list := func(s *Shell) []widget.Item { return s.choices().ActionLines(id) }
	return showMenu{popup.Menu{Of: scene.ThingServer(id), Centered: true}, list}
}

// lineOf returns the action line that an intent performs, or "" if it performs none.
func lineOf(i intent) string {
	switch i := i.(type) {
	case script.Action:
		return i.String()
	case choices.StartOperations:
		return i.Action.String()
	}
	return ""
}

// buttonMenu returns the intent that opens a menu beside a button.
func buttonMenu(button, title string, list menuList) intent {
	return showMenu{popup.Menu{Centered: true, Title: title, Button: button}, list}
}

// actionsOf returns the intent that opens the card of a thing, or else its menu. node may be "".
func actionsOf(node string, m popup.Menu) intent {
	if hasCard(m.Of) {
		return openCard{Of: m.Of, Node: node}
	}
	return showMenu{menu: m}
}

// showMenu opens a menu. Without a list, it has the actions of its thing.
type showMenu struct {
	menu popup.Menu
	list menuList
}

func (i showMenu) apply(m *model) {
	menu := i.menu
	if m.card != nil {
		m.closeCard()
	}
	m.screen.OpenMenu(menu)
	m.menuList = i.list
	if menu.Of.Kind != scene.Nothing && menu.Of != m.selected {
		inDetails := m.inspects()
		m.setSelected(menu.Of)
		m.byMenu = !inDetails
	}
}

func (s *Shell) drawMenu() {
	menu := s.screen.Menu()
	if menu == nil {
		return
	}
	in := popup.MenuIn{Areas: &s.areas}
	if s.menuList == nil {
		in.Entries = s.items(menu.Of)
	} else {
		in.Entries = s.menuItems(s.menuList(s))
	}
	if len(in.Entries) == 0 {
		s.screen.CloseMenu()
		return
	}
	if menu.Centered && hasCard(menu.Of) {
		in.Card = s.cardRoom(menu.Of.ID())
	}
	menu.Draw(s.surface(), in)
}
