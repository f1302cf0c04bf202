package shell

import (
	"errors"
	"strings"
	"time"

	"raftarium/internal/teach/history"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/panel/exam"
	"raftarium/viz/internal/player/guide"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
)

// This file handles the exercises outside the course: exam questions, written histories and seeded bugs.

// An exam question asks what the current logs allow, such as whether S3 can become leader. The answer replaces the
// cluster view. It may come with a demonstration, which is a future in which the event happens. The Practice dialog
// generates questions of the same kinds.

// firstExamQuestion returns the first question about the selected thing, or the zero value.
func (m *model) firstExamQuestion() widget.Item {
	if all := m.examQuestions(m.selected); len(all) > 0 {
		return all[0]
	}
	return widget.Item{}
}

// examAnswer is the open answer to an exam question. It's only valid while the playhead is at askedAt.
type examAnswer struct {
	exam.AnswerPanel
	askedAt playback.Playhead
}

// askExamQuestion pauses the run and answers a question.
func (m *model) askExamQuestion(question exam.Ask) {
	p := m.player
	p.Halt()

	// For commit questions, the fact's N field is the entry's index.
	ask := p.World.Answer
	if question.Commit {
		ask = func(f script.Fact) (cluster.Answer, error) { return p.World.Committable(raft.Index(f.N), f.Term) }
	}
	answer, err := ask(question.About)
	if _, isRefusal := errors.AsType[*script.Error](err); isRefusal { // it may list several lines
		m.showError("The question has no answer", err.Error())
		return
	}
	if err != nil {
		m.sayProblem(err.Error())
		return
	}

	// Clear any selection, armed tool, drawer or other view first. They make showsExamAnswer false, so Layout would
	// discard the answer.
	Select{}.apply(m)
	m.stage.Cancel()
	m.screen.MakeRoomForAnswer()
	m.logs.Follow()
	m.examAnswer = &examAnswer{
		AnswerPanel: exam.AnswerPanel{Asked: question, Answer: answer, Remarks: p.Base.LogWarnings()},
		askedAt:     p.Playhead(),
	}
}

// showsExamAnswer reports whether an answer is replacing the cluster view. It's only shown at the position where the
// question was asked, and gives way to anything else that needs the stage.
func (m *model) showsExamAnswer() bool {
	if m.examAnswer == nil || m.player.Playing || m.player.Playhead() != m.examAnswer.askedAt {
		return false
	}
	hasSelection := m.selected.Kind != scene.Nothing && m.selectedFor != forMenu // a menu's selection is only temporary
	stageIsFree := m.screen.Tab() == onscreen.TabCluster && m.screen.Drawer() == onscreen.NoDrawer
	return stageIsFree && !hasSelection && !m.explanation.IsOpen() && !m.toolArmed()
}

// askAbout replaces the open answer with one about another server or cell, if there's a question for it.
type askAbout struct{ about scene.Thing }

func (i askAbout) apply(m *model) { m.perform(m.examAnswer.AskAbout(m.view, i.about)) }

// invitesExamQuestions reports whether the caption should invite exam questions. It does in a run with prepared logs,
// until the user acts or starts playback.
func (m *model) invitesExamQuestions() bool {
	untouched := m.view.Now == 0 && !m.player.Playing && m.userChanges == 0
	return untouched && m.hasInitialLogs() && !m.guide.Active()
}

// showDemo starts the future that demonstrates the answer. Its notes replace the scenario's stops.
func (m *model) showDemo() {
	if !m.showsExamAnswer() {
		m.sayProblem("The run has changed, so that answer is out of date. Ask the question again.")
		return
	}
	demo := m.examAnswer.Answer.Demo
	if demo.IsNewRun {
		m.showDemoAsNewRun(demo)
		return
	}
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

// showDemoAsNewRun plays a demonstration that starts from empty logs. Its last button brings the question's run back.
func (m *model) showDemoAsNewRun(demo *cluster.Demo) {
	m.examAnswer = nil
	m.tips.Close()
	m.screen.DismissToast()
	question := m.run
	question.tab = m.screen.Tab()

	o := openRequest{scenario: demo.Scenario, name: demo.Title, from: onscreen.FromLogsOrigin}
	if err := m.inNewHistoryEntry(func() error { return m.open(o) }); err != nil {
		m.sayError(err)
		return
	}
	m.player.Playing = false
	m.guide.PlayDemo(guide.Demo{Title: demo.Title, Last: widget.Item{Label: "Return", Intent: restoreRun{&question}}})
}

// endDemo returns to where the question was asked, keeping the demonstration's future.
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

// openPracticeRun opens the current practice question's scenario, paused.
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

// showRunWarnings shows the scenario's warnings, most of which concern prepared logs.
func (m *model) showRunWarnings() {
	if warnings := m.player.Base.Warnings(); len(warnings) > 0 {
		m.screen.Warn(strings.Join(warnings, " "))
	}
}

// A written history is a list of client operations in text form, perhaps from a lecture or exam, which the user pastes,
// drops or opens from a link. The Histories view then shows it instead of the run's history, and says whether it's
// linearizable. It's unrelated to the browser history in addHistoryEntry.

func (m *model) showsWrittenHistory() bool { return m.charts.ShowsWritten(m.chart()) }

// openWrittenHistory parses and checks a history, and shows the result. One with a mistake opens in the editor.
type openWrittenHistory struct {
	text   string
	linked bool // it came from the URL, so the browser already has an entry for it
}

func (i openWrittenHistory) apply(m *model) {
	var answer *history.Answer
	if h, err := history.Read(i.text); err == nil {
		answer = h.Check()
	}
	switch {
	case answer == nil || answer.Refused:
		m.editText(i.text)
	case i.linked:
		m.showWritten(answer)
	default:
		m.visitWritten(answer)
	}
}

// visitWritten is like showWritten, but adds an entry to the browser's history.
func (m *model) visitWritten(a *history.Answer) {
	m.pauseAndSaveAddress()
	m.showWritten(a)
	m.addHistoryEntry()
}

// closeWrittenHistory returns to the run.
func (m *model) closeWrittenHistory() {
	m.charts.CloseWritten()
	m.screen.ShowTab(m.firstTab())
}

// showWritten pauses the run and shows the result of checking a written history.
func (m *model) showWritten(a *history.Answer) {
	m.player.Halt()
	m.charts.ShowWritten(a)
	m.screen.ShowTab(onscreen.TabHistories)
	m.screen.Uncover()
}

// In "Find the bug", the user opens a run of a Raft with a seeded bug, reads a bug report in the headline, and has to
// identify the first wrong event and the missing rule.

// bugTraceEvents is the trace length for runs with a seeded bug. It's large because the first wrong event may be a long
// way back.
const bugTraceEvents = 1 << 16

// opensPaused reports whether the user has something to read before the run plays: their own logs, or a bug report.
func (m *model) opensPaused() bool { return m.hasOnlyLogs() || m.showsBugReport }

// closeBugReport closes the bug report card.
func (m *model) closeBugReport() { m.showsBugReport = false }

func (m *model) showBugList() {
	if len(m.code.Bugs) == 0 {
		m.say("This program has no seeded bugs. Only raftarium's own Raft has them.")
		return
	}
	showDialog{onscreen.DialogBugs}.apply(m)
}

// openBug opens the named seeded bug's run.
func (m *model) openBug(name string) {
	b, ok := m.code.Bug(name)
	if !ok {
		m.sayProblem("There is no seeded bug " + name + ".")
		return
	}
	m.openInNewEntry(Open{Name: "bug:" + b.Name, Text: b.Scenario}, onscreen.FromBugList)
}

// goToBugViolation closes the bug report, and plays the run from its start until a violation stops it.
func (m *model) goToBugViolation() {
	m.showsBugReport = false
	m.screen.DismissToast()
	const margin = time.Second // the checkers notice a stall only at the first event after its deadline
	end := GoTo{At: netsim.Time(m.player.Base.Config.For + margin), Hold: true}
	m.player.JumpToEvent(1, playback.Arrival{Arrived: func() { end.apply(m) }})
}

// openBugAnswer opens the answer dialog, preserving any earlier input.
func (m *model) openBugAnswer() {
	b, ok := m.code.Bug(m.view.Bug)
	if !ok {
		m.sayProblem("This run has no seeded bug.")
		return
	}
	showDialog{onscreen.DialogBugAnswer}.apply(m)
	m.bugAnswer.Begin(&m.code, b)
}
