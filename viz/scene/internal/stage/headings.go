package stage

import "raftarium/viz/draw"

// Each side of a partition has a heading that says whether it has a majority. A heading reserves its room early, so
// that it stands still, but is drawn after the messages, so that they pass behind it.

// heading is the heading of a side, such as "Minority: 2 of 5".
type heading struct {
	lines         [2]string // the second may be ""
	rect          draw.Rect
	size          float32    // of the font, at scale 1
	color, ground draw.Color // of the text, and of the patch behind it
}

const (
	headingLeading = 1.25 // the distance of the lines, in font sizes
	headingPadding = 3    // at the left and the right
)

// showsMajorities reports whether sides have headings, and the colours of a majority and a minority. They have
// neither while the user has a question to answer, or before a lesson has introduced the roles.
func (st *stage) showsMajorities() bool { return !st.in.Asking && !st.in.Hidden.Roles() }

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

// addHeading takes the room of a heading. [stage.drawHeadings] draws it later.
func (st *stage) addHeading(g *Geometry, h heading) {
	g.headings = append(g.headings, h)
	st.Take(h.rect)
}

// drawHeadings draws each heading on a patch of its ground, so that messages pass behind it.
func (st *stage) drawHeadings(g *Geometry) {
	for _, h := range g.headings {
		st.List.Rect(h.rect, headingPadding, h.ground)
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
