package stage

import (
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/ui"
)

// The footer is a line of text at the bottom of the stage. It shows the caller's hint or, failing that, both
// configurations during joint consensus (section 6).

// minHeightForFooter is the unscaled stage height needed to reserve footerMargin.
const minHeightForFooter = 160

// footerMargin is the unscaled space left below the servers which, together with their padding, holds the footer. It's
// reserved even without a footer, so that the servers don't move when one appears.
const footerMargin = 16

// drawFooter draws the footer, if there is one and the stage is tall enough.
func drawFooter(cv *canvas.Canvas, v *cluster.View, in *In, area draw.Rect) {
	const lineHeight = 18
	height := cv.Pt(lineHeight)
	row := draw.Rect{X: area.X + cv.Pt(6), Y: area.Y + area.H - height, W: area.W - cv.Pt(12), H: height}

	line := in.Hint
	short := "" // fallback if line doesn't fit
	color := cv.Theme.Dim
	if c := &v.Config; line == "" && inJoint(v) && !in.Hidden.Roles() {
		short = cv.Texts.Begin().Str("old voters ").Members(c.Outgoing, "S").Str(", new voters ").Members(c.Voters, "S").End()
		line = cv.Texts.Begin().Str("Joint consensus: ").Str(short).End()
		color = cv.Theme.Text
	}
	const minLines = 4 // minimum stage height, in footer heights
	if line == "" || area.H < minLines*row.H {
		return
	}

	full := line
	if in.Hint != "" { // a sentence, unlike the list of voters
		full = cv.Translations.Show(line)
	}
	shown := cv.FirstFitting(row.W, draw.Sans, canvas.Small, full, short, cv.Fit(full, draw.Sans, canvas.Small, row.W))
	patch := draw.Rect{X: area.X, Y: row.Y, W: cv.Width(shown, draw.Sans, canvas.Small) + cv.Pt(12), H: row.H}
	cv.List.Rect(patch, cv.Pt(4), cv.Theme.Background) // hide any island edge behind the text
	drawFittingText(cv, row, draw.Sans, canvas.Small, color, shown)
	cv.Tree.Add(ui.Node{ID: "stage/foot", Role: ui.RoleText, Label: "Note", Value: line, Rect: row})
}

// drawFittingText draws the first string that fits in r, and reserves its space.
func drawFittingText(cv *canvas.Canvas, r draw.Rect, font draw.Font, size float32, color draw.Color, texts ...string) {
	s := cv.FirstFitting(r.W, font, size, texts...)
	at := draw.Point{X: r.X, Y: r.Center().Y}
	cv.Text(at, s, font, size, draw.Left, color)
	cv.Reserve(cv.TextRect(at, cv.Width(s, font, size), size, draw.Left))
}
