package shell

import (
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/draw"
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
	dialogOutlook
	dialogPractice
	dialogLogs
)

// dialogKind is an entry of the table of dialogs. A dialog has a form, its own drawing, or both.
type dialogKind struct {
	draw func(*Shell)
	form *form
}

// dialogKinds is the table of dialogs, by Dialog. init fills it, because its functions refer to it.
var dialogKinds []dialogKind

func init() {
	dialogKinds = []dialogKind{
		dialogKeys:     {draw: (*Shell).drawKeys},
		dialogRules:    {draw: (*Shell).drawRules},
		dialogSeed:     {form: &seedForm},
		dialogCommand:  {form: &actionForm},
		dialogMessage:  {draw: (*Shell).drawMessage},
		dialogBugs:     {draw: (*Shell).drawBugs},
		dialogAnswer:   {draw: (*Shell).drawAnswer},
		dialogOpen:     {draw: (*Shell).drawOpen},
		dialogTime:     {form: &timeForm},
		dialogFutures:  {draw: (*Shell).drawFutures},
		dialogOutlook:  {draw: (*Shell).drawOutlook},
		dialogPractice: {draw: (*Shell).drawPractice},
		dialogRename:   {form: &renameForm},
		dialogFilter:   {draw: (*Shell).drawFilter},
		dialogLibrary:  {draw: (*Shell).drawLibrary},
		dialogSearch:   {draw: (*Shell).drawLibrary, form: &searchForm},
		dialogLogs:     {draw: (*Shell).drawEditor},
	}
}

// dialogs is the state of the open dialog. It is a panel that covers the window.
type dialogs struct {
	dialog       Dialog
	dialogScroll float32
	field        field
	titled, text string         // of dialogMessage
	remedy       menuItem       // the button of dialogMessage; without an intent, it closes the dialog
	renamed      *travel.Future // of dialogRename
	answer       answering      // kept while other dialogs are open
	outlook      outlook        // of dialogOutlook
	quiz         practicing     // of dialogPractice; kept
	openable     openable
	editor       logEditor
}

func (d *dialogs) draw(s *Shell, _ frame, _ draw.Rect) {
	s.on("dialog/close", showDialog{})
	s.on("dialog/backdrop", showDialog{})
	if k := &dialogKinds[d.dialog]; k.draw == nil {
		s.drawField(k.form)
	} else {
		k.draw(s)
	}
}

func (d *dialogs) scroll(_ *Shell, by draw.Point) { d.dialogScroll += by.Y }

// showDialog opens a dialog; noDialog closes it.
type showDialog struct{ Dialog Dialog }

func (i showDialog) apply(m *model) {
	m.menu = nil
	m.dialog = i.Dialog
	m.dialogScroll = 0
	m.field = field{}
	if f := dialogKinds[i.Dialog].form; f != nil && f.initial != nil {
		m.field.Text = f.initial(m)
	}
}

// showError shows an error in a dialog, because it is too long for a toast.
func (m *model) showError(title, text string) {
	m.dialog, m.titled, m.text, m.menu, m.dialogScroll = dialogMessage, title, text, nil, 0
	m.remedy = menuItem{Label: "Close"}
}

// offer is complain with a button that applies a remedy.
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
	w := min(560, a.whole.W-16)
	h := c.ParagraphHeight(w-36, s.text, draw.Mono, ui.SizeSmall)
	in := c.Dialog(a.whole, "dialog", s.titled, w, h+c.ControlHeight()+110)
	foot := cutBottom(&in, c.ControlHeight())
	s.scrolled(in, h, func(top float32) {
		c.Paragraph(draw.Rect{X: in.X, Y: top, W: in.W - 10, H: h}, s.text, draw.Mono, ui.SizeSmall, c.Theme.Text)
	})
	c.Add(ui.Node{ID: "dialog/text", Role: ui.RoleStatus, Label: s.text, Rect: in})
	s.dialogButton(foot, s.remedy.Label)
	if s.remedy.Intent != nil {
		s.on("dialog/ok", s.remedy.Intent)
		b := ui.Button{ID: s.on("dialog/cancel", showDialog{}), Label: "Close", Kind: ui.Quiet}
		c.Button(cutLeft(&foot, c.ButtonWidth(b)), b)
	}
}

// scrolled draws content in a scrollable area of the dialog.
func (s *Shell) scrolled(r draw.Rect, height float32, body func(top float32)) {
	r.H = max(r.H-10, 0)
	most := s.ctx.ScrollContent(r, height, s.dialogScroll, body)
	s.dialogScroll = min(max(s.dialogScroll, 0), most)
}

// dialogButton draws the button at the end of a dialog.
func (s *Shell) dialogButton(foot draw.Rect, label string) {
	c := &s.ctx
	b := ui.Button{ID: s.on("dialog/ok", submit{}), Label: label, Kind: ui.Primary, Centered: true}
	w := max(c.ButtonWidth(b), 96)
	c.Button(draw.Rect{X: foot.X + foot.W - w, Y: foot.Y, W: w, H: foot.H}, b)
}

// scrolledList draws rows of the given heights in a scrollable area of the dialog.
func (s *Shell) scrolledList(r draw.Rect, id, label string, heights []float32, row func(i int, r draw.Rect)) {
	most := s.ctx.Scroll(r, ui.ScrollArea{ID: id, Label: label, Offset: s.dialogScroll, Heights: heights}, row)
	s.dialogScroll = min(max(s.dialogScroll, 0), most)
}
