package shell

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/caption/entrytext"
	"raftarium/viz/internal/frame/headline"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/frame/window"
	"raftarium/viz/internal/panel/exam"
	"raftarium/viz/internal/player/guide"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
)

// questions returns the exam questions about a server or a log entry. There are none while they would
// reveal the answer to an open question or task of a lesson.
func (m *model) questions(t scene.Thing) []widget.Item {
	if m.guide.Conceals() || m.guide.TaskOpen() || m.player.Recording != nil {
		return nil
	}
	return exam.Questions(m.view, t)
}

// firstQuestion returns the first question about the selected thing, or the zero value.
func (m *model) firstQuestion() widget.Item {
	if all := m.questions(m.selected); len(all) > 0 {
		return all[0]
	}
	return widget.Item{}
}

// questionAbout returns the first question about an entry, or the zero value. An overwritten entry has none.
func (m *model) questionAbout(entry entrytext.Subject) widget.Item {
	all := m.questions(scene.ThingCell(entry.Server, entry.Index))
	if e, overwritten := entry.Find(m.view); e == nil || overwritten || len(all) == 0 {
		return widget.Item{}
	}
	return all[0]
}

// askOutlook pauses the run and answers a question.
func (m *model) askOutlook(question exam.Ask) {
	p := m.player
	p.Halt()
	ask := p.World.Answer
	if question.Commit {
		ask = func(f script.Fact) (cluster.Answer, error) { return p.World.Committable(raft.Index(f.N), f.Term) }
	}
	answer, err := ask(question.About)
	if err != nil {
		m.say(err.Error(), true)
		return
	}
	Select{}.apply(m)
	m.stage.Cancel()
	m.screen.MakeRoomForAnswer()
	m.logs.Follow()
	m.outlook = &exam.Outlook{Asked: question, Answer: answer, Remarks: append(p.Base.Warnings(), p.Base.AddedServers())}
	m.askedAt = p.Playhead()
}

// showsOutlook reports whether an answer stands in the place of the cluster. It holds only for the
// instant of its question, and gives way to anything else that needs the stage.
func (m *model) showsOutlook() bool {
	if m.outlook == nil || m.player.Playing || m.player.Playhead() != m.askedAt {
		return false
	}
	selects := m.selected.Kind != scene.Nothing && !m.byMenu
	hasRoom := m.screen.Tab() == onscreen.TabCluster && m.screen.Drawer() == onscreen.NoDrawer
	return hasRoom && !selects && !m.explanation.IsOpen() && !m.armed()
}

// askNext replaces the open answer with that about another server or cell, if it has a question.
type askNext struct{ about scene.Thing }

func (i askNext) apply(m *model) { m.perform(m.outlook.AskAbout(m.view, i.about)) }

// drawOutlook draws the answer, and the logs beside it.
func (s *Shell) drawOutlook(f frame) {
	a := &s.areas
	if s.place(s.outlook, a.Answer) {
		s.outlook.Draw(s.surface(), a.Answer, s.outlookIn())
	}
	own := *f
	s.outlook.Mark(&own.Options)
	s.drawLogs(&own, a.Logs)
	s.outlook.OfferServers(s.surface(), s.view)
}

func (s *Shell) outlookIn() exam.In {
	return exam.In{View: s.view, Window: s.size, Narrow: window.Narrow(s.size), Scale: window.Scale(s.size, s.presenting)}
}

// invitesQuestions reports whether the sentence names the questions about given logs. It does so until
// the user acts or starts the time.
func (m *model) invitesQuestions() bool {
	untouched := m.view.Now == 0 && !m.player.Playing && m.acts == 0
	return untouched && !m.player.Base.Config.Given.IsZero() && !m.guide.Active()
}

// plainCard returns a card that has a text in the place of the sentence.
func plainCard(title, text string) headline.Card {
	return headline.Card{ID: headline.SentenceID, Caption: widget.Caption{Title: title, Text: text}}
}

// showDemo starts the future that shows the answer. Its notes replace the stops of the scenario.
func (m *model) showDemo() {
	if !m.showsOutlook() {
		m.say("The run has moved on. Ask again.", true)
		return
	}
	demo := m.outlook.Answer.Demo
	if err := m.travel.Show(demo); err != nil {
		m.say(err.Error(), true)
		return
	}
	m.outlook = nil
	m.acts++
	m.tips.Close()
	m.screen.DismissToast()
	m.guide.ReplaceStops(demo.Stops)
	m.guide.PlayDemo(guide.Demo{Title: demo.Title, Last: widget.Item{Label: "Return", Intent: endDemo{m.askedAt}}})
}

// endDemo returns to the instant of the question. The future of the demonstration stays.
type endDemo struct{ askedAt playback.Playhead }

func (i endDemo) apply(m *model) {
	m.guide.EndDemo()
	m.player.JumpTo(i.askedAt, playback.Arrival{})
}

// nextQuestion opens the first practice question that the user has not answered.
func (m *model) nextQuestion() {
	if err := m.quiz.Next(m.code); err != nil {
		m.showError("Practice needs a complete Raft", err.Error())
		return
	}
	m.outlook = nil
	showDialog{onscreen.DialogPractice}.apply(m)
}

func (s *Shell) drawPractice() { s.quiz.Draw(s.surface(), &s.dialogFrame, window.Narrow(s.size)) }

// stageQuestion opens the run of the practice question.
func (m *model) stageQuestion() {
	title := m.quiz.Title()
	if !m.openInNewEntry(Open{Name: title, Text: m.quiz.Logs.Scenario}, onscreen.FromFile) {
		return
	}
	m.player.Playing = false
	m.screen.DismissToast()
	if m.guide.Active() {
		m.guide.PlayDemo(guide.Demo{Title: title, Last: widget.Item{Label: "Next question", Intent: exam.NextQuestion{}}})
	}
}
