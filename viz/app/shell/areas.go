package shell

import (
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// areas contains the rectangles of the parts of the window. A part with an empty rectangle is not
// shown.
type areas struct {
	whole, top, strip    draw.Rect
	panel                draw.Rect // the controls, or the open drawer
	tabs, stage          draw.Rect
	inspector, narration draw.Rect
	card                 draw.Rect // see card
	transport            draw.Rect // the time controls of a narrow window
	logs, timeline       draw.Rect
	bar                  draw.Rect // opens the drawers of a narrow window
	narrow, dense        bool
	slide                bool    // the stage has the logs too
	aside                bool    // a phone in landscape orientation
	large                bool    // type is large
	side                 float32 // width of the right panel of a wide window
}

// Windows narrower than narrowBelow get the layout of a phone. So do windows narrower than
// uprightBelow that are in portrait orientation or lower than lowBelow. In windows lower than
// denseBelow, controls are closer together.
const (
	narrowBelow  = 820
	uprightBelow = 1000
	lowBelow     = 480
	denseBelow   = 830
)

// sideWidth returns the width of the right panel of a wide window. With large type the panel is
// narrower, because the stage needs the space, unless a card with two buttons is open.
func (s *Shell) sideWidth() float32 {
	card := s.cardNow()
	switch {
	case card == captionCard && s.guided():
		return min(max(s.size.X*0.28, 280), 420)
	case s.size.X >= 1240:
		return 316
	case s.settings.Large && card != tourCard && card != captionCard && card != lessonCard && card != tipCard:
		return 220
	}
	return 256
}

// needs describes the contents that determine the division of a window.
type needs struct {
	servers    int
	strip, bug bool    // there is a banner; it is that of a seeded bug
	card       float32 // the height of the open card, 0 if there is none
	guided     bool    // the card of the stops needs the whole height
	reading    bool    // the user follows the stops, and needs no controls
	tip        bool    // the card is a tip, which refers to the stage and the narration
	clients    bool    // the user must reach each client
	cluster    bool    // the stage shows the cluster, and no other view
	story      bool    // a story is open
	futures    bool    // the run has several
	timeline   float32 // its preferred height
	drawer     Drawer
}

// arrange divides the window.
func (s *Shell) arrange(o *scene.Options) areas {
	a := areas{whole: draw.Rect{W: s.size.X, H: s.size.Y}, side: s.sideWidth(), large: s.settings.Large, narrow: narrow(s.size), dense: s.size.Y < denseBelow}
	if s.presenting || s.browsing() {
		return a
	}
	card := s.cardNow()
	n := needs{
		servers: len(s.view.Servers), strip: s.hasBanner(), bug: s.view.Bug != "",
		story: s.story.open(), futures: len(s.travel.Futures()) > 1, timeline: s.timeline.height(s, o), drawer: s.drawer,
	}
	_, task := s.task()
	n.guided = card == captionCard && s.guided()
	n.clients = task && a.narrow && s.taskNeedsClients()
	n.tip, n.cluster = card == tipCard, s.tab == tabCluster
	n.reading = card == captionCard && !task && !s.strayed() && (s.inLesson() || a.narrow) && s.drawer == noDrawer
	if a.narrow {
		n.card = cards[card].height(s, lowerWidth(s.size))
		a.arrangeNarrow(&n)
		return a
	}
	n.card = cards[card].height(s, a.side)
	a.arrangeWide(&n)
	if a.inspector.Empty() && (n.story || s.selected.Kind != scene.Nothing) {
		a.inspector, a.narration = a.narration, draw.Rect{} // the only room goes to the requested part
	}
	return a
}

// transportLeast is the minimum width of the time controls.
const transportLeast = 338

// narrow reports whether a window gets the layout of a phone.
func narrow(size draw.Point) bool {
	return size.X < narrowBelow || size.X < uprightBelow && (size.X < size.Y || size.Y < lowBelow)
}

// isLandscape reports whether a window is a phone in landscape orientation.
func isLandscape(size draw.Point) bool {
	return size.Y < lowBelow && size.X > size.Y && size.X < uprightBelow
}

// lowerWidth returns the width of the part below the stage in a narrow window. In landscape
// orientation that part is beside the stage.
func lowerWidth(size draw.Point) float32 {
	if isLandscape(size) {
		return max(size.X*0.5, transportLeast)
	}
	return size.X
}

// cutTop cuts a strip of height h from the top of r and returns it.
func cutTop(r *draw.Rect, h float32) draw.Rect {
	h = min(max(h, 0), r.H)
	out := draw.Rect{X: r.X, Y: r.Y, W: r.W, H: h}
	r.Y, r.H = r.Y+h, r.H-h
	return out
}

func cutBottom(r *draw.Rect, h float32) draw.Rect {
	h = min(max(h, 0), r.H)
	r.H -= h
	return draw.Rect{X: r.X, Y: r.Y + r.H, W: r.W, H: h}
}

func cutLeft(r *draw.Rect, w float32) draw.Rect {
	w = min(max(w, 0), r.W)
	out := draw.Rect{X: r.X, Y: r.Y, W: w, H: r.H}
	r.X, r.W = r.X+w, r.W-w
	return out
}

func cutRight(r *draw.Rect, w float32) draw.Rect {
	w = min(max(w, 0), r.W)
	r.W -= w
	return draw.Rect{X: r.X + r.W, Y: r.Y, W: w, H: r.H}
}

// largeLogs returns the maximum height of the logs of n servers with large type. It is at most a
// third of the room, because large type must enlarge the servers too.
func largeLogs(n int, room float32) float32 {
	return min(max(0.28*room, 46+15*float32(n)), room/3)
}

// logsHeight returns the preferred height of the logs of n servers, with an index line and a
// legend.
func logsHeight(n int, room float32) float32 {
	row := float32(34)
	if n > 5 {
		row = 26
	}
	return min(46+float32(n)*row, room)
}

// In a wide window, the right panel extends down beside the logs if these keep a width of
// besideLeast. The inspector and the narration are hidden, or at least partLeast high.
const (
	besideLeast = 700
	partLeast   = 128
)

func (a *areas) arrangeWide(n *needs) {
	servers, card := n.servers, n.card
	r := a.whole
	a.top = cutTop(&r, 48)
	if !n.reading {
		a.panel = cutLeft(&r, 224)
	}
	if n.strip { // beside the controls, which do not move
		a.strip = cutTop(&r, 30)
	}
	timeline, tabs := min(n.timeline, r.H*0.18), float32(44)
	if a.large || r.H < 600 {
		if tabs = 40; !n.futures {
			timeline = min(timeline, 66)
		}
	}
	a.timeline = cutBottom(&r, timeline)
	logs := logsHeight(servers, r.H*0.42)
	if a.large {
		logs = min(logs, largeLogs(servers, r.H))
	}
	var side draw.Rect
	if w := a.side; r.W-w >= besideLeast || n.reading || n.guided {
		// Narration and inspector need the height more than the logs need the width.
		side = cutRight(&r, w)
		a.logs = cutBottom(&r, logs)
	} else {
		a.logs = cutBottom(&r, logs)
		side = cutRight(&r, w)
	}
	a.card = cutTop(&side, card)
	if card > 0 && side.H < partLeast/2 {
		a.card.H += cutTop(&side, side.H).H
	}
	switch {
	case card > 0 && side.H < 2*partLeast || n.guided || n.tip:
		// Only one of the two has room. A lesson and a violation refer to the narration.
	case side.H*0.42 < partLeast:
		a.inspector = cutTop(&side, side.H-partLeast)
	default:
		a.inspector = cutTop(&side, side.H*0.58)
	}
	a.narration = side
	a.tabs = cutTop(&r, tabs)
	a.stage = r
}

// bars contains the heights of the bars of a narrow window.
type bars struct{ top, strip, transport, tabs, bar float32 }

var (
	upright = bars{top: 52, strip: 36, transport: 56, tabs: 48, bar: 56}
	onSide  = bars{top: 44, strip: 30, transport: 52, tabs: 44, bar: 48}
	// Large type magnifies the bars, so fewer points give a finger the same height.
	uprightLarge = bars{top: 44, strip: 30, transport: 48, tabs: 44, bar: 46}
)

// answerStrip is the height of a strip with a button for a finger.
const answerStrip = ui.TouchLeast + 4

func (a *areas) arrangeNarrow(n *needs) {
	servers, card, drawer := n.servers, n.card, n.drawer
	r, size, high := a.whole, draw.Point{X: a.whole.W, Y: a.whole.H}, &upright
	a.aside = isLandscape(size)
	aside := a.aside
	switch {
	case aside:
		high = &onSide
	case a.large:
		high = &uprightLarge
	}
	a.top = cutTop(&r, high.top)
	switch {
	case n.bug && !aside:
		a.strip = cutTop(&r, answerStrip)
	case n.strip:
		a.strip = cutTop(&r, high.strip)
	}
	if n.reading {
		a.arrangeReading(n, r, high)
		return
	}
	a.bar = cutBottom(&r, high.bar)
	short := !aside && r.H < 420
	least := 25 + 15*float32(servers) // the minimum height of the logs below a card
	var lower draw.Rect
	if aside { // the parts that are otherwise below the stage have no room there
		lower = cutRight(&r, lowerWidth(size))
	} else if n.guided && !n.clients && drawer == noDrawer && !short && high.transport+card+least >= r.H*mostLower {
		// The card scrolls. A slide has larger servers beside its logs, but no room for clients.
		if a.slide = n.cluster; a.slide {
			card = min(card, r.H*0.34)
			lower = cutBottom(&r, high.transport+card)
		} else {
			card = r.H * 0.3
			lower = cutBottom(&r, high.transport+card+least)
		}
	} else {
		part := lowerPart(short, card > 0, drawer != noDrawer)
		if a.large && part == logsPart {
			part = logsPartLarge
		}
		if rest := lowerPart(short, card > 0, false); drawer != noDrawer && r.H*rest-high.transport >= drawerLeast {
			part = rest // the drawer covers the logs, and no server moves
		}
		if drawer == drawerClients || drawer == drawerFaults && r.H*logsPart-high.transport >= 3*clientsRow { // the user watches the servers
			part = min(part, logsPart)
		}
		if want := (high.transport + card + least) / r.H; card > 0 && drawer == noDrawer && !short && !n.tip && want > part && want < mostLower {
			part = want // a small increase shows both card and logs
		}
		if over := r.H*part - high.transport - card; card > 0 && drawer == noDrawer && !short && over > 0 && over < least-0.5 {
			part = (high.transport + card) / r.H // the stage gets a rest that is too small for the logs
		}
		lower = cutBottom(&r, r.H*part)
	}
	a.transport = cutTop(&lower, min(high.transport, lower.H))
	switch {
	case drawer == drawerClients && lower.H >= clientsRow+least/2:
		a.panel = cutBottom(&lower, clientsRow)
		a.logs = lower
	case drawer != noDrawer:
		a.panel = lower
	case card > 0 && !short:
		// The logs stay visible below the card, because the card may refer to them.
		if lower.H-card < least-0.5 {
			card = lower.H
		}
		a.card = cutTop(&lower, card)
		a.logs = lower
	default:
		low := float32(ui.TouchLeast)
		if a.large {
			low = 32
		}
		a.timeline = cutBottom(&lower, max(min(lower.H-least-30, n.timeline), low))
		a.logs = lower
	}
	a.tabs = cutTop(&r, high.tabs)
	a.stage = r
}

// arrangeReading divides r, a phone without its top bar, between a slide and the card of the stops.
func (a *areas) arrangeReading(n *needs, r draw.Rect, high *bars) {
	if a.aside {
		a.card = cutRight(&r, lowerWidth(draw.Point{X: a.whole.W, Y: a.whole.H}))
	} else {
		a.card = cutBottom(&r, min(max(n.card, r.H*0.24), r.H*0.46))
	}
	a.slide = true
	a.tabs = cutTop(&r, high.tabs)
	a.stage = r
}

// mostLower is the largest part of a portrait window that a card may take from the stage.
const mostLower = 0.54

// clientsRow is the height of the drawer with the operations.
const clientsRow = ui.TouchLeast + 8

// drawerLeast is the minimum height of the drawer in a portrait window whose stage keeps its size.
const drawerLeast = 240

// lowerPart returns the fraction of a portrait window that is below the stage.
func lowerPart(short, card, drawer bool) float32 {
	switch {
	case short:
		return 0.4
	case drawer:
		return 0.56
	case card:
		return 0.48
	}
	return logsPart
}

// logsPart is the fraction of a portrait window below a stage with logs. With large type it is
// smaller, because the servers must become larger too.
const (
	logsPart      = 0.42
	logsPartLarge = 0.35
)
