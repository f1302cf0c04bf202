// Package bar is the bar at the bottom of the window: the main actions or the way through the stops,
// and the controls of time. A presentation has a bar of its own.
//
// A stop is an instant at which a lesson pauses, with a note, a question or a task.
package bar

import (
	"strconv"

	"raftarium/netsim/cluster/recording"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/headline"
	"raftarium/viz/internal/player/choices"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// Panel describes the bar of the last layout, so that the caption names the buttons as they are shown.
// The zero value is that of a wide window.
type Panel struct {
	short     bool // see IsShort
	shortFire bool // the button Fire has no room for its whole label
}

// In has the contents of the bar.
type In struct {
	Commands *widget.Commands
	Targets  choices.In // the view and the selection, which decide on the targets of the actions
	// Stops is the state of the lesson's stops. It also says whether the screen is a phone or an embed.
	Stops       *headline.Source
	Recording   *recording.Recording // nil for a run that takes actions
	Speed       string               // the label of the present speed
	Highlighted string               // the ID of the button that the caption proposes, or ""

	Playing              bool
	Computing            bool // the simulation is computing its way to the end of a long jump
	Full                 bool // the run has reached its limit of memory
	Alarm                bool // a violation has stopped time
	AwaitsPlay           bool // the user must press Play to see the effect of an action
	CardHasPrimaryButton bool // the card of a client is open, and has the only primary button

	MoreOpen, DetailsOpen bool
}

// fullWidth is the width from which the bar has all actions, with their long labels.
const fullWidth = 1220

// The measures of the bar, in points.
const (
	phoneMargin    = 8
	margin         = 24
	twoRowsInset   = 3   // above the first of two rows
	transportWidth = 630 // at most, in a wide window
	leastGroupGap  = 8   // between the actions and the controls of time
)

// The largest share of a single row that the actions take.
const (
	phoneShare = 0.55
	wideShare  = 0.5
)

// IsShort reports whether a bar in r is too narrow for all actions. The button "Lose a reply" then moves to the
// drawer More, and Crash does not name its target.
func IsShort(r draw.Rect) bool { return r.W < fullWidth }

// Short is [IsShort] for the last layout.
func (p *Panel) Short() bool { return p.short }

// FireLabel returns the label of the button Fire in the last layout.
func (p *Panel) FireLabel(targets choices.In) string {
	if p.shortFire {
		return "Fire " + strconv.Itoa(targets.AppendsPerClick())
	}
	return targets.FireLabel()
}

// Draw draws the actions and the controls of time in r. It returns the room for the track of the
// timeline, which may be empty.
func (p *Panel) Draw(c widget.Surface, r draw.Rect, in *In) (track draw.Rect) {
	*p = Panel{short: IsShort(r)}
	c.List.Rect(r, 0, c.Theme.Panel)
	slots := in.slots(c, p.short)
	actions, transport := in.divide(r, widthOf(slots))

	p.drawSlots(c, actions, slots, in)
	if !in.Stops.HidesTools {
		track = in.drawTransport(c, transport)
	}
	c.Type = 0 // back to the normal size of text, which drawSlots has scaled
	return track
}

// divide returns the areas of the actions and of the "transport", which are the controls of time. want is the
// width that the actions would like to have. An upright phone has a row for each of the two.
func (in *In) divide(r draw.Rect, want float32) (actions, transport draw.Rect) {
	narrow := in.Stops.Narrow
	switch {
	case narrow && in.Stops.HidesTools: // the lesson hides the controls of time
		r = phoneRow(r)
		actions = widget.CutLeft(&r, min(want, r.W))
	case r.H > 2*widget.BarRow: // an upright phone
		widget.CutTop(&r, twoRowsInset)
		actions = phoneRow(widget.CutTop(&r, widget.BarRow))
		r = phoneRow(r)
	case narrow: // a phone in landscape orientation
		r = phoneRow(r)
		actions = widget.CutLeft(&r, min(want, r.W*phoneShare))
	default:
		r = widget.MiddleRow(r, ui.TouchLeast, margin)
		actions = widget.CutLeft(&r, min(want, r.W*wideShare))
		widget.CutLeft(&r, max(r.W-transportWidth, leastGroupGap))
	}
	return actions, r
}

// phoneRow returns the row of buttons within r, as high as a finger needs.
func phoneRow(r draw.Rect) draw.Rect { return widget.MiddleRow(r, ui.TouchLeast, phoneMargin) }

// drawSlots stretches or shrinks the slots so that they fill a row. It sets c.Type, the scale of all text, which also
// applies to the controls of time. So it must run before drawTransport, and Draw resets the scale afterwards.
func (p *Panel) drawSlots(c widget.Surface, row draw.Rect, slots []slot, in *In) {
	c.Add(ui.Node{ID: "bar", Role: ui.RoleGroup, Label: "Actions", Rect: row})
	gaps := widget.Gap * float32(len(slots)-1)
	stretch := (row.W - gaps) / (widthOf(slots) - gaps)
	// The text shrinks with the slots, from the scale BarType down to the normal size.
	c.Type = max(min(widget.BarType, widget.BarType*stretch), 1)

	for _, s := range slots {
		r := widget.CutLeftWithGap(&row, s.width*stretch)
		if s.ID == CounterID {
			c.Label(r.Center(), s.ID, s.Label, draw.Sans, ui.SizeBody, draw.Center, c.Theme.Dim, false)
		} else {
			p.drawButton(c, r, s.Button, in)
		}
	}
}

// drawButton draws the button of a slot. It shortens the label of Fire if that has no room, and records this in p.
func (p *Panel) drawButton(c widget.Surface, r draw.Rect, b ui.Button, in *In) {
	b.Key = "" // no key cap
	b.Centered = true
	b.Strong = true
	if b.ID == in.Commands.Find("fire").Node && c.ButtonWidth(b) > r.W {
		p.shortFire = true
		b.Label = p.FireLabel(in.Targets)
	}

	// Only one button is highlighted at a time. If that is Play or the card's button, this one gets the normal kind.
	stepIsElsewhere := in.AwaitsPlay || in.CardHasPrimaryButton
	if b.Kind == ui.Primary && stepIsElsewhere {
		b.Kind = ui.Button{}.Kind
	}
	c.Button(r, b)
}
