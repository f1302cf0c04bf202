package models

import (
	"fmt"
	"html"
	"math"
	"regexp"
	"strings"
)

// screen has the measures of a picture, in pixels. Heights are the same on all screens, so they are constants.
type screen struct {
	width float64
	em    float64 // the size of the usual text
}

var (
	laptop = screen{width: 900, em: 20}
	phone  = screen{width: 358, em: 14}
)

type point struct{ x, y float64 }

// span is a range of x or of y, with from <= to.
type span struct{ from, to float64 }

func around(middle, length float64) span { return span{middle - length/2, middle + length/2} }
func (s span) length() float64           { return s.to - s.from }
func (s span) middle() float64           { return (s.from + s.to) / 2 }
func (s span) grown(by float64) span     { return span{s.from - by, s.to + by} }

// grid has columns of equal width, numbered from 1 like the entries of a log.
type grid struct{ left, step float64 }

func (g grid) column(i int) span { return g.columns(i, i) }
func (g grid) columns(first, last int) span {
	return span{g.left + g.step*float64(first-1), g.left + g.step*float64(last)}
}

// picture collects what the reader sees in one position, and the positions that can follow.
//
// Each piece is an SVG group with a key, which is unique in its picture. If the next picture has the same key, the
// piece glides to its new place. A style is a list of classes of model.css.
type picture struct {
	screen
	at position

	pieces   []string // from the back to the front
	controls []string // the pieces that need a script
	sentence string   // HTML
	won      bool     // the reader has met the challenge

	moves []position // to which the controls lead
	then  position   // follows by itself, or is nil
}

// still returns the picture without its controls.
func (p *picture) still(height float64) string {
	const format = `<svg class="model" viewBox="0 0 %g %g" font-size="%g"><rect class="paper" width="100%%" height="100%%"/>%s</svg>`
	return fmt.Sprintf(format, p.width, height, p.em, strings.Join(p.pieces, ""))
}

var backticks = regexp.MustCompile("`(.*?)`")

// say sets the sentence, in which backticks enclose code.
func (p *picture) say(format string, args ...any) {
	p.sentence = backticks.ReplaceAllString(html.EscapeString(fmt.Sprintf(format, args...)), "<code>$1</code>")
}

// key makes the key of one of several pieces, such as "cell[2 5]".
func key(kind string, numbers ...int) string { return fmt.Sprint(kind, numbers) }

// piece returns a group of shapes, whose coordinates are relative to its place.
func piece(key, style string, at point, shapes string) string {
	return fmt.Sprintf(`<g data-key="%s" class="%s" transform="translate(%.0f %.0f)">%s</g>`, key, style, at.x, at.y, shapes)
}

func (p *picture) add(key, style string, at point, shapes string) {
	p.pieces = append(p.pieces, piece(key, style, at, shapes))
}

// words returns a text of at most two lines, centred on the origin. The second line is smaller.
func words(text string) string {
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

func (p *picture) text(key, style string, at point, text string) { p.add(key, style, at, words(text)) }

func (p *picture) box(key, style string, x, y span, text string) {
	p.add(key, style, point{x.middle(), y.middle()}, rectangle(x.length(), y.length())+words(text))
}

func (p *picture) line(key, style string, from, to point) {
	p.add(key, style, from, fmt.Sprintf(`<path d="M0 0L%.0f %.0f"/>`, to.x-from.x, to.y-from.y))
}

// arrow leaves a gap at both ends, for example for the discs of two servers.
func (p *picture) arrow(key, style string, from, to point, gap float64) {
	dx, dy := to.x-from.x, to.y-from.y
	const format = `<g transform="rotate(%.1f)"><path class="shaft" d="M%.0f 0H%.0f"/><path d="M%.0[3]f 0m-8-6 8 6-8 6"/></g>`
	p.add(key, style, from, fmt.Sprintf(format, math.Atan2(dy, dx)*180/math.Pi, gap, math.Hypot(dx, dy)-gap))
}
