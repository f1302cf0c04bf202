package shell

import (
	"strconv"
	"strings"

	"raftarium/netsim/cluster/history"
	"raftarium/netsim/cluster/recording"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
	"raftarium/web/link"
)

// writtenPanel shows a history that the user pasted, dropped or opened by a link. It takes the place of
// the run's histories until the user closes it.
type writtenPanel struct {
	answer *history.Answer // nil for none
	lines  []string
	top    float32
}

// mostValues is the number of possible values that the interface lists for a result or a key.
const mostValues = 24

// showsWritten reports whether the stage shows a written history.
func (m *model) showsWritten() bool { return m.tab == tabHistories && m.charts.written.answer != nil }

// historiesView returns the panel of the tab Histories.
func historiesView(m *model) panel {
	if m.charts.written.answer != nil {
		return &m.charts.written
	}
	return &m.charts.histories
}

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
	m.halt()
	m.charts.written = writtenPanel{answer: a, lines: a.Explanation(mostValues)}
	m.tab, m.dialog, m.menu, m.toast = tabHistories, noDialog, nil, nil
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
	file := saveText{"raftarium-history.txt", m.charts.written.answer.Text}
	host, ok := m.host.(Linker)
	if !ok {
		file.apply(m)
		return
	}
	address := host.Address(m.here().link)
	if len(address) >= link.MaxLink {
		m.offer("The link is too long", "Chats and mail would cut it. Send the history as a file instead.", "Save as a file", file)
		return
	}
	m.copyText(host, address, copyReport{
		success: "Copied the link to the history.",
		failure: "The link was not copied",
		remedy:  menuItem{Label: "Save as a file", Intent: file},
	})
}

// closeWritten returns to the histories of the run.
type closeWritten struct{}

func (closeWritten) apply(m *model) { m.charts.written = writtenPanel{} }

// writtenCard has the verdict, in place of the sentence about the run.
func (s *Shell) writtenCard() card {
	return card{id: sentenceID, caption: caption{title: "History", text: s.charts.written.answer.Verdict()}}
}

func (p *writtenPanel) scroll(_ *Shell, by draw.Point) { p.top += by.Y }

func (p *writtenPanel) draw(s *Shell, f frame, r draw.Rect) {
	c := &s.ctx
	c.Add(ui.Node{ID: "stage", Role: ui.RoleGroup, Label: "Histories", Rect: r})
	own, tools := s.chartFrame(f, &r)
	r = r.Inset(12)
	in, width, size := scene.WrittenHistory{Answer: p.answer}, r.W-10, (ui.SizeBody+1)*own.Options.Type
	rows := []pageRow{{own.WrittenHeight(width, in) + 12, func(r draw.Rect) { r.W = width; own.Written(r, in) }}}
	for i, line := range p.lines {
		text, item := strings.CutPrefix(line, "  ")
		indent := map[bool]float32{true: 16}[item]
		rows = append(rows, pageRow{c.ParagraphHeight(width-indent, text, draw.Sans, size) + 4, func(r draw.Rect) {
			r.X, r.W = r.X+indent, width-indent
			c.Paragraph(r, text, draw.Sans, size, c.Theme.Text)
			c.Add(ui.Node{ID: "written/line/" + strconv.Itoa(i+1), Role: ui.RoleText, Label: text, Rect: r})
		}})
	}
	heights, _ := rowHeights(rows)
	most := c.Scroll(r, ui.ScrollArea{ID: "written", Label: "The history and its answer", Offset: p.top, Heights: heights}, func(i int, r draw.Rect) { rows[i].draw(r) })
	p.top = min(max(p.top, 0), most)
	s.drawTools(tools, ui.Button{ID: s.on("written/link", copyLink{}), Label: "Copy link", Kind: ui.Link},
		ui.Button{ID: s.on("written/close", closeWritten{}), Label: "Back to the run", Kind: ui.Link})
}
