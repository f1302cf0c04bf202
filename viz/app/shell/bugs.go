package shell

import (
	"slices"
	"strings"

	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// bugTrace is the number of events in the trace of a run with a seeded bug. It is large because the
// first wrong event may be far back.
const bugTrace = 1 << 16

// The intents of seeded bugs.
type (
	// findBugs shows the list of seeded bugs.
	findBugs struct{}
	// openBug opens the run of a seeded bug.
	openBug struct{ name string }
	// closeClue closes the card with the bug report.
	closeClue struct{}
)

func (findBugs) apply(m *model) {
	if len(m.code.Bugs) == 0 {
		m.say("This program has no seeded bugs: they are in the code of raftarium itself.", false)
		return
	}
	showDialog{dialogBugs}.apply(m)
}

func (i openBug) apply(m *model) {
	b, ok := m.code.Bug(i.name)
	if !ok {
		m.say("There is no seeded bug "+i.name+".", true)
		return
	}
	Open{Name: "bug:" + b.Name, Text: b.Scenario}.apply(m)
	m.drawer, m.tab = drawerIfWide, tabCluster
}

func (closeClue) apply(m *model) { m.clue = false }

// noticed returns the report of the named bug, or "" if there is no such bug.
func (m *model) noticed(name string) string {
	b, ok := m.code.Bug(name)
	if !ok {
		return ""
	}
	return noticed(b)
}

// clueCard returns the card with the bug report.
func (s *Shell) clueCard() card {
	title := "Bug report for " + s.view.Bug
	return card{
		id: "clue", caption: caption{title: title, lead: title, tone: toneWrong, text: s.noticed(s.view.Bug)},
		buttons: []ui.Button{closeButton(s.on("clue/close", closeClue{}))},
	}
}

// noticed returns the report of a bug as one paragraph.
func noticed(b *cluster.Bug) string { return strings.Join(strings.Fields(b.Noticed), " ") }

// The texts of the list of bugs. No text of this package may reveal which rule a bug disables.
const (
	bugsHelp = "Each is a whole Raft and service with one rule off, and has the report of a user. " +
		"Open one, and find the property that is violated first, the first wrong event, and the missing rule."
	bugHelp = "This run has the bug that is first in the list. Inspect servers, messages and log entries: " +
		"each says the number of its last event."
)

// listedBugs returns all seeded bugs. The bug of this run comes first.
func (m *model) listedBugs() []*cluster.Bug {
	list := make([]*cluster.Bug, 0, len(m.code.Bugs))
	for i := range m.code.Bugs {
		list = append(list, &m.code.Bugs[i])
	}
	if at := slices.IndexFunc(list, func(b *cluster.Bug) bool { return b.Name == m.view.Bug }); at > 0 {
		b := list[at]
		copy(list[1:], list[:at])
		list[0] = b
	}
	return list
}

// drawBugs lists the seeded bugs with their reports.
func (s *Shell) drawBugs() {
	c, a := &s.ctx, &s.areas
	width := min(680, a.whole.W-16) - 36 - 18
	list := s.listedBugs()
	high := make([]float32, len(list))
	for i, b := range list {
		high[i] = c.RowHeight() + c.ParagraphHeight(width, noticed(b), draw.Sans, ui.SizeBody) + c.ControlHeight() + 22
	}
	help := bugsHelp
	if s.view.Bug != "" {
		help = bugHelp
	}
	in := c.Dialog(a.whole, "dialog", "Find the bug", 680, a.whole.H-40)
	h := c.Paragraph(in, help, draw.Sans, ui.SizeBody, c.Theme.Dim)
	c.Add(ui.Node{ID: "bugs/help", Role: ui.RoleStatus, Label: help, Rect: draw.Rect{X: in.X, Y: in.Y, W: in.W, H: h}})
	cutTop(&in, h+8)
	s.scrolledList(in, "bugs", "Seeded bugs", high, func(i int, r draw.Rect) {
		s.drawBug(r, list[i])
	})
}

// drawBug draws the report of a bug and its buttons.
func (s *Shell) drawBug(r draw.Rect, b *cluster.Bug) {
	c := &s.ctx
	here := b.Name == s.view.Bug
	ink := c.Theme.Text
	if here {
		ink = c.Theme.Warning
	}
	c.Label(draw.Point{X: r.X, Y: r.Y + c.RowHeight()/2}, "name/"+b.Name, b.Name, draw.SansBold, ui.SizeBody, draw.Left, ink, false)
	y := r.Y + c.RowHeight()
	text := noticed(b)
	h := c.Paragraph(draw.Rect{X: r.X, Y: y, W: r.W - 8}, text, draw.Sans, ui.SizeBody, c.Theme.Text)
	c.Add(ui.Node{ID: "noticed/" + b.Name, Role: ui.RoleText, Label: text, Rect: draw.Rect{X: r.X, Y: y, W: r.W, H: h}})
	y += h + 6
	button := ui.Button{ID: s.on("bug/"+b.Name, openBug{b.Name}), Label: "Look for it", Icon: draw.IconPlay}
	if here {
		answer := ui.Button{ID: s.on("answer/open", openAnswer{}), Label: "Answer", Kind: ui.Primary}
		w := c.ButtonWidth(answer)
		c.Button(draw.Rect{X: r.X, Y: y, W: w, H: c.ControlHeight()}, answer)
		r.X += w + 8
		button.Label, button.Icon = "From the start", draw.IconRestart
	}
	c.Button(draw.Rect{X: r.X, Y: y, W: c.ButtonWidth(button), H: c.ControlHeight()}, button)
}
