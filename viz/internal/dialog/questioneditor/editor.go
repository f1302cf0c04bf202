// Package questioneditor implements the dialog in which the user writes an exam question: a table of logs, or a history.
// It shows the text beside its picture and its answer.
//
// The text is the only state, and an [Editor] derives all else from it in two steps. A reading (reading.go) says what
// the text means, and a verdict (verdict.go) answers its question. Both follow every keystroke, unless the question is
// very large. A click in the picture changes nothing but the text (marks.go). Drawing starts in dialog.go.
package questioneditor

import (
	"strings"

	"raftarium/internal/plaintext"
	"raftarium/internal/teach/exam"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
)

// Editor holds the text of a question. Create one with [New].
type Editor struct {
	Field widget.Field
	// CaretRequests counts the times that the editor has asked the user to continue at the caret.
	CaretRequests int

	followed string   // the field's text when Editor.follow last saw it
	reading  reading  // of followed, or of an earlier text while verdict is nil
	verdict  *verdict // of followed; nil while it waits for a pause in the typing
	waited   int      // the ticks of that pause so far
	problem  string   // see ShowProblem

	pictureScroll widget.ScrollPosition
	scratch       scene.Scratch // for a history's diagram
}

// New returns an editor without text.
func New() Editor {
	return Editor{Field: widget.Field{Multiline: true}, verdict: new(verdict)}
}

// The most entries or operations with which each step fits between two keystrokes in a browser. With more, that step
// waits until the user hasn't typed for pauseTicks.
const (
	maxInstantReading = 100
	maxInstantVerdict = 60
	pauseTicks        = 15
)

// follow reacts to any change in the text.
func (e *Editor) follow() {
	if e.Field.Text == e.followed {
		return
	}
	e.followed = e.Field.Text
	e.verdict = nil
	e.waited = 0
	e.problem = ""
	if e.reading.size() <= maxInstantReading {
		e.reading = read(e.followed)
	}
	if e.reading.size() <= maxInstantVerdict {
		e.verdict = judge(&e.reading)
	}
}

// settle brings both the reading and the verdict up to date.
func (e *Editor) settle() {
	e.follow()
	if e.reading.text != e.followed {
		e.reading = read(e.followed)
	}
	if e.verdict == nil {
		e.verdict = judge(&e.reading)
	}
}

// IsWaiting reports whether the verdict awaits a pause in the typing.
func (e *Editor) IsWaiting() bool { return e.verdict == nil }

// LooksTheSame reports whether typing changes nothing beside the text, because a large question awaits a pause.
func (e *Editor) LooksTheSame() bool { return e.IsWaiting() && e.reading.size() > maxInstantReading }

// Tick lets a tick pass while the dialog is open, and reports whether a delayed verdict has arrived.
func (e *Editor) Tick() bool {
	e.follow()
	if e.verdict != nil {
		return false
	}
	if e.waited++; e.waited < pauseTicks {
		return false
	}
	e.settle()
	return true
}

// Replace replaces the whole text with one in any supported encoding. Undo brings the old one back.
func (e *Editor) Replace(text string) {
	e.Field.Set(strings.ToValidUTF8(plaintext.Text([]byte(text)), "\ufffd"), "")
	e.settle()
}

// ShowProblem shows an error in place of the verdict, until the text changes.
func (e *Editor) ShowProblem(text string) {
	e.follow()
	e.problem = text
}

// Start returns the intent that opens the question, or nil if it can't be opened.
func (e *Editor) Start() widget.Intent {
	e.settle()
	switch {
	case !e.verdict.canStart:
		return nil
	case e.verdict.history != nil:
		return OpenHistory{e.verdict.history}
	}

	// A run needs every server's term. Its text is a plain table, in which a label crashes its server.
	logs := e.reading.logs
	table, err := logs.Rewrite(exam.WithPossibleTerms(logs).Config.Given, e.reading.premises)
	if err != nil {
		e.problem = err.Error()
		return nil
	}
	return StartRun{table}
}

// goToLine puts the caret at the start of a line, counted from 1.
func (e *Editor) goToLine(line int) {
	e.Field.MoveCaret(widget.LineStart(e.Field.Text, line-1))
	e.CaretRequests++
}

// commentOutUnread puts a # before each unread line.
func (e *Editor) commentOutUnread() {
	e.settle()
	e.Replace(commentedOut(e.Field.Text, e.reading.unread))
}

// toggleCommitted sets the commit index, or clears it if it's already there.
func (e *Editor) toggleCommitted(index raft.Index) {
	e.rewrite(func(g *script.Given, _ *script.Premises) { *g = withCommitToggled(*g, index) })
}

// cycleState makes a follower crashed, a crashed server the leader, and any other server a follower.
func (e *Editor) cycleState(id raft.ID) {
	e.rewrite(func(_ *script.Given, p *script.Premises) { *p = withNextState(*p, id) })
}

// rewrite replaces the text with a plain table of its logs and premises, after change has been applied to them.
func (e *Editor) rewrite(change func(*script.Given, *script.Premises)) {
	e.settle()
	if !e.reading.isWholeTable() {
		return
	}
	given, premises := e.reading.logs.Config.Given, e.reading.premises
	change(&given, &premises)
	table, err := e.reading.logs.Rewrite(given, premises)
	if err != nil {
		e.problem = err.Error()
		return
	}
	e.Replace(table.Source.Text)
}
