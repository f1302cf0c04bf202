// Package canvas draws the texts, shapes and marks that all views share, and collects their nodes.
package canvas

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene/internal/viewtext"
	"raftarium/viz/ui"
)

// Each view draws through a Canvas, which has two outputs. List gets the shapes and texts. Tree gets a node for
// each element that a screen reader or the keyboard can reach.
//
// Lengths are in points. The views state most lengths "at scale 1", and pass them through Pt, which applies the
// user's text size.

// Canvas is the target of a view. Its owner sets the first fields before each view. The rest is memory that
// successive frames reuse. A Canvas must not be copied.
type Canvas struct {
	Style
	Marks
	Theme *ui.Theme
	List  *draw.List
	Tree  *ui.Tree

	Texts   viewtext.Builder // builds the texts of a frame, one at a time: finish a text before the next Begin
	Entries facts.Entries    // decodes log entries
	Lines   []string         // the rows of the last text that was wrapped; the next one overwrites them

	reserved    []draw.Rect  // the places that later labels must avoid; see room.go
	highlighted []facts.OpID // see highlight.go

	// These lists describe the last frame, for the handling of input. ForgetNodes empties them.
	things   []thingNode
	parts    []part
	instants []instantNode
	symbols  []Symbol
}

// Style has the properties of the screen.
type Style struct {
	// Type is the size of the type: the scale of all text and of the shapes that depend on it. 0 counts as 1.
	Type float32
	// Narrow selects the layout of a phone. Touch enlarges hit areas.
	Narrow, Touch bool
}

// Pt scales a length by Type.
//
//go:noinline
func (s *Style) Pt(x float32) float32 {
	if s.Type > 0 {
		return x * s.Type
	}
	return x
}

// The minimum side of a hit area, in points.
const (
	MouseHit = 24
	touchHit = 44
)

// MinHitSize returns the minimum side of a hit area, in points.
func (s *Style) MinHitSize() float32 {
	if s.Touch {
		return touchHit
	}
	return MouseHit
}

// StrokeColor returns the colour of a term for thin shapes. On a light background it darkens bright
// colours, so that a yellow ring is visible. Filled shapes use the original colour.
func (cv *Canvas) StrokeColor(c draw.Color) draw.Color {
	const (
		lightBackground = 0.5  // the luma from which a background counts as light
		brightColor     = 0.48 // the luma above which a colour is darkened, the more the brighter it is
		alpha           = 0xff // the mask of the opacity in 0xRRGGBBAA
	)
	if luma(cv.Theme.Background) < lightBackground {
		return c
	}
	dark := cv.Theme.Text&^alpha | c&alpha // the colour of text, with the opacity of c
	return c.Mix(dark, max(luma(c)-brightColor, 0)*0.75)
}

// luma returns the brightness of a colour (0xRRGGBBAA), from 0 to 1, with the weights of Rec. 709.
func luma(c draw.Color) float32 {
	return (0.2126*float32(c>>24) + 0.7152*float32(c>>16&0xff) + 0.0722*float32(c>>8&0xff)) / 255
}
