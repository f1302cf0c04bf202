// Package bar is the bar at the bottom of the window: the main actions or the way through the stops,
// and the controls of time. A presentation has a bar of its own.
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
	short     bool
	shortFire bool // the button Fire has no room for its whole label
}

// In has the contents of the bar.
type In struct {
	Commands    *widget.Commands
	Targets     choices.In
	Stops       *headline.Source     // also describes the screen
	Recording   *recording.Recording // nil for a run that takes actions
	Speed       string
	Highlighted string // the node of the primary button, or ""

	Playing     bool
	Computing   bool // a long jump is on its way
	Full        bool // the run has reached its limit of memory
	Alarm       bool // a violation has stopped time
	AwaitsPlay  bool // Play is the next step
	CardHasStep bool // the card of a client has the primary button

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

// IsShort reports whether a bar in r leaves the button Lose a reply to More, and Crash without its target.
func IsShort(r draw.Rect) bool { return r.W < fullWidth }

// Short is [IsShort] for the last layout.
func (p *Panel) Short() bool { return p.short }

// FireLabel returns the label of the button Fire in the last layout.
func (p *Panel) FireLabel(targets choices.In) string {
	if p.shortFire {
		return "Fire " + strconv.Itoa(targets.Firing())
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
	if !in.Stops.Minimal {
		track = in.drawTransport(c, transport)
	}
	c.Type = 0
	return track
}

// divide returns the rows for actions that want a width, and for the controls of time. A phone has a row
// for each.
func (in *In) divide(r draw.Rect, want float32) (actions, transport draw.Rect) {
	narrow := in.Stops.Narrow
	switch {
	case narrow && in.Stops.Minimal:
		r = phoneRow(r)
		actions = widget.CutLeft(&r, min(want, r.W))
	case r.H > 2*widget.BarRow:
		widget.CutTop(&r, twoRowsInset)
		actions = phoneRow(widget.CutTop(&r, widget.BarRow))
		r = phoneRow(r)
	case narrow:
		r = phoneRow(r)
		actions = widget.CutLeft(&r, min(want, r.W*phoneShare))
	default:
		r = widget.MiddleRow(r, ui.TouchLeast, margin)
		actions = widget.CutLeft(&r, min(want, r.W*wideShare))
		widget.CutLeft(&r, max(r.W-transportWidth, leastGroupGap))
	}
	return actions, r
}

func phoneRow(r draw.Rect) draw.Rect { return widget.MiddleRow(r, ui.TouchLeast, phoneMargin) }

// drawSlots stretches the slots over a row. It sets the scale of the texts for the whole bar.
func (p *Panel) drawSlots(c widget.Surface, row draw.Rect, slots []slot, in *In) {
	c.Add(ui.Node{ID: "bar", Role: ui.RoleGroup, Label: "Actions", Rect: row})
	gaps := widget.Gap * float32(len(slots)-1)
	stretch := (row.W - gaps) / (widthOf(slots) - gaps)
	c.Type = max(min(widget.BarType, widget.BarType*stretch), 1)

	for _, s := range slots {
		r := widget.CutLeft(&row, s.width*stretch)
		widget.CutLeft(&row, widget.Gap)
		if s.ID == CounterID {
			c.Label(r.Center(), s.ID, s.Label, draw.Sans, ui.SizeBody, draw.Center, c.Theme.Dim, false)
		} else {
			p.drawButton(c, r, s.Button, in)
		}
	}
}

func (p *Panel) drawButton(c widget.Surface, r draw.Rect, b ui.Button, in *In) {
	b.Key = ""
	b.Centered = true
	b.Strong = true
	if b.ID == in.Commands.Find("fire").Node && c.ButtonWidth(b) > r.W {
		p.shortFire = true
		b.Label = p.FireLabel(in.Targets)
	}
	stepIsElsewhere := in.AwaitsPlay || in.CardHasStep
	if b.Kind == ui.Primary && stepIsElsewhere {
		b.Kind = ui.Button{}.Kind
	}
	c.Button(r, b)
}
