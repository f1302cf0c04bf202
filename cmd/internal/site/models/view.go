package models

import (
	"html"
	"regexp"
	"slices"

	"raftarium/cmd/internal/site/models/internal/sim"
)

// view is what the reader sees and can do in one position.
type view struct {
	picture  *picture
	sentence string // plain text, in which backticks enclose code
	won      bool   // the reader has met the challenge

	sliders []slider
	buttons []button
	then    sim.Position // follows by itself, or is nil
}

var backticks = regexp.MustCompile("`(.*?)`")

func (v view) sentenceHTML() string {
	return backticks.ReplaceAllString(html.EscapeString(v.sentence), "<code>$1</code>")
}

// moves returns the positions to which the controls lead, and the one that follows by itself.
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

// pieces returns the picture with its controls, from the back to the front. at is the position of the view.
func (v view) pieces(at sim.Position) []string {
	all := slices.Clone(v.picture.pieces)

	// All lanes lie behind all grips, so that no lane covers the grip of its neighbour.
	for _, s := range v.sliders {
		all = append(all, s.lanePiece())
	}
	for _, s := range v.sliders {
		all = append(all, s.gripPiece(at, v.picture.screen))
	}
	for _, b := range v.buttons {
		all = append(all, b.piece(at))
	}
	return all
}
