package shell

import (
	"cmp"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/player/choices"
	"raftarium/viz/scene"
)

// The user selects one thing at a time. Buttons and keys such as Crash then act on it, and the Details drawer opens to
// inspect it.
//
// Opening a thing's menu or card also selects it, but mustn't open Details, which would shift the view under the
// pointer. Each selection therefore records its purpose.
//
// As a result, three values can differ: selected is what the user picked, target() is what commands act on, and
// inspectedThing() is what Details shows.

// selectionPurpose says why a thing is selected, which determines when the selection ends.
type selectionPurpose int

const (
	forDetails selectionPurpose = iota // shown in Details until deselected
	forMenu                            // ends with the menu; see endMenuSelection
	forCard                            // ends with the card; see closeCard
)

// selection tracks the selected and hovered things, which all panels share.
type selection struct {
	selected scene.Thing
	hover    scene.Thing // the thing under the mouse
	card     *thingCard  // the selected thing's open card, or nil

	selectedFor selectionPurpose
	// targetBeforeCell is what commands act on while a cell is selected; see target.
	targetBeforeCell scene.Thing
}

// target returns the thing that buttons and keys act on. Cells are only selected for reading, so they don't change the
// target: after clicking S2 and then a cell, Crash still crashes S2.
func (s *selection) target() scene.Thing {
	if s.selected.Kind == scene.Cell {
		return s.targetBeforeCell
	}
	return s.selected
}

// setSelected selects t and closes any open card.
func (s *selection) setSelected(t scene.Thing) {
	// Do this first, because target reads the old selection.
	s.targetBeforeCell = s.target()
	s.selected = t
	s.selectedFor = forDetails
	s.card = nil
}

// selectionOpensDetails reports whether Details should show the selected thing.
func (s *selection) selectionOpensDetails() bool {
	return s.selected.Kind != scene.Nothing && s.selectedFor == forDetails
}

// inspectedThing returns the thing that Details should show, or the zero value.
func (s *selection) inspectedThing() scene.Thing {
	if s.selectionOpensDetails() {
		return s.selected
	}
	return scene.Thing{}
}

// dropStaleTarget clears targetBeforeCell if it doesn't exist at the playhead.
func (s *selection) dropStaleTarget(now choices.In) {
	if !now.Exists(s.targetBeforeCell) {
		s.targetBeforeCell = scene.Thing{}
	}
}

// selectForMenu selects a menu's thing, if any, without opening or closing Details.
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

// selectWithCard selects t and opens card for it. It neither opens nor closes Details, since either would shift the
// view.
func (s *selection) selectWithCard(t scene.Thing, card *thingCard, detailsOpen bool) {
	s.setSelected(t)
	s.card = card
	card.node = cmp.Or(card.node, t.ID())
	if !detailsOpen {
		s.selectedFor = forCard
	}
}

func (s *selection) markCardOpenedByPointer() {
	if s.card != nil {
		s.card.byPointer = true
	}
}

// closeCard closes the card. It also clears the selection unless Details is showing it, so that buttons don't keep a
// target that the user has forgotten about.
func (s *selection) closeCard() {
	s.card = nil
	if s.selectedFor == forCard {
		s.setSelected(scene.Thing{})
	}
}

// closeCardFor closes the card before a is performed. If a targets the selected thing, that stays selected until the
// next click, so that another key can act on it too.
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

// hasEntryCard reports whether an entry's card is open and the entry can still be found in v.
func (s *selection) hasEntryCard(v *cluster.View) bool {
	if s.card == nil || s.selected.Kind != scene.Cell {
		return false
	}
	e, _ := s.card.entry.Find(v)
	return e != nil
}

// openedOverwrite returns the selected cell if the open card is for its overwritten entry, or else the zero Thing.
func (s *selection) openedOverwrite(v *cluster.View) scene.Thing {
	if s.hasEntryCard(v) {
		if _, overwritten := s.card.entry.Find(v); overwritten {
			return s.selected
		}
	}
	return scene.Thing{}
}
