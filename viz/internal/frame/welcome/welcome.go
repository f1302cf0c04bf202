// Package welcome draws the strip that invites new users to take the introduction. It's a single row with a sentence
// about Raft, a start button, a link to the book and a close button. The buttons are placed first, and the longest
// sentence that still fits is used.
package welcome

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/translation"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// The strip's normal and minimum heights, in points. Button hit areas are always Height tall, so they
// extend above a shorter strip.
const (
	Height    = 44
	MinHeight = 32
)

// sentences introduce Raft, longest first.
var sentences = [...]string{
	"Raft keeps servers in agreement, even when some of them crash.",
	"Raft keeps servers in agreement.",
	"Raft makes servers agree.",
	"New to Raft?",
}

// exitTicks is how long the strip takes to collapse. It matches the time servers take to glide into a partition.
const exitTicks = 26

// Exit animates the strip's collapse, so that the content below doesn't jump. The zero value is fully collapsed.
type Exit struct {
	stays     bool
	ticksLeft int
}

// Share returns the strip's current height as a fraction of its full height. wanted says whether the strip should be
// shown. If not, gradual says whether to animate its removal.
func (e *Exit) Share(wanted, gradual bool) float32 {
	e.stays = wanted
	if wanted {
		e.ticksLeft = exitTicks
	} else if !gradual {
		e.ticksLeft = 0
	}
	left := float32(e.ticksLeft) / exitTicks
	return left * left * (3 - 2*left) // ease in and out
}

// Tick advances the animation and reports whether a redraw is needed.
func (e *Exit) Tick() bool {
	shrinks := !e.stays && e.ticksLeft > 0
	if shrinks {
		e.ticksLeft--
	}
	return shrinks
}

// In holds the inputs to [Draw].
type In struct {
	Start, Close string // button IDs, bound by the shell
	Book         string // likewise, or "" if the site has no book
	Narrow       bool   // use the phone layout
	Leaving      bool   // draw only the background
}

// Draw draws the strip in r.
func Draw(c widget.Surface, r draw.Rect, in In) {
	c.List.Rect(r, 0, c.Theme.Panel.Mix(c.Theme.Accent, 0.12))
	if in.Leaving {
		return
	}
	start := ui.Button{ID: in.Start, Label: "New to Raft? Start here", Strong: true, Centered: true}
	book := ui.Button{ID: in.Book, Label: "Read the book", Kind: ui.Link}
	margin, fontSize := float32(24), float32(15)
	if in.Narrow {
		start.Label = "Start here"
		book.Name = book.Label
		book.Label = "Book"
		margin, fontSize = 14, ui.SizeBody
	}

	c.Add(ui.Node{ID: "welcome", Role: ui.RoleGroup, Label: "Welcome", Rect: r})
	widget.CutLeft(&r, margin)
	closeArea := widget.CutRight(&r, Height)
	startWidth := c.ButtonWidth(start) + widget.Gap
	var bookWidth float32
	if in.Book != "" {
		bookWidth = c.ButtonWidth(book) + widget.Gap
	}

	room := r.W - startWidth - bookWidth
	for _, sentence := range sentences {
		shown, size := c.Translations.Lookup(sentence), fontSize
		fits := func(size float32) bool { return c.Width(draw.Sans, size, shown)+margin <= room }
		if shown != sentence {
			size = translation.Shrink(size, fits)
		}
		if fits(size) {
			text := widget.CutLeft(&r, c.Width(draw.Sans, size, shown)+margin)
			c.Text(draw.Point{X: text.X, Y: text.Center().Y}, c.Translations.Show(sentence), draw.Sans, size, draw.Left, 0, c.Theme.Text)
			c.Add(ui.Node{ID: "welcome/text", Role: ui.RoleText, Label: sentence, Rect: text})
			break
		}
	}

	face := drawButton(c, widget.CutLeft(&r, startWidth), start)
	c.List.Box(face, 6, 0, c.Theme.Accent, 1.5)
	if in.Book != "" {
		place := widget.CutLeft(&r, bookWidth)
		widget.CutLeft(&place, widget.Gap)
		drawButton(c, place, book)
	}

	// In a wide window, keep the close button next to the others. At the right edge, it would move whenever a drawer
	// narrowed the strip.
	if !in.Narrow {
		closeArea.X = r.X
	}
	drawButton(c, closeArea, ui.Button{ID: in.Close, Label: "Close the offer", Icon: draw.IconCross, IconOnly: true, Kind: ui.Link})
}

// drawButton draws b with a finger-sized hit area, and returns its visible bounds.
func drawButton(c widget.Surface, r draw.Rect, b ui.Button) draw.Rect {
	const faceHeight, minMargin = 32, 3
	face := widget.MiddleRow(r, min(r.H-2*minMargin, faceHeight), 0)
	c.Button(face, b)
	c.Tree.Find(b.ID).Rect = draw.Rect{X: r.X, Y: r.Y + r.H - Height, W: r.W, H: Height}
	return face
}
