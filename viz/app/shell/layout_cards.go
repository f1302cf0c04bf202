package shell

import (
	"cmp"
	"slices"

	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/internal/caption/entrytext"
	"raftarium/viz/internal/frame/headline"
	"raftarium/viz/internal/frame/window"
	"raftarium/viz/internal/panel/cards"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// This file draws the card of the selection or of a tip, and moves the keyboard's focus into a card and back.

// largestCard is the maximum scale of a card's text, where 1 is the normal size. A larger card would hide the cluster
// on a projector.
const largestCard = 1.8

// drawCard draws the card of the selection, and moves the focus into it and back.
func (s *Shell) drawCard() {
	m := &s.model
	// On the way of a jump, the selection may be a server that does not exist yet.
	hasSubject := m.hasCaptionCard() || (hasFloatingCard(m.selected) && m.choices().Exists(m.selected))
	if m.card != nil && (m.screen.Modal() || m.toolArmed() || !hasSubject) {
		m.closeCard()
		s.dirty = true // this layout has already drawn the selection, which may have just ended
	}
	if m.card == nil {
		if cards.HasNode(m.focus) { // the focus is still in the card that has closed
			m.focus = s.focusBeforeCard
		}
		return
	}

	opens := m.card.markDrawn()
	if opens && !cards.HasNode(m.focus) {
		s.focusBeforeCard = m.focus
	}
	// Without the focus in a field, the letters of a value would be the keys of faults.
	if m.cardHasFields() && !m.usesTouch && (opens || m.focus == "") {
		m.focus = m.cards.NextField()
	}

	// Layout has copied the focus into ctx before the lines above changed it.
	s.ctx.Focus = m.focus
	if m.hasCaptionCard() {
		s.drawCaptionCard()
	} else {
		s.drawFloatingCard()
	}
	// A card that a key has opened takes the focus, unless its field has it already.
	if opens && !m.card.byPointer && m.focus != m.cards.NextField() {
		s.focusCard()
	}
}

// drawFloatingCard draws the card of a server or a client beside it. ctx.Type is the scale of all text, and 0 restores
// the normal size for whatever is drawn next.
func (s *Shell) drawFloatingCard() {
	if !s.areas.Narrow {
		s.ctx.Type = min(widget.BarType*s.areas.Scale, largestCard)
	}
	s.place(&s.model.cards, s.model.cards.Draw(s.surface(), s.model.view, s.cardIn()))
	s.ctx.Type = 0
}

// cardIn returns the contents of the open card of a server or a client.
func (s *Shell) cardIn() cards.In {
	m := &s.model
	in := cards.In{
		Of:      m.selected,
		Details: !m.presenting && !m.hidesTools(),
		Compact: s.areas.Narrow,
		Room:    s.cardRoom(m.card.node),
	}
	in.OtherActions = len(m.otherActions(m.selected)) > 0
	if m.player.Recording == nil {
		in.Actions = m.choices().CardActions(m.selected.Server)
	}
	if m.hasInitialLogs() { // such logs usually come from an exam
		in.Question = m.firstExamQuestion()
	}
	return in
}

// cardRoom returns the rectangles in which the card of the selection may stand, beside the node with the given ID.
// The card leaves the logs visible. On a phone with a task's hint, it covers the logs and leaves the hint visible
// instead, because the hint names the button to press on the card.
//
// It looks up the logs, the hint and the node in s.tree, so the layout must have drawn them before the card.
func (s *Shell) cardRoom(node string) cards.Room {
	const margin = 6 // in points, not scaled
	a := &s.areas
	widest := a.Whole
	// The card leaves the bottom bar visible, except on a phone in landscape orientation, which is too low for that.
	if !window.Landscape(s.size) {
		widest.H -= a.Bar.H
	}
	if logs := s.tree.Find("logs"); logs != nil { // the view of the service has logs too
		hint := s.tree.Find(headline.HintID)
		// Logs below the cluster begin near the left edge of the stage. The quarter only tells the two layouts apart.
		logsAreBeside := logs.Rect.X > a.Stage.X+a.Stage.W/4
		switch {
		case logsAreBeside:
			widest.W = logs.Rect.X
		case hint != nil && a.Narrow && s.model.guide.TaskOpen():
			widget.CutTop(&widest, min(hint.Rect.Y+hint.Rect.H, a.Stage.Y-margin))
		default:
			widest.H = logs.Rect.Y
		}
	}

	centre := a.Stage.Center()
	room := cards.Room{
		Subject: draw.Rect{X: centre.X, Y: centre.Y}, // unless the thing has a node: see below
		Stage:   a.Stage.Intersect(widest).Inset(margin),
		Widest:  widest.Inset(margin),
	}
	if a.Narrow { // the stage is low, and the caption matters more than margins
		room.Stage.Y -= margin
		room.Stage.H += 2 * margin
		room.Rim = 10 // the card may cover this many points of its subject's edge
	}
	if n := cmp.Or(s.tree.Find(node), s.tree.Find(s.model.selected.ID())); n != nil {
		room.Subject = n.Rect
	}
	return room
}

// coverOf returns the card that covers a headline: that of the selected entry or message, or else that of a tip. It
// returns the zero value if there is none.
func (s *Shell) coverOf(in *headline.In) cards.Card {
	if s.model.hasCaptionCard() {
		return s.selectionCard()
	}
	tip := s.model.tipNow()
	if s.model.player.SeekIsLong() { // the headline shows the progress of the jump
		return cards.Card{}
	}
	return tipCard(s.surface(), tip, in)
}

// selectionCard returns the card of the selected entry or message.
func (s *Shell) selectionCard() cards.Card {
	m := &s.model
	in := m.cardTextIn(m.view)
	card := cards.Card{ID: cards.ID, Close: cards.Close{}}
	add := func(id string, i intent, b ui.Button) {
		b.ID = s.bindPress(id, i)
		card.Buttons = append(card.Buttons, b)
	}

	if m.selected.Kind == scene.Cell {
		in.Notes = m.pastNotes()
		card.Text = m.card.describeEntry(in)
		if !m.presenting && !m.hidesTools() {
			add(cards.ExplanationID, cards.OpenDetails{}, ui.Button{Label: "Explanation", Kind: ui.Link})
		}
		return card
	}

	present := m.view.Message(m.selected.Message)
	message := m.card.followMessage(present, m.player.Playhead())
	card.Text = entrytext.DescribeMessage(in, message)
	if !message.Lost && m.player.Recording == nil {
		add(cards.DropID, cards.Perform{Intent: script.Drop{Message: message.ID}}, ui.Button{Label: "Drop", Strong: true, Disabled: present == nil})
		add(cards.OtherID, cards.OpenOtherActions{}, ui.Button{Label: "Other actions", Kind: ui.Link, Disabled: present == nil})
	}
	return card
}

// drawCaptionCard draws the card in the place of the caption. On a phone, it also takes that of the top bar.
func (s *Shell) drawCaptionCard() {
	a := &s.areas
	area := a.Headline
	if a.Narrow {
		area.Y -= a.Top.H
		area.H += a.Top.H
	}
	card := s.head.cover
	card.Buttons = append(s.linkToOverwritten(), card.Buttons...)
	s.place(&s.model.cards, card.Draw(s.surface(), cards.Place{Area: area, Narrow: a.Narrow, Scale: a.Scale}))
}

// linkToOverwritten returns the link from the card of a cell to the entry that was overwritten there, if that entry has
// no row below the logs. Its node is then the cell's corner, so the logs must be drawn first.
func (s *Shell) linkToOverwritten() []ui.Button {
	m := &s.model
	cell := s.tree.Find(m.selected.ID())
	if cell == nil || !m.hasEntryCard(m.view) || m.openedOverwrite(m.view) == m.selected {
		return nil
	}
	isCorner := func(n ui.Node) bool { return scene.IsOverwrittenID(n.ID) && cell.Rect.Contains(n.Rect.Center()) }
	if !slices.ContainsFunc(s.tree.Nodes, isCorner) {
		return nil
	}

	const overwritten = true
	old := entrytext.At(m.view, m.selected.Server, m.selected.Index, overwritten)
	return []ui.Button{{ID: s.bindPress(cards.OverwrittenID, openOverwritten{old}), Label: "Overwritten entry", Kind: ui.Link}}
}
