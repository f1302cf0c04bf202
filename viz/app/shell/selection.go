package shell

import (
	"raftarium/viz/internal/player/choices"
	"raftarium/viz/scene"
)

// The user selects one thing at a time: a server, a client, a message, a link, a cell of a log or an operation.
// The selection has two effects. Buttons and keys such as Crash act on it, and the drawer Details opens to inspect
// it.
//
// A thing is also selected while its menu or its card is open. That must not open Details, which would move the
// picture under the pointer. Two flags mark such a selection, and setSelected clears both.
//
// So three things can differ: selected is the thing that the user has picked, target() is the one on which commands
// act, and inspectedThing() is the one that Details shows.

// selection has the things that the user points at. All panels share it.
type selection struct {
	selected scene.Thing
	hover    scene.Thing // the thing under the mouse
	card     *thingCard  // the open card of the selected thing, or nil

	// selectedByMenu means that the thing is selected only for its menu. showMenu sets it, and Shell.stepDevices ends the
	// selection once the menu has closed.
	selectedByMenu bool
	// selectedByCard means that the thing is selected only for its card. Opening a card sets it, unless Details is open
	// already, and closeCard then ends the selection.
	selectedByCard bool
	// targetBeforeCell is the target of the commands while a cell is selected: see target.
	targetBeforeCell scene.Thing
}

// target returns the thing on which buttons and keys act. A cell is selected only to be read, so it leaves the
// target as it was: after a click on S2 and one on a cell, Crash still crashes S2.
func (s *selection) target() scene.Thing {
	if s.selected.Kind == scene.Cell {
		return s.targetBeforeCell
	}
	return s.selected
}

// setSelected selects a thing, and closes the card of the one before.
func (s *selection) setSelected(t scene.Thing) {
	// This line comes first, because target reads the old selection.
	s.targetBeforeCell = s.target()
	s.selected = t
	s.selectedByMenu = false
	s.selectedByCard = false
	s.card = nil
}

// selectionOpensDetails reports whether Details is to show the selected thing.
func (s *selection) selectionOpensDetails() bool {
	return s.selected.Kind != scene.Nothing && !s.selectedByMenu && !s.selectedByCard
}

// inspectedThing returns the thing that Details is to show, or the zero value.
func (s *selection) inspectedThing() scene.Thing {
	if s.selectionOpensDetails() {
		return s.selected
	}
	return scene.Thing{}
}

// choices returns the input for the targets of commands and the entries of menus.
func (m *model) choices() choices.In {
	return choices.In{
		View:         m.view,
		Selected:     m.target(),
		Hover:        m.hover,
		FirstServers: m.player.Base.Config.Servers,
		Appends:      m.operations.Appends,
	}
}

// Select selects a thing for the inspector. The zero value clears the selection.
type Select struct{ Thing scene.Thing }

func (i Select) apply(m *model) {
	m.setSelected(i.Thing)
	m.screen.CloseMenu()
	m.explanation.Close()
}

// dropStaleSelection ends a selection, and closes a menu, whose thing does not exist at the playhead. For example,
// a selected message may have arrived.
func (m *model) dropStaleSelection() {
	if !m.choices().Exists(m.selected) && !m.hasCaptionCard() { // a card outlasts an overwrite and an arrival
		m.setSelected(scene.Thing{})
	}
	if !m.choices().Exists(m.targetBeforeCell) {
		m.targetBeforeCell = scene.Thing{}
	}
	if m.screen.Menu() != nil && !m.choices().Exists(m.screen.Menu().Of) {
		m.screen.CloseMenu()
	}
}
