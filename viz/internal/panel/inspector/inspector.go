// Package inspector is the panel that describes the selected server, client, message or link.
// While nothing is selected in a recording, it describes the recording.
package inspector

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster/story"
	"raftarium/viz/draw"
	"raftarium/viz/internal/player/explanationjob"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// Panel has the scroll position of the inspector.
type Panel struct {
	top  float32
	last lastEvent
}

// In has all that the panel may read beside the frame, which has the selection.
type In struct {
	Trace Trace
	// Question is the question about the selected thing. Its Intent is nil if there is none.
	Question widget.Item
}

// Trace has the recent events of a run. The panel compares values of it to notice that the run or the
// future has changed, so they must be comparable.
type Trace interface {
	// Trace returns an event. ok is false if the trace no longer contains it.
	Trace(id netsim.EventID) (r *netsim.Record, ok bool)
}

// Draw draws the inspector in r.
func (p *Panel) Draw(c widget.Surface, f *scene.Frame, r draw.Rect, in In) {
	c.List.Rect(r, 0, c.Theme.Panel)

	// The links at the bottom must take their room before the description is drawn, but follow it in the order
	// of the keyboard's focus. So they are deferred: addLink runs at the defer statement, and c.Button runs
	// when Draw returns.
	addLink := func(id string, to widget.Item) (draw.Rect, ui.Button) {
		return widget.CutBottom(&r, c.ControlHeight()), c.Link(id, to)
	}
	minHeight := 2.5 * c.ControlHeight() // a lower panel keeps its room for the description
	about := explanationjob.SubjectOf(f.View, f.Options.Selected)
	if about != (story.Subject{}) && r.H > minHeight {
		defer c.Button(addLink("inspector/story", widget.Item{Label: about.Title(), Intent: widget.ShowExplanation{About: about}}))
	}
	if in.Question.Intent != nil && r.H > minHeight {
		defer c.Button(addLink("inspector/outlook", in.Question))
	}

	f.Options.Event = p.last.find(in.Trace, f.View, f.Options.Selected)
	height := f.Inspector(r, p.top)
	p.top = min(max(p.top, 0), max(height-r.H, 0))
}

// Scroll implements [widget.Scroller].
func (p *Panel) Scroll(by draw.Point) { p.top += by.Y }
