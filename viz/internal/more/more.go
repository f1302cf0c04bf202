// Package more is the panel with the settings and the rarer actions of a run.
//
// The shell binds the controls, because most of them are commands with a key.
package more

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// Panel has the scroll position.
type Panel struct {
	Top      float32 // the scroll position, in points
	height   float32 // of the contents
	revealed string  // the ID of the section to scroll to
}

// In has the contents of the panel.
type In struct {
	First    []Row // above the sections
	Sections []Section
}

// Section is a group of rows that can be folded.
type Section struct {
	ID     string // of the heading, which folds it
	Title  string
	Note   string // names the contents, at the right of the title
	Folded bool
	Rows   []Row
}

// Row is a slider, or else buttons with an optional label.
type Row struct {
	Slider  ui.Slider
	Label   string
	Buttons []ui.Button
}

// Scroll implements [widget.Scroller].
func (p *Panel) Scroll(by draw.Point) { p.Top += by.Y }

// Reveal lets the next layout scroll as much as possible of a section into view.
func (p *Panel) Reveal(id string) { p.revealed = id }

// Draw draws the panel in r, and reports whether it needs another layout.
func (p *Panel) Draw(c widget.Surface, r draw.Rect, in In) (again bool) {
	c.Panel(r, "panel", "More")
	before := *p
	most := c.ScrollContent(r, p.height, p.Top, func(top float32) {
		col := column{c: c, x: r.X + 14, y: top + 10, w: r.W - 28}
		col.rows(in.First)
		for i := range in.Sections {
			section, from := &in.Sections[i], col.y
			col.section(section)
			if p.revealed == section.ID {
				p.Top = max(p.Top, min(col.y-top-r.H+12, from-top))
				p.revealed = ""
			}
		}
		p.height = col.y - top + 8
	})
	if *p != before {
		return true
	}
	p.Top = min(max(p.Top, 0), most)
	return false
}
