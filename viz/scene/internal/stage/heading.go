package stage

import (
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/viewtext"
	"raftarium/viz/ui"
)

// Each side of a partition has a heading that says whether it has a majority. Headings reserve their space early so
// that they stay put, but are drawn late so that messages pass behind them.

// heading is a side's heading, such as "Minority: 2 of 5".
type heading struct {
	lines             [2]string // the second may be ""
	rect              draw.Rect
	size              float32    // unscaled font size
	color, patchColor draw.Color // text and background colours
}

const (
	headingLeading = 1.25 // line spacing, as a multiple of the font size
	headingPadding = 3    // left and right, in points; never scaled
)

// measure returns h's size, as a rectangle at the origin.
func (h *heading) measure(cv *canvas.Canvas) (r draw.Rect) {
	for _, line := range h.lines {
		if line != "" {
			r.W = max(r.W, cv.Width(line, draw.SansBold, h.size)+2*headingPadding)
			r.H += cv.Pt(h.size * headingLeading)
		}
	}
	return r
}

// drawHeadings draws each heading on an opaque patch, so that messages pass behind it.
func drawHeadings(cv *canvas.Canvas, headings []heading) {
	for _, h := range headings {
		cv.List.Rect(h.rect, headingPadding, h.patchColor)
		step := cv.Pt(h.size * headingLeading)
		for i, line := range h.lines {
			at := draw.Point{X: h.rect.X + headingPadding, Y: h.rect.Y + step*(float32(i)+0.5)}
			cv.Text(at, line, draw.SansBold, h.size, draw.Left, h.color)
		}
	}
}

// disclosure says whether the stage reveals which side of a partition has a majority.
type disclosure uint8

const (
	disclosed         disclosure = iota // the colours, the headings and the screen reader reveal it
	hiddenForQuestion                   // a question is open, so each heading just says "cut off"
	hiddenForBeginner                   // a lesson has not introduced the roles, so no heading is visible
)

// cutOff replaces every side's heading during a question, so as not to reveal the majority.
var cutOff = majority{heading: "cut off", count: "cut off"}

// spoken returns a side's heading for screen readers.
func (d disclosure) spoken(m majority) string {
	if d == disclosed {
		return m.heading
	}
	return "cut off from the other servers"
}

// colors returns a side's heading colour and background tint.
func (d disclosure) colors(th *ui.Theme, canCommit bool) (heading, tint draw.Color) {
	const green, amber = 0x3fb68b, 0xf2b84b
	switch {
	case d != disclosed:
		return th.Dim, th.Dim
	case canCommit:
		return th.OK, th.OK.Mix(draw.RGB(green), 0.7)
	default:
		return th.Warning, th.Warning.Mix(draw.RGB(amber), 0.7)
	}
}

// tintOpacity applies to the background of islands and enclosures.
const tintOpacity = 0.1

// sideNode returns a side's tree node, with a label such as "Side of S4 S5 C1". island is its region index, or noRegion
// for an enclosure, which has no clients. The caller fills in Value and Rect.
func sideNode(t *viewtext.Builder, g *Geometry, side script.ServerSet, island int) ui.Node {
	t.Begin().Str("Side of")
	for _, s := range g.servers {
		if side.Has(s.id) {
			t.Str(" ").Server(s.id)
		}
	}
	for _, c := range g.clients {
		if island != noRegion && c.region == island {
			t.Str(" ").Client(c.id)
		}
	}

	label := t.End()
	id := t.Begin().Str("stage/side/").Num(uint64(side.First())).End()
	return ui.Node{ID: id, Role: ui.RoleText, Label: label}
}

// drawPartitionLine draws a red dashed line that separates two sides.
func drawPartitionLine(cv *canvas.Canvas, opacity float32, points ...draw.Point) {
	cv.List.DashedLine(cv.Theme.Danger.Fade(opacity), cv.Pt(2), cv.Pt(5), cv.Pt(6), points...)
}
