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
)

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
	case m.showsDetails(m.phone) && !m.presenting: // it has the room, and its reader wants the steps
		explainEntry(entry).apply(m)
	default:
		m.closeCard()
		openCard{Of: i.cell, Node: i.node}.apply(m)
		m.card.entry = entry
		m.card.covers = m.captionNews()
		m.logs.KeepSelected()
	}
}

// explainEntry selects an entry, and opens its explanation.
type explainEntry entrytext.Subject

func (i explainEntry) apply(m *model) {
	e, _ := entrytext.Subject(i).Find(m.view)
	if e == nil {
		return
	}
	Select{scene.ThingCell(i.Server, i.Index)}.apply(m)
	m.logs.KeepSelected()
	m.showExplanation(story.Subject{Index: i.Index, Term: i.Term})
	m.explanation.LinkOperation(explanationjob.OperationIn(e))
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

// closeCardForNews closes the card of an entry if it would hide a new note, question, violation or toast.
func (m *model) closeCardForNews() {
	if !m.hasEntryCard() {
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

// entryText returns the verdict on an entry of a view, as far as a lesson allows it.
func (m *model) entryText(v *cluster.View, entry entrytext.Subject) entrytext.Text {
	in := entrytext.In{
		View:         v,
		AtQuestion:   m.player.AtQuestion(),
		AskedLater:   pointing.Indexes(m.guide.NextQuestion()),
		HidesTerms:   m.hiddenParts().Has(script.PartTerms),
		OtherService: m.code.Server.Name != ours,
	}
	return entrytext.Describe(in, entry)
}

// fillEntryCard words the open card of an entry for this layout, and lets the picture mark its reason in place of the
// caption's subject.
func (s *Shell) fillEntryCard(subject *scene.Subject) {
	if !s.hasEntryCard() {
		return
	}
	s.card.text = s.entryText(s.view, s.card.entry)
	subject.Reason = &s.card.text.Marks
	subject.Operation = scene.Thing{}
}

// drawEntryCard draws the card of an entry in the place of the caption.
func (s *Shell) drawEntryCard() {
	text := &s.card.text
	entry := cards.Entry{
		Title:       text.Title,
		Verdict:     text.Verdict,
		Reason:      text.Reason,
		Explanation: !s.presenting && !s.hidesTools(),
		Compact:     s.areas.Narrow,
		Scale:       s.areas.Scale,
	}
	s.place(&s.cards, s.areas.Headline)
	s.cards.DrawEntry(s.surface(), s.areas.Headline, entry)
}
