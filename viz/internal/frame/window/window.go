// Package window divides the window among the bars and panels. It turns sizes into rectangles, and has
// no state.
//
// The "stage" shows the open view, which is usually the cluster. The "headline" above it has the caption or a card. A
// "drawer" is a panel that the user opens: More has the settings, and Details has the inspector and the event log.
// The "offer" is the strip that invites a new visitor to the introduction.
//
// A "narrow" window has the layout of a phone. It is "upright" unless it is a phone in landscape orientation. An
// upright window has its drawer below the stage, and any other has it at the right.
package window

import (
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/headline"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
)

// Areas contains the rectangles of the parts of the window. A part with an empty rectangle is not
// shown.
type Areas struct {
	Whole, Top, Bar draw.Rect
	Offer           draw.Rect // the strip that offers the introduction
	Headline        draw.Rect // the caption, or a card in its place
	CardRest        draw.Rect // the part of a card that has no room there
	Stage, Logs     draw.Rect // only the view of the cluster has logs
	Answer          draw.Rect // the answer to an exam question, in place of the stage
	More            draw.Rect // the drawer More
	Inspector       draw.Rect // in the drawer Details; an explanation also stands here
	EventLog        draw.Rect // the event log, in the drawer Details
	Timeline        draw.Rect // the lanes of the servers, while Details is open
	Narrow          bool      // the layout of a phone
	Scale           float32   // of the caption, the cluster and the logs
}

// Needs describes the contents that determine the division of a window.
type Needs struct {
	Size                draw.Point
	Servers             int
	Cluster             bool // the view is that of the cluster, which has logs
	More                bool // the drawer More is open
	Details             bool // the drawer Details is open
	Presenting          bool
	Offer               float32      // the share of its height that the offer of the introduction has, or 0
	HasInspectorSubject bool         // the inspector has a subject of the user's choice, or a recording
	ShowsExplanation    bool         // an explanation has the place of the inspector
	LogsFirst           bool         // the scenario is about the logs, so they get most of the room
	Hidden              script.Parts // the parts that a lesson hides
	Timeline            float32      // the preferred height of the lanes
	Card                *headline.In // the contents above the stage
	// Answer divides an area between the open answer and the logs. It is nil if there is no answer.
	Answer func(draw.Rect) (answer, logs draw.Rect)
}

// TopHeight is the height of the bar at the top, in points.
const TopHeight = 46

// The sizes of the other fixed parts, in points.
const (
	barHeight   = 64
	barPadding  = 4 // added to the rows of a phone's bottom bar
	drawerWidth = 320
	leastPart   = 128 // the minimum height of the inspector and of the event log
	sideMargin  = 8   // left and right of the cluster and its logs
	footMargin  = 4   // below them

	tabletHeight = 900 // the least height of a narrow window that is no phone
)

// The largest shares of the remaining room that the parts take.
const (
	headlineShare     = 0.5
	drawerBesideShare = 0.45
	drawerBelowShare  = 0.55
	timelineShare     = 0.25
	logsBelowShare    = 0.35 // below an explanation on a phone
	inspectorShare    = 0.48
)

// Undivided returns the areas of a window that is not divided yet: only Whole, Narrow and Scale are set.
func Undivided(size draw.Point, presenting bool) Areas {
	return Areas{Whole: draw.Rect{W: size.X, H: size.Y}, Narrow: Narrow(size), Scale: Scale(size, presenting)}
}

// Divide divides a window, with the whole card above the stage.
func Divide(c widget.Surface, n *Needs) Areas {
	d := begin(n)
	return d.finish(n.Card.Height(c, d.rest.W))
}

// division is a window that is partly divided. Each step cuts one part from rest, so earlier parts have priority.
// The division has two halves, begin and finish, because the height of the card depends on the width that begin
// leaves.
type division struct {
	Areas
	needs   *Needs
	upright bool      // a phone in portrait orientation
	rest    draw.Rect // the room that no part has yet
	drawer  draw.Rect
}

// begin places the parts that determine the width of the card.
func begin(n *Needs) division {
	d := division{Areas: Undivided(n.Size, n.Presenting), needs: n}
	d.upright = d.Narrow && !Landscape(n.Size)
	d.rest = d.Whole
	d.cutBars()
	if !d.upright {
		d.cutDrawerBeside()
	}
	return d
}

// finish places a card of the given height, and the parts below it.
// The order matters: fillRest needs the drawer, the two steps after it take room from the logs that it has placed,
// and fillDrawer needs the final drawer.
func (d *division) finish(cardHeight float32) Areas {
	d.cutHeadline(cardHeight)
	if d.upright && !d.listReplacesCluster() {
		d.cutDrawerBelow()
	}
	d.fillRest()
	if d.listReplacesCluster() {
		d.replaceClusterWithList()
	}
	if d.needs.Offer > 0 && d.Narrow {
		d.cutOfferBelowLogs()
	}
	d.fillDrawer()
	return d.Areas
}

// cutBars places the top bar and the bottom bar. An upright phone needs two rows for the actions and the controls
// of time.
// One row suffices if a lesson hides the tools. A presentation has no top bar.
func (d *division) cutBars() {
	if d.needs.Presenting {
		d.Bar = widget.CutBottom(&d.rest, widget.BarRow)
		return
	}
	height := float32(barHeight)
	if d.upright && !d.needs.Hidden.Has(script.PartTools) {
		height = 2*widget.BarRow + barPadding
	} else if d.Narrow {
		height = widget.BarRow + barPadding
	}
	d.Top = widget.CutTop(&d.rest, TopHeight)
	d.Bar = widget.CutBottom(&d.rest, height)
}

// cutDrawerBeside places the open drawer at the right, and the timeline of Details below the cluster.
func (d *division) cutDrawerBeside() {
	n := d.needs
	if n.More || n.Details {
		d.drawer = widget.CutRight(&d.rest, min(drawerWidth, d.rest.W*drawerBesideShare))
	}
	if n.Details && !d.Narrow {
		d.Timeline = widget.CutBottom(&d.rest, min(n.Timeline, d.rest.H*timelineShare))
	}
}

// cutHeadline places the card, and in a wide window the offer above it.
func (d *division) cutHeadline(height float32) {
	if d.needs.Offer > 0 && !d.Narrow {
		d.Offer = widget.CutTop(&d.rest, d.needs.Offer*headline.WelcomeHeight)
	}
	d.Headline = widget.CutTop(&d.rest, min(height, d.rest.H*headlineShare))
}

// cutOfferBelowLogs places the offer on a phone. The logs are nearly empty until the first action, which ends
// the offer. So they lend it their room, and the servers do not move.
func (d *division) cutOfferBelowLogs() {
	const heading, row = 19, 14 // the least heights with which the logs show all rows
	spare := d.Logs.H - heading - row*float32(d.needs.Servers)
	if spare >= headline.LeastWelcomeHeight && !d.needs.LogsFirst {
		d.Offer = widget.CutBottom(&d.Logs, min(spare, headline.WelcomeHeight))
	}
}

// listReplacesCluster reports whether a phone's Details has an explanation or the event log. Their rows are as
// high as a finger, so only two or three would fit below the cluster. A tablet has room for the events there.
// The other views and an exam's answer keep their place.
func (d *division) listReplacesCluster() bool {
	n := d.needs
	listsEvents := !n.HasInspectorSubject && n.Size.Y < tabletHeight
	return d.upright && n.Details && (n.ShowsExplanation || listsEvents) && n.Cluster && n.Answer == nil
}

// replaceClusterWithList gives the drawer the place of the cluster. Below an explanation, the logs stay where they
// are, unless they leave it too little room.
func (d *division) replaceClusterWithList() {
	var logs float32
	if d.needs.ShowsExplanation {
		logs = min(d.Logs.H, d.rest.H*logsBelowShare)
	}
	// fillRest has not consumed rest, so it is still the whole room of the cluster and the logs.
	d.drawer = d.rest
	d.Logs = widget.CutBottom(&d.drawer, logs)
	d.Stage = draw.Rect{}
}

// cutDrawerBelow puts the drawer in the place of the logs.
func (d *division) cutDrawerBelow() {
	if d.needs.More || d.needs.Details {
		d.drawer = widget.CutBottom(&d.rest, d.rest.H*drawerBelowShare)
	}
}

// fillDrawer divides the drawer among its panels. Details shows both the inspector and the event log if it is high
// enough and has no explanation. Otherwise it shows the inspector if that has a subject, and else the event log.
func (d *division) fillDrawer() {
	n, r := d.needs, d.drawer

	// An upright window has its timeline in the drawer. It yields to the inspector's subject, and needs a high
	// drawer.
	if d.upright && n.Details && !n.HasInspectorSubject && r.H >= 2*leastPart {
		d.Timeline = widget.CutBottom(&r, min(n.Timeline, r.H*timelineShare))
	}

	hasTwoPanels := r.H >= 3*leastPart && !n.ShowsExplanation && !d.listReplacesCluster()
	switch {
	// Without an open drawer, r is empty, and so are the areas that these cases set.
	case n.More:
		d.More = r
	case hasTwoPanels:
		d.Inspector = widget.CutTop(&r, r.H*inspectorShare)
		d.EventLog = r
	case n.HasInspectorSubject:
		d.Inspector = r
	default:
		d.EventLog = r
	}
}

// fillRest gives the remaining room to the view and the logs.
func (d *division) fillRest() {
	n, r := d.needs, d.rest
	if n.Answer != nil {
		d.Answer, d.Logs = n.Answer(r)
		return
	}
	drawerHidesLogs := d.upright && !d.drawer.Empty()
	if !n.Cluster || drawerHidesLogs {
		d.Stage = r
		return
	}
	if !d.upright {
		r.X += sideMargin
		r.W -= 2 * sideMargin
		r.H -= footMargin
	}
	o := scene.Options{Type: d.Scale, Narrow: d.Narrow, LogsFirst: n.LogsFirst, Hidden: n.Hidden}
	d.Stage, d.Logs = o.Split(r, n.Servers)
}

// DrawLines draws the lines between the parts of the window.
func (a *Areas) DrawLines(c widget.Surface) {
	belowTop := a.Headline
	belowTop.Y = a.Top.Y + a.Top.H // above the offer
	belowTop.W = a.Whole.W         // a divided card has only a part of the width
	for _, r := range [...]draw.Rect{belowTop, a.Timeline, a.More, a.Inspector, a.EventLog, a.Bar} {
		if r.Empty() {
			continue
		}
		c.List.Rect(widget.CutTop(&r, 1), 0, c.Theme.Line)
		// A part that does not begin at the window's left edge, such as a drawer, also gets a line at its left.
		if r.X > 0 {
			c.List.Rect(widget.CutLeft(&r, 1), 0, c.Theme.Line)
		}
	}
	if r := a.Inspector; !r.Empty() && a.Stage.Empty() && a.Answer.Empty() { // it is above the logs
		c.List.Rect(widget.CutBottom(&r, 1), 0, c.Theme.Line)
	}
}
