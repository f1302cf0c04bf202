package shell

import (
	"fmt"

	"raftarium/internal/teach/history"
	"raftarium/internal/teach/textkind"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/dialog/questioneditor"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/frame/popup"
	"raftarium/viz/internal/player/guide"
	"raftarium/viz/internal/widget"
)

// This file opens the question editor, and opens the run or the history that the user has written there.

func (m *model) isEditing() bool { return m.screen.Dialog() == onscreen.DialogLogs }

func (m *model) hasTextArea() bool {
	_, ok := m.host.(TextAreaHost)
	return ok
}

// editQuestion opens the editor. It keeps its text, unless the user has since opened another question.
func (m *model) editQuestion() {
	if question := m.questionOnScreen(); question != "" && question != m.editedQuestion {
		m.editor.Replace(question)
	}
	m.showEditor()
}

// editText opens the editor with the given text.
func (m *model) editText(text string) {
	if len(text) > 2*widget.MultilineBytes { // UTF-16 halves when it's decoded
		m.sayProblem(fmt.Sprintf("Not opened: a question can have at most %d kB.", widget.MultilineBytes>>10))
		return
	}
	m.editor.Replace(text)
	m.showEditor()
}

// questionOnScreen returns the text of the written history, or else of the run's initial logs, or "".
func (m *model) questionOnScreen() string {
	sc := m.player.Base
	switch {
	case m.showsWrittenHistory():
		return m.charts.Written().Text
	case !m.hasInitialLogs():
		return ""
	case textkind.Of(sc.Source.Text) == textkind.Logs:
		return sc.Source.Text
	}
	return sc.Premises().Table(sc.Config.Given, sc.Config.Servers)
}

// claimQuestion records that the editor's text is about the question on screen, if there is one.
func (m *model) claimQuestion() {
	if question := m.questionOnScreen(); question != "" {
		m.editedQuestion = question
	}
}

// showEditor pauses the run and shows the editor, with the focus in its text.
func (m *model) showEditor() {
	m.claimQuestion()
	m.player.Halt()
	m.screen.CloseMenu()
	showDialog{onscreen.DialogLogs}.apply(m)
	m.focus = ""
}

// undoInEditor takes back the last change to the editor's text.
func (m *model) undoInEditor() {
	if host, ok := m.host.(TextAreaHost); ok {
		host.UndoText()
	} else {
		m.editor.Field.Undo()
	}
}

// startFromLogs starts a paused run from a table.
func (m *model) startFromLogs(table *script.Scenario) {
	o := openRequest{
		scenario: m.setup().WithLogs(table, m.rules),
		name:     freePlay,
		from:     onscreen.FromLogEditor,
		toast:    popup.Toast{Text: "Started a new run from your logs.", Silent: true}, // the caption introduces the questions
	}
	if err := m.inNewHistoryEntry(func() error { return m.open(o) }); err != nil {
		m.editor.ShowProblem(err.Error())
		return
	}
	m.hasOwnLogs = true
	m.player.Playing = false
	m.claimQuestion()
}

// startHistory shows the history in the editor.
func (m *model) startHistory(a *history.Answer) {
	m.visitWritten(a)
	m.claimQuestion()
}

// showOriginOfLogs shows that Raft can reach a table's logs, by opening a run that builds them up from empty.
func (m *model) showOriginOfLogs(table *script.Scenario) {
	a, err := cluster.Possible(m.code, table)
	if err != nil || a.Demo == nil {
		m.editor.ShowProblem("These logs are possible, but raftarium can't show a run that produces them.")
		return
	}
	o := openRequest{
		scenario: a.Demo.Scenario,
		name:     a.Demo.Title,
		from:     onscreen.FromLogsOrigin,
		toast:    popup.Toast{Text: a.Demo.Title + ".", Silent: true},
	}
	if err := m.inNewHistoryEntry(func() error { return m.open(o) }); err != nil {
		m.editor.ShowProblem(err.Error())
		return
	}
	m.player.Playing = false
	m.guide.PlayDemo(guide.Demo{Title: a.Demo.Title, Last: widget.Item{Label: "Edit logs", Intent: (*model).editQuestion}})
}

// editIfUnread opens text in the editor if it's a table of logs with an unread line, and reports whether it is.
func (m *model) editIfUnread(text string) bool {
	hasUnread := questioneditor.IsTableWithUnreadLines(text)
	if hasUnread {
		m.editText(text)
	}
	return hasUnread
}
