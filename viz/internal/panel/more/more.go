// Package more is the panel with the settings and the rarer actions of a run.
//
// rows.go chooses its controls, sliders.go has the table of its sliders, and drag.go moves them.
package more

import (
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/internal/player/setup"
	"raftarium/viz/internal/widget"
)

// Panel has the scroll position, and the slider that the user holds.
type Panel struct {
	Top      float32     // the scroll position, in points
	height   float32     // of the contents
	revealed string      // the name of the section that the next layout scrolls into view, or ""
	held     *heldSlider // nil unless the user holds a slider
}

// Run is the state that the sliders show and change.
type Run struct {
	setup.Run
	World   *cluster.World
	Appends int // the number of Appends that one click sends
}

// Folds knows the sections that are folded.
type Folds interface {
	Folded(section string) bool
}

// In has the contents of the panel.
type In struct {
	Run
	Commands *widget.Commands
	Folds    Folds

	Recorded        bool   // the run is a recording, which has no actions
	ModifiedRules   bool   // the code has a seeded bug, or other rules than a preset
	OffersLoseReply bool   // the panel offers the button that loses a reply, because the bar has no room for it
	Proposed        string // the node of the button that the caption proposes, or ""
	Highlighted     string // the node of the primary button, or ""
	Armed           string // the command of the tool that is switched on, such as "lasso", or ""
	AddLabel        string // of the button that adds a server
	Key             string // the key of the key-value service that the operation buttons use
}

// The margins around the controls, in points.
const (
	sideMargin   = 14
	topMargin    = 10
	bottomMargin = 8
	revealMargin = 12 // below a section that has just been unfolded
)

// Scroll implements [widget.Scroller].
func (p *Panel) Scroll(by draw.Point) { p.Top += by.Y }

// Reveal lets the next layout scroll as much as possible of a section into view.
func (p *Panel) Reveal(section string) { p.revealed = section }

// Draw draws the panel in r. It reports whether it needs another layout, because the height of its contents
// or its scroll position has changed while it was drawn.
func (p *Panel) Draw(c widget.Surface, r draw.Rect, in *In) (again bool) {
	all := controls{In: in, c: c, held: p.held}
	first, sections := all.rows()

	c.Panel(r, "panel", "More")

	// ScrollContent needs the height before the contents are drawn, so it gets that of the previous layout. The
	// function below stores the new height, and may scroll. Comparing with before detects both.
	before := *p
	maxTop := c.ScrollContent(r, p.height, p.Top, func(top float32) {
		col := column{c: c, x: r.X + sideMargin, y: top + topMargin, w: r.W - 2*sideMargin}
		col.drawRows(first)
		for i := range sections {
			s := &sections[i]
			from := col.y
			col.drawSection(s, in.Folds.Folded(s.name))
			if p.revealed == s.name {
				// Scroll down to the end of the section, but keep its heading in view.
				p.Top = max(p.Top, min(col.y-top-r.H+revealMargin, from-top))
				p.revealed = ""
			}
		}
		p.height = col.y - top + bottomMargin
	})

	if *p != before {
		return true
	}
	p.Top = min(max(p.Top, 0), maxTop)
	return false
}
