// Package eventlog implements the panel that narrates the run around the playhead, newest event first.
//
// Each line shows a note, which is the simulation's one-sentence description of an event. [Panel] folds repetitive
// notes into a single line. Its [Filter] also applies to the messages in the charts.
package eventlog

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// Panel holds the event log's filter and scroll position.
type Panel struct {
	filter   Filter
	expanded []foldKey         // folded lines that the user has expanded
	skip     int               // lines scrolled off the top
	rows     widget.RowCounter // converts scroll distances to whole lines

	// Buffers reused by each layout pass.
	folder noteFolder
	visits []Visit // intents for the visible lines; bindings point into this slice
}

// In holds the inputs to [Panel.Draw], other than the frame.
type In struct {
	Past, Ahead []cluster.Note // up to the playhead and after it, oldest first
}

// linesAhead is the number of notes to preview beyond the playhead.
const linesAhead = 1

// Draw draws the event log in r, the newest line first.
func (p *Panel) Draw(c widget.Surface, f *scene.Frame, r draw.Rect, in In) {
	c.List.Rect(r, 0, c.Theme.Panel)
	if r.H <= 5*c.ControlHeight() {
		in.Ahead = nil // a short panel has no space for the preview
	}
	lines := p.lines(in)
	if p.skip > 0 {
		p.skip = min(p.skip, f.NarrationEnd(r, lines)) // do not scroll beyond the oldest line
	}
	shown := f.Narration(r, lines, p.skip)

	// Narration just added a node for each visible line, newest first. Clicking a folded line expands or collapses it,
	// and clicking any other line jumps to its event.
	p.visits = slices.Grow(p.visits[:0], shown)[:shown]
	for i, n := range c.Tree.Nodes[len(c.Tree.Nodes)-shown:] {
		line := &lines[len(lines)-1-p.skip-i] // lines is oldest first
		if line.Folds > 0 {
			key := foldKeyOf(&line.Note)
			c.On(n.ID, func() { p.toggle(key) })
		} else {
			p.visits[i].Note = line.Note
			c.On(n.ID, &p.visits[i])
		}
		if n.ID == c.Hover {
			c.List.Rect(n.Rect, 0, c.Theme.Text.Fade(0.06))
		}
	}

	const titleWidth, minButtonWidth = 150, 56 // the filter button shares its row with the title
	b := ui.Button{ID: c.On("feed/filter", widget.OpenFilter{}), Label: p.filter.String(), Value: "filters the events", Kind: ui.Link}
	head := widget.CutTop(&r, f.NarrationHead())
	c.Button(widget.CutRight(&head, min(c.ButtonWidth(b), max(head.W-titleWidth, minButtonWidth))), b)
}

// lines returns the lines that pass the filter, oldest first. They are valid until the next call.
func (p *Panel) lines(in In) []scene.EventLogLine {
	lines := p.folder.fold(in.Past, &p.filter, p.expanded)
	end := len(lines) + linesAhead
	for i := 0; i < len(in.Ahead) && len(lines) < end; i++ {
		if p.filter.passes(&in.Ahead[i]) {
			lines = append(lines, scene.EventLogLine{Note: in.Ahead[i], Ahead: true})
		}
	}
	return lines
}

// toggle expands or collapses a folded line.
func (p *Panel) toggle(key foldKey) {
	if i := slices.Index(p.expanded, key); i >= 0 {
		p.expanded = slices.Delete(p.expanded, i, i+1)
	} else {
		p.expanded = append(p.expanded, key)
	}
}

// Scroll implements [widget.Scroller].
func (p *Panel) Scroll(by draw.Point) { p.skip = max(p.skip+p.rows.Add(by.Y, widget.ScrollRow), 0) }

// ShowNewest scrolls to the playhead.
func (p *Panel) ShowNewest() { p.skip = 0 }

// Filter returns the current filter.
func (p *Panel) Filter() Filter { return p.filter }

// SetFilter replaces the filter, and scrolls to the playhead.
func (p *Panel) SetFilter(f Filter) {
	p.filter = f
	p.ShowNewest()
}
