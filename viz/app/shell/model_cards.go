package shell

import (
	"cmp"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
	"raftarium/viz/internal/caption/entrytext"
	"raftarium/viz/internal/caption/pointing"
	"raftarium/viz/internal/frame/popup"
	"raftarium/viz/internal/panel/cards"
	"raftarium/viz/internal/player/choices"
	"raftarium/viz/internal/player/explanationjob"
	"raftarium/viz/internal/player/guide"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
)

// This file selects things, and opens and closes their cards.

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
	m.dropStaleTarget(m.choices())
	if m.screen.Menu() != nil && !m.choices().Exists(m.screen.Menu().Of) {
		m.screen.CloseMenu()
	}
}

// A click on a server or a client opens a floating card beside it, with its state and its actions. The card of a
// client also has fields for a key and a value. An entry or a message has a card in the place of the caption.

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

// A click on a log entry or on a message opens a card that explains it. This "caption card" covers the caption above
// the cluster, so it hides neither a server nor a log. Servers and clients have floating cards instead. Both kinds
// use model.card, so only one card is open at a time.
//
// Because the card covers the caption, it closes itself when something appears there that the user must read.

// pressCell is the intent of a click on a cell of the logs. It usually opens the card of the entry there.
type pressCell struct {
	cell scene.Thing
	node string // the ID of the clicked node, which tells an overwritten entry from its successor
}

func (i pressCell) apply(m *model) {
	entry := entrytext.At(m.view, i.cell.Server, i.cell.Index, scene.IsOverwrittenID(i.node))
	question := m.questionAbout(entry)
	switch {
	case m.showsExamAnswer(): // the answer to an exam question is open, so ask about this cell instead
		askNext{i.cell}.apply(m)
	case m.presenting && m.hasInitialLogs() && question.Intent != nil: // a lecturer discusses the logs of an exam
		m.perform(question.Intent)
	default:
		m.openEntryCard(entry, i.node)
	}
}

// openEntryCard opens the card of an entry. Details, if it is open, shows the explanation of the entry.
func (m *model) openEntryCard(entry entrytext.Subject, node string) {
	m.openCaptionCard(scene.ThingCell(entry.Server, entry.Index), &thingCard{node: node, entry: entry})
	m.logs.KeepSelected()
	if m.selectionOpensDetails() {
		m.explainEntry(entry)
	}
}

// openMessageCard pauses the run, and opens the card of a message.
func (m *model) openMessageCard(message scene.Thing) {
	m.player.Halt()
	m.pause.userStopped()
	m.openCaptionCard(message, &thingCard{})
	m.explanation.Close()
}

// openCaptionCard selects a thing, and opens its card in the place of the caption.
func (m *model) openCaptionCard(of scene.Thing, card *thingCard) {
	detailsOpen := m.showsDetails(m.isPhone) && !m.presenting // before closeCard, which may end the selection
	m.closeCard()
	m.showCard(of, card, detailsOpen)
	card.recordNews(m.captionNews())
}

// pressValuePart is the intent of a click in the view Service, on a part of a value or on a session. It opens the card
// of the log entry that holds the operation. If no log has that entry any more, it opens the explanation of the
// operation.
type pressValuePart struct {
	operation scene.Thing
	node      string
}

func (i pressValuePart) apply(m *model) {
	// The first server whose log has an entry with the index and the term of the operation supplies the card.
	if applied := m.view.Service.Find(i.operation.Client, i.operation.Seq); applied != nil {
		for k := range m.view.Servers {
			entry := m.currentEntry(m.view.Servers[k].ID, applied.Index)
			if entry.Term == applied.Term {
				m.openEntryCard(entry, i.node)
				return
			}
		}
	}
	followOperation{i.operation}.apply(m)
}

// explainEntry opens the explanation of an entry in Details, if the entry still exists.
func (m *model) explainEntry(entry entrytext.Subject) {
	if e, _ := entry.Find(m.view); e != nil {
		m.showExplanation(story.Subject{Index: entry.Index, Term: entry.Term})
		m.explanation.LinkOperation(explanationjob.OperationIn(e))
	}
}

// hasCaptionCard reports whether the card of an entry or a message is open.
func (m *model) hasCaptionCard() bool {
	return m.hasMessageCard() || m.hasEntryCard(m.view)
}

// hasMessageCard reports whether the card of a message is open, and that message was sent before the playhead.
func (m *model) hasMessageCard() bool {
	if m.card == nil || m.selected.Kind != scene.Message {
		return false
	}
	hasArrived := m.card.sawMessageBefore(m.travel.Current(), m.view.Events)
	return hasArrived || m.choices().Exists(m.selected)
}

// openOverwritten is the intent of the link from the card of a cell to the entry that was overwritten there.
type openOverwritten struct{ entry entrytext.Subject }

func (i openOverwritten) apply(m *model) { m.openEntryCard(i.entry, "") }

// captionNews returns the present news.
func (m *model) captionNews() captionNews {
	news := captionNews{stop: guide.NoStop, alarm: m.player.Alarm}
	if m.guide.PausesAtStops() {
		news.stop = m.guide.Current()
	}
	if m.screen.ShowsToastText() {
		news.toast = m.screen.Toast().Text
	}
	return news
}

// closeCardForNews closes the card if it would hide a new note, question, violation or toast. Each layout calls it.
func (m *model) closeCardForNews() {
	if m.hasCaptionCard() && m.card.recordNews(m.captionNews()) {
		m.closeCard()
	}
}

// cardTextIn returns the input for the text of a card about the view v. It tells the text what to leave out, so
// that a card gives away neither the answer to a lesson's question nor a part that the lesson still hides.
func (m *model) cardTextIn(v *cluster.View) entrytext.In {
	return entrytext.In{
		View:           v,
		AtQuestion:     m.player.AtQuestion(),
		AskedLater:     pointing.Indexes(m.guide.Questions.OpenText()),
		HidesConflicts: m.guide.Questions.HasOpen() && !m.guide.InUnscriptedFuture(),
		HidesTerms:     m.hiddenParts().Has(script.PartTerms),
		HidesCounts:    m.guide.Picture.PreparesQuestion(),
		OtherService:   m.code.Server.Name != programName,
	}
}

// pastNotes returns the latest notes up to the playhead.
func (m *model) pastNotes() []cluster.Note {
	past, _ := m.player.Notes()
	return past
}
