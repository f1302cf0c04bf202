// Package welcome draws the strip that tells a new visitor what Raft is, and offers the introduction.
package welcome

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// Height is the height of the strip, in points.
const Height = 44

const sentence = "Raft keeps servers in agreement, even when some of them crash."

// In has the contents of the strip.
type In struct {
	Start, Close string // the IDs of the buttons, which the shell binds
	Narrow       bool   // the layout of a phone
}

// Draw draws the strip in r.
func Draw(c widget.Surface, r draw.Rect, in In) {
	c.List.Rect(r, 0, c.Theme.Panel.Mix(c.Theme.Accent, 0.12))
	start := ui.Button{ID: in.Start, Label: "New to Raft? Start here", Strong: true, Centered: true}
	margin, size := float32(24), float32(15)
	if in.Narrow {
		start.Label = "Start here"
		margin, size = 12, ui.SizeSmall
	}
	widget.CutLeft(&r, margin)
	end := widget.CutRight(&r, Height)
	width := c.ButtonWidth(start) + widget.Gap

	text := widget.CutLeft(&r, min(c.Width(draw.Sans, size, sentence)+margin, r.W-width))
	text = widget.MiddleRow(text, c.ParagraphHeight(text.W, sentence, draw.Sans, size), 0)
	c.Paragraph(text, sentence, draw.Sans, size, c.Theme.Text)
	c.Add(ui.Node{ID: "welcome/text", Role: ui.RoleText, Label: sentence, Rect: text})

	target := widget.CutLeft(&r, width)
	button := widget.MiddleRow(target, 32, 0)
	c.Button(button, start)
	c.List.Box(button, 6, 0, c.Theme.Accent, 1.5)
	if n := c.Tree.Find(in.Start); n != nil { // a finger needs the whole height
		n.Rect = target
	}
	c.Button(end, ui.Button{ID: in.Close, Label: "Close the offer", Icon: draw.IconCross, IconOnly: true, Kind: ui.Link})
}
