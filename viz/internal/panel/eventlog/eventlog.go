// Package eventlog is the panel that narrates the run around the playhead, one line for each note. A note
// is the sentence that the simulation has written about an event. The newest line is at the top.
//
// The panel folds repeated notes into one line. Its [Filter] also selects the messages of the charts.
package eventlog

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// Panel has the filter and the scroll position of the event log.
type Panel struct {
	filter Filter
	opened []foldKey         // the folded lines that the user opened
	skip   int               // the scroll position: the number of newest lines that are above the top edge
	rows   widget.RowCounter // converts scrolled distances to whole lines

	// Each layout reuses the memory of these fields.
	folding folding
	visits  []Visit // the intents of the visible lines, which the bindings point to
}

// In has all that the panel may read beside the frame.
type In struct {
	Past, Ahead []cluster.Note // up to the playhead and after it, oldest first
}

// linesAhead is the number of notes after the playhead that the panel shows, as a preview.
const linesAhead = 1

// Draw draws the event log in r, the newest line first.
func (p *Panel) Draw(c widget.Surface, f *scene.Frame, r draw.Rect, in In) {
	c.List.Rect(r, 0, c.Theme.Panel)
	if r.H <= 5*c.ControlHeight() {
		in.Ahead = nil // a low panel needs its room for the past
	}
	lines := p.lines(in)
	if p.skip > 0 {
		p.skip = min(p.skip, f.NarrationEnd(r, lines)) // do not scroll beyond the oldest line
	}
	shown := f.Narration(r, lines, p.skip)

	// Narration has just added one node for each visible line, from the newest on. A click on a folded line
	// opens or closes it, and a click on another line goes to its event.
	p.visits = slices.Grow(p.visits[:0], shown)[:shown]
	for i, n := range c.Tree.Nodes[len(c.Tree.Nodes)-shown:] {
		line := &lines[len(lines)-1-p.skip-i] // lines has the oldest first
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

	const titleWidth, leastButtonWidth = 150, 56 // the filter's button shares its row with the title
	b := ui.Button{ID: c.On("feed/filter", widget.OpenFilter{}), Label: p.filter.String(), Value: "filters the events", Kind: ui.Link}
	head := widget.CutTop(&r, f.NarrationHead())
	c.Button(widget.CutRight(&head, min(c.ButtonWidth(b), max(head.W-titleWidth, leastButtonWidth))), b)
}

// lines returns the lines that pass the filter, oldest first. They are valid until the next call.
func (p *Panel) lines(in In) []scene.FeedLine {
	lines := p.folding.fold(in.Past, &p.filter, p.opened)
	end := len(lines) + linesAhead
	for i := 0; i < len(in.Ahead) && len(lines) < end; i++ {
		if p.filter.passes(&in.Ahead[i]) {
			lines = append(lines, scene.FeedLine{Note: in.Ahead[i], Ahead: true})
		}
	}
	return lines
}

// toggle opens a folded line, or closes it.
func (p *Panel) toggle(key foldKey) {
	if i := slices.Index(p.opened, key); i >= 0 {
		p.opened = slices.Delete(p.opened, i, i+1)
	} else {
		p.opened = append(p.opened, key)
	}
}

// Scroll implements [widget.Scroller].
func (p *Panel) Scroll(by draw.Point) { p.skip = max(p.skip+p.rows.Add(by.Y, widget.ScrollRow), 0) }

// ShowNewest scrolls to the playhead.
func (p *Panel) ShowNewest() { p.skip = 0 }

// Filter returns the present filter.
func (p *Panel) Filter() Filter { return p.filter }

// SetFilter replaces the filter, and scrolls to the playhead.
func (p *Panel) SetFilter(f Filter) {
	p.filter = f
	p.ShowNewest()
}
