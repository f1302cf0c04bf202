package models

import (
	"fmt"
	"strings"

	"raftarium/cmd/internal/site/models/internal/sim"
)

// minTouchSize is a control's minimum width and height, in pixels.
const minTouchSize = 44

// slider lets the reader pick a value from minValue to maxValue. Value n corresponds to grid column n: tapping the
// column selects it, and dragging by one column width changes the value by one.
type slider struct {
	id                 int // unique within the model
	value              int
	minValue, maxValue int
	to                 func(value int) sim.Position

	grid grid
	lane span // the vertical range that responds to taps and drags
	grip point

	name, valueText string // for screen readers
}

// targets returns the position for each value, in ascending order.
func (s slider) targets() []sim.Position {
	var all []sim.Position
	for value := s.minValue; value <= s.maxValue; value++ {
		all = append(all, s.to(value))
	}
	return all
}

func (s slider) laneElement() string {
	x := s.grid.columns(s.minValue, s.maxValue)
	lane := fmt.Sprintf(`<g data-slider="%d">%s</g>`, s.id, rectangle(x.length(), s.lane.length()))
	return element(key("lane", s.id), "lane", point{x.middle(), s.lane.middle()}, lane)
}

// gripElement returns the SVG for the slider's handle in position at, including the move to each value.
func (s slider) gripElement(at sim.Position, size screen) string {
	var moves []string
	for _, to := range s.targets() {
		moves = append(moves, changedKnobs(at, to))
	}
	forScript := fmt.Sprintf(`data-slider="%d" data-moves='[%s]'`, s.id, strings.Join(moves, ","))
	role := fmt.Sprintf(`role="slider" tabindex="0" aria-label="%s" aria-disabled="%t"`, s.name, s.minValue == s.maxValue)
	values := fmt.Sprintf(`aria-valuemin="%d" aria-valuemax="%d" aria-valuenow="%d" aria-valuetext="%s"`,
		s.minValue, s.maxValue, s.value, s.valueText)

	shapes := circle("aura", minTouchSize/2) + circle("knob", size.gripRadius()) + s.arrows()
	return element(key("grip", s.id), "grip", s.grip, fmt.Sprintf(`<g %s %s %s>%s</g>`, forScript, role, values, shapes))
}

// arrows returns chevrons showing which directions the grip can move in.
func (s slider) arrows() string {
	canGoLeft := s.value > s.minValue
	canGoRight := s.value < s.maxValue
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

// button is a clickable shape that leads to a position. It's disabled if that is the current position.
type button struct {
	key, style string
	place      point
	shapes     string
	name       string // for screen readers
	to         sim.Position
}

func (b button) element(at sim.Position) string {
	const format = `<g role="button" tabindex="0" aria-label="%s" aria-disabled="%t" data-to='%s'>%s</g>`
	return element(b.key, b.style, b.place, fmt.Sprintf(format, b.name, b.to == at, changedKnobs(at, b.to), b.shapes))
}

// changedKnobs encodes a move for model.js. For example, {"2":0} leads from "1 3 2" to "1 3 0". Each of those numbers
// is a "knob" (see [sim.Position]). Listing only the knobs that change lets many table rows share a control's SVG.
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
