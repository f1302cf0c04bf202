package bar

import (
	"cmp"
	"strings"

	"raftarium/viz/draw"
	"raftarium/viz/internal/damage"
	"raftarium/viz/internal/frame/navigation"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// The presentation bar has no actions, just navigation buttons on the right, the clock on the left and a note in
// between. Each element cuts its space from presentationBar.rest, so in a narrow window, whatever is drawn first wins.

const (
	maxFontShare = 0.75 // maximum font size, as a fraction of the row height
	clockEms     = 11   // clock width, in ems
)

// presentationBar draws the bottom bar in presentation mode.
type presentationBar struct {
	*In
	c        widget.Surface
	rest     draw.Rect // unused space
	fontSize float32
}

// DrawForPresentation draws a presentation's clock, verdict and buttons in r. margin and scale should match the
// caption's.
func DrawForPresentation(c widget.Surface, r draw.Rect, in *In, margin, scale float32) {
	c.Add(ui.Node{ID: "transport", Role: ui.RoleGroup, Label: "Presentation", Rect: r})
	b := presentationBar{In: in, c: c, rest: widget.MiddleRow(r, c.ControlHeight(), margin)}
	b.fontSize = min(ui.SizeSmall*scale, b.rest.H*maxFontShare)

	if in.Stops.Embedded {
		b.drawEmbeddedButtons()
	} else {
		b.drawButtons()
	}
	if again, ok := in.Stops.TryAgainButton(c); ok {
		b.drawLargeButton(again)
	}
	b.drawClock()
	b.drawNote()
}

// drawAtRight draws button at the right end of the unused space.
func (b *presentationBar) drawAtRight(button ui.Button) {
	b.c.Button(widget.CutRight(&b.rest, b.c.ButtonWidth(button)), button)
}

func (b *presentationBar) playButton() ui.Button {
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

// drawButtons draws the lecturer's buttons, from right to left.
func (b *presentationBar) drawButtons() {
	end := b.Commands.IconButton("present", draw.IconCross)
	end.Label = "End the presentation"
	b.drawAtRight(end)
	if b.Stops.HidesTools || !b.Stops.Narrow { // a phone can't fit both the theme button and Play
		b.drawAtRight(b.Commands.IconButton("theme", draw.IconTheme))
	}
	b.drawAtRight(b.Commands.IconButton("later", draw.IconStep))
	if !b.Stops.HidesTools {
		b.drawAtRight(b.playButton())
	}
	b.drawAtRight(b.Commands.IconButton("earlier", draw.IconStepBack))
}

// drawEmbeddedButtons draws the buttons for an embedded presentation, where Play advances through the stops.
func (b *presentationBar) drawEmbeddedButtons() {
	play := b.playButton()
	play.IconOnly = false
	play.Key = ""
	play.Disabled = b.Stops.AtQuestion
	// Highlight Play, unless the next step is a button in the cluster view.
	if !b.Stops.ClusterHasPrimaryButton() {
		play.Kind = ui.Primary
	}
	if !b.Playing {
		b.Stops.AdaptPlayButton(b.c, &play)
	}
	b.drawAtRight(play)

	b.drawAtRight(b.Commands.IconButton("earlier", draw.IconStepBack))
	if b.Stops.Guide.HasMoreHints() {
		b.drawAtRight(navigation.HintButton(b.c))
	}
}

// drawLargeButton draws a button labelled in the bar's font size. Hints refer to this button, so the audience has to be
// able to read it.
func (b *presentationBar) drawLargeButton(button ui.Button) {
	c := b.c
	button.IconOnly = true // we draw a larger label ourselves
	r := widget.CutRight(&b.rest, c.Width(draw.Sans, b.fontSize, button.Label)+2*b.fontSize)
	c.Button(r, button)
	ink := c.Theme.Text
	if button.Disabled {
		ink = c.Theme.Dim
	}
	c.List.Text(r.Center(), button.Label, draw.Sans, b.fontSize, draw.Center, ink)
}

// drawClock draws the time, plus the stop counter if it fits.
func (b *presentationBar) drawClock() {
	c, text := b.c, ""
	if !b.Stops.HidesTools {
		text = names.Clock(b.Targets.View.Now.Duration())
	}
	if count := b.Stops.CurrentCount(); count != "" {
		both := strings.TrimSpace(text + "   " + count)
		if c.Width(draw.Sans, b.fontSize, both) <= b.rest.W {
			text = both
		}
	}
	r := widget.CutLeft(&b.rest, clockEms*b.fontSize)
	c.Label(draw.Point{X: r.X, Y: r.Center().Y}, "clock", text, draw.Sans, b.fontSize, draw.Left, c.Theme.Dim)
}

// drawNote names the violated property, or else says how to work on a task.
func (b *presentationBar) drawNote() {
	c := b.c
	text, color := b.Stops.TaskNote(), c.Theme.Dim
	if v := b.Targets.View; len(v.Verdict.Violations) > 0 && !b.Stops.HidesTools {
		report := damage.In(v)
		worst := cmp.Or(report.Worst(), &v.Verdict.Violations[0])
		if g := b.Stops.Guide; g.InCase() || g.Questions.HasOpen() { // the server's mistake may be the answer
			report = damage.Report{}
		}
		text = report.Headline(worst)
		color = c.Theme.Danger
	}
	if text != "" && c.Width(draw.Sans, b.fontSize, text) < b.rest.W {
		widget.LabelSentence(c.Context, b.rest.Center(), "present/note", text, b.fontSize, draw.Center, b.rest.W, color)
	}
}
