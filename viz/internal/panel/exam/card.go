package exam

import (
	"strconv"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// card has the texts and the buttons that stand beside the logs of a question. Its texts scroll if they
// have no room, and its buttons stay.
type card struct {
	c                  widget.Surface
	bodySize, leadSize float32 // the font sizes of ordinary text and of the bold sentences
	paragraphs         []paragraph
	buttons            []ui.Button // from the left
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
func (k *card) addLead(id, text string, color draw.Color) {
	k.paragraphs = append(k.paragraphs, paragraph{id: id, text: text, font: draw.SansBold, size: k.leadSize, color: color})
}

func (k *card) addText(id, text string, color draw.Color) {
	k.paragraphs = append(k.paragraphs, paragraph{id: id, text: text, font: draw.Sans, size: k.bodySize, color: color})
}

func (k *card) addButton(b ui.Button) {
	b.Centered = true
	k.buttons = append(k.buttons, b)
}

// addLaterVotes lists the votes of an election that takes place only after the logs have changed. If the
// answer has a Candidate, its votes refer to the present logs, and the scene writes them into their rows
// instead.
func (k *card) addLaterVotes(a *cluster.Answer) {
	if a.Candidate != raft.None || len(a.Votes) == 0 {
		return
	}
	k.addText("outlook/later", "The logs change before this election. Then:", k.c.Theme.Text)
	for _, v := range a.Votes {
		color := k.c.Theme.Warning
		if v.Granted {
			color = k.c.Theme.OK
		}
		k.addText("outlook/vote/"+strconv.Itoa(int(v.Server)), v.String(), color)
	}
}

// scrollBar is the room beside the texts for their scroll bar, in points.
const scrollBar = 10

// gap returns the space below a paragraph.
func (k *card) gap() float32 { return k.bodySize * 0.6 }

func (k *card) textHeight(width float32) (height float32) {
	for _, p := range k.paragraphs {
		height += k.c.ParagraphHeight(width-scrollBar, p.text, p.font, p.size) + k.gap()
	}
	return height
}

// placeButtons returns the places of the buttons in rows of a width, and the height of these rows. The
// places are relative to the first one.
func (k *card) placeButtons(width float32) (places []draw.Rect, height float32) {
	next := draw.Rect{H: k.c.ControlHeight()}
	least := float32(88)                   // the width of a button with a short label
	if len(k.buttons) > 2 && width < 400 { // on a phone, three buttons must share one row
		least = 0
	}
	for _, b := range k.buttons {
		next.W = min(max(k.c.ButtonWidth(b), least), width)
		if next.X+next.W > width {
			next.X = 0
			next.Y += next.H + widget.Gap
		}
		places = append(places, next)
		next.X += next.W + widget.Gap
	}
	return places, next.Y + next.H
}

// height returns the height that the contents need at a width.
func (k *card) height(width float32) float32 {
	_, buttons := k.placeButtons(width)
	return k.textHeight(width) + widget.Gap + buttons
}

// draw draws the contents in r. top is the scroll position, which draw limits to the texts.
func (k *card) draw(r draw.Rect, top *float32) {
	c := k.c
	places, buttonsHeight := k.placeButtons(r.W)
	foot := widget.CutBottom(&r, buttonsHeight)
	widget.CutBottom(&r, widget.Gap)

	maxTop := c.ScrollContent(r, k.textHeight(r.W)-k.gap(), *top, func(y float32) {
		for _, p := range k.paragraphs {
			at := draw.Rect{X: r.X, Y: y, W: r.W - scrollBar}
			at.H = c.Paragraph(at, p.text, p.font, p.size, p.color)
			c.Add(ui.Node{ID: p.id, Role: ui.RoleText, Label: p.text, Rect: at})
			y += at.H + k.gap()
		}
	})
	*top = min(max(*top, 0), maxTop)

	for i, at := range places {
		at.X += foot.X
		at.Y += foot.Y
		c.Button(at, k.buttons[i])
	}
}

// fitsSideBySide reports whether an area has room for a card at the left of the logs.
func fitsSideBySide(r draw.Rect) bool { return r.W >= r.H*1.2 && r.W >= 520 }

// The heights of the logs above a card, in points: of their heading, and the range for a row.
const (
	logsHeading = 26
	lowestRow   = 22
	highestRow  = 46
)

// logsHeight returns the height of the logs of n servers above a card, in whole points. shared is the height for
// both, and needed is the height that the card asks for. The logs get the rest, within the range for a row. So the
// card scrolls before the rows become illegible, but the logs claim at most 60% of shared for that.
func logsHeight(n int, shared, needed float32) float32 {
	least := min(logsHeading+lowestRow*float32(n), shared*0.6)
	return float32(int(min(max(shared-needed, least), logsHeading+highestRow*float32(n))))
}
