package models

import (
	"fmt"
	"strings"

	"raftarium/cmd/internal/site/models/internal/sim"
)

// fingerSize is the least width and height of a control, in pixels.
const fingerSize = 44

// slider lets the reader choose a value from least to most. Each value has the column with its number: a tap there
// chooses the value, and a drag by the width of a column changes it by one.
type slider struct {
	id          int // unique among the sliders of a model
	value       int
	least, most int
	to          func(value int) sim.Position

	grid grid
	lane span // the range of y that takes taps and drags
	grip point

	name, valueText string // for a screen reader
}

// targets returns the position for each value, from least to most.
func (s slider) targets() []sim.Position {
	var all []sim.Position
	for value := s.least; value <= s.most; value++ {
		all = append(all, s.to(value))
	}
	return all
}

func (s slider) lanePiece() string {
	x := s.grid.columns(s.least, s.most)
	lane := fmt.Sprintf(`<g data-slider="%d">%s</g>`, s.id, rectangle(x.length(), s.lane.length()))
	return piece(key("lane", s.id), "lane", point{x.middle(), s.lane.middle()}, lane)
}

// gripPiece returns the grip in the position at. It lists the move to each value, from least to most.
func (s slider) gripPiece(at sim.Position, size screen) string {
	var moves []string
	for _, to := range s.targets() {
		moves = append(moves, changedKnobs(at, to))
	}
	forScript := fmt.Sprintf(`data-slider="%d" data-moves='[%s]'`, s.id, strings.Join(moves, ","))
	role := fmt.Sprintf(`role="slider" tabindex="0" aria-label="%s" aria-disabled="%t"`, s.name, s.least == s.most)
	values := fmt.Sprintf(`aria-valuemin="%d" aria-valuemax="%d" aria-valuenow="%d" aria-valuetext="%s"`,
		s.least, s.most, s.value, s.valueText)

	shapes := circle("aura", fingerSize/2) + circle("knob", size.gripRadius()) + s.arrows()
	return piece(key("grip", s.id), "grip", s.grip, fmt.Sprintf(`<g %s %s %s>%s</g>`, forScript, role, values, shapes))
}

// arrows returns the signs for the directions in which the grip can move.
func (s slider) arrows() string {
	canGoLeft := s.value > s.least
	canGoRight := s.value < s.most
	switch {
	case canGoLeft && canGoRight:
		return `<path d="M-3-4-7 0-3 4M3-4 7 0 3 4"/>`
	case canGoLeft:
		return `<path d="M2-5-3 0 2 5"/>`
	case canGoRight:
		return `<path d="M-2-5 3 0-2 5"/>`
	}
	return ""
}

// button lets a click on some shapes lead to a position. If that is the current one, the button is disabled.
type button struct {
	key, style string
	place      point
	shapes     string
	name       string // for a screen reader
	to         sim.Position
}

func (b button) piece(at sim.Position) string {
	const format = `<g role="button" tabindex="0" aria-label="%s" aria-disabled="%t" data-to='%s'>%s</g>`
	return piece(b.key, b.style, b.place, fmt.Sprintf(format, b.name, b.to == at, changedKnobs(at, b.to), b.shapes))
}

// changedKnobs describes a move for model.js. For example, {"2":0} leads from "1 3 2" to "1 3 0". It names only the
// knobs that change, so that many rows of the table can share the piece of a control.
func changedKnobs(from, to sim.Position) string {
	before := from.Knobs()
	var changes []string
	for knob, value := range to.Knobs() {
		if value != before[knob] {
			changes = append(changes, fmt.Sprintf(`"%d":%d`, knob, value))
		}
	}
	return "{" + strings.Join(changes, ",") + "}"
}
