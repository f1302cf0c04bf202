package shell

import (
	"strings"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/history"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/dialog/logeditor"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/frame/popup"
	"raftarium/viz/internal/panel/exam"
	"raftarium/viz/internal/player/guide"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
)

// This file has the exercises outside the course: exam questions, the log editor, written histories and seeded bugs.

// An exam question asks what the present logs allow, for example whether S3 can become the leader. The answer takes
// the place of the cluster, and holds only for the instant of the question. It can come with a demonstration: a
// future of the run in which the thing happens. The dialog Practice poses generated questions of the same kinds.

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
	shown := *demo
	if _, err := m.future(demo.Title); err == nil { // the future from an earlier viewing keeps the title
		shown.Title = ""
	}
	if err := m.travel.Show(&shown); err != nil {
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

// In the log editor, the user types the terms of each server's log,
// as an exam prints them, and starts a run from those logs. The "draft" is the editor's present contents.

// editLogs opens the editor with the logs at the playhead. At time 0 of a run that starts with prepared logs
// (Config.Given), it takes them from the scenario instead, without the terms that were only inferred.
func (m *model) editLogs() {
	if c := &m.player.Base.Config; m.view.Now == 0 && !c.Given.IsZero() {
		m.openEditor(logeditor.WithoutInferredTerms(c.Given, c.Servers), c.Servers)
	} else {
		m.openEditor(logeditor.LogsOf(m.view), len(m.view.Servers))
	}
}

// openEditor opens the editor with a copy of g for n servers.
func (m *model) openEditor(g script.Given, n int) {
	m.player.Halt()
	showDialog{onscreen.DialogLogs}.apply(m)
	m.editor = logeditor.New(g, n)
}

// clearLogs empties the draft.
func (m *model) clearLogs() {
	m.editor.Empty()
	m.dialogFrame.Top = 0
}

// startFromLogs starts a paused run from the draft.
func (m *model) startFromLogs() {
	if !m.editor.Valid() {
		return
	}
	o := opening{
		scenario: m.setup().WithLogs(m.editor.Complete(), len(m.editor.Logs), m.rules),
		name:     freePlay,
		from:     onscreen.FromLogEditor,
		toast:    popup.Toast{Text: "A new run from your logs.", Silent: true}, // the caption names the questions
	}
	if err := m.inNewHistoryEntry(func() error { return m.open(o) }); err != nil {
		m.sayError(err)
		m.screen.CloseDialog() // it would cover the toast
	}
	m.player.Playing = false
	m.warnOfLogs()
}

// warnOfLogs shows the warnings on the run, most of which concern its given logs.
func (m *model) warnOfLogs() {
	if warnings := m.player.Base.Warnings(); len(warnings) > 0 {
		m.screen.Warn(strings.Join(warnings, " "))
	}
}

// showOriginOfLogs opens a run that starts with empty logs and ends with those of the draft. It shows that Raft can
// reach them.
func (m *model) showOriginOfLogs() {
	a, err := cluster.Possible(m.code, m.editor.Scenario())
	if err != nil || a.Demo == nil {
		m.editor.ShowProblem("The logs are possible, but their run cannot be shown.")
		return
	}
	o := opening{
		scenario: a.Demo.Scenario,
		name:     a.Demo.Title,
		from:     onscreen.FromLogsOrigin,
		toast:    popup.Toast{Text: a.Demo.Title + ".", Silent: true},
	}
	if err := m.inNewHistoryEntry(func() error { return m.open(o) }); err != nil {
		m.sayError(err)
		return
	}
	m.player.Playing = false
	m.guide.PlayDemo(guide.Demo{Title: a.Demo.Title, Last: widget.Item{Label: "Edit logs", Intent: (*model).editLogs}})
}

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

// In the exercise "Find the bug", the user opens a run of a Raft with a seeded
// bug, reads a bug report in the place of the caption, and answers with the first wrong event and the missing rule.

// bugTrace is the number of events in the trace of a run with a seeded bug. It is large because the
// first wrong event may be far back.
const bugTrace = 1 << 16

// closeBugReport closes the card with the bug report.
type closeBugReport struct{}

// findBugs shows the list of seeded bugs.
func (m *model) findBugs() {
	if len(m.code.Bugs) == 0 {
		m.say("This program has no seeded bugs: they are in the code of raftarium itself.")
		return
	}
	showDialog{onscreen.DialogBugs}.apply(m)
}

// openBug opens the run of a seeded bug.
func (m *model) openBug(name string) {
	b, ok := m.code.Bug(name)
	if !ok {
		m.sayProblem("There is no seeded bug " + name + ".")
		return
	}
	m.openInNewEntry(Open{Name: "bug:" + b.Name, Text: b.Scenario}, onscreen.FromBugList)
}

func (closeBugReport) apply(m *model) { m.showsBugReport = false }

// openBugAnswer opens the dialog in which the user enters an answer. It keeps what they have entered before.
func (m *model) openBugAnswer() {
	if _, ok := m.code.Bug(m.view.Bug); !ok {
		m.sayProblem("This run has no seeded bug.")
		return
	}
	showDialog{onscreen.DialogAnswer}.apply(m)
	m.bugAnswer.Begin(&m.code, m.view.Bug)
}
