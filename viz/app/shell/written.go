package shell

import (
	"raftarium/netsim/cluster/history"
	"raftarium/viz/internal/frame/headline"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/widget"
)

// showsWritten reports whether the stage shows a written history: one that the user pasted, dropped
// or opened by a link.
func (m *model) showsWritten() bool { return m.charts.ShowsWritten(m.chart()) }

// openHistory answers the history in a text.
type openHistory struct {
	text   string
	linked bool // the address already has it
}

func (i openHistory) apply(m *model) {
	h, err := history.Read(i.text)
	if err != nil {
		m.showError("The history was not opened", err.Error())
		return
	}
	if i.linked {
		m.showWritten(h.Check())
		return
	}
	m.leave()
	m.showWritten(h.Check())
	m.visited()
}

// showWritten pauses the run, and shows an answer.
func (m *model) showWritten(a *history.Answer) {
	m.player.Halt()
	m.charts.ShowWritten(a)
	m.screen.ShowTab(onscreen.TabHistories)
	m.screen.Uncover()
}

// writtenCard has the verdict, in place of the sentence about the run.
func (s *Shell) writtenCard() headline.Card {
	return headline.Card{ID: headline.SentenceID, Caption: widget.Caption{Title: "History", Text: s.charts.Written().Verdict()}}
}
