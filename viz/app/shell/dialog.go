package shell

import (
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/draw"
	"raftarium/viz/internal/bugreport"
	"raftarium/viz/internal/exam"
	"raftarium/viz/internal/logeditor"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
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
	dialog       Dialog
	dialogFrame  widget.Dialog
	field        widget.Field
	titled, text string           // of dialogMessage
	prose        bool             // text is for reading, and not an error with aligned columns
	remedy       menuItem         // the button of dialogMessage; without an intent, it closes the dialog
	renamed      *travel.Future   // of dialogRename
	answer       bugreport.Answer // kept while other dialogs are open
	quiz         exam.Practice    // of dialogPractice; kept
	openable     openable
	editor       logeditor.Editor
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
		s.drawField(k.form)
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

// showError shows an error in a dialog, because it is too long for a toast.
func (m *model) showError(title, text string) {
	m.dialog = dialogMessage
	m.titled = title
	m.text = text
	m.prose = false
	m.menu = nil
	m.dialogFrame.Top = 0
	m.remedy = menuItem{Label: "Close"}
}

// offer is like showError, with a button that applies a remedy.
func (m *model) offer(title, text, label string, remedy intent) {
	m.showError(title, text)
	m.remedy = menuItem{Label: label, Intent: closing{remedy}}
}

// closing closes the dialog and applies an intent.
type closing struct{ intent }

func (i closing) apply(m *model) {
	m.dialog = noDialog
	i.intent.apply(m)
}

func (s *Shell) drawMessage() {
	a := &s.areas
	c := &s.ctx
	w := min(560, a.Whole.W-16)
	font, size := draw.Mono, float32(ui.SizeSmall)
	if s.prose {
		font, size = draw.Sans, ui.SizeBody
	}
	h := c.ParagraphHeight(w-46, s.text, font, size)
	in := c.Dialog(a.Whole, "dialog", s.titled, w, h+c.ControlHeight()+110)
	foot := widget.CutBottom(&in, c.ControlHeight())
	s.dialogFrame.Content(s.surface(), in, h, func(top float32) {
		c.Paragraph(draw.Rect{X: in.X, Y: top, W: in.W - 10, H: h}, s.text, font, size, c.Theme.Text)
	})
	c.Add(ui.Node{ID: "dialog/text", Role: ui.RoleStatus, Label: s.text, Rect: in})
	s.surface().SubmitButton(foot, s.remedy.Label)
	if s.remedy.Intent != nil {
		s.on("dialog/ok", s.remedy.Intent)
		b := ui.Button{ID: s.on("dialog/cancel", showDialog{}), Label: "Close", Kind: ui.Quiet}
		c.Button(widget.CutLeft(&foot, c.ButtonWidth(b)), b)
	}
}
