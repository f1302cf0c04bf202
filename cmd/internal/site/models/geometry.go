package models

// screen holds the sizes that depend on the device, in pixels. Heights are the same everywhere, so they're constants.
type screen struct {
	width float64
	em    float64 // base font size
}

var (
	laptop = screen{width: 900, em: 20}
	phone  = screen{width: 358, em: 14}
)

func (s screen) gripRadius() float64 { return s.em/2 + 6 }

type point struct{ x, y float64 }

func midpoint(a, b point) point { return point{(a.x + b.x) / 2, (a.y + b.y) / 2} }

// span is a range on either axis, with from <= to.
type span struct{ from, to float64 }

func around(middle, length float64) span { return span{middle - length/2, middle + length/2} }

func (s span) length() float64       { return s.to - s.from }
func (s span) middle() float64       { return (s.from + s.to) / 2 }
func (s span) grown(by float64) span { return span{s.from - by, s.to + by} }

// grid is a row of equal-width columns, numbered from 1 like log entries.
type grid struct{ left, step float64 }

func (g grid) column(i int) span { return g.columns(i, i) }

func (g grid) columns(first, last int) span {
	return span{g.left + g.step*float64(first-1), g.left + g.step*float64(last)}
}
