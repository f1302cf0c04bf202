package ui

import (
	"strings"

	"raftarium/viz/draw"
	"raftarium/viz/text"
)

// FieldLayout is the position of a field's text on the screen.
type FieldLayout struct {
	ID     string
	Scroll draw.Point // the value of [TextField].Scroll that gives this position
	origin draw.Point // the top left corner of the first line
	font   draw.Font
	size   float32
	// lineHeight and height, which covers all lines, are 0 in a field with a single line.
	lineHeight, height float32
}

// layOutLines places the lines of f in r. If followCaret is set, it scrolls just enough to show the caret.
func layOutLines(r draw.Rect, f TextField, size float32, followCaret bool) FieldLayout {
	l := FieldLayout{ID: f.ID, Scroll: f.Scroll, font: draw.Mono, size: size, lineHeight: size * 1.5}
	var width float32
	for line := range strings.SplitSeq(f.Text, "\n") {
		width = max(width, l.X(line))
		l.height += l.lineHeight
	}

	if followCaret {
		before := f.Text[:f.Caret]
		x := l.X(before[strings.LastIndexByte(before, '\n')+1:])
		y := l.lineHeight * float32(strings.Count(before, "\n"))
		l.Scroll.X = max(min(l.Scroll.X, x), x+caretRoom-r.W)
		l.Scroll.Y = max(min(l.Scroll.Y, y), y+l.lineHeight-r.H)
	}
	l.Scroll.X = max(min(l.Scroll.X, width+caretRoom-r.W), 0)
	l.Scroll.Y = max(min(l.Scroll.Y, l.height-r.H), 0)
	l.origin = draw.Point{X: r.X - l.Scroll.X, Y: r.Y - l.Scroll.Y}
	return l
}

// X returns the position of a caret that follows the given start of a line.
func (l FieldLayout) X(prefix string) float32 {
	return l.origin.X + text.Width(l.font, l.size, expandTabs(prefix))
}

// Line returns the number of the line at height y, from 0. It may be beyond the last line.
func (l FieldLayout) Line(y float32) int {
	if l.lineHeight == 0 {
		return 0
	}
	return max(int((y-l.origin.Y)/l.lineHeight), 0)
}

// expandTabs replaces each tab with the spaces up to the next tab stop.
func expandTabs(line string) string {
	const tabWidth = 8 // as in a browser
	if !strings.Contains(line, "\t") {
		return line
	}
	var expanded []rune
	for _, r := range line {
		if r == '\t' {
			expanded = append(expanded, []rune(strings.Repeat(" ", tabWidth-len(expanded)%tabWidth))...)
		} else {
			expanded = append(expanded, r)
		}
	}
	return string(expanded)
}
