package questioneditor

import (
	"fmt"
	"strconv"
	"strings"

	"raftarium/internal/plaintext/notation"
	"raftarium/internal/words"
	"raftarium/viz/draw"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// answerPanel is a banner with a heading and perhaps a button, above rows that scroll. Fill it with one of its show
// methods, and then draw it.
type answerPanel struct {
	c     widget.Surface
	width float32 // of the rows

	heading string
	tone    tone
	button  ui.Button // none if its ID is ""
	rows    []widget.Row
}

func newAnswerPanel(c widget.Surface, width float32) *answerPanel {
	const scrollBar = 10
	return &answerPanel{c: c, width: width - scrollBar}
}

// rowGap is the space below a paragraph, and padding the space around the text in a box.
const rowGap, padding = 6, 8

func (p *answerPanel) showVerdict(v *verdict) {
	p.heading = v.heading
	p.tone = v.tone
	if v.showMe != nil {
		p.button = ui.Button{ID: p.c.On("editor/show", v.showMe), Label: "Show me", Centered: true}
	}
	for i, text := range v.paragraphs {
		p.addParagraph("editor/line/"+strconv.Itoa(i+1), text, p.c.Theme.Text)
	}
}

// addHint says what a click in a picture of logs does.
func (p *answerPanel) addHint() {
	const hint = " an index to mark the entries up to it as committed, or a server's name to mark a crash or the leader."
	p.addParagraph("editor/help", words.Either(p.c.Touch, "Tap", "Click")+hint, p.c.Theme.Dim)
}

// showUnread lists unread lines. A click on one calls goTo with its number, and the banner's button calls commentOut.
func (p *answerPanel) showUnread(unread []notation.Unread, goTo func(line int), commentOut func()) {
	const maxListed = 100
	p.heading = fmt.Sprint(len(unread), words.ByCount(len(unread), " line isn't read.", " lines aren't read."))
	p.tone = unanswered
	label := words.ByCount(len(unread), "Put # before it", "Put # before them")
	p.button = ui.Button{ID: p.c.On("editor/comment", commentOut), Label: label, Centered: true}
	for _, u := range unread[:min(len(unread), maxListed)] {
		p.addUnread(u, func() { goTo(u.Line) })
	}
	if more := len(unread) - maxListed; more > 0 {
		p.addParagraph("editor/more", fmt.Sprint("And ", more, " more."), p.c.Theme.Dim)
	}
}

// addExamples shows how to write each kind of question.
func (p *answerPanel) addExamples(examples []notation.Example) {
	for i, example := range examples {
		id := "editor/notation/" + strconv.Itoa(i+1)
		p.addParagraph(id, "Write "+example.Kind+" like this:", p.c.Theme.Dim)
		height := p.c.ParagraphHeight(p.width, example.Text, draw.Mono, ui.SizeSmall)
		p.rows = append(p.rows, widget.Row{Height: height + rowGap, Draw: func(r draw.Rect) {
			r.W = p.width
			p.c.Paragraph(r, example.Text, draw.Mono, ui.SizeSmall, p.c.Theme.Dim)
			p.c.Add(ui.Node{ID: id + "/text", Role: ui.RoleText, Label: example.Text, Rect: r})
		}})
	}
}

// showOffers introduces the two kinds of question. A click on an offer calls insert with its text.
func (p *answerPanel) showOffers(offers []offer, insert func(text string)) {
	p.heading = "Type or paste a question."
	p.addParagraph("editor/help", "For logs, write a row of terms for each server, like `S1: 1 1 2`. "+
		"For a history, write a line for each operation, like `c1 0 4 put x 1`.", p.c.Theme.Text)
	for _, o := range offers {
		b := ui.Button{ID: p.c.On(o.id, func() { insert(o.text) }), Label: o.label, Kind: ui.Outlined, Centered: true}
		p.rows = append(p.rows, widget.Row{Height: p.c.ControlHeight() + rowGap, Draw: func(r draw.Rect) {
			const buttonWidth = 200
			p.c.Button(draw.Rect{X: r.X + 1, Y: r.Y + 1, W: p.c.Size(buttonWidth), H: p.c.ControlHeight()}, b)
		}})
	}
}

// addParagraph adds a row of text. A list item begins with two spaces, and is indented.
func (p *answerPanel) addParagraph(id, paragraph string, ink draw.Color) {
	text, isItem := strings.CutPrefix(names.ForScreen(paragraph), "  ")
	var indent float32
	if isItem {
		indent = 16
	}
	height := p.c.ParagraphHeight(p.width-indent, text, draw.Sans, ui.SizeBody)
	p.rows = append(p.rows, widget.Row{Height: height + rowGap, Draw: func(r draw.Rect) {
		r.X += indent
		r.W = p.width - indent
		p.c.Paragraph(r, text, draw.Sans, ui.SizeBody, ink)
		p.c.Add(ui.Node{ID: id, Role: ui.RoleText, Label: text, Rect: r})
	}})
}

// addUnread adds a box with a whole line and the reader's message.
func (p *answerPanel) addUnread(u notation.Unread, onClick func()) {
	c, width := p.c, p.width-2*padding
	line := strings.Join(strings.Fields(u.Text), " ")
	message := fmt.Sprintf("Line %d: %s.", u.Line, names.ForScreen(u.Message))
	lineHeight := c.ParagraphHeight(width, line, draw.Mono, ui.SizeBody)
	height := lineHeight + c.ParagraphHeight(width, message, draw.Sans, ui.SizeBody) + 2*padding

	p.rows = append(p.rows, widget.Row{Height: height + rowGap, Draw: func(r draw.Rect) {
		id := c.On("editor/unread/"+strconv.Itoa(u.Line), onClick)
		box := draw.Rect{X: r.X, Y: r.Y, W: p.width, H: height}
		edge := c.Theme.Line
		if c.Hover == id || c.Focus == id {
			edge = c.Theme.Accent
		}
		c.List.Box(box.Inset(1), 6, c.Theme.Raised, edge, 1.5)
		text := box.Inset(padding)
		c.Paragraph(text, line, draw.Mono, ui.SizeBody, c.Theme.Text)
		text.Y += lineHeight
		c.Paragraph(text, message, draw.Sans, ui.SizeBody, c.Theme.Warning)
		c.Add(ui.Node{ID: id, Role: ui.RoleButton, Label: message, Value: line, Rect: box, Focusable: true})
	}})
}

func (p *answerPanel) draw(d *widget.Dialog, r draw.Rect) {
	p.drawBanner(&r)
	widget.CutTop(&r, gap)
	heights, _ := widget.Heights(p.rows)
	d.List(p.c, r, "editor/answer", "The answer", heights, func(i int, r draw.Rect) { p.rows[i].Draw(r) })
}

// drawBanner draws the heading and the button in a strip that it cuts off the top of r.
func (p *answerPanel) drawBanner(r *draw.Rect) {
	const margin = 4
	c, color := p.c, p.tone.color(p.c.Theme)
	var buttonWidth float32
	if p.button.ID != "" {
		buttonWidth = c.ButtonWidth(p.button)
	}
	textWidth := r.W - buttonWidth - 3*padding
	textHeight := c.ParagraphHeight(textWidth, p.heading, draw.SansBold, ui.SizeTitle)
	banner := widget.CutTop(r, max(textHeight, c.ControlHeight())+2*margin)

	c.List.Rect(banner, 6, c.Theme.Panel.Mix(color, 0.1))
	text := draw.Rect{X: banner.X + padding + margin, Y: banner.Center().Y - textHeight/2, W: textWidth, H: textHeight}
	c.Paragraph(text, p.heading, draw.SansBold, ui.SizeTitle, color)
	c.Add(ui.Node{ID: StatusID, Role: ui.RoleStatus, Label: p.heading, Rect: text})
	if p.button.ID != "" {
		widget.CutRight(&banner, margin)
		c.Button(widget.MiddleRow(widget.CutRight(&banner, buttonWidth), c.ControlHeight(), 0), p.button)
	}
}
