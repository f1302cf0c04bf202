// Package more implements the More drawer, which holds a run's settings and less common actions.
//
// Start at [Panel.Draw]. rows.go chooses the controls, sliders.go defines the sliders, and drag.go handles their input.
package more

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/internal/player/setup"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// Panel holds the scroll position and the state of any slider drag.
type Panel struct {
	widget.ScrollPosition
	contentHeight float32
	pendingReveal string      // section to scroll into view on the next layout pass, or ""
	held          *heldSlider // nil unless a slider is being dragged
}

// Run is the state that the sliders show and change.
type Run struct {
	setup.Run
	World   *cluster.World
	Appends int // the number of Appends that one click sends
}

// Folds reports which sections are collapsed.
type Folds interface {
	Folded(section string) bool
}

// In holds the inputs to [Panel.Draw].
type In struct {
	Run
	Commands *widget.Commands
	Folds    Folds

	Recorded        bool   // the run is a recording, which has no actions
	ModifiedRules   bool   // the code has a seeded bug, or its rules don't match a preset
	OffersLoseReply bool   // show "Lose a reply" here, because it doesn't fit in the bar
	Suggested       string // node ID of the button that the caption suggests, or ""
	Highlighted     string // node ID of the primary button, or ""
	Armed           string // the active tool's command, such as "lasso", or ""
	AddLabel        string // label for the button that adds a server
	Key             string // the key that the operation buttons read and write
}

// The margins around the controls, in points.
const (
	sideMargin   = 14
	topMargin    = 10
	bottomMargin = 8
	revealMargin = 12 // below a newly expanded section
)

// panelID is the panel's node.
const panelID = "panel"

// FirstFocus returns the ID of the control in t that takes the focus when the panel opens, or "" if there is none. It
// skips buttons such as "Start again", so that a second Enter can't change the run.
func FirstFocus(t *ui.Tree) string {
	start := slices.IndexFunc(t.Nodes, func(n ui.Node) bool { return n.ID == panelID })
	if start < 0 {
		return ""
	}
	for _, n := range t.Nodes[start:] {
		if n.Focusable && !n.Rect.Empty() && !IsChoice(&n) {
			return n.ID
		}
	}
	return ""
}

// Reveal makes the next layout pass scroll as much of section into view as possible.
func (p *Panel) Reveal(section string) { p.pendingReveal = section }

// Draw draws the panel in r. It returns true if it needs another layout pass, because drawing changed the content
// height or scroll position.
func (p *Panel) Draw(c widget.Surface, r draw.Rect, in *In) (again bool) {
	all := controls{In: in, c: c, held: p.held}
	first, sections := all.rows()

	c.Panel(r, panelID, "More")

	// ScrollContent needs the height up front, so it gets the previous pass's value. The callback updates the height
	// and may scroll. Comparing the panel with this copy detects both.
	before := *p
	maxTop := c.ScrollContent(r, p.contentHeight, p.ScrollY, func(top float32) {
		col := column{c: c, x: r.X + sideMargin, y: top + topMargin, w: r.W - 2*sideMargin}
		col.drawRows(first)
		for i := range sections {
			s := &sections[i]
			from := col.y
			col.drawSection(s, in.Folds.Folded(s.name))
			if p.pendingReveal == s.name {
				// Scroll down to the end of the section, but keep its heading in view.
				p.ScrollY = max(p.ScrollY, min(col.y-top-r.H+revealMargin, from-top))
				p.pendingReveal = ""
			}
		}
		p.contentHeight = col.y - top + bottomMargin
	})

	if *p != before {
		return true
	}
	p.ClampScroll(maxTop)
	return false
}
