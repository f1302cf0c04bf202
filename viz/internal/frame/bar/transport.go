package bar

import (
	"raftarium/internal/words"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// The "transport" is the right part of the bar, named after the buttons of a tape recorder: Back, Play, Step, the
// speed and the clock. The room that they leave goes to the track of the timeline. In a narrow bar, the speed and
// the clock are left out, so that the track stays wide enough to drag.

// SpeedID is the node of the button that opens the menu of speeds.
const SpeedID = "speed"

// The measures of the controls of time, in points.
const (
	detailsWidth = 88
	speedWidth   = 98
	speedRoom    = 280 // with less free room, the track has no speed beside it
	clockPadding = 10
	clockInset   = 2
	playInset    = 2 // of its circle, and the width and distance of the ring around it
	playIcon     = 16
)

// drawTransport fills r with the controls of time and with Details. It returns the room for the track.
func (in *In) drawTransport(c widget.Surface, r draw.Rect) draw.Rect {
	c.Add(ui.Node{ID: "transport", Role: ui.RoleGroup, Label: "Time", Rect: r})
	step := in.Commands.IconButton("step", draw.IconStep)
	// Full means that the run has reached its limit of memory. Each of the three buttons is a square of the row's
	// height.
	step.Disabled = in.Full
	c.Button(widget.CutLeft(&r, r.H), in.Commands.IconButton("stepback", draw.IconStepBack))
	in.drawPlay(c, widget.CutLeft(&r, r.H))
	c.Button(widget.CutLeft(&r, r.H), step)

	in.drawDetails(c, &r)
	if r.W >= speedRoom {
		speed := ui.Button{ID: c.On(SpeedID, ListSpeeds{}), Label: in.Speed, Value: "speed", Kind: ui.Quiet, Icon: draw.IconChevronDown, IconAfter: true}
		c.Button(widget.CutLeft(&r, speedWidth), speed)
	}
	in.drawClock(c, &r)
	return r
}

// drawPlay draws the round button that starts and stops time.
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
		c.List.Circle(r.Center(), r.H/2+playInset, 0, fill, playInset) // colour alone is no mark
	}
	c.List.Circle(r.Center(), r.H/2-playInset, fill, 0, 0)
	icon.Draw(c.List, r.Center(), playIcon, ink)
}

// drawDetails draws the button Details at the right of r, and removes its room from r. The button is a group of
// its own, so that Tab reaches it: the arrow keys do not move the focus past the track.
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
	// drawTransport has added this node for the whole row. Shrink it, so that the two groups do not overlap.
	c.Tree.Find("transport").Rect.W -= width
	c.Add(ui.Node{ID: "drawer", Role: ui.RoleGroup, Label: "Details", Rect: at})
	c.Button(at, b)
}

// drawClock draws the clock at the right of r, and removes its room from r. It draws nothing if the track would
// become too short for a finger.
func (in *In) drawClock(c widget.Surface, r *draw.Rect) {
	width := c.Width(draw.Sans, ui.SizeBody, "00.00 s") + clockPadding // fixed, so that the track does not move
	if r.W-width < ui.TouchLeast {
		return
	}
	box := widget.CutRight(r, width)
	at := draw.Point{X: box.X + clockInset, Y: box.Center().Y}
	now := words.Clock(in.Targets.View.Now.Duration())
	c.Label(at, c.On("clock", widget.Command("time")), now, draw.Sans, ui.SizeBody, draw.Left, c.Theme.Dim, false)
}
