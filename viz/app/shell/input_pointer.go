package shell

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/frame/popup"
	"raftarium/viz/internal/panel/cards"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// This file handles the mouse and the finger. A press starts the gesture of the panel below it, such as a drag of the
// timeline. If the pointer is released in the same place, the press is a click, and applies the intent of its node. A
// right click or a long press opens the card or the menu of the thing below it.
//
// A node is an area of the last layout with an ID, such as a button. A thing is a server, client, message, link or
// log cell, and s.scratch maps a node to its thing. The stage is the area of the open view, usually the cluster.
// in.Start is the place where the press began, and in.Pointer is the present place.

// handlePointer handles the mouse or a finger.
func (s *Shell) handlePointer(in *ui.Input) {
	s.updateHover(in)
	if in.Pressed {
		s.beginPress(in)
		s.offerSwipe(in)
	}

	g := s.gesture
	switch {
	case in.Menu: // a right click or a long press
		s.openMenu(in)
	case in.Cancelled:
		s.endPress()
	case g.Holds: // the gesture wants each tick, even without a movement
		s.applyUnlessNil(g.Move(s.input(in)))
	case in.Dragging:
		s.pressedNode = "" // the press will not be a click, so its node no longer looks pressed
		if g.Move != nil {
			if s.model.card != nil { // it would hide the effect of the drag
				s.Apply(cards.Close{})
			}
			s.applyUnlessNil(g.Move(s.input(in)))
		}
	case in.Click:
		s.clickOnce(in)
	}
	if in.Released {
		s.endPress()
	}

	if p, ok := s.panelAt(in.Pointer).(widget.Wheeler); ok && in.Wheel != (draw.Point{}) {
		s.applyUnlessNil(p.Wheel(s.input(in)))
	}
	if p, ok := s.panelAt(in.Pointer).(widget.Scroller); ok && in.Wheel != (draw.Point{}) {
		p.Scroll(in.Wheel)
	}
}

// input returns the input of a tick for a panel.
func (s *Shell) input(in *ui.Input) widget.Input { return widget.Input{Input: in, Shift: s.shiftHeld} }

// updateHover records the node and the thing under the pointer. A finger has a node only while it is down, and never
// highlights a thing.
func (s *Shell) updateHover(in *ui.Input) {
	m := &s.model
	id, over := "", scene.Thing{}
	if in.Over && (!in.Touch || in.Down) {
		if n := s.nodeAt(in.Pointer); n != nil {
			id = n.ID
			if t := s.scratch.Thing(id); m.inspectable(t) {
				over = t
			}
		}
	}
	if in.Touch {
		over = scene.Thing{}
	}

	s.ctx.Pointer = in.Pointer
	m.charts.SetPointer(in.Pointer, m.usesTouch)
	if id != s.hoveredNode || over != m.hover {
		s.hoveredNode = id
		m.hover = over
		s.dirty = true
	}
}

// beginPress starts a press on the node under the pointer, and the gesture of its panel.
func (s *Shell) beginPress(in *ui.Input) {
	m := &s.model
	s.endPress()
	s.focusVisible = false
	n := s.nodeAt(in.Start)
	if n != nil {
		s.pressedNode = n.ID
	}

	// No gesture starts while a menu is open. None starts on the cluster while a lesson forbids actions, because a
	// drag there can cut links.
	onLockedStage := m.actionsLocked() && s.panelAt(in.Start) == any(&m.stage)
	if m.screen.Menu() != nil || onLockedStage {
		return
	}
	switch p := s.panelAt(in.Start).(type) {
	case widget.Grabber:
		s.gesture = p.Grab(s.input(in), n)
	case widget.Scroller:
		s.gesture = widget.Scrolling(p, in.Start)
	}
	m.perform(s.gesture.First)
	if s.gesture.Holds {
		s.tracker.Hold() // the press can no longer become a click or a long press
	}
}

// endPress ends the press and its gesture, if there is one. It causes no click.
func (s *Shell) endPress() {
	if s.gesture.End != nil {
		s.gesture.End()
	}
	s.model.perform(s.gesture.Last)
	s.gesture = widget.Gesture{}
	s.pressedNode = ""
}

// click handles a press and release in one place.
func (s *Shell) click(in *ui.Input) {
	m := &s.model
	n := s.nodeAt(in.Start)
	switch {
	case s.finishesTurn(in.Start): // a move of a puzzle is still playing
		m.guide.TurnPlayer.FinishTurn()
	case m.card != nil:
		s.clickWithCard(n)
	case n == nil && m.screen.Menu() != nil:
		m.screen.CloseMenu()
	case n == nil: // on the stage, a click on the background deselects, and closes the card that covers the caption
		m.focus = ""
		if s.areas.Stage.Contains(in.Start) {
			s.Apply(Select{})
		}
		if s.areas.Stage.Contains(in.Start) && s.head.isCovered() {
			s.Apply(s.head.cover.Close)
		}
	case !n.Disabled:
		if m.screen.Menu() != nil && n.Role != ui.RoleMenuItem {
			m.screen.CloseMenu()
			return
		}
		s.clickNode(n)
	}

	// After an action from a card, the card is closed but its thing stays selected, so that a second key acts on the
	// same thing. closeCard ends such a selection.
	if m.card == nil {
		m.closeCard()
	}
}

// clickNode presses the node under the pointer.
func (s *Shell) clickNode(n *ui.Node) {
	s.model.focus = ""
	s.pressNode(n.ID)
	s.model.markCardOpenedByPointer()
}

// openMenu opens the card or the menu of the thing under the pointer. On the background of the stage, it opens the
// menu for no thing. It ignores controls, such as buttons, and the background elsewhere.
func (s *Shell) openMenu(in *ui.Input) {
	m := &s.model
	s.endPress()
	if m.screen.Dialog() != onscreen.NoDialog || m.actionsLocked() {
		return
	}

	t, node := scene.Thing{}, ""
	if n := s.nodeAt(in.Pointer); n != nil {
		node = n.ID
		t = s.scratch.Thing(node)
		if t.Kind == scene.Nothing && widget.IsControl(n) {
			return
		}
	}
	if t.Kind == scene.Nothing && !s.areas.Stage.Contains(in.Pointer) {
		return
	}
	m.focus = ""
	s.Apply(cardOrMenu(node, popup.Menu{Of: t, At: in.Pointer}))
	m.markCardOpenedByPointer()
}

// clickOnce handles a click, unless it is the second of a double click and finds a changed control.
func (s *Shell) clickOnce(in *ui.Input) {
	target := targetOf(s.nodeAt(in.Start), s.model.card)
	if s.lastClick.swallows(in.Start, target, s.ticks) {
		return
	}
	s.click(in)
	s.lastClick = pastClick{at: in.Start, until: s.ticks + doubleClickTicks, target: target}
}

// clickWithCard presses a node, which may be nil, while a card is open. A click beside the card closes
// it, and has its usual effect too. Only a step keeps the card of a message or an entry, which then shows the answer.
func (s *Shell) clickWithCard(n *ui.Node) {
	m := &s.model
	card := m.card
	// cards.ID is the card's background, and HasNode is true of the controls on it.
	inside := n != nil && (n.ID == cards.ID || cards.HasNode(n.ID))
	steps := n != nil && m.hasCaptionCard() && (n.ID == "button/step" || n.ID == "button/stepback")
	if n == nil || n.ID == card.node { // a second click on the card's own thing only closes the card
		m.focus = ""
	} else if !n.Disabled && n.ID != cards.ID {
		if n.Role == ui.RoleTextBox {
			s.setFocus(n.ID)
		} else {
			s.clickNode(n)
		}
	}
	if !inside && !steps && m.card == card { // the click may have opened another card, which stays
		s.Apply(cards.Close{})
	}
}

// finishesTurn reports whether a click at a point skips the rest of the turn that is playing. A click on a bar or in a
// dialog does not, and neither does one while the replay waits at its moment.
func (s *Shell) finishesTurn(at draw.Point) bool {
	attempt := s.model.guide.Turns.Attempt()
	inBars := s.areas.Top.Contains(at) || s.areas.Bar.Contains(at)
	return attempt != nil && attempt.Running() && !s.model.guide.Turns.AtMoment() && !s.model.screen.Modal() && !inBars
}

// pinch passes the fingers on a plot to the charts. No node receives a pinch.
func (s *Shell) pinch(fingers []ui.Finger) {
	onStage := len(fingers) > 0 && s.model.screen.Dialog() == onscreen.NoDialog && s.areas.Stage.Contains(fingers[0].At)
	if !onStage || !s.model.hasTimeAxis() {
		fingers = nil
	}
	s.applyUnlessNil(s.model.charts.Pinch(fingers))
}

// aimTooltip lets the tooltip choose its subject after the input of a tick.
func (s *Shell) aimTooltip(input *ui.Input) {
	in := s.aimIn()
	in.fingerAsks = input.Touch && s.asksByTouch(input)
	if s.tooltip.aim(input, &in) {
		s.dirty = true
	}
}

func (s *Shell) aimIn() aimIn {
	m := &s.model
	return aimIn{
		view:         m.view,
		focus:        m.focus,
		focusVisible: s.focusVisible,
		usesTouch:    m.usesTouch,
		menuOpen:     m.screen.Menu() != nil,
		listsKeys:    m.screen.Dialog() == onscreen.DialogKeys,
		inLecture:    m.inLecture(),
		inTurns:      m.inTurnBasedTask(),
	}
}

// asksByTouch reports whether a finger asks for a tooltip: by a long press on a control, or by a tap that
// has no other effect.
func (s *Shell) asksByTouch(in *ui.Input) bool {
	n := s.nodeAt(in.Pointer)
	// in.Menu is a long press. On a server or a client it opens the card instead, unless a lesson has locked that.
	if in.Menu {
		return n == nil || !hasFloatingCard(s.scratch.Thing(n.ID)) || s.model.actionsLocked()
	}
	return in.Click && (n == nil || s.intentOf(n.ID) == nil)
}

// An embed can fill the screen of a phone, so its reader must be able to scroll past it.

// LeavesSwipe reports whether the touch that has just begun may scroll the page around an embed. If it does, the
// caller must interrupt the press. Until then, the touch can still become a tap, a long press or a sideways drag.
func (s *Shell) LeavesSwipe() bool { return s.pageMaySwipe }

// offerSwipe sets pageMaySwipe for a press that has just begun. The page may take a touch in an embed, unless a dialog
// is open or the press has something to drag up or down. It reads s.gesture, so beginPress must run first.
func (s *Shell) offerSwipe(in *ui.Input) {
	m := &s.model
	s.pageMaySwipe = false
	if !in.Touch || !m.embedded || m.screen.Modal() || s.gesture.Holds {
		return
	}
	switch p := s.panelAt(in.Start).(type) {
	// A Fitter is a Scroller too, so this case must come first. It needs the swipe only if its contents overflow.
	case widget.Fitter:
		s.pageMaySwipe = p.Fits()
	case widget.Scroller:
		s.pageMaySwipe = false // the panel scrolls its own contents
	default:
		s.pageMaySwipe = !m.stage.Carries() && !m.toolArmed() // Carries: the press can drag a server or a client
	}

	if s.pageMaySwipe && s.panelAt(in.Start) == any(&m.stage) {
		m.stage.DropStroke() // a slanted swipe must not cut links
	}
}
