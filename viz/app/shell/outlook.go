package shell

import (
	"slices"
	"strconv"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/lecture"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// outlook is an answer to "what can happen?", with the instant for which it holds.
type outlook struct {
	cluster.Answer
	future *travel.Future
	at     travel.Moment
	// remarks are the warnings and the note on the given logs.
	remarks []string
	asked   askOutlook
}

// outlookItems returns the questions about a server or a log entry, or nothing. It would reveal
// the answer to an open question or task of a lesson.
func (m *model) outlookItems(t scene.Thing) []menuItem {
	praise, task := m.task()
	switch s := m.server(t.Server); {
	case s == nil || m.secret() || task && praise == "" || m.recording != nil:
	case t.Kind == scene.Server:
		return []menuItem{{Label: "Can it win an election?", Intent: askOutlook{about: &script.Fact{Kind: script.FactElectable, Server: t.Server}}}}
	case t.Kind == scene.Cell && s.Raft.Entry(t.Index) != nil:
		f := &script.Fact{Kind: script.FactSafe, N: int(t.Index), Term: s.Raft.Entry(t.Index).Term}
		return []menuItem{{Label: "Can this entry be lost?", Intent: askOutlook{about: f}}, {Label: commitQuestion, Intent: askOutlook{f, true}}}
	}
	return nil
}

// outlookButton returns the link to the question about the selected thing, if it has one.
func (s *Shell) outlookButton(id string) (ui.Button, bool) {
	items := s.outlookItems(s.selected)
	if items == nil {
		return ui.Button{}, false
	}
	return ui.Button{ID: s.on(id, items[0].Intent), Label: items[0].Label, Kind: ui.Link, Icon: draw.IconChevronRight, IconAfter: true}, true
}

const commitQuestion = "Can it be committed?"

// askOutlook pauses the run and answers a question.
type askOutlook struct {
	about  *script.Fact
	commit bool // ask whether the entry of the fact can be committed
}

func (i askOutlook) apply(m *model) {
	m.halt()
	m.playing = false
	ask := m.world.Answer
	if i.commit {
		ask = func(f script.Fact) (cluster.Answer, error) { return m.world.Committable(raft.Index(f.N), f.Term) }
	}
	a, err := ask(*i.about)
	if err != nil {
		m.say(err.Error(), true)
		return
	}
	m.outlook = outlook{a, m.travel.Current(), m.travel.Now(), append(m.base.Warnings(), m.base.AddedServers()), i}
	showDialog{dialogOutlook}.apply(m)
}

// showDemo starts the future that shows the answer. Its notes replace the stops of the scenario.
type showDemo struct{}

func (showDemo) apply(m *model) {
	o, before := m.outlook, m.talk
	if o.future != m.travel.Current() || o.at != m.travel.Now() {
		m.say("The run has moved on. Ask again.", true)
		return
	}
	if err := m.travel.Show(o.Demo); err != nil {
		m.say(err.Error(), true)
		return
	}
	m.talk = talk{
		futures: []*travel.Future{m.travel.Current()}, index: map[lecture.Key][]int{}, answers: map[int]int{}, open: noStop, bound: noStop,
		demo: &demo{o.Demo.Title, menuItem{Label: "Return", Intent: endDemo{o.future, o.at}}, &before},
	}
	for i, stop := range o.Demo.Stops {
		m.talk.stops, m.talk.index[lecture.KeyOf(stop)] = append(m.talk.stops, lecture.Stop{Stop: stop}), []int{i}
	}
	m.acts++
	m.tips, m.drawer, m.selection, m.story, m.toast = tips{}, noDrawer, selection{}, storyPanel{}, nil
	m.refresh()
	m.startDemo()
}

// startDemo plays a demonstration to its first stop after the present instant.
func (m *model) startDemo() {
	later := slices.IndexFunc(m.talk.stops, func(s lecture.Stop) bool { return s.At > m.view.Now || s.Ask != nil || s.Task })
	if later < 0 || m.talk.stops[later].At <= m.view.Now {
		toStop(0).apply(m)
		return
	}
	m.playTo(later)
}

// demo marks stops that demonstrate an answer.
type demo struct {
	title  string
	last   menuItem // the button at the last stop
	before *talk    // the stops that it has replaced, or nil
}

// endDemo returns to the instant of the question. The future of the demonstration stays.
type endDemo struct {
	future *travel.Future
	at     travel.Moment
}

func (i endDemo) apply(m *model) {
	m.restoreTalk()
	m.jump(func() {
		m.travel.Switch(i.future)
		m.travel.SeekMoment(i.at)
	}, seeking{})
}

// restoreTalk brings back the stops from before a demonstration, and reports whether there was one.
func (m *model) restoreTalk() bool {
	d := m.talk.demo
	if d == nil || d.before == nil {
		return false
	}
	m.talk = *d.before
	m.talk.bound = noStop
	return true
}

func (s *Shell) drawOutlook() {
	a := &s.outlook.Answer
	rows := append([]pageRow{s.textRow("outlook/question", a.Question, draw.SansBold, s.ctx.Theme.Text)}, s.decisionRows(a)...)
	for i, text := range s.outlook.remarks {
		if text != "" {
			rows = slices.Insert(rows, 2+i, s.textRow("outlook/remark/"+strconv.Itoa(i+1), text, draw.Sans, s.ctx.Theme.Warning))
		}
	}
	b := ui.Button{ID: s.on("outlook/close", showDialog{}), Label: "Close"}
	if a.Demo != nil {
		b = ui.Button{ID: s.on("outlook/show", closing{showDemo{}}), Label: "Show me", Kind: ui.Primary}
	}
	buttons := []ui.Button{b}
	if asked := s.outlook.asked; asked.about.Kind == script.FactSafe && !asked.commit {
		buttons = append(buttons, ui.Button{ID: s.on("outlook/commit", askOutlook{asked.about, true}), Label: commitQuestion})
	}
	s.drawRows("What can happen?", rows, buttons...)
}

// rowsWidth returns the width of a dialog with rows, and the width of its texts.
func (s *Shell) rowsWidth() (dialog, text float32) {
	dialog = min(520, s.areas.whole.W-16)
	return dialog, dialog - 46
}

func (s *Shell) textRow(id, text string, font draw.Font, color draw.Color) pageRow {
	c := &s.ctx
	_, w := s.rowsWidth()
	return pageRow{c.ParagraphHeight(w, text, font, ui.SizeBody+1) + 6, func(r draw.Rect) {
		r.W = w
		c.Paragraph(r, text, font, ui.SizeBody+1, color)
		c.Add(ui.Node{ID: id, Role: ui.RoleText, Label: text, Rect: r})
	}}
}

// decisionRows returns the decision with its reason, and the votes.
func (s *Shell) decisionRows(a *cluster.Answer) []pageRow {
	th := s.ctx.Theme
	rows := []pageRow{s.textRow("outlook/answer", a.String(), draw.Sans, th.Text)}
	for _, v := range a.Votes {
		color := th.Warning
		if v.Granted {
			color = th.OK
		}
		rows = append(rows, s.textRow("outlook/vote/"+strconv.Itoa(int(v.Server)), v.String(), draw.Sans, color))
	}
	return rows
}

// drawRows draws a dialog with rows that scroll, and buttons from the right.
func (s *Shell) drawRows(title string, rows []pageRow, buttons ...ui.Button) {
	c := &s.ctx
	heights, total := rowHeights(rows)
	w, _ := s.rowsWidth()
	in := c.Dialog(s.areas.whole, "dialog", title, w, total+c.ControlHeight()+100)
	foot := cutBottom(&in, c.ControlHeight())
	cutBottom(&in, 6)
	s.scrolledList(in, "dialog/rows", title, heights, func(i int, r draw.Rect) { rows[i].draw(r) })
	for _, b := range buttons {
		b.Centered = true
		c.Button(cutRight(&foot, max(c.ButtonWidth(b), 88)), b)
		cutRight(&foot, between)
	}
}
