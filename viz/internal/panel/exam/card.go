package exam

import (
	"strconv"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// card holds the text and buttons shown next to a question's logs. The text scrolls if necessary, while the buttons
// stay fixed.
type card struct {
	c                  widget.Surface
	bodySize, leadSize float32 // font sizes for normal and bold text
	paragraphs         []paragraph
	buttons            []ui.Button // from left to right
}

type paragraph struct {
	id, text string
	font     draw.Font
	size     float32
	color    draw.Color
}

func newCard(c widget.Surface, narrow bool, scale float32) *card {
	if narrow {
		return &card{c: c, bodySize: 14 * scale, leadSize: 16 * scale}
	}
	return &card{c: c, bodySize: 16 * scale, leadSize: 21 * scale}
}

// addLead adds a bold sentence, such as a question or a verdict.
func (cd *card) addLead(id, text string, color draw.Color) {
	cd.paragraphs = append(cd.paragraphs, paragraph{id: id, text: text, font: draw.SansBold, size: cd.leadSize, color: color})
}

func (cd *card) addText(id, text string, color draw.Color) {
	cd.paragraphs = append(cd.paragraphs, paragraph{id: id, text: text, font: draw.Sans, size: cd.bodySize, color: color})
}

func (cd *card) addButton(b ui.Button) {
	b.Centered = true
	cd.buttons = append(cd.buttons, b)
}

// addLaterVotes lists the votes in an election that happens only after the logs change. If the answer has a Candidate,
// the votes apply to the current logs, and package scene shows them in the log rows instead.
func (cd *card) addLaterVotes(a *cluster.Answer) {
	if a.Candidate != raft.None || len(a.Votes) == 0 {
		return
	}
	cd.addText("outlook/later", "The logs change before this election. After that, the votes are:", cd.c.Theme.Text)
	for _, v := range a.Votes {
		color := cd.c.Theme.Warning
		if v.Granted {
			color = cd.c.Theme.OK
		}
		cd.addText("outlook/vote/"+strconv.Itoa(int(v.Server)), v.String(), color)
	}
}

// scrollbarGutter is the width reserved for the scroll bar, in points.
const scrollbarGutter = 10

// gap returns the space below a paragraph.
func (cd *card) gap() float32 { return cd.bodySize * 0.6 }

func (cd *card) textHeight(width float32) (height float32) {
	for _, p := range cd.paragraphs {
		height += cd.c.ParagraphHeight(width-scrollbarGutter, p.text, p.font, p.size) + cd.gap()
	}
	return height
}

// placeButtons wraps the buttons into rows of the given width. It returns their bounds, relative to the first button,
// and the total height.
func (cd *card) placeButtons(width float32) (places []draw.Rect, height float32) {
	next := draw.Rect{H: cd.c.ControlHeight()}
	minWidth := float32(88)
	if len(cd.buttons) > 2 && width < 400 { // on a phone, three buttons must share one row
		minWidth = 0
	}
	for _, b := range cd.buttons {
		next.W = min(max(cd.c.ButtonWidth(b), minWidth), width)
		if next.X+next.W > width {
			next.X = 0
			next.Y += next.H + widget.Gap
		}
		places = append(places, next)
		next.X += next.W + widget.Gap
	}
	return places, next.Y + next.H
}

// height returns the height that the contents need at the given width.
func (cd *card) height(width float32) float32 {
	_, buttons := cd.placeButtons(width)
	return cd.textHeight(width) + widget.Gap + buttons
}

// draw draws the card in r, and clamps *scrollY. It returns the area that scrolls, and its maximum scroll position.
func (cd *card) draw(r draw.Rect, scrollY *float32) (viewport draw.Rect, maxScrollY float32) {
	c := cd.c
	places, buttonsHeight := cd.placeButtons(r.W)
	footer := widget.CutBottom(&r, buttonsHeight)
	widget.CutBottom(&r, widget.Gap)

	maxScrollY = c.ScrollContent(r, cd.textHeight(r.W)-cd.gap(), *scrollY, func(y float32) {
		for _, p := range cd.paragraphs {
			at := draw.Rect{X: r.X, Y: y, W: r.W - scrollbarGutter}
			at.H = c.Paragraph(at, p.text, p.font, p.size, p.color)
			c.Add(ui.Node{ID: p.id, Role: ui.RoleText, Label: p.text, Rect: at})
			y += at.H + cd.gap()
		}
	})
	*scrollY = min(max(*scrollY, 0), maxScrollY)

	for i, at := range places {
		at.X += footer.X
		at.Y += footer.Y
		c.Button(at, cd.buttons[i])
	}
	return r, maxScrollY
}

// fitsSideBySide reports whether r is wide enough for a card beside the logs.
func fitsSideBySide(r draw.Rect) bool { return r.W >= r.H*1.2 && r.W >= 520 }

// Heading and row heights for logs shown above a card, in points.
const (
	logsHeading  = 26
	minRowHeight = 22
	maxRowHeight = 46
)

// logsHeight returns the height, in whole points, for n servers' logs above a card. shared is the total available, and
// needed is what the card wants. The logs get the remainder, clamped by the row height limits, so the card scrolls
// before the rows become illegible. That minimum is capped at 60% of shared.
func logsHeight(n int, shared, needed float32) float32 {
	minHeight := min(logsHeading+minRowHeight*float32(n), shared*0.6)
	return float32(int(min(max(shared-needed, minHeight), logsHeading+maxRowHeight*float32(n))))
}
