package models

import (
	"html"
	"regexp"
	"slices"

	"raftarium/cmd/internal/site/models/internal/sim"
)

// view is what the reader sees and can do in one position.
type view struct {
	picture *picture
	caption string // plain text, with code in backticks
	won     bool   // the reader has completed the challenge

	sliders []slider
	buttons []button
	then    sim.Position // the position that follows automatically, or nil
}

var backticks = regexp.MustCompile("`(.*?)`")

func (v view) captionHTML() string {
	return backticks.ReplaceAllString(html.EscapeString(v.caption), "<code>$1</code>")
}

// moves returns the positions that the controls lead to, plus any that follows automatically.
func (v view) moves() []sim.Position {
	var all []sim.Position
	for _, s := range v.sliders {
		all = append(all, s.targets()...)
	}
	for _, b := range v.buttons {
		all = append(all, b.to)
	}
	if v.then != nil {
		all = append(all, v.then)
	}
	return all
}

// elements returns the SVG elements for the drawing and its controls, back to front. at must be the view's position.
func (v view) elements(at sim.Position) []string {
	all := slices.Clone(v.picture.elements)

	// Put all the lanes behind all the grips, so that a lane can't cover a neighbouring grip.
	for _, s := range v.sliders {
		all = append(all, s.laneElement())
	}
	for _, s := range v.sliders {
		all = append(all, s.gripElement(at, v.picture.screen))
	}
	for _, b := range v.buttons {
		all = append(all, b.element(at))
	}
	return all
}
