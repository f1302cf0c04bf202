package turns

import (
	"fmt"

	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// list shows each played move with a sentence on its effect, the hints, and a warning if the player is at a dead end.
// The Panel has its scroll position.
type list struct {
	title               string
	placeholder         string // stands below the title while there are no entries, or is ""
	solutionLength      int    // in moves
	showsSolutionLength bool

	entries []entry
	// sample has the entries that determine the preferred height: at most as many moves as the solution has, or a whole
	// follow-up.
	sample []entry
	// givesWay means that the list claims no room for its newest entries. During the pause, a phone needs that room for
	// the outcomes.
	givesWay bool
}

const deadEndID = "task/deadend"

const (
	listType  = 12.5 // the font size of the list, before the scale
	entryGap  = 3    // the distance of two entries, before the scale
	scrollBar = 10   // the room at the right of the list
	tolerance = 0.5  // a height that may be the result of rounding
)

// lineHeight returns the height of one line of text in the list. Any width that holds the letter would do.
func lineHeight(c *canvas) float32 { return c.ParagraphHeight(100, "A", draw.Sans, listType) }

func listHeadingHeight(c *canvas) float32 { return 1.4 * lineHeight(c) }

// preferredHeight returns the height in which a list of a width shows as many moves as the solution has, or a
// whole follow-up. It includes a guess for the moves to come, so that the logs seldom change their size.
func (l *list) preferredHeight(c *canvas, width float32) float32 {
	const widthForOneLine = 700 // most effects need only one line there, at scale 1
	moves := l.solutionLength
	lines := moves + (moves+1)/2 // every second effect takes two lines
	if width >= widthForOneLine*c.scale {
		lines = moves + 1
	}
	guess := float32(lines)*lineHeight(c) + float32(moves)*c.Size(entryGap)
	actual := sum(entryHeights(c, l.sample, width))
	return listHeadingHeight(c) + max(guess, actual) + 1 // so that no rounding makes it scroll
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

// newestHeight returns the height that a list of a width needs to show its newest entries whole, and
// the height of the last of them.
func (l *list) newestHeight(c *canvas, width float32) (all, last float32) {
	if len(l.entries) == 0 || l.givesWay {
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

// drawHeading draws the title, the length of the solution and the placeholder. It returns the rest of r, which is for
// the entries. On a phone, the first entry displaces the heading.
func (l *list) drawHeading(c *canvas, r draw.Rect) draw.Rect {
	if c.narrow && len(l.entries) > 0 {
		return r
	}
	y := widget.CutTop(&r, listHeadingHeight(c)).Center().Y
	c.Label(draw.Point{X: r.X, Y: y}, "task/heading", l.title, draw.SansBold, listType, draw.Left, c.Theme.Dim, false)
	if l.showsSolutionLength {
		fewest := fmt.Sprintf("It can be done in %d", l.solutionLength)
		c.Label(draw.Point{X: r.X + r.W, Y: y}, "task/fewest", fewest, draw.Sans, listType, draw.Right, c.Theme.Dim, false)
	}
	if len(l.entries) == 0 && l.placeholder != "" && r.H >= lineHeight(c) {
		c.Text(draw.Point{X: r.X, Y: r.Y + lineHeight(c)/2}, l.placeholder, draw.Sans, listType, draw.Left, r.W, c.Theme.Dim)
	}
	return r
}

// entryHeights returns the heights of the entries in a list of a width.
func entryHeights(c *canvas, entries []entry, width float32) []float32 {
	names := nameWidth(c, entries, width)
	heights := make([]float32, len(entries))
	for i, e := range entries {
		heights[i] = max(c.ParagraphHeight(width-scrollBar-names, e.text, draw.Sans, listType), lineHeight(c)) + c.Size(entryGap)
		if c.narrow {
			heights[i] += lineHeight(c)
		}
	}
	return heights
}

// nameWidth returns the width of the column of names in a list of a width. It is 0 on a phone, where each
// name has its own line.
func nameWidth(c *canvas, entries []entry, width float32) (names float32) {
	if c.narrow {
		return 0
	}
	if !c.presenting {
		names = c.Size(116) // a least width, so that the texts seldom shift when a longer name appears
	}
	for _, e := range entries {
		names = max(names, c.Width(draw.SansBold, listType, e.name)+c.Size(10))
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
	color          draw.Color // of the text
	mark           draw.Color // tints the move in which the rule acts, and the added moves of a follow-up; else 0
	isOldHint      bool       // the player has moved since the last hint
}

// draw draws an entry with its name at the left of its text. Without a width, the name is above it.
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
	c.Text(draw.Point{X: name.X, Y: name.Y + lineHeight(c)/2}, e.name, draw.SansBold, listType, draw.Left, name.W, c.Theme.Text)
	c.Paragraph(r, e.text, draw.Sans, listType, e.color)
}
