package models

import (
	"fmt"
	"strings"
)

// fingerSize is the least width and height of a control, in pixels.
const fingerSize = 44

// slider lets the reader set a knob to a value from least to most. Each value has the column with its number: a tap
// there chooses the value, and a drag by the width of a column changes it by one.
type slider struct {
	knob, least, most int
	grid              grid
	lane              span // the range of y that takes taps and drags
	grip              point
	name, value       string // for a screen reader
}

func (s screen) gripRadius() float64 { return s.em/2 + 6 }

func (p *picture) slider(s slider) {
	for value := s.least; value <= s.most; value++ {
		p.moves = append(p.moves, p.at.with(s.knob, value))
	}

	x := s.grid.columns(s.least, s.most)
	lane := fmt.Sprintf(`<g data-knob="%d">%s</g>`, s.knob, rectangle(x.length(), s.lane.length()))
	const format = `<g data-knob="%d" role="slider" tabindex="0" aria-label="%s" aria-valuemin="%d" aria-valuemax="%d" ` +
		`aria-valuenow="%d" aria-valuetext="%s">%s<path d="M-3-4-7 0-3 4M3-4 7 0 3 4"/></g>`
	discs := circle("aura", fingerSize/2) + circle("knob", p.gripRadius())
	grip := fmt.Sprintf(format, s.knob, s.name, s.least, s.most, p.at[s.knob], s.value, discs)

	// All lanes lie behind all grips, so that no lane covers the grip of its neighbour.
	p.controls = append([]string{piece(key("lane", s.knob), "lane", point{x.middle(), s.lane.middle()}, lane)}, p.controls...)
	p.controls = append(p.controls, piece(key("grip", s.knob), "grip", s.grip, grip))
}

// button lets a click on some shapes lead to a position. If that is the present one, the button is disabled.
// It names only the knobs that change, as in {"2":0}, so that many rows of the table can share its piece.
func (p *picture) button(key, style string, at point, shapes, name string, to position) {
	p.moves = append(p.moves, to)
	var changes []string
	for knob, value := range to {
		if value != p.at[knob] {
			changes = append(changes, fmt.Sprintf(`"%d":%d`, knob, value))
		}
	}
	const format = `<g role="button" tabindex="0" aria-label="%s" aria-disabled="%t" data-to='{%s}'>%s</g>`
	p.controls = append(p.controls, piece(key, style, at, fmt.Sprintf(format, name, changes == nil, strings.Join(changes, ","), shapes)))
}
