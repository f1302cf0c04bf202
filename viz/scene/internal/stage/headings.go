package stage

import "raftarium/viz/draw"

// Each side of a partition has a heading that says whether it has a majority. A heading reserves its room early, so
// that it stands still, but is drawn after the messages, so that they pass behind it.

// heading is the heading of a side, such as "Minority: 2 of 5".
type heading struct {
	lines             [2]string // the second may be ""
	rect              draw.Rect
	size              float32    // of the font, at scale 1
	color, patchColor draw.Color // of the text, and of the patch behind it
}

const (
	headingLeading = 1.25 // the distance of the lines, in font sizes
	headingPadding = 3    // at the left and the right, in points; it is not scaled
)

// showsMajorities reports whether the colours, the headings of enclosures and the screen reader reveal which side has a
// majority. They do not while the user has a question to answer (Asking), or before a lesson has introduced the roles.
// The visible headings of islands depend only on Asking: see drawIslands.
func (st *stage) showsMajorities() bool { return !st.in.Asking && !st.in.Hidden.Roles() }

// cutOff is the heading of every side during a question, so that it reveals no majority.
var cutOff = majority{heading: "cut off", count: "cut off"}

// spokenHeading returns the heading of a side for a screen reader.
func (st *stage) spokenHeading(m majority) string {
	if st.showsMajorities() {
		return m.heading
	}
	return "cut off from the other servers"
}

// headingSize returns an unplaced rectangle with room for a heading.
func (st *stage) headingSize(h *heading) (r draw.Rect) {
	for _, line := range h.lines {
		if line != "" {
			r.W = max(r.W, st.Width(line, draw.SansBold, h.size)+2*headingPadding)
			r.H += st.Pt(h.size * headingLeading)
		}
	}
	return r
}

// addHeading reserves h.rect, so that later texts avoid it. [stage.drawHeadings] draws the heading later.
func (st *stage) addHeading(g *Geometry, h heading) {
	g.headings = append(g.headings, h)
	st.Reserve(h.rect)
}

// drawHeadings draws each heading on an opaque patch, so that messages pass behind it.
func (st *stage) drawHeadings(g *Geometry) {
	for _, h := range g.headings {
		st.List.Rect(h.rect, headingPadding, h.patchColor)
		step := st.Pt(h.size * headingLeading)
		for i, line := range h.lines {
			at := draw.Point{X: h.rect.X + headingPadding, Y: h.rect.Y + step*(float32(i)+0.5)}
			st.Text(at, line, draw.SansBold, h.size, draw.Left, h.color)
		}
	}
}

// Headings returns the rectangles of the headings of a partition.
func (g *Geometry) Headings() (all []draw.Rect) {
	for _, h := range g.headings {
		all = append(all, h.rect)
	}
	return all
}
