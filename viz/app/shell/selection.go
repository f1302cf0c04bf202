package shell

import (
	"cmp"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/player/choices"
	"raftarium/viz/scene"
)

// The user selects one thing at a time: a server, a client, a message, a link, a cell of a log or an operation.
// The selection has two effects. Buttons and keys such as Crash act on it, and the drawer Details opens to inspect
// it.
//
// A thing is also selected while its menu or its card is open. That must not open Details, which would move the
// picture under the pointer. So each selection has a purpose.
//
// So three things can differ: selected is the thing that the user has picked, target() is the one on which commands
// act, and inspectedThing() is the one that Details shows.

// purpose is the reason why a thing is selected. It determines when the selection ends.
type purpose int

const (
	forDetails purpose = iota // Details shows the thing, until the user deselects it
	forMenu                   // the selection ends with the menu: see endMenuSelection
	forCard                   // the selection ends with the card: see closeCard
)

// selection has the things that the user points at. All panels share it.
type selection struct {
	selected scene.Thing
	hover    scene.Thing // the thing under the mouse
	card     *thingCard  // the open card of the selected thing, or nil

	selectedFor purpose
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
	s.selectedFor = forDetails
	s.card = nil
}

// selectionOpensDetails reports whether Details is to show the selected thing.
func (s *selection) selectionOpensDetails() bool {
	return s.selected.Kind != scene.Nothing && s.selectedFor == forDetails
}

// inspectedThing returns the thing that Details is to show, or the zero value.
func (s *selection) inspectedThing() scene.Thing {
	if s.selectionOpensDetails() {
		return s.selected
	}
	return scene.Thing{}
}

// dropStaleTarget forgets the target from before a cell was selected, unless it exists at the playhead.
func (s *selection) dropStaleTarget(now choices.In) {
	if !now.Exists(s.targetBeforeCell) {
		s.targetBeforeCell = scene.Thing{}
	}
}

// selectForMenu selects the thing of a menu, if it has one. A menu neither opens nor closes Details.
func (s *selection) selectForMenu(t scene.Thing, detailsOpen bool) {
	if t.Kind == scene.Nothing || t == s.selected {
		return
	}
	s.setSelected(t)
	if !detailsOpen {
		s.selectedFor = forMenu
	}
}

// endMenuSelection ends a selection that was made only for a menu, and reports whether there was one.
func (s *selection) endMenuSelection() bool {
	if s.selectedFor != forMenu {
		return false
	}
	s.selected = scene.Thing{}
	s.selectedFor = forDetails
	return true
}

// selectWithCard selects a thing and gives it a card. A card neither opens nor closes Details, because both would
// move the picture.
func (s *selection) selectWithCard(t scene.Thing, card *thingCard, detailsOpen bool) {
	s.setSelected(t)
	s.card = card
	card.node = cmp.Or(card.node, t.ID())
	if !detailsOpen {
		s.selectedFor = forCard
	}
}

// markCardOpenedByPointer records that the pointer has opened a card, if one is open.
func (s *selection) markCardOpenedByPointer() {
	if s.card != nil {
		s.card.byPointer = true
	}
}

// closeCard closes the card. The selection ends with it, unless Details shows it, so that no button keeps a
// target that the user has forgotten.
func (s *selection) closeCard() {
	s.card = nil
	if s.selectedFor == forCard {
		s.setSelected(scene.Thing{})
	}
}

// closeCardFor closes the card before an action. If that is aimed at the selected thing, the selection stays
// until the next click, so that a second key acts on the same thing.
func (s *selection) closeCardFor(a script.Action) {
	do, isOperation := a.(script.Do)
	byClient := isOperation && scene.ThingClient(do.Client) == s.selected
	onServer := s.selected.Kind == scene.Server && slices.Contains(script.ServersOf(a).IDs, s.selected.Server)
	if byClient || onServer {
		s.card = nil
	} else {
		s.closeCard()
	}
}

// hasEntryCard reports whether the card of an entry is open, and the row still has that entry.
func (s *selection) hasEntryCard(v *cluster.View) bool {
	if s.card == nil || s.selected.Kind != scene.Cell {
		return false
	}
	e, _ := s.card.entry.Find(v)
	return e != nil
}

// openedOverwrite returns the cell whose overwritten entry has the open card, or the zero Thing.
func (s *selection) openedOverwrite(v *cluster.View) scene.Thing {
	if s.hasEntryCard(v) {
		if _, overwritten := s.card.entry.Find(v); overwritten {
			return s.selected
		}
	}
	return scene.Thing{}
}
