package shell

import (
	"raftarium/netsim/cluster/history"
	"raftarium/viz/internal/frame/onscreen"
)

// A written history is a list of client operations as text, such as one from a lecture or an exam. The user pastes
// it, drops it or opens it by a link. The view Histories then shows whether it is linearizable, in place of the
// history of the run.
//
// addHistoryEntry is about another history: that of the browser's Back and Forward.

// showsWrittenHistory reports whether the stage shows a written history.
func (m *model) showsWrittenHistory() bool { return m.charts.ShowsWritten(m.chart()) }

// openWrittenHistory checks the history in a text, and shows the result.
type openWrittenHistory struct {
	text   string
	linked bool // the history comes from the address, so the browser already has an entry for it
}

func (i openWrittenHistory) apply(m *model) {
	h, err := history.Read(i.text)
	if err != nil {
		m.showError("The history was not opened", err.Error())
		return
	}
	if i.linked {
		m.showWritten(h.Check())
		return
	}
	m.pauseAndSaveAddress()
	m.showWritten(h.Check())
	m.addHistoryEntry()
}

// showWritten pauses the run, and shows the result of the check of a written history.
func (m *model) showWritten(a *history.Answer) {
	m.player.Halt()
	m.charts.ShowWritten(a)
	m.screen.ShowTab(onscreen.TabHistories)
	m.screen.Uncover()
}
