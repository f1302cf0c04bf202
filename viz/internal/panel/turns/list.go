package turns

import (
	"fmt"

	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// list shows the moves played and their effects, the hints, and any dead-end warning. Its scroll position lives in
// Panel.
type list struct {
	title               string
	placeholder         string // optional text to show while there are no entries
	solutionLength      int    // in moves
	showsSolutionLength bool

	entries []entry
	// sample holds the entries used to compute the preferred height: the moves up to the solution's length, or an
	// entire follow-up.
	sample []entry
	// yieldsSpace stops the list from reserving space for its newest entries. During the pause, a phone needs that
	// space for the outcomes.
	yieldsSpace bool
}

const deadEndID = "task/deadend"

const (
	listFontSize    = 12.5 // unscaled
	entryGap        = 3    // unscaled
	scrollbarGutter = 10   // reserved on the right for the scroll bar
	tolerance       = 0.5  // allowance for rounding errors in heights
)

// lineHeight returns the height of one line of list text. The width of 100 is arbitrary.
func lineHeight(c *canvas) float32 { return c.ParagraphHeight(100, "A", draw.Sans, listFontSize) }

func listHeadingHeight(c *canvas) float32 { return 1.4 * lineHeight(c) }

// preferredHeight returns the height needed to show as many moves as the solution has, or an entire follow-up. It
// includes an estimate for moves not yet played, so that the logs rarely resize.
func (l *list) preferredHeight(c *canvas, width float32) float32 {
	const widthForOneLine = 700 // at scale 1; most effects fit on one line at this width
	moves := l.solutionLength
	lines := moves + (moves+1)/2 // assume that every other effect takes two lines
	if width >= widthForOneLine*c.scale {
		lines = moves + 1
	}
	guess := float32(lines)*lineHeight(c) + float32(moves)*c.Size(entryGap)
	actual := sum(entryHeights(c, l.sample, width))
	return listHeadingHeight(c) + max(guess, actual) + 1 // don't let rounding cause scrolling
}

// newest returns the range entries[from:end] that must be fully visible: a hint that the player has
// just asked for, or else the latest move with its dead end. The list must not be empty.
func (l *list) newest() (from, end int) {
	end = len(l.entries)
	for end > 1 && l.entries[end-1].isOldHint {
		end--
	}
	if l.entries[end-1].id == deadEndID {
		return max(end-2, 0), end
	}
	return end - 1, end
}

// newestHeight returns the height needed to show all the newest entries, and to show just the last of them.
func (l *list) newestHeight(c *canvas, width float32) (all, last float32) {
	if len(l.entries) == 0 || l.yieldsSpace {
		return 0, 0
	}
	heights := entryHeights(c, l.entries, width)
	from, end := l.newest()
	all = sum(heights[from:end])
	if !c.narrow {
		all += listHeadingHeight(c)
	}
	return all, heights[end-1]
}

// reservedHeight is like newestHeight, but returns the heights that the layout has to provide.
func (l *list) reservedHeight(c *canvas, width float32) (all, last float32) {
	all, last = l.newestHeight(c.inEnglish(), width)
	all = c.reserve(all, listFontSize, func(c *canvas) float32 {
		height, _ := l.newestHeight(c, width)
		return height
	})
	return all, last
}

// drawHeading draws the title, solution length and placeholder, and returns the area left for entries. Phones drop the
// heading once there is an entry.
func (l *list) drawHeading(c *canvas, r draw.Rect) draw.Rect {
	if c.narrow && len(l.entries) > 0 {
		return r
	}
	y := widget.CutTop(&r, listHeadingHeight(c)).Center().Y
	c.Label(draw.Point{X: r.X, Y: y}, "task/heading", l.title, draw.SansBold, listFontSize, draw.Left, c.Theme.Dim)
	if l.showsSolutionLength {
		fewest := fmt.Sprintf("It can be done in %d", l.solutionLength)
		room := r.W - c.Width(draw.SansBold, listFontSize, l.title) - widget.Gap
		widget.LabelSentence(&c.Context, draw.Point{X: r.X + r.W, Y: y}, "task/fewest", fewest, listFontSize, draw.Right, room, c.Theme.Dim)
	}
	if len(l.entries) == 0 && l.placeholder != "" && r.H >= lineHeight(c) {
		widget.DrawSentence(&c.Context, draw.Point{X: r.X, Y: r.Y + lineHeight(c)/2}, l.placeholder, draw.Sans, listFontSize, draw.Left, r.W, c.Theme.Dim)
	}
	return r
}

// entryHeights measures entries for a list of the given width.
func entryHeights(c *canvas, entries []entry, width float32) []float32 {
	names := nameWidth(c, entries, width)
	heights := make([]float32, len(entries))
	for i, e := range entries {
		heights[i] = max(c.ParagraphHeight(width-scrollbarGutter-names, e.text, draw.Sans, listFontSize), lineHeight(c)) + c.Size(entryGap)
		if c.narrow {
			heights[i] += lineHeight(c)
		}
	}
	return heights
}

// nameWidth returns the width of the name column. It's 0 on a phone, where each name gets its own line.
func nameWidth(c *canvas, entries []entry, width float32) (names float32) {
	if c.narrow {
		return 0
	}
	if !c.presenting {
		names = c.Size(116) // a minimum, so that longer names rarely shift the text
	}
	for _, e := range entries {
		names = max(names, c.Width(draw.SansBold, listFontSize, e.name)+c.Size(10))
	}
	return min(names, width/2)
}

func sum(heights []float32) (total float32) {
	for _, height := range heights {
		total += height
	}
	return total
}

// entry is a row of the list: a move with its effect, a hint, or a dead end.
type entry struct {
	id, name, text string
	color          draw.Color // text colour
	mark           draw.Color // background tint for the decisive move and added follow-up moves, or 0
	isOldHint      bool       // the player has moved since the last hint
}

// draw draws the entry with its name to the left of its text, or above it if nameWidth is 0.
func (e *entry) draw(c *canvas, r draw.Rect, nameWidth float32) {
	c.Add(ui.Node{ID: e.id, Role: ui.RoleText, Label: e.name, Value: e.text, Rect: r})
	if e.mark != 0 {
		c.List.Rect(draw.Rect{X: r.X, Y: r.Y, W: r.W, H: r.H - 1}, 0, e.mark.Fade(0.12))
	}
	name := r
	if nameWidth > 0 {
		name = widget.CutLeft(&r, nameWidth)
	} else {
		widget.CutTop(&r, lineHeight(c))
	}
	c.Text(draw.Point{X: name.X, Y: name.Y + lineHeight(c)/2}, e.name, draw.SansBold, listFontSize, draw.Left, name.W, c.Theme.Text)
	c.Paragraph(r, e.text, draw.Sans, listFontSize, e.color)
}
