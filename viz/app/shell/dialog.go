package shell

import (
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/dialog"
	"raftarium/viz/internal/dialog/bugreport"
	"raftarium/viz/internal/dialog/logeditor"
	"raftarium/viz/internal/panel/exam"
	"raftarium/viz/internal/widget"
)

// Dialog is an element that covers the window and receives all input.
type Dialog uint8

// The dialogs.
const (
	noDialog Dialog = iota
	dialogKeys
	dialogRules
	dialogSeed
	dialogCommand
	dialogMessage
	dialogBugs
	dialogAnswer
	dialogOpen
	dialogTime
	dialogFutures
	dialogRename
	dialogFilter
	dialogLibrary
	dialogSearch
	dialogPractice
	dialogLogs
	dialogPuzzleRules
)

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
		dialogKeys:     {draw: (*Shell).drawKeys},
		dialogRules:    {draw: (*Shell).drawRules, grows: true},
		dialogSeed:     {form: &seedForm},
		dialogCommand:  {form: &actionForm},
		dialogMessage:  {draw: (*Shell).drawMessage},
		dialogBugs:     {draw: (*Shell).drawBugs},
		dialogAnswer:   {draw: (*Shell).drawAnswer},
		dialogOpen:     {draw: (*Shell).drawOpen},
		dialogTime:     {form: &timeForm},
		dialogFutures:  {draw: (*Shell).drawFutures},
		dialogPractice: {draw: (*Shell).drawPractice},
		dialogRename:   {form: &renameForm},
		dialogFilter:   {draw: (*Shell).drawFilter},
		dialogLibrary:  {draw: (*Shell).drawLibrary},
		dialogSearch:   {draw: (*Shell).drawLibrary, form: &searchForm},
		dialogLogs:     {draw: (*Shell).drawEditor, grows: true},

		dialogPuzzleRules: {draw: (*Shell).drawPuzzleRules},
	}
}

// dialogs is the state of the open dialog.
type dialogs struct {
	dialog      Dialog
	dialogFrame widget.Dialog
	covered     bool   // the host knows that the library is open
	ruleToShow  string // the next layout of dialogRules scrolls there
	field       widget.Field
	message     widget.Message   // of dialogMessage
	renamed     *travel.Future   // of dialogRename
	answer      bugreport.Answer // kept while other dialogs are open
	quiz        exam.Practice    // of dialogPractice; kept
	files       dialog.FileList  // of dialogOpen
	editor      logeditor.Editor
}

// drawDialog draws the open dialog, which receives all input.
func (s *Shell) drawDialog() {
	if s.dialog == noDialog || !s.place(&s.dialogFrame, s.areas.Whole) {
		return
	}
	s.dialogFrame.Window = s.areas.Whole
	s.on("dialog/close", showDialog{})
	s.on("dialog/backdrop", showDialog{})
	k := &dialogKinds[s.dialog]
	if k.grows && s.presenting && !s.areas.Narrow {
		s.ctx.Type = s.areas.Scale
	}
	if k.draw == nil {
		k.form.prompt.Draw(s.surface(), &s.dialogFrame, &s.field, s.focus == "")
	} else {
		k.draw(s)
	}
	s.ctx.Type = 0
}

// showDialog opens a dialog; noDialog closes it.
type showDialog struct{ Dialog Dialog }

func (i showDialog) apply(m *model) {
	m.menu = nil
	m.dialog = i.Dialog
	m.dialogFrame.Top = 0
	m.field = widget.Field{}
	if f := dialogKinds[i.Dialog].form; f != nil && f.initial != nil {
		m.field.Text = f.initial(m)
		m.field.SelectAll()
	}
}

// showMessage opens a dialog with a text.
func (m *model) showMessage(message widget.Message) {
	m.dialog = dialogMessage
	m.message = message
	m.menu = nil
	m.dialogFrame.Top = 0
}

// showError shows an error in a dialog, because it is too long for a toast.
func (m *model) showError(title, text string) {
	m.showMessage(widget.Message{Title: title, Text: text})
}

func (s *Shell) drawMessage() { s.message.Draw(s.surface(), &s.dialogFrame) }

func (s *Shell) drawKeys() {
	dialog.DrawKeys(s.surface(), &s.dialogFrame, s.commands.All, s.areas.Narrow)
}
