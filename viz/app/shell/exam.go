package shell

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/exam"
	"raftarium/viz/internal/guide"
	"raftarium/viz/internal/playback"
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

// askOutlook pauses the run and answers a question.
type askOutlook exam.Ask

func (i askOutlook) apply(m *model) {
	p := m.player
	p.Halt()
	ask := p.World.Answer
	if i.Commit {
		ask = func(f script.Fact) (cluster.Answer, error) { return p.World.Committable(raft.Index(f.N), f.Term) }
	}
	answer, err := ask(i.About)
	if err != nil {
		m.say(err.Error(), true)
		return
	}
	m.outlook = exam.Outlook{Asked: exam.Ask(i), Answer: answer, Remarks: append(p.Base.Warnings(), p.Base.AddedServers())}
	m.askedAt = p.Playhead()
	showDialog{dialogOutlook}.apply(m)
}

func (s *Shell) drawOutlook() { s.outlook.Draw(s.surface(), &s.dialogFrame) }

// showDemo starts the future that shows the answer. Its notes replace the stops of the scenario.
type showDemo struct{}

func (showDemo) apply(m *model) {
	demo := m.outlook.Answer.Demo
	if m.askedAt != m.player.Playhead() {
		m.say("The run has moved on. Ask again.", true)
		return
	}
	if err := m.travel.Show(demo); err != nil {
		m.say(err.Error(), true)
		return
	}
	m.acts++
	m.tips = tips{}
	m.drawer = noDrawer
	m.selection = selection{}
	m.toast = nil
	m.story.Close()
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
type nextQuestion struct{}

func (nextQuestion) apply(m *model) {
	if err := m.quiz.Next(m.code); err != nil {
		m.showError("Practice needs a complete Raft", err.Error())
		return
	}
	showDialog{dialogPractice}.apply(m)
}

func (s *Shell) drawPractice() {
	s.quiz.Draw(s.surface(), &s.dialogFrame, &scene.Frame{View: s.view, List: s.list, Tree: &s.tree, Scratch: &s.scratch})
}

// stageQuestion opens the run of the practice question.
type stageQuestion struct{}

func (stageQuestion) apply(m *model) {
	before, title := m.travel, m.quiz.Title()
	Open{Name: title, Text: m.quiz.Logs.Scenario}.apply(m)
	if m.travel == before {
		return
	}
	m.player.Playing = false
	m.toast = nil
	if m.guide.Active() {
		m.guide.PlayDemo(guide.Demo{Title: title, Last: widget.Item{Label: "Next question", Intent: nextQuestion{}}})
	}
}
