package headline

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// The welcome strip offers the introduction to a new visitor. It is one row: a sentence on Raft, the button that
// starts the introduction, a link to the book, and a button that closes the strip. The buttons have priority, and
// the sentence is the longest one that fits beside them.

// The usual and the least height of the welcome strip, in points. The area in which a button takes a press is always
// WelcomeHeight high, so it extends above a lower strip.
const (
	WelcomeHeight      = 44
	LeastWelcomeHeight = 32
)

// welcomeTexts say what Raft is, from the longest.
var welcomeTexts = [...]string{
	"Raft keeps servers in agreement, even when some of them crash.",
	"Raft keeps servers in agreement.",
	"Raft makes servers agree.",
	"New to Raft?",
}

// welcomeExitTicks is the time in which the strip shrinks to nothing. Servers take as long to glide to a partition's sides.
const welcomeExitTicks = 26

// WelcomeExit lets the strip shrink when it leaves, so that the parts below it do not jump. The zero value has no strip.
type WelcomeExit struct {
	stays     bool
	ticksLeft int
}

// Share returns the share of its height that the strip has now, from 0 to 1. wanted says whether the window should
// have the strip, and gradual whether one that is no longer wanted may take its time.
func (e *WelcomeExit) Share(wanted, gradual bool) float32 {
	e.stays = wanted
	if wanted {
		e.ticksLeft = welcomeExitTicks
	} else if !gradual {
		e.ticksLeft = 0
	}
	left := float32(e.ticksLeft) / welcomeExitTicks
	return left * left * (3 - 2*left) // it starts and ends slowly
}

// Tick shrinks a strip that is leaving, and reports whether the picture changes.
func (e *WelcomeExit) Tick() bool {
	shrinks := !e.stays && e.ticksLeft > 0
	if shrinks {
		e.ticksLeft--
	}
	return shrinks
}

// WelcomeIn has the contents of the welcome strip.
type WelcomeIn struct {
	Start, Close string // the IDs of the buttons, which the shell binds
	Book         string // likewise, or "" if the site has no book
	Narrow       bool   // the layout of a phone
	Leaving      bool   // only the background remains
}

// DrawWelcome draws the strip that tells a new visitor what Raft is, and offers the introduction and the book.
func DrawWelcome(c widget.Surface, r draw.Rect, in WelcomeIn) {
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
	closeArea := widget.CutRight(&r, WelcomeHeight)
	startWidth := c.ButtonWidth(start) + widget.Gap
	var bookWidth float32
	if in.Book != "" {
		bookWidth = c.ButtonWidth(book) + widget.Gap
	}

	for _, sentence := range welcomeTexts {
		if w := c.Width(draw.Sans, fontSize, sentence) + margin; w <= r.W-startWidth-bookWidth {
			text := widget.CutLeft(&r, w)
			c.Text(draw.Point{X: text.X, Y: text.Center().Y}, sentence, draw.Sans, fontSize, draw.Left, 0, c.Theme.Text)
			c.Add(ui.Node{ID: "welcome/text", Role: ui.RoleText, Label: sentence, Rect: text})
			break
		}
	}

	face := drawWelcomeButton(c, widget.CutLeft(&r, startWidth), start)
	c.List.Box(face, 6, 0, c.Theme.Accent, 1.5)
	if in.Book != "" {
		place := widget.CutLeft(&r, bookWidth)
		widget.CutLeft(&place, widget.Gap)
		drawWelcomeButton(c, place, book)
	}

	// In a wide window, the cross follows the other buttons. At the right edge it would move whenever a drawer
	// shortens the strip.
	if !in.Narrow {
		closeArea.X = r.X
	}
	drawWelcomeButton(c, closeArea, ui.Button{ID: in.Close, Label: "Close the offer", Icon: draw.IconCross, IconOnly: true, Kind: ui.Link})
}

// drawWelcomeButton draws a button with a target that is high enough for a finger, and returns its visible part.
func drawWelcomeButton(c widget.Surface, r draw.Rect, b ui.Button) draw.Rect {
	const faceHeight, leastMargin = 32, 3
	face := widget.MiddleRow(r, min(r.H-2*leastMargin, faceHeight), 0)
	c.Button(face, b)
	if n := c.Tree.Find(b.ID); n != nil {
		n.Rect = draw.Rect{X: r.X, Y: r.Y + r.H - WelcomeHeight, W: r.W, H: WelcomeHeight}
	}
	return face
}
