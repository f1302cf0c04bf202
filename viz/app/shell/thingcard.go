package shell

import (
	"cmp"
	"slices"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/caption/entrytext"
	"raftarium/viz/internal/frame/headline"
	"raftarium/viz/internal/frame/popup"
	"raftarium/viz/internal/frame/window"
	"raftarium/viz/internal/panel/cards"
	"raftarium/viz/internal/player/choices"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// A click on a server or a client opens a floating card beside it, with its state and its actions. The card of a
// client also has fields for a key and a value. An entry or a message has a card in the place of the caption: see
// captioncard.go. This file opens and closes both kinds, and moves the keyboard's focus into the card and back.
//
// s.focus is the ID of the node with the keyboard's focus, and "" is the stage, where keys are commands. Details is the
// drawer that inspects the selection.

// thingCard is the open card of the selected server, client, entry or message.
type thingCard struct {
	// node is the node beside which the card stands. A server may have several.
	node string
	// byPointer reports that a click or a tap opened the card. The keys then stay with the stage.
	byPointer bool
	drawn     bool // a layout has drawn the card; the first one moves the focus

	entry       entrytext.Subject // of the card of an entry; captioncard.go sets this field and the later ones
	coveredNews captionNews       // the news that a card in the place of the caption covered in the last layout
	countedBy   raft.ID           // see entrytext.In

	// The card of a message stays open after its arrival, when the view no longer has it. So it keeps the message as
	// the view had it last, at the playhead seenAt.
	message cluster.MessageView
	seenAt  playback.Playhead
}

// hasFloatingCard reports whether a thing has a floating card, which it shows in place of a menu.
func hasFloatingCard(t scene.Thing) bool { return t.Kind == scene.Server || t.Kind == scene.Client }

// openCard selects a thing, and opens its card. Node may be "".
type openCard struct {
	Of   scene.Thing
	Node string
}

func (i openCard) apply(m *model) {
	m.stage.Cancel()
	m.screen.CloseMenu()
	// If Details is open, it stays open, because closing it would move the layout. Ask before setSelected, which clears
	// the flags that the answer depends on, and also m.card.
	inDetails := m.selectionOpensDetails()
	m.setSelected(i.Of)
	m.selectedByCard = !inDetails
	m.card = &thingCard{node: cmp.Or(i.Node, i.Of.ID())}
	// Propose a key, and a value that no other action writes. Only the card of a client shows these fields.
	m.cards.Fill(i.Of.Client, m.proposedKey(i.Of.Client), choices.FreeTokens(m.player.World, 1))
}

// proposedKey returns the key for the card of a client. The key that the user has just sent from this client's card
// comes first. The next choices are the key of the client's outstanding or last operation, the key sent from another
// card, the key that the logs show, and the key of new operations.
func (m *model) proposedKey(id kv.ClientID) string {
	own, last := m.keySentFromCard(), ""
	if own != "" && m.cards.Sent().Client == id {
		return own
	}
	if client := m.view.Client(id); client != nil {
		last = client.Op.Key
	}
	return cmp.Or(last, own, m.logs.Grid().Key, m.operations.Key())
}

// closeCard closes the card. The selection ends with it, unless Details shows it, so that no button keeps a
// target that the user has forgotten.
func (m *model) closeCard() {
	m.card = nil
	if m.selectedByCard {
		m.setSelected(scene.Thing{})
	}
}

// closeCardFor closes the card before an action. If that is aimed at the selected thing, the selection stays
// until the next click, so that a second key acts on the same thing.
func (m *model) closeCardFor(a script.Action) {
	do, isOperation := a.(script.Do)
	byClient := isOperation && scene.ThingClient(do.Client) == m.selected
	onServer := m.selected.Kind == scene.Server && slices.Contains(script.ServersOf(a).IDs, m.selected.Server)
	if byClient || onServer {
		m.card = nil
	} else {
		m.closeCard()
	}
}

// performFromCard closes the card, and applies the intent of its button.
func (m *model) performFromCard(i intent) {
	m.closeCard()
	m.perform(i)
}

// sendFromCard starts the operation of a client's card. After an error in a field, the card stays.
func (m *model) sendFromCard(kind kv.Kind) {
	if action, ok := m.cards.Submit(kind); ok {
		m.performFromCard(choices.StartOperations{Action: action})
	}
}

// openCardDetails replaces the card with Details.
func (m *model) openCardDetails() {
	if m.hasEntryCard() {
		entry := m.card.entry // Select sets m.card to nil
		Select{m.selected}.apply(m)
		m.explainEntry(entry)
		return
	}
	m.screen.CloseMore()
	Select{m.selected}.apply(m)
}

// openCardMenu replaces the card with the menu of the other actions.
func (m *model) openCardMenu() {
	t := m.selected // closing the card may end the selection
	list := func(s *Shell) []widget.Item { return s.otherActions(t) }
	m.performFromCard(showMenu{popup.Menu{Of: t, Centered: true}, list})
}

// otherActions returns the actions on a thing that its card has no button for.
func (m *model) otherActions(t scene.Thing) []widget.Item {
	if m.player.Recording != nil {
		return nil
	}
	return m.choices().OtherActions(t, m.questions(t))
}

// cardHasFields reports whether the card of a client is open, with its key and its value.
func (m *model) cardHasFields() bool {
	return m.card != nil && m.selected.Kind == scene.Client && cards.CanSend(m.view, m.selected.Client)
}

// keySentFromCard returns the key that the user has last sent from a client's card, so that the logs can show its
// value. It returns "" if there is none, or if a later action has used another key or started a workload.
func (m *model) keySentFromCard() string {
	key := m.cards.Sent().Op.Key
	if key == "" {
		return ""
	}
	for _, step := range m.player.World.Performed() { // the newest first
		switch a := step.Action.(type) {
		case script.Do:
			if a.Op.Key == key {
				return key
			}
			return ""
		case script.Fire, script.Load:
			return ""
		}
	}
	return ""
}

// largestCard is the maximum scale of a card's text, where 1 is the normal size. A larger card would hide the cluster
// on a projector.
const largestCard = 1.8

// drawCard draws the card of the selection, and moves the focus into it and back.
func (s *Shell) drawCard() {
	// On the way of a jump, the selection may be a server that does not exist yet.
	hasSubject := s.hasCaptionCard() || (hasFloatingCard(s.selected) && s.choices().Exists(s.selected))
	if s.card != nil && (s.screen.Modal() || s.toolArmed() || !hasSubject) {
		s.closeCard()
		s.dirty = true // this layout has already drawn the selection, which may have just ended
	}
	if s.card == nil {
		if cards.HasNode(s.focus) { // the focus is still in the card that has closed
			s.focus = s.focusBeforeCard
		}
		return
	}

	opens := !s.card.drawn
	s.card.drawn = true
	if opens && !cards.HasNode(s.focus) {
		s.focusBeforeCard = s.focus
	}
	// Without the focus in a field, the letters of a value would be the keys of faults.
	if s.cardHasFields() && !s.usesTouch && (opens || s.focus == "") {
		s.focus = s.cards.NextField()
	}

	// Layout has copied the focus into ctx before the lines above changed it.
	s.ctx.Focus = s.focus
	if s.hasCaptionCard() {
		s.drawCaptionCard()
	} else {
		s.drawFloatingCard()
	}
	// A card that a key has opened takes the focus, unless its field has it already.
	if opens && !s.card.byPointer && s.focus != s.cards.NextField() {
		s.focusCard()
	}
}

// drawFloatingCard draws the card of a server or a client beside it. ctx.Type is the scale of all text, and 0 restores
// the normal size for whatever is drawn next.
func (s *Shell) drawFloatingCard() {
	if !s.areas.Narrow {
		s.ctx.Type = min(widget.BarType*s.areas.Scale, largestCard)
	}
	s.place(&s.cards, s.cards.Draw(s.surface(), s.view, s.cardIn()))
	s.ctx.Type = 0
}

// focusCard moves the focus into the card: to its field, to its first control if the focus has a ring that shows this
// choice, or else to its close button.
func (s *Shell) focusCard() {
	switch {
	case s.cardHasFields():
		s.focus = s.cards.NextField()
	case s.focusVisible && !s.hasCaptionCard():
		s.focus = s.cards.FirstControl()
	default: // Space must not press a fault that the user has not chosen
		s.focus = cards.CloseID
	}
	s.dirty = true
}

// cardIn returns the contents of the open card of a server or a client.
func (s *Shell) cardIn() cards.In {
	in := cards.In{
		Of:      s.selected,
		Details: !s.presenting && !s.hidesTools(),
		Compact: s.areas.Narrow,
		Room:    s.cardRoom(s.card.node),
	}
	in.OtherActions = len(s.otherActions(s.selected)) > 0
	if s.player.Recording == nil {
		in.Actions = s.choices().CardActions(s.selected.Server)
	}
	if s.hasInitialLogs() { // such logs usually come from an exam
		in.Question = s.firstQuestion()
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
		case hint != nil && a.Narrow && s.guide.TaskOpen():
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
	if n := cmp.Or(s.tree.Find(node), s.tree.Find(s.selected.ID())); n != nil {
		room.Subject = n.Rect
	}
	return room
}

// clickWithCard presses a node, which may be nil, while a card is open. A click beside the card closes
// it, and has its usual effect too. Only a step keeps the card of a message or an entry, which then shows the answer.
func (s *Shell) clickWithCard(n *ui.Node) {
	card := s.card
	// cards.ID is the card's background, and HasNode is true of the controls on it.
	inside := n != nil && (n.ID == cards.ID || cards.HasNode(n.ID))
	steps := n != nil && s.hasCaptionCard() && (n.ID == "button/step" || n.ID == "button/stepback")
	if n == nil || n.ID == card.node { // a second click on the card's own thing only closes the card
		s.focus = ""
	} else if !n.Disabled && n.ID != cards.ID {
		if n.Role == ui.RoleTextBox {
			s.setFocus(n.ID)
		} else {
			s.clickNode(n)
		}
	}
	if !inside && !steps && s.card == card { // the click may have opened another card, which stays
		s.Apply(cards.Close{})
	}
}
