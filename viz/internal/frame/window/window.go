// Package window divides the window among the bars and panels. It's stateless: [Divide] turns [Needs] into [Areas].
//
// This package uses the following terms:
//
//   - The Stage area shows the main view, usually the cluster. The headline above it shows the caption or a card.
//   - A drawer is a panel that the user opens. More holds the settings, and Details holds the inspector and event log.
//   - A narrow window gets the phone layout, and counts as portrait unless it's a phone in landscape orientation. The
//     drawer goes at the bottom in portrait, and on the right otherwise.
package window

import (
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/headline"
	"raftarium/viz/internal/frame/welcome"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
)

// Areas holds the bounds of each part of the window. An empty rectangle means that the part is hidden.
type Areas struct {
	Whole, Top, Bar draw.Rect
	Welcome         draw.Rect // the welcome strip
	Headline        draw.Rect // the caption or card
	CardRest        draw.Rect // the part of a card that doesn't fit in Headline
	Stage, Logs     draw.Rect // there are logs only with the cluster view or an exam answer
	Answer          draw.Rect // an exam answer, which replaces Stage
	More            draw.Rect // the More drawer
	Inspector       draw.Rect // in the Details drawer; also used for explanations
	EventLog        draw.Rect // in the Details drawer
	Timeline        draw.Rect // the server lanes, while Details is open
	Narrow          bool      // the phone layout is in use
	Scale           float32   // applies to the caption, cluster and logs
}

// Needs describes what has to fit in the window.
type Needs struct {
	Size                draw.Point
	Servers             int
	Cluster             bool // the cluster view, with its logs, is open
	More                bool // the More drawer is open
	Details             bool // the Details drawer is open
	Presenting          bool
	Welcome             float32      // fraction of the welcome strip's height to show, or 0
	HasInspectorSubject bool         // the inspector is showing the user's selection or a recording
	ShowsExplanation    bool         // an explanation replaces the inspector
	LogsFirst           bool         // the scenario is about the logs, so they get most of the space
	Hidden              script.Parts // the parts that a lesson hides
	Timeline            float32      // the preferred height of the lanes
	Card                *headline.In // the headline's contents
	MinHeadline         float32      // the headline's minimum height, which makes room for a step's card
	// Answer divides an area between the open answer and the logs. It is nil if there is no answer.
	Answer func(draw.Rect) (answer, logs draw.Rect)
}

// TopHeight is the top bar's height, in points.
const TopHeight = 46

// Other fixed dimensions, in points.
const (
	barHeight      = 64
	barPadding     = 4 // added to the rows of a phone's bottom bar
	drawerWidth    = 320
	minPanelHeight = 128 // for the inspector and the event log
	sideMargin     = 8   // left and right of the cluster and its logs
	bottomMargin   = 4   // below them

	tabletHeight = 900 // a narrow window at least this tall isn't a phone
)

// The maximum fraction of the remaining space that each part can take.
const (
	headlineShare     = 0.5
	drawerBesideShare = 0.45
	drawerBelowShare  = 0.55
	timelineShare     = 0.25
	logsBelowShare    = 0.35 // below an explanation on a phone
	inspectorShare    = 0.48
)

// Undivided returns Areas with only Whole, Narrow and Scale set.
func Undivided(size draw.Point, presenting bool) Areas {
	return Areas{Whole: draw.Rect{W: size.X, H: size.Y}, Narrow: Narrow(size), Scale: Scale(size, presenting)}
}

// Divide lays out the window with the entire card in the headline.
func Divide(c widget.Surface, n *Needs) Areas {
	l := beginLayout(n)
	return l.finish(n.Card.Height(c, l.rest.W))
}

// layout is a window layout in progress. Each step cuts one part from rest, so earlier parts have priority. There are
// two phases, beginLayout and finish, because the card's height depends on the width left by the first.
type layout struct {
	Areas
	needs    *Needs
	portrait bool      // narrow, and not a landscape phone
	rest     draw.Rect // unassigned space
	drawer   draw.Rect
}

// beginLayout places the parts that determine the card's width.
func beginLayout(n *Needs) layout {
	l := layout{Areas: Undivided(n.Size, n.Presenting), needs: n}
	l.portrait = l.Narrow && !Landscape(n.Size)
	l.rest = l.Whole
	l.cutBars()
	if !l.portrait {
		l.cutDrawerBeside()
	}
	return l
}

// finish places a card of the given height and everything below it. Order matters: fillRest depends on the drawer, the
// next two steps take space from the logs that it places, and fillDrawer needs the drawer's final size.
func (l *layout) finish(cardHeight float32) Areas {
	l.cutHeadline(cardHeight)
	if l.portrait && !l.listReplacesCluster() {
		l.cutDrawerBelow()
	}
	l.fillRest()
	if l.listReplacesCluster() {
		l.replaceClusterWithList()
	}
	if l.needs.Welcome > 0 && l.Narrow {
		l.cutWelcomeBelowLogs()
	}
	l.fillDrawer()
	return l.Areas
}

// cutBars places the top and bottom bars. A portrait phone needs separate rows for the actions and the playback
// controls, unless a lesson hides the tools. Presentations have no top bar.
func (l *layout) cutBars() {
	if l.needs.Presenting {
		l.Bar = widget.CutBottom(&l.rest, widget.BarRow)
		return
	}
	height := float32(barHeight)
	if l.portrait && !l.needs.Hidden.Has(script.PartTools) {
		height = 2*widget.BarRow + barPadding
	} else if l.Narrow {
		height = widget.BarRow + barPadding
	}
	l.Top = widget.CutTop(&l.rest, TopHeight)
	l.Bar = widget.CutBottom(&l.rest, height)
}

// cutDrawerBeside places the open drawer on the right and, for Details, the timeline below the cluster.
func (l *layout) cutDrawerBeside() {
	n := l.needs
	if n.More || n.Details {
		l.drawer = widget.CutRight(&l.rest, min(drawerWidth, l.rest.W*drawerBesideShare))
	}
	if n.Details && !l.Narrow {
		l.Timeline = widget.CutBottom(&l.rest, min(n.Timeline, l.rest.H*timelineShare))
	}
}

// cutHeadline places the card and, in a wide window, the welcome strip above it.
func (l *layout) cutHeadline(height float32) {
	if l.needs.Welcome > 0 && !l.Narrow {
		l.Welcome = widget.CutTop(&l.rest, l.needs.Welcome*welcome.Height)
	}
	height = max(height, l.needs.MinHeadline)
	l.Headline = widget.CutTop(&l.rest, min(height, l.rest.H*headlineShare))
}

// cutWelcomeBelowLogs places the welcome strip on a phone. It borrows space from the logs so that the servers don't
// move. The logs are nearly empty until the first action, which dismisses the strip.
func (l *layout) cutWelcomeBelowLogs() {
	const heading, row = 19, 14 // minimum heights for showing every log row
	spare := l.Logs.H - heading - row*float32(l.needs.Servers)
	if spare >= welcome.MinHeight && !l.needs.LogsFirst {
		l.Welcome = widget.CutBottom(&l.Logs, min(spare, welcome.Height))
	}
}

// listReplacesCluster reports whether an explanation or the event log should replace the cluster view on a phone. Their
// rows are finger-sized, so only two or three would fit below it. Tablets do have space for the event log there. Other
// views and exam answers are never replaced.
func (l *layout) listReplacesCluster() bool {
	n := l.needs
	listsEvents := !n.HasInspectorSubject && n.Size.Y < tabletHeight
	return l.portrait && n.Details && (n.ShowsExplanation || listsEvents) && n.Cluster && n.Answer == nil
}

// replaceClusterWithList gives the cluster's area to the drawer. The logs stay in place below an explanation, but get
// at most logsBelowShare of the height.
func (l *layout) replaceClusterWithList() {
	var logs float32
	if l.needs.ShowsExplanation {
		logs = min(l.Logs.H, l.rest.H*logsBelowShare)
	}
	// fillRest doesn't consume rest, so it still covers both the cluster and the logs.
	l.drawer = l.rest
	l.Logs = widget.CutBottom(&l.drawer, logs)
	l.Stage = draw.Rect{}
}

// cutDrawerBelow puts the drawer where the logs would be.
func (l *layout) cutDrawerBelow() {
	if l.needs.More || l.needs.Details {
		l.drawer = widget.CutBottom(&l.rest, l.rest.H*drawerBelowShare)
	}
}

// fillDrawer divides the drawer among its panels. Details shows both the inspector and the event log if it's tall
// enough and no explanation is open. Otherwise it shows the inspector if there is something to inspect, or else the
// event log.
func (l *layout) fillDrawer() {
	n, r := l.needs, l.drawer

	// In portrait, the timeline goes in the drawer if that is tall enough and nothing is being inspected.
	if l.portrait && n.Details && !n.HasInspectorSubject && r.H >= 2*minPanelHeight {
		l.Timeline = widget.CutBottom(&r, min(n.Timeline, r.H*timelineShare))
	}

	hasTwoPanels := r.H >= 3*minPanelHeight && !n.ShowsExplanation && !l.listReplacesCluster()
	switch {
	// If no drawer is open, r is empty, so these cases assign empty areas.
	case n.More:
		l.More = r
	case hasTwoPanels:
		l.Inspector = widget.CutTop(&r, r.H*inspectorShare)
		l.EventLog = r
	case n.HasInspectorSubject:
		l.Inspector = r
	default:
		l.EventLog = r
	}
}

// fillRest gives the remaining space to the view and the logs.
func (l *layout) fillRest() {
	n, r := l.needs, l.rest
	if n.Answer != nil {
		l.Answer, l.Logs = n.Answer(r)
		return
	}
	drawerHidesLogs := l.portrait && !l.drawer.Empty()
	if !n.Cluster || drawerHidesLogs {
		l.Stage = r
		return
	}
	if !l.portrait {
		r.X += sideMargin
		r.W -= 2 * sideMargin
		r.H -= bottomMargin
	}
	o := scene.Options{Type: l.Scale, Narrow: l.Narrow, LogsFirst: n.LogsFirst, Hidden: n.Hidden}
	l.Stage, l.Logs = o.Split(r, n.Servers)
}

// DrawLines draws the dividers between the parts of the window.
func (a *Areas) DrawLines(c widget.Surface) {
	belowTop := a.Headline
	belowTop.Y = a.Top.Y + a.Top.H // above the welcome strip
	belowTop.W = a.Whole.W         // a split card doesn't span the full width
	for _, r := range [...]draw.Rect{belowTop, a.Timeline, a.More, a.Inspector, a.EventLog, a.Bar} {
		if r.Empty() {
			continue
		}
		c.List.Rect(widget.CutTop(&r, 1), 0, c.Theme.Line)
		// Parts away from the window's left edge, such as a drawer, also get a left border.
		if r.X > 0 {
			c.List.Rect(widget.CutLeft(&r, 1), 0, c.Theme.Line)
		}
	}
	if r := a.Inspector; !r.Empty() && a.Stage.Empty() && a.Answer.Empty() { // the inspector is above the logs
		c.List.Rect(widget.CutBottom(&r, 1), 0, c.Theme.Line)
	}
}
