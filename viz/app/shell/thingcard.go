package shell

import (
	"cmp"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/raft"
	"raftarium/viz/internal/caption/entrytext"
	"raftarium/viz/internal/frame/popup"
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

	entry       entrytext.Subject // of the card of an entry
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
	m.showCard(i.Of, &thingCard{node: i.Node}, m.selectionOpensDetails())
}

// showCard opens a card of either kind, in place of a menu or an armed tool.
func (m *model) showCard(of scene.Thing, card *thingCard, detailsOpen bool) {
	m.stage.Cancel()
	m.screen.CloseMenu()
	m.selectWithCard(of, card, detailsOpen)
	// Propose a key, and a value that no other action writes. Only the card of a client shows these fields.
	m.cards.Fill(of.Client, m.proposedKey(of.Client), choices.FreeTokens(m.player.World, 1))
}

// proposedKey returns the key for the card of a client. The key that the user has just sent from this client's card
// comes first. The next choices are the key of the client's outstanding or last operation, the key sent from another
// card, the key that the logs show, and the key of new operations.
func (m *model) proposedKey(id kv.ClientID) string {
	own, last := keySentFromCard(&m.cards, m.player.World), ""
	if own != "" && m.cards.Sent().Client == id {
		return own
	}
	if client := m.view.Client(id); client != nil {
		last = client.Op.Key
	}
	return cmp.Or(last, own, m.logs.Grid().Key, m.operations.Key())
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
	if m.hasEntryCard(m.view) {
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
	list := func(s *Shell) []widget.Item { return s.model.otherActions(t) }
	m.performFromCard(showMenu{popup.Menu{Of: t, Centered: true}, list})
}

// otherActions returns the actions on a thing that its card has no button for.
func (m *model) otherActions(t scene.Thing) []widget.Item {
	if m.player.Recording != nil {
		return nil
	}
	return m.choices().OtherActions(t, m.examQuestions(t))
}

// cardHasFields reports whether the card of a client is open, with its key and its value.
func (m *model) cardHasFields() bool {
	return m.card != nil && m.selected.Kind == scene.Client && cards.CanSend(m.view, m.selected.Client)
}

// keySentFromCard returns the key that the user has last sent from a client's card, so that the logs can show its
// value. It returns "" if there is none, or if a later action has used another key or started a workload.
func keySentFromCard(panel *cards.Panel, world *cluster.Session) string {
	key := panel.Sent().Op.Key
	if key == "" {
		return ""
	}
	for _, step := range world.Performed() { // the newest first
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

// focusCard moves the focus into the card: to its field, to its first control if the focus has a ring that shows this
// choice, or else to its close button.
func (s *Shell) focusCard() {
	m := &s.model
	switch {
	case m.cardHasFields():
		m.focus = m.cards.NextField()
	case s.focusVisible && !m.hasCaptionCard():
		m.focus = m.cards.FirstControl()
	default: // Space must not press a fault that the user has not chosen
		m.focus = cards.CloseID
	}
	s.dirty = true
}

// cardIn returns the contents of the open card of a server or a client.
func (s *Shell) cardIn() cards.In {
	m := &s.model
	in := cards.In{
		Of:      m.selected,
		Details: !m.presenting && !m.hidesTools(),
		Compact: s.areas.Narrow,
		Room:    s.cardRoom(m.selected, m.card.node, s.size, m.guide.TaskOpen()),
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

// captionNews identifies the texts in the place of the caption that the user must not miss.
type captionNews struct {
	stop  int    // the lesson's current stop, or guide.NoStop
	alarm bool   // a violation has stopped the run
	toast string // the visible text of the toast, or ""
}

// cover records the news below the card, and reports whether any of them have appeared since the last call.
func (c *thingCard) cover(now captionNews) (hidesNews bool) {
	before := c.coveredNews
	c.coveredNews = now

	newAlarm := now.alarm && !before.alarm
	newToast := now.toast != "" && now.toast != before.toast
	return now.stop != before.stop || newAlarm || newToast
}

// markDrawn records that a layout draws the card, and reports whether it is the first one.
func (c *thingCard) markDrawn() (first bool) {
	first = !c.drawn
	c.drawn = true
	return first
}

// describeEntry returns the text of an entry's card, and remembers the leader that has counted its copies.
func (c *thingCard) describeEntry(in entrytext.In) entrytext.Text {
	in.CountedBy = c.countedBy
	text := entrytext.Describe(in, c.entry)
	if count := text.Comparison; count != nil {
		c.countedBy = count.Groups[0].Leader
	}
	return text
}

// followMessage returns the card's message as it was last seen. present is the message at the playhead, or nil.
func (c *thingCard) followMessage(present *cluster.MessageView, now playback.Playhead) *cluster.MessageView {
	if present != nil {
		c.message = *present
		c.seenAt = now
	}
	return &c.message
}

// sawMessageBefore reports whether the card last saw its message in the future f, before the given event.
func (c *thingCard) sawMessageBefore(f *travel.Future, event netsim.EventID) bool {
	return c.seenAt.Future == f && event > c.seenAt.At.Events
}
