package shell

import (
	"strings"

	"raftarium/netsim/cluster/history"
	"raftarium/netsim/cluster/recording"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/headline"
	"raftarium/viz/internal/widget"
	"raftarium/web/link"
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
	m.tab = tabHistories
	m.dialog = noDialog
	m.menu = nil
	m.toast = nil
}

// isHistory reports whether a text is meant as a history. A scenario or a recording is none, whatever
// its notes contain.
func isHistory(text string) bool {
	if recording.Is(text) || !history.Is(text) {
		return false
	}
	_, err := script.Parse(strings.NewReader(text), "")
	return err != nil
}

// copyHistoryLink copies the link to the written history. Without a link, it saves the history as a file.
type copyHistoryLink struct{}

func (copyHistoryLink) apply(m *model) {
	file := saveText{"raftarium-history.txt", m.charts.Written().Text}
	host, ok := m.host.(Linker)
	if !ok {
		file.apply(m)
		return
	}
	address := host.Address(m.here().link)
	if len(address) >= link.MaxLink {
		offer("The link is too long", "Chats and mail would cut it. Send the history as a file instead.", "Save as a file", file).apply(m)
		return
	}
	m.copyText(host, address, copyReport{
		success: "Copied the link to the history.",
		failure: "The link was not copied",
		remedy:  widget.Item{Label: "Save as a file", Intent: file},
	})
}

// writtenCard has the verdict, in place of the sentence about the run.
func (s *Shell) writtenCard() headline.Card {
	return headline.Card{ID: headline.SentenceID, Caption: widget.Caption{Title: "History", Text: s.charts.Written().Verdict()}}
}
