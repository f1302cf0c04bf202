package bar

import (
	"strings"

	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/headline"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// The bar of a presentation has no actions. It has the buttons that lead through the run at the right, the clock
// at the left, and a note in between. Each part takes its room from slideBar.rest, so the order of the calls is
// the priority in a narrow window.
//
// Stops.HidesTools means that the lesson hides all controls except those that lead through its stops, and Stops.Narrow
// is the layout of a phone. The kind ui.Primary highlights a button.

const (
	largestType = 0.75 // the font size of the texts, as a share of the row's height
	clockEms    = 11   // the room of the clock, in multiples of the font size
)

// slideBar draws the bar of a presentation.
type slideBar struct {
	*In
	c    widget.Surface
	rest draw.Rect // the room that is still free
	size float32   // the font size of the texts
}

// DrawForPresentation draws the clock, the verdict and the buttons of a presentation in r. margin and
// scale are those of the caption.
func DrawForPresentation(c widget.Surface, r draw.Rect, in *In, margin, scale float32) {
	c.Add(ui.Node{ID: "transport", Role: ui.RoleGroup, Label: "Presentation", Rect: r})
	b := slideBar{In: in, c: c, rest: widget.MiddleRow(r, c.ControlHeight(), margin)}
	b.size = min(ui.SizeSmall*scale, b.rest.H*largestType)

	if in.Stops.Embedded {
		b.drawEmbeddedButtons()
	} else {
		b.drawButtons()
	}
	if again, ok := in.Stops.TryAgainButton(c); ok {
		b.drawLegibly(again)
	}
	b.drawClock()
	b.drawNote()
}

// drawAtRight draws a button at the right of the free room.
func (b *slideBar) drawAtRight(button ui.Button) {
	b.c.Button(widget.CutRight(&b.rest, b.c.ButtonWidth(button)), button)
}

func (b *slideBar) playButton() ui.Button {
	play := b.Commands.IconButton("play", draw.IconPlay)
	play.Label = "Play"
	if b.Playing {
		play.Label = "Pause"
		play.Icon = draw.IconPause
	}
	if b.AwaitsPlay {
		play.Kind = ui.Primary
	}
	return play
}

// drawButtons draws the buttons of a lecturer's presentation, from the right.
func (b *slideBar) drawButtons() {
	end := b.Commands.IconButton("present", draw.IconCross)
	end.Label = "End the presentation"
	b.drawAtRight(end)
	if b.Stops.HidesTools || !b.Stops.Narrow { // a phone has room for the theme or for Play
		b.drawAtRight(b.Commands.IconButton("theme", draw.IconTheme))
	}
	b.drawAtRight(b.Commands.IconButton("later", draw.IconStep))
	if !b.Stops.HidesTools {
		b.drawAtRight(b.playButton())
	}
	b.drawAtRight(b.Commands.IconButton("earlier", draw.IconStepBack))
}

// drawEmbeddedButtons draws the buttons for a part of another page, where Play leads through the stops.
func (b *slideBar) drawEmbeddedButtons() {
	play := b.playButton()
	play.IconOnly = false
	play.Key = ""
	play.Disabled = b.Stops.AtQuestion
	// Play is the highlighted button, unless a button amid the servers takes the next step.
	if !b.Stops.ClusterHasPrimaryButton() {
		play.Kind = ui.Primary
	}
	if !b.Playing {
		b.Stops.AdaptPlayButton(b.c, &play)
	}
	b.drawAtRight(play)

	b.drawAtRight(b.Commands.IconButton("earlier", draw.IconStepBack))
	if b.Stops.Guide.HasMoreHints() {
		b.drawAtRight(headline.HintButton(b.c))
	}
}

// drawLegibly draws a button with a label in the size of the bar's texts. Hints name the button, so the audience
// must be able to read it.
func (b *slideBar) drawLegibly(button ui.Button) {
	c := b.c
	button.IconOnly = true // the label is drawn below, in a larger size
	r := widget.CutRight(&b.rest, c.Width(draw.Sans, b.size, button.Label)+2*b.size)
	c.Button(r, button)
	ink := c.Theme.Text
	if button.Disabled {
		ink = c.Theme.Dim
	}
	c.List.Text(r.Center(), button.Label, draw.Sans, b.size, draw.Center, ink)
}

// drawClock draws the time, and the number of the stop if that has room.
func (b *slideBar) drawClock() {
	c, text := b.c, ""
	if !b.Stops.HidesTools {
		text = names.Clock(b.Targets.View.Now.Duration())
	}
	if count := b.Stops.CurrentCount(); count != "" {
		both := strings.TrimSpace(text + "   " + count)
		if c.Width(draw.Sans, b.size, both) <= b.rest.W {
			text = both
		}
	}
	r := widget.CutLeft(&b.rest, clockEms*b.size)
	c.Label(draw.Point{X: r.X, Y: r.Center().Y}, "clock", text, draw.Sans, b.size, draw.Left, c.Theme.Dim, false)
}

// drawNote names the first violation, or else says how to work on a task.
func (b *slideBar) drawNote() {
	c := b.c
	text, color := b.Stops.TaskNote(), c.Theme.Dim
	if broken := b.Targets.View.Verdict.Violations; len(broken) > 0 && !b.Stops.HidesTools {
		text = "Violated: " + string(broken[0].Property)
		color = c.Theme.Danger
	}
	if text != "" && c.Width(draw.Sans, b.size, text) < b.rest.W {
		c.Label(b.rest.Center(), "present/note", text, draw.Sans, b.size, draw.Center, color, false)
	}
}
