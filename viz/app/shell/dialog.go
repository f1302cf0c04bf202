package shell

import (
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/dialog"
	"raftarium/viz/internal/dialog/bugreport"
	"raftarium/viz/internal/dialog/logeditor"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/panel/exam"
	"raftarium/viz/internal/widget"
)

// At most one dialog is open, and package onscreen knows which. This file has the table that says how each dialog
// is drawn, and the state of their contents. To add a dialog, add a constant to onscreen.Dialog and a row to
// dialogKinds.

// dialogKind is an entry of the table of dialogs. A dialog has a form, its own drawing, or both.
type dialogKind struct {
	draw func(*Shell)
	form *form
	// grows reports that the dialog follows the scale of a presentation.
	grows bool
}

// dialogKinds is the table of dialogs, by Dialog. init fills it, because its functions refer to it.
var dialogKinds []dialogKind

func init() {
	dialogKinds = []dialogKind{
		onscreen.DialogKeys:     {draw: (*Shell).drawKeys},
		onscreen.DialogRules:    {draw: (*Shell).drawRules, grows: true},
		onscreen.DialogSeed:     {form: &seedForm},
		onscreen.DialogCommand:  {form: &actionForm},
		onscreen.DialogMessage:  {draw: (*Shell).drawMessage},
		onscreen.DialogBugs:     {draw: (*Shell).drawBugs},
		onscreen.DialogAnswer:   {draw: (*Shell).drawBugAnswer},
		onscreen.DialogOpen:     {draw: (*Shell).drawOpen},
		onscreen.DialogTime:     {form: &timeForm},
		onscreen.DialogFutures:  {draw: (*Shell).drawFutures},
		onscreen.DialogPractice: {draw: (*Shell).drawPractice},
		onscreen.DialogRename:   {form: &renameForm},
		onscreen.DialogFilter:   {draw: (*Shell).drawFilter},
		onscreen.DialogLibrary:  {draw: (*Shell).drawLibrary},
		onscreen.DialogSearch:   {draw: (*Shell).drawLibrary, form: &searchForm},
		onscreen.DialogLogs:     {draw: (*Shell).drawEditor, grows: true},

		onscreen.DialogPuzzleRules: {draw: (*Shell).drawPuzzleRules},
	}
}

// dialogs has the contents of the dialogs.
type dialogs struct {
	dialogFrame  widget.Dialog
	ruleToShow   string // the next layout of onscreen.DialogRules scrolls there
	field        widget.Field
	message      widget.Message   // of onscreen.DialogMessage
	renamed      *travel.Future   // of onscreen.DialogRename
	bugAnswer    bugreport.Answer // kept while other dialogs are open
	practiceQuiz exam.Practice    // of onscreen.DialogPractice; kept
	files        dialog.FileList  // of onscreen.DialogOpen
	editor       logeditor.Editor
}

// drawDialog draws the open dialog, which receives all input.
func (s *Shell) drawDialog() {
	m := &s.model
	if m.screen.Dialog() == onscreen.NoDialog || !s.place(&m.dialogFrame, s.areas.Whole) {
		return
	}
	m.dialogFrame.Window = s.areas.Whole
	s.bindPress("dialog/close", showDialog{onscreen.NoDialog})
	s.bindPress("dialog/backdrop", showDialog{onscreen.NoDialog})

	k := &dialogKinds[m.screen.Dialog()]
	// ctx.Type is the scale of all text. It returns to 0, the normal size, after the dialog is drawn.
	if k.grows && m.presenting && !s.areas.Narrow {
		s.ctx.Type = s.areas.Scale
	}
	if k.draw == nil {
		fieldHasFocus := m.focus == "" // in a form, the field has the focus by default
		k.form.prompt.Draw(s.surface(), &m.dialogFrame, &m.field, fieldHasFocus)
	} else {
		k.draw(s)
	}
	s.ctx.Type = 0
}

// showDialog opens a dialog; onscreen.NoDialog closes it.
type showDialog struct{ Dialog onscreen.Dialog }

// apply also resets the scroll position and the text field, which all dialogs share.
func (i showDialog) apply(m *model) {
	m.screen.ShowDialog(i.Dialog)
	m.dialogFrame.Top = 0
	m.field = widget.Field{}
	if f := dialogKinds[i.Dialog].form; f != nil && f.initial != nil {
		m.field.Text = f.initial(m)
		m.field.SelectAll()
	}
}

// showMessage opens a dialog with a text.
func (m *model) showMessage(message widget.Message) {
	m.screen.ShowDialog(onscreen.DialogMessage)
	m.message = message
	m.dialogFrame.Top = 0
}

// showError shows an error in a dialog, because it is too long for a toast.
func (m *model) showError(title, text string) {
	m.showMessage(widget.Message{Title: title, Text: text})
}

func (s *Shell) drawMessage() { s.model.message.Draw(s.surface(), &s.model.dialogFrame) }

func (s *Shell) drawKeys() {
	dialog.DrawKeys(s.surface(), &s.model.dialogFrame, s.commands.All, s.areas.Narrow)
}
