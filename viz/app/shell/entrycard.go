package shell

import (
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
	"raftarium/viz/internal/caption/entrytext"
	"raftarium/viz/internal/panel/cards"
	"raftarium/viz/internal/player/explanationjob"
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
		m.card.doubtfulLogs = given && len(m.player.Base.Warnings()) > 0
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

// entryText returns the text for the open card of an entry.
func (m *model) entryText() cards.Entry {
	notes, _ := m.player.Notes()
	in := entrytext.In{
		Run:          m.player.World,
		View:         m.view,
		Notes:        notes,
		AllNotes:     m.player.HasAllNotes(),
		Foreign:      m.runsForeignCode(),
		DoubtfulLogs: m.card.doubtfulLogs,
		HidesTerms:   m.hiddenParts().Has(script.PartTerms),
	}
	switch {
	case m.player.AtQuestion():
		in.Secrecy = entrytext.AtQuestion
	case m.guide.Conceals() || m.guide.TaskOpen():
		in.Secrecy = entrytext.AnswerAhead
	}
	return cards.Entry(entrytext.Describe(in, m.card.entry))
}
