package shell

import (
	"raftarium/viz/internal/player/choices"
	"raftarium/viz/scene"
)

// selection has the things that the user points at. All panels share it.
type selection struct {
	selected scene.Thing
	hover    scene.Thing
	byMenu   bool       // the thing is selected only while its menu is open
	quiet    bool       // a card has selected the thing, so it does not open Details
	card     *thingCard // the open card of the selected thing, or nil
	// beforeCell is the target of the commands at the time when a cell was selected.
	beforeCell scene.Thing
}

// target returns the thing on which buttons and keys act. A cell is selected only to be read, so it leaves
// the target as it was.
func (s *selection) target() scene.Thing {
	if s.selected.Kind == scene.Cell {
		return s.beforeCell
	}
	return s.selected
}

// setSelected selects a thing, and closes the card of the one before.
func (s *selection) setSelected(t scene.Thing) {
	s.beforeCell = s.target()
	s.selected = t
	s.byMenu = false
	s.quiet = false
	s.card = nil
}

// selectionOpensDetails reports whether Details is to show the selected thing.
func (s *selection) selectionOpensDetails() bool {
	return s.selected.Kind != scene.Nothing && !s.byMenu && !s.quiet
}

// inDetails returns the thing that Details is to show, or the zero value.
func (s *selection) inDetails() scene.Thing {
	if s.selectionOpensDetails() {
		return s.selected
	}
	return scene.Thing{}
}

// choices returns the input for the targets of commands and the entries of menus.
func (m *model) choices() choices.In {
	return choices.In{View: m.view, Selected: m.target(), Hover: m.hover, FirstServers: m.player.Base.Config.Servers, Appends: m.operations.Appends}
}

// Select selects a thing for the inspector. The zero value clears the selection.
type Select struct{ Thing scene.Thing }

func (i Select) apply(m *model) {
	m.setSelected(i.Thing)
	m.screen.CloseMenu()
	m.explanation.Close()
}

// forget clears references to things that no longer exist.
func (m *model) forget() {
	if !m.choices().Exists(m.selected) && !m.hasEntryCard() { // an overwritten entry may have no cell
		m.setSelected(scene.Thing{})
	}
	if !m.choices().Exists(m.beforeCell) {
		m.beforeCell = scene.Thing{}
	}
	if m.screen.Menu() != nil && !m.choices().Exists(m.screen.Menu().Of) {
		m.screen.CloseMenu()
	}
}
