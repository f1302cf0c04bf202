package stage

import (
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/ui"
)

// The foot is a line of text at the bottom of the stage. It has the caller's hint, or else the two configurations
// during joint consensus (section 6).

// roomForFoot is the height, at scale 1, from which the stage has a margin for its foot line.
const roomForFoot = 160

// footMargin is the room that the arranger keeps free below the servers, at scale 1. Together with their padding, it
// holds the foot line. The margin stays when there is no line, so that a new line does not move the servers.
const footMargin = 16

// drawFoot draws the foot line, if there is one and the stage is high enough.
func drawFoot(cv *canvas.Canvas, v *cluster.View, in *In, area draw.Rect) {
	const lineHeight = 18
	height := cv.Pt(lineHeight)
	row := draw.Rect{X: area.X + cv.Pt(6), Y: area.Y + area.H - height, W: area.W - cv.Pt(12), H: height}

	line := in.Hint
	short := "" // replaces line if that has no room
	color := cv.Theme.Dim
	if c := &v.Config; line == "" && inJoint(v) && !in.Hidden.Roles() {
		short = cv.Texts.Begin().Str("old voters ").Members(c.Outgoing, "S").Str(", new voters ").Members(c.Voters, "S").End()
		line = cv.Texts.Begin().Str("Joint consensus: ").Str(short).End()
		color = cv.Theme.Text
	}
	const minLines = 4 // the least height of a stage with a foot line, in heights of that line
	if line == "" || area.H < minLines*row.H {
		return
	}

	shown := cv.FirstFitting(row.W, draw.Sans, canvas.Small, line, short, cv.Fit(line, draw.Sans, canvas.Small, row.W))
	patch := draw.Rect{X: area.X, Y: row.Y, W: cv.Width(shown, draw.Sans, canvas.Small) + cv.Pt(12), H: row.H}
	cv.List.Rect(patch, cv.Pt(4), cv.Theme.Background) // this patch hides the edge of an island behind the text
	drawFittingText(cv, row, draw.Sans, canvas.Small, color, shown)
	cv.Tree.Add(ui.Node{ID: "stage/foot", Role: ui.RoleText, Label: "Note", Value: line, Rect: row})
}

// drawFittingText draws the first of the texts that fits into r, and keeps other texts away from it.
func drawFittingText(cv *canvas.Canvas, r draw.Rect, font draw.Font, size float32, color draw.Color, texts ...string) {
	s := cv.FirstFitting(r.W, font, size, texts...)
	at := draw.Point{X: r.X, Y: r.Center().Y}
	cv.Text(at, s, font, size, draw.Left, color)
	cv.Reserve(cv.TextRect(at, cv.Width(s, font, size), size, draw.Left))
}
