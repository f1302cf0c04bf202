package shell

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
	"raftarium/viz/internal/caption/entrytext"
	"raftarium/viz/internal/caption/pointing"
	"raftarium/viz/internal/panel/cards"
	"raftarium/viz/internal/player/explanationjob"
	"raftarium/viz/internal/player/guide"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// This file has the one card that explains an entry or a message.

// pressCell answers a click on an entry of the logs with its card. Time does not move. node may be that of an
// overwritten entry in the cell.
type pressCell struct {
	cell scene.Thing
	node string
}

func (i pressCell) apply(m *model) {
	entry := entrytext.At(m.view, i.cell.Server, i.cell.Index, scene.IsOverwrittenID(i.node))
	given := !m.player.Base.Config.Given.IsZero()
	question := m.questionAbout(entry)
	switch {
	case m.showsOutlook():
		askNext{i.cell}.apply(m)
	case m.presenting && given && question.Intent != nil:
		m.perform(question.Intent)
	default:
		m.openEntryCard(entry, i.node)
	}
}

// openEntryCard opens the card of an entry. Details, if it is open, shows the explanation of the entry.
func (m *model) openEntryCard(entry entrytext.Subject, node string) {
	m.openCaptionCard(scene.ThingCell(entry.Server, entry.Index), node)
	m.card.entry = entry
	m.logs.KeepSelected()
	if !m.quiet {
		m.explain(entry)
	}
}

// openMessageCard pauses the run, and opens the card of a message.
func (m *model) openMessageCard(message scene.Thing) {
	m.player.Halt()
	m.pause.chosen = true
	m.openCaptionCard(message, "")
	m.explanation.Close()
}

// openCaptionCard opens a card in the place of the caption. It neither opens nor closes Details, because both
// would move the picture.
func (m *model) openCaptionCard(of scene.Thing, node string) {
	inDetails := m.showsDetails(m.phone) && !m.presenting
	m.closeCard()
	openCard{Of: of, Node: node}.apply(m)
	m.quiet = !inDetails
	m.card.covers = m.captionNews()
}

// pressPiece answers a click on a part of a value, or on a session, with the card of its entry. If no log has that
// any more, only the explanation of the operation can tell of it.
type pressPiece struct {
	operation scene.Thing
	node      string
}

func (i pressPiece) apply(m *model) {
	x := m.view.Service.Find(i.operation.Client, i.operation.Seq)
	for k := 0; x != nil && k < len(m.view.Servers); k++ {
		entry := entrytext.At(m.view, m.view.Servers[k].ID, x.Index, false)
		if entry.Term == x.Term {
			m.openEntryCard(entry, i.node)
			return
		}
	}
	followOperation{i.operation}.apply(m)
}

// explain opens the explanation of an entry.
func (m *model) explain(entry entrytext.Subject) {
	if e, _ := entry.Find(m.view); e != nil {
		m.showExplanation(story.Subject{Index: entry.Index, Term: entry.Term})
		m.explanation.LinkOperation(explanationjob.OperationIn(e))
	}
}

// hasCaptionCard reports whether the card of an entry or a message is open.
func (m *model) hasCaptionCard() bool {
	hasMessageCard := m.card != nil && m.selected.Kind == scene.Message && m.choices().Exists(m.selected)
	return hasMessageCard || m.hasEntryCard()
}

// hasEntryCard reports whether the card of an entry is open, and the row still has that entry.
func (m *model) hasEntryCard() bool {
	if m.card == nil || m.selected.Kind != scene.Cell {
		return false
	}
	e, _ := m.card.entry.Find(m.view)
	return e != nil
}

// captionNews identifies the messages in the place of the caption that the user must not miss.
type captionNews struct {
	stop  int
	alarm bool
	toast string
}

func (m *model) captionNews() captionNews {
	news := captionNews{stop: guide.NoStop, alarm: m.player.Alarm}
	if m.guide.Pauses() {
		news.stop = m.guide.Current()
	}
	if m.screen.ToastSpeaks() {
		news.toast = m.screen.Toast().Text
	}
	return news
}

// closeCardForNews closes the card if it would hide a new note, question, violation or toast.
func (m *model) closeCardForNews() {
	if !m.hasCaptionCard() {
		return
	}
	before, now := m.card.covers, m.captionNews()
	m.card.covers = now
	newAlarm := now.alarm && !before.alarm
	newToast := now.toast != "" && now.toast != before.toast
	if now.stop != before.stop || newAlarm || newToast {
		m.closeCard()
	}
}

// cardTextIn returns the input for the text of a card about a view. It has the limits that a lesson sets.
func (m *model) cardTextIn(v *cluster.View) entrytext.In {
	return entrytext.In{
		View:           v,
		AtQuestion:     m.player.AtQuestion(),
		AskedLater:     pointing.Indexes(m.guide.NextQuestion()),
		HidesConflicts: m.guide.Conceals() && !m.guide.Strayed(),
		HidesTerms:     m.hiddenParts().Has(script.PartTerms),
		OtherService:   m.code.Server.Name != ours,
	}
}

// pastNotes returns the latest notes up to the playhead.
func (m *model) pastNotes() []cluster.Note {
	past, _ := m.player.Notes()
	return past
}

// captionCardNow returns the card that takes the place of the caption, or the zero value.
func (s *Shell) captionCardNow() cards.Card {
	if !s.hasCaptionCard() {
		return s.tipCard()
	}
	in := s.cardTextIn(s.view)
	card := cards.Card{ID: cards.ID, Close: cards.Close{}}
	add := func(id string, i intent, b ui.Button) {
		b.ID = s.on(id, i)
		card.Buttons = append(card.Buttons, b)
	}

	if s.selected.Kind == scene.Cell {
		in.Notes = s.pastNotes()
		card.Text = entrytext.Describe(in, s.card.entry)
		if !s.presenting && !s.hidesTools() {
			add(cards.ExplanationID, cards.OpenDetails{}, ui.Button{Label: "Explanation", Kind: ui.Link})
		}
		return card
	}

	message := s.view.Message(s.selected.Message)
	card.Text = entrytext.DescribeMessage(in, message)
	if !message.Lost && s.player.Recording == nil {
		add(cards.DropID, cards.Perform{Intent: script.Drop{Message: message.ID}}, ui.Button{Label: "Drop", Strong: true})
		add(cards.OtherID, cards.OpenOtherActions{}, ui.Button{Label: "Other actions", Kind: ui.Link})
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
	s.place(&s.cards, s.captionCard.Draw(s.surface(), cards.Place{Area: area, Narrow: a.Narrow, Scale: a.Scale}))
}
