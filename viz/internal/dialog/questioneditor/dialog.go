package questioneditor

import (
	"cmp"

	"raftarium/internal/teach/history"
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// A wide dialog has the text on the left, and the picture above the answer on the right. A narrow one has the text at
// the bottom. Lengths are in points, and those passed through c.Size scale with the text.

// The IDs of the text field, and of the heading of its answer.
const (
	TextID   = "editor/text"
	StatusID = "editor/status"
)

// TextLabel names the text field for screen readers.
const TextLabel = "The question: logs or a history"

// In holds the dialog's inputs.
type In struct {
	Run *cluster.View // an empty editor offers its logs
	// HostDrawsText is set if the host covers the field with a text area of its own.
	HostDrawsText bool
	// Place tells the shell that a part of the dialog scrolls by itself.
	Place func(panel any, r draw.Rect) bool
}

// gap is the distance between the parts of the dialog.
const gap = 10

// Draw draws the dialog.
func (e *Editor) Draw(c widget.Surface, d *widget.Dialog, in In) {
	const dialogWidth, dialogHeight, narrowBelow = 1120, 720, 600
	const textWidthShare, textHeightShare = 0.42, 0.3
	e.follow()

	body := c.Dialog(d.Window, "dialog", "Logs or a history", d.Width(c.Size(dialogWidth)), c.Size(dialogHeight))
	c.On("dialog/backdrop", nil) // a click that just misses the text must not close the editor
	footer := widget.CutBottom(&body, c.ControlHeight())
	widget.CutBottom(&body, gap)

	var text draw.Rect
	if body.W < narrowBelow {
		text = widget.CutBottom(&body, body.H*textHeightShare)
		widget.CutBottom(&body, gap)
	} else {
		text = widget.CutLeft(&body, body.W*textWidthShare)
		widget.CutLeft(&body, 2*gap)
	}
	if in.HostDrawsText {
		c.Add(ui.Node{ID: TextID, Role: ui.RoleTextBox, Label: TextLabel, Rect: text, Focusable: true})
	} else {
		in.Place(&e.Field, text)
		e.Field.DrawLines(c, text, TextID, TextLabel)
	}

	e.drawPicture(c, &body, in)
	answer := e.answer(c, body.W, in.Run)
	answer.draw(d, body)
	e.drawButtons(c, footer)
}

// drawPicture draws the logs or the history in a strip that it cuts off the top of r. A tall picture scrolls, so that
// the answer stays in view.
func (e *Editor) drawPicture(c widget.Surface, r *draw.Rect, in In) {
	const maxShare, scrollBar = 0.55, 10
	room := draw.Rect{X: r.X, Y: r.Y, W: r.W - scrollBar, H: r.H * maxShare}
	var picture widget.Row
	switch {
	case e.reading.logs != nil:
		picture = e.logsPicture().row(c, room)
	case e.reading.history != nil:
		picture = e.historyPicture(c, room.W)
	default:
		return
	}

	area := widget.CutTop(r, min(picture.Height, room.H))
	widget.CutTop(r, gap)
	in.Place(&e.pictureScroll, area)
	c.Add(ui.Node{ID: "editor/picture", Role: ui.RoleGroup, Label: "The question as it was read", Rect: area})
	e.pictureScroll.ClampScroll(c.ScrollContent(area, picture.Height, e.pictureScroll.ScrollY, func(top float32) {
		picture.Draw(draw.Rect{X: area.X, Y: top, W: room.W, H: picture.Height})
	}))
}

func (e *Editor) logsPicture() *logsPicture {
	p := &logsPicture{config: &e.reading.logs.Config, premises: e.reading.premises}
	if e.verdict != nil {
		p.contradicting = e.verdict.contradicting
		p.isImpossible = e.verdict.tone == no
	}
	if e.reading.isWholeTable() {
		p.onIndex = e.toggleCommitted
		p.onName = e.cycleState
	}
	return p
}

func (e *Editor) historyPicture(c widget.Surface, width float32) widget.Row {
	diagram := scene.WrittenHistory{Answer: &history.Answer{History: e.reading.history}}
	if e.verdict != nil && e.verdict.history != nil {
		diagram.Answer = e.verdict.history
	}
	theme := *c.Theme
	theme.Background = theme.Panel
	e.scratch.Begin()
	f := &scene.Frame{View: new(cluster.View), List: c.List, Tree: new(ui.Tree), Scratch: &e.scratch}
	f.Options = scene.Options{Theme: &theme, Type: c.Type}

	return widget.Row{Height: f.WrittenHeight(width, diagram), Draw: func(r draw.Rect) {
		f.Written(r, diagram)
		for _, n := range f.Tree.Nodes { // the same history may be open behind the dialog, with the same IDs
			n.ID = "editor/" + n.ID
			c.Add(n)
		}
	}}
}

// answer returns what to show below the picture, for the given width.
func (e *Editor) answer(c widget.Surface, width float32, run *cluster.View) *answerPanel {
	p := newAnswerPanel(c, width)
	switch problem := cmp.Or(e.Field.Error, e.problem); {
	case problem != "":
		p.showVerdict(&verdict{heading: "That didn't work.", tone: unanswered, paragraphs: []string{problem}})
	case e.verdict == nil:
		p.showVerdict(&verdict{heading: "Checking…"})
	case e.reading.unread != nil:
		p.showUnread(e.reading.unread, e.goToLine, e.commentOutUnread)
		p.addExamples(e.reading.examples())
	case e.verdict.heading == "":
		p.showOffers(offersFor(run), func(text string) { e.Replace(e.Field.Text + text) })
	default:
		p.showVerdict(e.verdict)
		if e.reading.isWholeTable() {
			p.addHint()
		}
	}
	return p
}

func (e *Editor) drawButtons(c widget.Surface, footer draw.Rect) {
	const startWidth = 96
	c.ButtonInRow(&footer, ui.Button{ID: c.On("editor/undo", Undo{}), Label: "Undo", Disabled: !e.Field.CanUndo()})
	c.ButtonInRow(&footer, ui.Button{ID: c.On("editor/clear", func() { e.Replace("") }), Label: "Clear", Disabled: e.Field.Text == ""})

	// While the verdict is delayed, pressing Start runs the search.
	isRefused := e.verdict != nil && !e.verdict.canStart
	start := ui.Button{ID: c.On("dialog/ok", Start{}), Label: "Start", Kind: ui.Primary, Centered: true, Disabled: isRefused}
	c.Button(widget.CutRight(&footer, c.Size(startWidth)), start)
}
