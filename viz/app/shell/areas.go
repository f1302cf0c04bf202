package shell

import (
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/internal/welcome"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
)

// areas contains the rectangles of the parts of the window. A part with an empty rectangle is not
// shown.
type areas struct {
	whole, top, bar draw.Rect
	offer           draw.Rect // of the introduction
	headline        draw.Rect // the sentence
	cardRest        draw.Rect // the part of a card that has no room there
	stage, logs     draw.Rect // only the view of the cluster has logs
	answer          draw.Rect // the answer to an exam question, in place of the stage
	panel           draw.Rect // the controls under More
	inspector, feed draw.Rect
	timeline        draw.Rect // the lanes
	narrow          bool
	scale           float32 // of the sentence, the cluster and the logs
}

// Windows narrower than narrowBelow get the layout of a phone. So do windows narrower than
// uprightBelow that are in portrait orientation or lower than lowBelow.
const (
	narrowBelow  = 820
	uprightBelow = 1000
	lowBelow     = 480
)

// narrow reports whether a window gets the layout of a phone.
func narrow(size draw.Point) bool {
	uprightOrLow := size.X < size.Y || size.Y < lowBelow
	return size.X < narrowBelow || size.X < uprightBelow && uprightOrLow
}

// isLandscape reports whether a window is a phone in landscape orientation.
func isLandscape(size draw.Point) bool {
	return size.Y < lowBelow && size.X > size.Y && size.X < uprightBelow
}

// The sizes of the fixed parts, in points.
const (
	topHeight = 46
	barHeight = 64
	barRow    = 48 // a phone has two
	sideWidth = 320
	partLeast = 128 // the minimum height of the inspector and of the feed
)

// needs describes the contents that determine the division of a window.
type needs struct {
	servers    int
	view       tab
	drawer     Drawer
	presenting bool
	offer      bool                        // of the introduction
	inspects   bool                        // the inspector has a subject of the user's choice
	logsFirst  bool                        // the logs are the subject
	hidden     script.Parts                // by a lesson
	timeline   float32                     // the preferred height of the lanes
	headline   func(width float32) float32 // its preferred height
	// answer divides an area between the open answer and the logs. It is nil if there is no answer.
	answer func(draw.Rect) (answer, logs draw.Rect)
}

// stageScale returns the scale of a window's contents. A presentation is read from a distance.
func stageScale(size draw.Point, presenting bool) float32 {
	if presenting {
		return max(float32(int(min(size.X/64, size.Y/36)))/12, 1)
	}
	return min(max(min(size.X/1366, size.Y/657), 1), 1.6)
}

// arrange divides a window.
func arrange(size draw.Point, n *needs) areas {
	r := draw.Rect{W: size.X, H: size.Y}
	a := areas{whole: r, narrow: narrow(size), scale: stageScale(size, n.presenting)}
	upright := a.narrow && !isLandscape(size)
	switch {
	case n.presenting:
		a.bar = widget.CutBottom(&r, barRow)
	case upright && !n.hidden.Has(script.PartTools):
		a.top = widget.CutTop(&r, topHeight)
		a.bar = widget.CutBottom(&r, 2*barRow+4)
	case a.narrow:
		a.top = widget.CutTop(&r, topHeight)
		a.bar = widget.CutBottom(&r, barRow+4)
	default:
		a.top = widget.CutTop(&r, topHeight)
		a.bar = widget.CutBottom(&r, barHeight)
	}
	var side draw.Rect
	if n.drawer != noDrawer && !upright {
		side = widget.CutRight(&r, min(sideWidth, r.W*0.45))
		if n.drawer != drawerMore && !a.narrow {
			a.timeline = widget.CutBottom(&r, min(n.timeline, r.H*0.25))
		}
	}
	if n.offer && !a.narrow {
		a.offer = widget.CutTop(&r, welcome.Height)
	}
	a.headline = widget.CutTop(&r, min(n.headline(r.W), r.H*0.5))
	if n.offer && a.narrow { // the servers have no room to spare
		caption := a.headline
		a.offer = widget.CutBottom(&caption, welcome.LineHeight)
	}
	if n.drawer != noDrawer && upright { // in the place of the logs
		side = widget.CutBottom(&r, r.H*0.55)
		if n.drawer != drawerMore && !n.inspects {
			a.timeline = widget.CutBottom(&side, min(n.timeline, side.H*0.4))
		}
	}
	switch {
	case n.drawer == drawerMore:
		a.panel = side
	case side.H >= 3*partLeast:
		a.inspector = widget.CutTop(&side, side.H*0.48)
		a.feed = side
	case n.inspects:
		a.inspector = side
	default:
		a.feed = side
	}
	if n.answer != nil {
		a.answer, a.logs = n.answer(r)
		return a
	}
	a.stage = r
	if n.view == tabCluster && (side.Empty() || !upright) {
		if !upright {
			r.X = r.X + 8
			r.W = r.W - 16
			r.H = r.H - 4
		}
		o := scene.Options{Type: a.scale, Narrow: a.narrow, LogsFirst: n.logsFirst, Hidden: n.hidden}
		a.stage, a.logs = o.Split(r, n.servers)
	}
	return a
}
