package stage

import (
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/ui"
)

// The foot is a line of text at the bottom of the stage. It has the caller's hint, or else the two configurations
// during joint consensus (section 6).

// roomForFoot is the height, at scale 1, from which the stage has a margin for its foot line.
const roomForFoot = 160

// footMargin is the room that stage.arrange keeps free below the servers, at scale 1. Together with their padding, it
// holds the foot line. The margin stays when there is no line, so that a new line does not move the servers.
const footMargin = 16

// drawFoot draws the foot line, if there is one and the stage is high enough.
func (st *stage) drawFoot(area draw.Rect) {
	const lineHeight = 18
	height := st.Pt(lineHeight)
	row := draw.Rect{X: area.X + st.Pt(6), Y: area.Y + area.H - height, W: area.W - st.Pt(12), H: height}

	line := st.in.Hint
	short := "" // replaces line if that has no room
	color := st.Theme.Dim
	if c := &st.View.Config; line == "" && inJoint(st.View) && !st.in.Hidden.Roles() {
		short = st.Texts.Begin().Str("old voters ").Members(c.Outgoing, "S").Str(", new voters ").Members(c.Voters, "S").End()
		line = st.Texts.Begin().Str("Joint consensus: ").Str(short).End()
		color = st.Theme.Text
	}
	const minLines = 4 // the least height of a stage with a foot line, in heights of that line
	if line == "" || area.H < minLines*row.H {
		return
	}

	shown := st.FirstFitting(row.W, draw.Sans, canvas.Small, line, short, st.Fit(line, draw.Sans, canvas.Small, row.W))
	patch := draw.Rect{X: area.X, Y: row.Y, W: st.Width(shown, draw.Sans, canvas.Small) + st.Pt(12), H: row.H}
	st.List.Rect(patch, st.Pt(4), st.Theme.Background) // this patch hides the edge of an island behind the text
	st.drawFittingText(row, draw.Sans, canvas.Small, color, shown)
	st.Tree.Add(ui.Node{ID: "stage/foot", Role: ui.RoleText, Label: "Note", Value: line, Rect: row})
}
