package shell

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/frame/popup"
	"raftarium/viz/internal/panel/exam"
	"raftarium/viz/internal/panel/more"
	"raftarium/viz/internal/player/choices"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// This file takes the input of a tick, and presses nodes for all devices.

// handleInput converts the input of a tick to intents and applies them. The tree of the last layout
// determines the targets.
func (s *Shell) handleInput(in *ui.Input, t *Tick) {
	if hasEvent(in) || len(t.Files) > 0 {
		s.dirty = true
	}
	for _, f := range t.Files {
		s.model.openUserFile(f)
	}
	s.openChosenFile()
	s.shiftHeld = t.Shift
	s.handlePointer(in)
	s.pasteKey(in)
	s.handleKeys(in)
	s.aimTooltip(in)
}

// hasEvent reports whether the user does more in a tick than to move the pointer.
func hasEvent(in *ui.Input) bool {
	presses := in.Down || in.Pressed || in.Released || in.Menu || in.Cancelled
	types := len(in.Keys) > 0 || len(in.Runes) > 0
	return presses || types || in.Wheel != (draw.Point{})
}

// This section maps the ID of a node to its intent. A click, the keys Space and Enter, a screen reader and a script
// all press nodes in this way, so they have the same effect.

// Press presses the node with the given ID. It reports whether there is such a node and whether it
// can be pressed. Its second argument has no effect.
func (s *Shell) Press(id string, _ bool) bool { return s.pressNode(id) }

// pressNode applies the intent of a node, or focuses it if it is a text field. It reports whether it did either.
func (s *Shell) pressNode(id string) bool {
	var i intent
	n := s.tree.Find(id)
	switch {
	case n == nil:
		i = s.intentOfUndrawnButton(id)
	case n.Role == ui.RoleTextBox:
		s.setFocus(id)
		return true
	case !n.Disabled:
		i = s.intentOf(id)
	}
	if i == nil {
		return false
	}
	s.Apply(i)
	return true
}

// intentOf returns the intent for a press on a node, or nil.
func (s *Shell) intentOf(id string) intent {
	if t := s.scratch.Thing(id); t.Kind != scene.Nothing {
		return s.pressThing(t, id)
	}
	if event, at, ok := s.scratch.Instant(id); ok {
		return widget.Visit{Event: event, At: at}
	}
	if c := commandByNode(id); c != nil {
		return c.intent(&s.model)
	}
	return s.bindings[id].Intent
}

// pressThing returns the intent for a click on a thing on the stage or in the logs. It
// never injects a fault.
func (s *Shell) pressThing(t scene.Thing, node string) intent {
	if !s.model.inspectable(t) {
		return nil
	}
	switch t.Kind {
	case scene.Server:
		if s.model.toolArmed() {
			return chooseServer{t.Server}
		}
		return openCard{Of: t, Node: node}
	case scene.Client:
		return openCard{Of: t, Node: node}
	case scene.Cell:
		return pressCell{t, node}
	case scene.Operation:
		if s.model.screen.Tab() == onscreen.TabKeys {
			return pressValuePart{t, node}
		}
		return followOperation{t}
	case scene.Message:
		return choices.Freeze{Message: t}
	}
	return showMenu{menu: popup.Menu{Of: t, Centered: true}} // a link has no card
}

// intentOfUndrawnButton returns the intent of a button that the last layout has not drawn, because it is in a
// menu, a card or a folded section. Scripts may still press such a button by its ID. It returns nil for an unknown
// ID.
func (s *Shell) intentOfUndrawnButton(id string) intent {
	if c := commandByNode(id); c != nil && s.commands.Find(c.ID) != nil {
		return c.intent(&s.model)
	}
	if id == "dialog/close" && s.model.showsExamAnswer() {
		return exam.Close{}
	}
	if load := more.LoadOf(id); load != nil {
		return load
	}
	for i, v := range viewTabs {
		if id == v.Node {
			return showTab{onscreen.Tab(i)}
		}
	}
	return nil
}
