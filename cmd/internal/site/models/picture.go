package models

import (
	"fmt"
	"html"
	"math"
	"strings"
)

// picture collects the drawing of one position, without its controls.
//
// Each piece is an SVG group with a key, which is unique in its picture. If the next picture has the same key, the
// piece glides to its new place. A style is a list of classes of model.css.
type picture struct {
	screen
	pieces []string // from the back to the front
}

func (p *picture) svg(height float64) string {
	const format = `<svg class="model" viewBox="0 0 %g %g" font-size="%g"><rect class="paper" width="100%%" height="100%%"/>%s</svg>`
	return fmt.Sprintf(format, p.width, height, p.em, strings.Join(p.pieces, ""))
}

func (p *picture) add(key, style string, at point, shapes string) {
	p.pieces = append(p.pieces, piece(key, style, at, shapes))
}

func (p *picture) text(key, style string, at point, text string) {
	p.add(key, style, at, textShape(text))
}

func (p *picture) box(key, style string, x, y span, text string) {
	p.add(key, style, point{x.middle(), y.middle()}, rectangle(x.length(), y.length())+textShape(text))
}

func (p *picture) line(key, style string, from, to point) {
	p.add(key, style, from, fmt.Sprintf(`<path d="M0 0L%.0f %.0f"/>`, to.x-from.x, to.y-from.y))
}

// arrow leaves a gap at both ends, for example for the discs of two servers.
func (p *picture) arrow(key, style string, from, to point, gap float64) {
	dx := to.x - from.x
	dy := to.y - from.y
	degrees := math.Atan2(dy, dx) * 180 / math.Pi
	tip := math.Hypot(dx, dy) - gap

	shaft := fmt.Sprintf(`<path class="shaft" d="M%.0f 0H%.0f"/>`, gap, tip)
	head := fmt.Sprintf(`<path d="M%.0f 0m-8-6 8 6-8 6"/>`, tip)
	p.add(key, style, from, fmt.Sprintf(`<g transform="rotate(%.1f)">%s%s</g>`, degrees, shaft, head))
}

// key makes the key of one of several pieces, such as "cell[2 5]".
func key(kind string, numbers ...int) string { return fmt.Sprint(kind, numbers) }

// piece returns a group of shapes, whose coordinates are relative to its place.
func piece(key, style string, at point, shapes string) string {
	return fmt.Sprintf(`<g data-key="%s" class="%s" transform="translate(%.0f %.0f)">%s</g>`, key, style, at.x, at.y, shapes)
}

// textShape returns a text of at most two lines, centred on the origin. The second line is smaller.
func textShape(text string) string {
	first, second, hasTwo := strings.Cut(html.EscapeString(text), "\n")
	if hasTwo {
		return `<text y="-.15em">` + first + `</text><text class="second" y="1.1em">` + second + `</text>`
	}
	return `<text y=".35em">` + first + `</text>`
}

func rectangle(width, height float64) string {
	return fmt.Sprintf(`<rect x="%.1f" y="%.1f" width="%.1f" height="%.1f" rx="8"/>`, -width/2, -height/2, width, height)
}

func circle(style string, radius float64) string {
	return fmt.Sprintf(`<circle class="%s" r="%.1f"/>`, style, radius)
}
