package turns

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// A replay of a won puzzle waits at the moment in which the missing rule would have made a difference. Two
// boxes then say what the deciding server does: a red one for the run without the rule, and a green one for
// the run with it. The box of the run on the screen has an outline.

// outcomeBox is the sentence about one of the two runs.
type outcomeBox struct {
	id, label, text string
	color           draw.Color
	shown           bool // the screen shows this run
}

// The sizes of an outcomeBox, before the scale.
const (
	outcomeType    = 13
	outcomePadding = 6
)

// outcomeBoxes returns the box of the run without the rule, and then that of the run with it.
func (in *In) outcomeBoxes(th *ui.Theme) [2]outcomeBox {
	return [2]outcomeBox{
		{id: "moment/without", label: "Without it", text: in.Moment.Without.Text, color: th.Danger, shown: in.ShowsRunWithoutRule},
		{id: "moment/with", label: "With it", text: in.Moment.With.Text, color: th.OK, shown: !in.ShowsRunWithoutRule},
	}
}

// outcomeLabelWidth returns the room of the label at the left of a sentence.
func outcomeLabelWidth(c widget.Surface) float32 {
	return c.Width(draw.SansBold, outcomeType, "Without it") + c.Size(outcomePadding+2)
}

func (b *outcomeBox) height(c widget.Surface, width float32) float32 {
	padding := c.Size(outcomePadding)
	return c.ParagraphHeight(width-2*padding-outcomeLabelWidth(c), b.text, draw.Sans, outcomeType) + padding
}

func (b *outcomeBox) draw(c widget.Surface, r draw.Rect) {
	c.Add(ui.Node{ID: b.id, Role: ui.RoleText, Label: b.label, Value: b.text, Rect: r})
	var outline draw.Color
	if b.shown {
		outline = b.color
	}
	c.List.Box(r, 6, b.color.Fade(0.08), outline, 2)

	padding := c.Size(outcomePadding)
	r = widget.MiddleRow(r, b.height(c, r.W)-padding, padding)
	c.Paragraph(widget.CutLeft(&r, outcomeLabelWidth(c)), b.label, draw.SansBold, outcomeType, b.color)
	c.Paragraph(r, b.text, draw.Sans, outcomeType, c.Theme.Text)
}

// outcomeGap is the distance of the two sentences.
const outcomeGap = 4

// outcomesHeight returns the height of both sentences. They stand side by side, unless the screen is narrow.
func (in *In) outcomesHeight(c widget.Surface, width float32) float32 {
	boxes := in.outcomeBoxes(c.Theme)
	if in.Narrow {
		return boxes[0].height(c, width) + outcomeGap + boxes[1].height(c, width)
	}
	width = (width - widget.Gap) / 2
	return max(boxes[0].height(c, width), boxes[1].height(c, width))
}

func (in *In) drawOutcomes(c widget.Surface, r draw.Rect) {
	boxes := in.outcomeBoxes(c.Theme)
	if in.Narrow {
		boxes[0].draw(c, widget.CutTop(&r, boxes[0].height(c, r.W)))
		widget.CutTop(&r, outcomeGap)
		boxes[1].draw(c, widget.CutTop(&r, boxes[1].height(c, r.W)))
		return
	}
	boxes[0].draw(c, widget.CutLeftWithGap(&r, (r.W-widget.Gap)/2))
	boxes[1].draw(c, r)
}
