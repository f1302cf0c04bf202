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

// A menu lists either the actions on a thing, such as a link of the network, or the entries behind a button. The
// entries are made again in each layout, so they follow the run while the menu is open.

// menuList returns the entries of a menu that a button opened.
type menuList func(*Shell) []widget.Item

// menuOfThing lists the possible actions on a thing.
func (m *model) menuOfThing(t scene.Thing) []popup.Entry {
	return m.menuItems(m.choices().Menu(t, m.examQuestions(t)))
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
	list := func(s *Shell) []widget.Item { return s.model.choices().ActionLines(id) }
	return showMenu{menu: popup.Menu{Of: scene.ThingServer(id), Centered: true}, list: list}
}

// lineOf returns the action line that an intent performs, such as "crash s2", or "" if it performs none.
func lineOf(i intent) string {
	switch i := i.(type) {
	case script.Action:
		return i.String()
	case choices.StartOperations:
		return i.Action.String()
	}
	return ""
}

// buttonMenu returns the intent that opens a menu beside a button. Despite its name, Menu.Centered places a menu
// beside its button or its thing, and not at the pointer.
func buttonMenu(button, title string, list menuList) intent {
	return showMenu{popup.Menu{Centered: true, Title: title, Button: button}, list}
}

// cardOrMenu returns the intent that opens the card of a thing, or else its menu. node may be "".
func cardOrMenu(node string, m popup.Menu) intent {
	if hasFloatingCard(m.Of) {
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
	if m.card != nil {
		m.closeCard()
	}
	m.screen.OpenMenu(i.menu)
	m.menuList = i.list
	m.selectForMenu(i.menu.Of, m.hasDetailsSubject())
}

// drawMenu draws the open menu. It closes a menu that has no entry left.
func (s *Shell) drawMenu() {
	m := &s.model
	menu := m.screen.Menu()
	if menu == nil {
		return
	}
	in := popup.MenuIn{Areas: &s.areas}
	if m.menuList == nil {
		in.Entries = m.menuOfThing(menu.Of)
	} else {
		in.Entries = m.menuItems(m.menuList(s))
	}
	if len(in.Entries) == 0 {
		m.screen.CloseMenu()
		return
	}
	if menu.Centered && hasFloatingCard(menu.Of) {
		in.Card = s.cardRoom(m.selected, menu.Of.ID(), s.size, m.guide.TaskOpen())
	}
	menu.Draw(s.surface(), in)
}
