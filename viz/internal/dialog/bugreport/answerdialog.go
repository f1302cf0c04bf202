package bugreport

import (
	"cmp"
	"strconv"

	"raftarium/netsim/cluster/bug"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script/plain"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// AnswerIn has all that the dialog of the answer may read beside the code.
type AnswerIn struct {
	Rules []RuleGroup
}

// RuleGroup has the rules of one kind.
type RuleGroup struct {
	Heading string
	Rules   []*raft.Rule
}

// fromTop returns an intent that changes the answer, and scrolls the dialog back to its top.
func fromTop(d *widget.Dialog, change func()) widget.Intent {
	return func() {
		change()
		d.Top = 0
	}
}

// rows returns the rows of the dialog, in order.
func (a *Answer) rows(c widget.Surface, d *widget.Dialog, in AnswerIn) []answerRow {
	rows := []answerRow{{text: answerHelp}}
	if text := Text(a.code, a.bug); text != "" {
		rows = append(rows, answerRow{text: "Bug report: " + text, noticed: true})
	}
	addPart := func(p part, name, value string, points int) {
		rows = append(rows, answerRow{
			id: c.On("answer/part/"+strconv.Itoa(int(p)), fromTop(d, func() { a.toggle(p) })), chosen: a.open == p, part: true,
			text: name + " (" + plain.Plural(points, "point", "points") + "): " + cmp.Or(value, "not answered"),
		})
	}
	addChoice := func(p part, prefix, name, about string, chosen bool) {
		id := c.On(prefix+name, fromTop(d, func() { a.pick(p, name) }))
		rows = append(rows, answerRow{id: id, text: name, about: about, indent: 2, chosen: chosen})
	}
	addPart(partProperty, "Property", string(a.given.Property), bug.PointsProperty)
	if a.open == partProperty {
		for _, p := range check.Properties() {
			addChoice(partProperty, "answer/property/", string(p), "", p == a.given.Property)
		}
	}
	addPart(partEvent, "Event", a.event, bug.PointsEvent)
	if a.open == partEvent {
		rows = append(rows, answerRow{text: "Type its number.", indent: 2}, answerRow{id: "answer/keys", keys: true})
	}
	addPart(partRule, "Rule", a.given.Rule, bug.PointsRule)
	if a.open == partRule {
		for _, group := range in.Rules {
			rows = append(rows, answerRow{text: group.Heading, indent: 2, head: true})
			for _, r := range group.Rules {
				addChoice(partRule, "answer/rule/", r.Name, r.Summary, r.Name == a.given.Rule)
			}
		}
	}
	for _, l := range a.report {
		rows = append(rows, answerRow{text: paragraph(l.Text), indent: l.Indent / 4})
	}
	if a.report != nil && !a.explained {
		rows = append(rows, answerRow{id: c.On("answer/solution", fromTop(d, func() { a.check(true) })), text: "Give up: explain it"})
	}
	return rows
}

const answerHelp = "Name the first violated property, the first event that departs from Raft, and the missing rule. " +
	"You may leave parts out. A wrong part gets a hint."

// answerRow is a row of the answer dialog.
type answerRow struct {
	id, text string // a paragraph if id is ""
	about    string // the effect of a rule, below its name
	indent   int
	chosen   bool
	part     bool // the head of a part
	keys     bool // digits
	head     bool // the heading of the choices that follow
	noticed  bool // a fact that is known from the start
}

// answerPad is the distance of a choice's text from the left edge of its row.
const answerPad = 11

func answerIndent(r *answerRow) float32 { return float32(r.indent) * 10 }

// digitsPerRow is the number of keys in a row. There are ten digits and a key that deletes the last
// digit.
const digitsPerRow = 6

// Draw draws the dialog of the answer.
func (a *Answer) Draw(c widget.Surface, d *widget.Dialog, in AnswerIn) {
	area, rows := d.Window, a.rows(c, d, in)
	width := min(680, area.W-16) - 36 - 18
	heights := make([]float32, len(rows))
	total := float32(0)
	for i := range rows {
		switch r := &rows[i]; {
		case r.keys:
			heights[i] = 2*(c.ControlHeight()+4) + 6
		case r.head:
			heights[i] = c.Size(30)
		case r.id == "":
			heights[i] = c.ParagraphHeight(width-answerIndent(r), r.text, draw.Sans, ui.SizeBody) + 6
		default:
			heights[i] = c.ControlHeight() + 4
			if r.about != "" {
				heights[i] += c.ParagraphHeight(width-answerIndent(r)-answerPad, r.about, draw.Sans, ui.SizeSmall) + 4
			}
		}
		total += heights[i]
	}
	body := c.Dialog(area, "dialog", "What is wrong with "+a.bug+"?", 680, min(total+c.ControlHeight()+100, area.H-40))
	foot := widget.CutBottom(&body, c.ControlHeight())
	body.H = max(body.H-10, 0)
	d.List(c, body, "answers", "Answer", heights, func(i int, r draw.Rect) {
		a.drawRow(c, r, i, &rows[i])
	})
	b := ui.Button{ID: c.On("answer/check", fromTop(d, func() { a.check(false) })), Label: "Check", Kind: ui.Primary, Centered: true, Disabled: a.given == (bug.Answer{})}
	w := max(c.ButtonWidth(b), 96)
	c.Button(draw.Rect{X: foot.X + foot.W - w, Y: foot.Y, W: w, H: foot.H}, b)
	b = ui.Button{ID: c.On("answer/bugs", OpenList{}), Label: "All bugs", Kind: ui.Quiet}
	c.Button(draw.Rect{X: foot.X, Y: foot.Y, W: c.ButtonWidth(b), H: foot.H}, b)
}

func (a *Answer) drawRow(c widget.Surface, r draw.Rect, i int, row *answerRow) {
	r.X, r.W = r.X+answerIndent(row), r.W-answerIndent(row)-8
	switch {
	case row.keys:
		a.drawDigits(c, r)
	case row.id == "":
		font, ink := draw.Sans, c.Theme.Text
		switch {
		case row.head: // aligned with the text of the choices below it
			r.X, r.Y = r.X+answerPad, r.Y+6
			font, ink = draw.SansBold, c.Theme.Accent
		case i == 0:
			ink = c.Theme.Dim
		}
		c.Paragraph(r, row.text, font, ui.SizeBody, ink)
		switch {
		case row.noticed:
			c.Add(ui.Node{ID: "noticed/answer", Role: ui.RoleText, Label: row.text, Rect: r})
		case row.text != "":
			c.Add(ui.Node{ID: "told/" + strconv.Itoa(i), Role: ui.RoleStatus, Label: row.text, Rect: r})
		}
	default:
		b := ui.Button{ID: row.id, Label: row.text, Value: row.about, Selected: row.chosen}
		if row.about != "" {
			c.Paragraph(draw.Rect{X: r.X + answerPad, Y: r.Y + c.ControlHeight(), W: r.W - answerPad}, row.about, draw.Sans, ui.SizeSmall, c.Theme.Dim)
		}
		r.H = c.ControlHeight()
		switch {
		case row.part:
			b.Icon = draw.IconChevronDown
			b.IconEnd = true
			if row.chosen {
				b.Icon = draw.IconChevronUp
			}
			b.Selected = false
		case row.id == "answer/solution":
			b.Kind = ui.Link
			r.W = c.ButtonWidth(b)
		default:
			b.Kind = ui.Quiet
		}
		c.Button(r, b)
	}
}

// drawDigits draws digit keys for devices without a keyboard.
func (a *Answer) drawDigits(c widget.Surface, r draw.Rect) {
	w, h := min((r.W+4)/digitsPerRow-4, 64), c.ControlHeight()
	for i := range 11 {
		b := ui.Button{ID: c.On("answer/erase", a.EraseDigit), Label: "←", Value: "take the last digit away", Centered: true}
		if i < 10 {
			digit := rune('0' + (i+1)%10)
			b = ui.Button{ID: c.On("answer/digit/"+string(digit), func() { a.TypeDigit(digit) }), Label: string(digit), Centered: true}
		}
		c.Button(draw.Rect{X: r.X + float32(i%digitsPerRow)*(w+4), Y: r.Y + float32(i/digitsPerRow)*(h+4), W: w, H: h}, b)
	}
}
