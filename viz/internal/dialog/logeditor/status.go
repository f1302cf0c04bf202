package logeditor

import (
	"strings"

	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// status is the content of the banner above the logs.
type status struct {
	heading string
	detail  string // the reason, and any remarks on a paste
	color   draw.Color
	hasRun  bool // "Show me" can play a run that produces the logs
}

// bannerHeight returns the banner's height in a dialog with the given body. Only a large dialog has room for the detail.
func bannerHeight(c widget.Surface, body draw.Rect, narrow bool) float32 {
	const tallBanner, minBodyHeight = 88, 440
	if narrow || body.H < c.Size(minBodyHeight) {
		return c.ControlHeight() + buttonGap
	}
	return c.Size(tallBanner)
}

// draw draws the banner in r. It leaves out the detail, and returns false, if that doesn't fit.
func (s status) draw(c widget.Surface, r draw.Rect) (detailFits bool) {
	const padding, largeHeading = 12, 19
	c.List.Rect(r, 6, c.Theme.Panel.Mix(s.color, 0.1))
	widget.CutLeft(&r, padding)
	widget.CutRight(&r, padding)
	if s.hasRun {
		show := ui.Button{ID: c.On("editor/show", ShowOrigin{}), Label: "Show me", Centered: true}
		c.Button(widget.MiddleRow(widget.CutRight(&r, c.ButtonWidth(show)), c.ControlHeight(), 0), show)
	}
	c.Add(ui.Node{ID: "editor/status", Role: ui.RoleStatus, Label: strings.TrimSpace(s.heading + " " + s.detail), Rect: r})

	size := float32(largeHeading)
	for size > ui.SizeBody && c.Width(draw.SansBold, size, c.Translations.Lookup(s.heading))+padding > r.W {
		size--
	}
	height := c.ParagraphHeight(r.W, s.heading, draw.SansBold, size)
	detailHeight := c.ParagraphHeight(r.W, s.detail, draw.Sans, ui.SizeBody)
	showsDetail := s.detail != "" && height+detailHeight <= r.H
	if showsDetail {
		height += detailHeight
	}

	r.Y += max(r.H-height, 0) / 2
	r.Y += widget.ParagraphWithin(c.Context, r, s.heading, draw.SansBold, size, s.color)
	if showsDetail {
		c.Paragraph(r, s.detail, draw.Sans, ui.SizeBody, c.Theme.Text)
	}
	return showsDetail || s.detail == ""
}
