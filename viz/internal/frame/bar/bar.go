// Package bar draws the bottom bar, which holds the main actions and the playback controls.
//
// While the user reads through a lesson's stops (the points where it pauses for a note, question or task), navigation
// buttons replace the actions. Start at [Panel.Draw], or at [DrawForPresentation] for presentation mode.
package bar

import (
	"strconv"

	"raftarium/netsim/cluster/recording"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/navigation"
	"raftarium/viz/internal/player/choices"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// Panel remembers how the bar was last laid out, so that the caption can refer to buttons by their visible labels. The
// zero value describes a wide window.
type Panel struct {
	short     bool // see IsShort
	shortFire bool // the Fire button's label was shortened to fit
}

// In holds the bar's contents.
type In struct {
	Commands *widget.Commands
	Targets  choices.In // the view and selection, which determine each action's target
	// Stops is the state of the lesson's stops. It also says whether the screen is a phone or an embed.
	Stops       *navigation.State
	Recording   *recording.Recording // nil for a live run
	Speed       string               // label for the current speed
	Highlighted string               // the ID of the button that the caption suggests, or ""

	Playing              bool
	Computing            bool // a long jump is still being simulated
	Full                 bool // the run has reached its memory limit
	Alarm                bool // a violation has paused the run
	AwaitsPlay           bool // the user must press Play to see the effect of an action
	CardHasPrimaryButton bool // a client's card is open and has the only primary button

	MoreOpen, DetailsOpen bool
}

// fullWidth is the minimum width for showing every action with its full label.
const fullWidth = 1220

// Bar dimensions, in points.
const (
	phoneMargin    = 8
	margin         = 24
	twoRowsInset   = 3   // above the first of two rows
	transportWidth = 630 // maximum, in a wide window
	minGroupGap    = 8   // between the actions and the playback controls
)

// These are the maximum fractions of a single-row bar that the actions can occupy.
const (
	phoneShare = 0.55
	wideShare  = 0.5
)

// IsShort reports whether r is too narrow for all the actions. If so, "Lose a reply" moves to the More drawer and Crash
// doesn't name its target.
func IsShort(r draw.Rect) bool { return r.W < fullWidth }

// Short returns the result of [IsShort] from the last layout pass.
func (p *Panel) Short() bool { return p.short }

// FireLabel returns the Fire button's label as last drawn.
func (p *Panel) FireLabel(targets choices.In) string {
	if p.shortFire {
		return "Fire " + strconv.Itoa(targets.AppendsPerClick())
	}
	return targets.FireLabel()
}

// Draw draws the actions and playback controls in r. It returns the space left for the timeline, which may be empty.
func (p *Panel) Draw(c widget.Surface, r draw.Rect, in *In) (timeline draw.Rect) {
	*p = Panel{short: IsShort(r)}
	c.List.Rect(r, 0, c.Theme.Panel)
	slots := in.slots(c, p.short)
	actions, transport := in.split(r, widthOf(slots))

	p.drawSlots(c, actions, slots, in)
	if !in.Stops.HidesTools {
		timeline = in.drawTransport(c, transport)
	}
	c.Type = 0 // undo drawSlots's text scaling
	return timeline
}

// split divides r between the actions and the transport (playback) controls. want is the actions' preferred width. On a
// portrait phone, each group gets its own row.
func (in *In) split(r draw.Rect, want float32) (actions, transport draw.Rect) {
	narrow := in.Stops.Narrow
	switch {
	case narrow && in.Stops.HidesTools: // the lesson hides the playback controls
		r = phoneRow(r)
		actions = widget.CutLeft(&r, min(want, r.W))
	case in.Stops.Guide.InCase(): // it has no playback controls either
		r = widget.MiddleRow(r, ui.TouchLeast, margin)
		actions = widget.CutLeft(&r, min(want, r.W))
	case r.H > 2*widget.BarRow: // portrait phone
		widget.CutTop(&r, twoRowsInset)
		actions = phoneRow(widget.CutTop(&r, widget.BarRow))
		r = phoneRow(r)
	case narrow: // landscape phone
		r = phoneRow(r)
		actions = widget.CutLeft(&r, min(want, r.W*phoneShare))
	default:
		r = widget.MiddleRow(r, ui.TouchLeast, margin)
		actions = widget.CutLeft(&r, min(want, r.W*wideShare))
		widget.CutLeft(&r, max(r.W-transportWidth, minGroupGap))
	}
	return actions, r
}

// phoneRow returns a row within r that is tall enough for touch targets.
func phoneRow(r draw.Rect) draw.Rect { return widget.MiddleRow(r, ui.TouchLeast, phoneMargin) }

// drawSlots draws the slots, stretched or shrunk to fill row. It also sets the text scale, c.Type, for the playback
// controls, so it must run before drawTransport. Draw resets the scale afterwards.
func (p *Panel) drawSlots(c widget.Surface, row draw.Rect, slots []slot, in *In) {
	c.Add(ui.Node{ID: "bar", Role: ui.RoleGroup, Label: "Actions", Rect: row})
	gaps := widget.Gap * float32(len(slots)-1)
	stretch := (row.W - gaps) / (widthOf(slots) - gaps)
	// Shrink the text along with the slots, but not below normal size.
	c.Type = max(min(widget.BarTextScale, widget.BarTextScale*stretch), 1)

	for _, s := range slots {
		r := widget.CutLeftWithGap(&row, s.width*stretch)
		if s.ID == CounterID || s.ID == stepsLabelID {
			c.Label(r.Center(), s.ID, s.Label, draw.Sans, ui.SizeBody, draw.Center, c.Theme.Dim)
		} else {
			p.drawButton(c, r, s.Button, in)
		}
	}
}

// drawButton draws a slot's button. If Fire's label doesn't fit, it shortens the label and sets p.shortFire.
func (p *Panel) drawButton(c widget.Surface, r draw.Rect, b ui.Button, in *In) {
	// Only a case's steps get key caps, because the list of keys doesn't have them.
	if !in.Stops.Guide.InCase() || c.ButtonWidth(b) > r.W {
		b.Key = ""
	}
	b.Centered = b.Key == ""
	b.Strong = true
	if b.ID == in.Commands.Find("fire").Node && c.ButtonWidth(b) > r.W {
		p.shortFire = true
		b.Label = p.FireLabel(in.Targets)
	}

	// Only one button is highlighted at a time, and Play or the card's button takes precedence.
	stepIsElsewhere := in.AwaitsPlay || in.CardHasPrimaryButton
	if b.Kind == ui.Primary && stepIsElsewhere {
		b.Kind = ui.Button{}.Kind
	}
	c.Button(r, b)
}
