package models

import (
	"fmt"
	"html"
	"math"
	"strings"
)

// picture accumulates the SVG for one position, excluding the controls.
//
// Each element is an SVG group whose key is unique within the picture. If the next picture has an element with the same
// key, it's animated to its new location. A style is a space-separated list of model.css classes.
type picture struct {
	screen
	elements []string // back to front
}

func (p *picture) svg(height float64) string {
	const format = `<svg class="model" viewBox="0 0 %g %g" font-size="%g"><rect class="paper" width="100%%" height="100%%"/>%s</svg>`
	return fmt.Sprintf(format, p.width, height, p.em, strings.Join(p.elements, ""))
}

func (p *picture) add(key, style string, at point, shapes string) {
	p.elements = append(p.elements, element(key, style, at, shapes))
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

// arrow draws an arrow that stops short by gap at each end, for example to clear two servers' discs.
func (p *picture) arrow(key, style string, from, to point, gap float64) {
	dx := to.x - from.x
	dy := to.y - from.y
	degrees := math.Atan2(dy, dx) * 180 / math.Pi
	tip := math.Hypot(dx, dy) - gap

	shaft := fmt.Sprintf(`<path class="shaft" d="M%.0f 0H%.0f"/>`, gap, tip)
	head := fmt.Sprintf(`<path d="M%.0f 0m-8-6 8 6-8 6"/>`, tip)
	p.add(key, style, from, fmt.Sprintf(`<g transform="rotate(%.1f)">%s%s</g>`, degrees, shaft, head))
}

// key builds a numbered element key, such as "cell[2 5]".
func key(kind string, numbers ...int) string { return fmt.Sprint(kind, numbers) }

// element wraps shapes in an SVG group whose origin is at the given point.
func element(key, style string, at point, shapes string) string {
	return fmt.Sprintf(`<g data-key="%s" class="%s" transform="translate(%.0f %.0f)">%s</g>`, key, style, at.x, at.y, shapes)
}

// textShape returns the SVG for one or two lines of text, centred on the origin. The second line is smaller.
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
