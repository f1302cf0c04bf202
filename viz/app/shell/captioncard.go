package shell

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
	"raftarium/viz/internal/caption/entrytext"
	"raftarium/viz/internal/caption/pointing"
	"raftarium/viz/internal/frame/headline"
	"raftarium/viz/internal/panel/cards"
	"raftarium/viz/internal/player/explanationjob"
	"raftarium/viz/internal/player/guide"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// A click on a log entry or on a message opens a card that explains it. This "caption card" covers the caption
// above the cluster, so it hides neither a server nor a log. Servers and clients have floating cards instead: see
// thingcard.go. Both kinds use model.card, so only one card is open at a time.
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
	card.cover(m.captionNews())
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
	if m.hasCaptionCard() && m.card.cover(m.captionNews()) {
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
