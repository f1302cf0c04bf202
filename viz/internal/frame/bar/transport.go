package bar

import (
	"raftarium/internal/words"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// The transport, named after a tape deck's controls, is the right side of the bar: Back, Play, Step, the speed and the
// clock. The timeline gets the remaining space. A narrow bar omits the speed and the clock to keep the timeline wide
// enough to drag.

// SpeedID is the node ID of the button that opens the speed menu.
const SpeedID = "speed"

// Playback control dimensions, in points.
const (
	detailsWidth     = 88
	speedWidth       = 98
	minWidthForSpeed = 280 // free width needed to show the speed button
	clockPadding     = 10
	clockInset       = 2
	playInset        = 2 // the circle's inset; also its ring's width and offset
	playIcon         = 16
)

// drawTransport draws the playback controls and the Details button in r, and returns the space left for the timeline.
func (in *In) drawTransport(c widget.Surface, r draw.Rect) draw.Rect {
	c.Add(ui.Node{ID: "transport", Role: ui.RoleGroup, Label: "Time", Rect: r})
	step := in.Commands.IconButton("step", draw.IconStep)
	// A run that has reached its memory limit can't advance.
	step.Disabled = in.Full
	c.Button(widget.CutLeft(&r, r.H), in.Commands.IconButton("stepback", draw.IconStepBack))
	in.drawPlay(c, widget.CutLeft(&r, r.H))
	c.Button(widget.CutLeft(&r, r.H), step)

	in.drawDetails(c, &r)
	if r.W >= minWidthForSpeed {
		speed := ui.Button{ID: c.On(SpeedID, ListSpeeds{}), Label: in.Speed, Value: "speed", Kind: ui.Quiet, Icon: draw.IconChevronDown, IconAfter: true}
		c.Button(widget.CutLeft(&r, speedWidth), speed)
	}
	in.drawClock(c, &r)
	return r
}

// drawPlay draws the round Play/Pause button.
func (in *In) drawPlay(c widget.Surface, r draw.Rect) {
	b := in.Commands.IconButton("play", draw.NoIcon)
	b.Label = "Play"
	b.Disabled = in.Full || in.Stops.AtQuestion
	icon := draw.IconPlay
	if in.Playing || in.Computing {
		b.Label = "Pause"
		icon = draw.IconPause
	}
	c.Button(r, b)

	// The button above has no icon, and only provides the node and the focus ring. The circle is drawn over it.
	fill, ink := c.Theme.Text, c.Theme.Panel
	switch {
	case b.Disabled:
		fill = c.Theme.Down
	case in.AwaitsPlay && !in.CardHasPrimaryButton:
		fill = c.Theme.Accent
		ink = c.Theme.OnAccent
		c.List.Circle(r.Center(), r.H/2+playInset, 0, fill, playInset) // don't rely on colour alone
	}
	c.List.Circle(r.Center(), r.H/2-playInset, fill, 0, 0)
	icon.Draw(c.List, r.Center(), playIcon, ink)
}

// drawDetails draws the Details button and cuts its space off the right of r. The button gets its own group so that Tab
// can reach it, because the arrow keys don't move focus past the timeline.
func (in *In) drawDetails(c widget.Surface, r *draw.Rect) {
	b := in.Commands.Button("details", "Details")
	b.Key = ""
	b.Centered = true
	b.Strong = true
	b.Selected = in.DetailsOpen
	width := float32(detailsWidth)
	if in.Stops.Narrow {
		width = r.H
		b.IconOnly = true
		b.Icon = draw.IconChevronUp
		if in.DetailsOpen {
			b.Icon = draw.IconChevronDown
		}
	}

	at := widget.CutRight(r, width)
	// drawTransport sized this node for the whole row. Shrink it so that the two groups don't overlap.
	c.Tree.Find("transport").Rect.W -= width
	c.Add(ui.Node{ID: "drawer", Role: ui.RoleGroup, Label: "Details", Rect: at})
	c.Button(at, b)
}

// drawClock draws the clock and cuts its space off the right of r, unless that would make the timeline smaller than a
// touch target.
func (in *In) drawClock(c widget.Surface, r *draw.Rect) {
	width := c.Width(draw.Sans, ui.SizeBody, "00.00 s") + clockPadding // fixed, so that the timeline doesn't move
	if r.W-width < ui.TouchLeast {
		return
	}
	box := widget.CutRight(r, width)
	at := draw.Point{X: box.X + clockInset, Y: box.Center().Y}
	now := words.Clock(in.Targets.View.Now.Duration())
	c.Label(at, c.On("clock", widget.Command("time")), now, draw.Sans, ui.SizeBody, draw.Left, c.Theme.Dim)
}
