package shell

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/frame/window"
	"raftarium/viz/internal/panel/exam"
	"raftarium/viz/internal/player/guide"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
)

// An exam question asks what the present logs allow, for example whether S3 can become the leader. The answer
// takes the place of the cluster, and holds only for the instant of the question. It can come with a
// demonstration: a future of the run in which the thing happens. The dialog Practice poses generated questions of
// the same kinds.

// firstExamQuestion returns the first question about the selected thing, or the zero value.
func (m *model) firstExamQuestion() widget.Item {
	if all := m.examQuestions(m.selected); len(all) > 0 {
		return all[0]
	}
	return widget.Item{}
}

// examAnswer is the open answer to an exam question. It holds only while the playhead is at askedAt.
type examAnswer struct {
	exam.AnswerPanel
	askedAt playback.Playhead
}

// askExamQuestion pauses the run and answers a question.
func (m *model) askExamQuestion(question exam.Ask) {
	p := m.player
	p.Halt()

	// A question about a commit has the index of its entry in the field N of the fact.
	ask := p.World.Answer
	if question.Commit {
		ask = func(f script.Fact) (cluster.Answer, error) { return p.World.Committable(raft.Index(f.N), f.Term) }
	}
	answer, err := ask(question.About)
	if err != nil {
		m.sayProblem(err.Error())
		return
	}

	// showsExamAnswer is false while there is a selection, an armed tool, a drawer or another view, and Layout would
	// then drop the answer. So these are cleared first.
	Select{}.apply(m)
	m.stage.Cancel()
	m.screen.MakeRoomForAnswer()
	m.logs.Follow()
	m.examAnswer = &examAnswer{
		AnswerPanel: exam.AnswerPanel{Asked: question, Answer: answer, Remarks: append(p.Base.Warnings(), p.Base.AddedServers())},
		askedAt:     p.Playhead(),
	}
}

// showsExamAnswer reports whether an answer stands in the place of the cluster. It holds only for the
// instant of its question, and gives way to anything else that needs the stage.
func (m *model) showsExamAnswer() bool {
	if m.examAnswer == nil || m.player.Playing || m.player.Playhead() != m.examAnswer.askedAt {
		return false
	}
	hasSelection := m.selected.Kind != scene.Nothing && m.selectedFor != forMenu // a menu selects only while it is open
	hasRoom := m.screen.Tab() == onscreen.TabCluster && m.screen.Drawer() == onscreen.NoDrawer
	return hasRoom && !hasSelection && !m.explanation.IsOpen() && !m.toolArmed()
}

// askNext replaces the open answer with that about another server or cell, if it has a question.
type askNext struct{ about scene.Thing }

func (i askNext) apply(m *model) { m.perform(m.examAnswer.AskAbout(m.view, i.about)) }

// drawExamAnswer draws the answer, and the logs beside it.
func (s *Shell) drawExamAnswer(f frame) {
	m := &s.model
	a := &s.areas
	if s.place(&m.examAnswer.AnswerPanel, a.Answer) {
		m.examAnswer.Draw(s.surface(), a.Answer, s.examIn())
	}
	marked := *f // a copy, so that the answer's marks appear only in the logs
	m.examAnswer.Mark(&marked.Options)
	s.drawLogs(&marked, a.Logs)
	m.examAnswer.OfferServers(s.surface(), m.view)
}

func (s *Shell) examIn() exam.In {
	return exam.In{View: s.model.view, Window: s.size, Narrow: window.Narrow(s.size), Scale: window.Scale(s.size, s.model.presenting)}
}

// invitesExamQuestions reports whether the caption invites the user to ask exam questions. It does so in a run that
// starts with prepared logs, until the user acts or starts the time.
func (m *model) invitesExamQuestions() bool {
	untouched := m.view.Now == 0 && !m.player.Playing && m.userChanges == 0
	return untouched && m.hasInitialLogs() && !m.guide.Active()
}

// showDemo starts the future that shows the answer. Its notes replace the stops of the scenario.
func (m *model) showDemo() {
	if !m.showsExamAnswer() {
		m.sayProblem("The run has moved on. Ask again.")
		return
	}
	demo := m.examAnswer.Answer.Demo
	end := endDemo{m.examAnswer.askedAt}
	if err := m.travel.Show(demo); err != nil {
		m.sayProblem(err.Error())
		return
	}

	m.examAnswer = nil
	m.userChanges++
	m.tips.Close()
	m.screen.DismissToast()
	m.guide.ReplaceStops(demo.Stops)
	m.guide.PlayDemo(guide.Demo{Title: demo.Title, Last: widget.Item{Label: "Return", Intent: end}})
}

// endDemo returns to the instant of the question. The future of the demonstration stays.
type endDemo struct{ askedAt playback.Playhead }

func (i endDemo) apply(m *model) {
	m.guide.EndDemo()
	m.player.JumpTo(i.askedAt, playback.Arrival{})
}

// nextPracticeQuestion opens the first practice question that the user has not answered.
func (m *model) nextPracticeQuestion() {
	if err := m.practiceQuiz.Next(m.code); err != nil {
		m.showError("Practice needs a complete Raft", err.Error())
		return
	}
	m.examAnswer = nil
	showDialog{onscreen.DialogPractice}.apply(m)
}

func (s *Shell) drawPractice() {
	s.model.practiceQuiz.Draw(s.surface(), &s.model.dialogFrame, window.Narrow(s.size))
}

// openPracticeRun opens the run of the practice question.
func (m *model) openPracticeRun() {
	title := m.practiceQuiz.Title()
	if !m.openInNewEntry(Open{Name: title, Text: m.practiceQuiz.Logs.Scenario}, onscreen.FromFile) {
		return
	}
	m.player.Playing = false
	m.screen.DismissToast()
	if m.guide.Active() {
		m.guide.PlayDemo(guide.Demo{Title: title, Last: widget.Item{Label: "Next question", Intent: exam.NextQuestion{}}})
	}
}
