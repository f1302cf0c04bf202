// Package inspector implements the panel that describes the selected server, client, message or link. If nothing is
// selected in a recording, [Recording] replaces [Panel].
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

// Panel holds the inspector's state.
type Panel struct {
	widget.ScrollPosition
	last lastEvent
}

// In holds the inputs to [Panel.Draw]. The selection comes from the frame.
type In struct {
	Trace Trace
	// Question is the exam question for the selection. Its Intent is nil if there is none.
	Question widget.Item
}

// Trace provides a run's recent events. Implementations must be comparable, because that's how the panel detects a
// change of run or future.
type Trace interface {
	// Trace returns an event. ok is false if the trace no longer contains it.
	Trace(id netsim.EventID) (r *netsim.Record, ok bool)
}

// Draw draws the inspector in r.
func (p *Panel) Draw(c widget.Surface, f *scene.Frame, r draw.Rect, in In) {
	c.List.Rect(r, 0, c.Theme.Panel)

	// The links at the bottom must reserve their space before the description is drawn, but come after it in tab order.
	// Deferring does both: addLink runs at the defer statement, and c.Button runs when Draw returns.
	addLink := func(id string, to widget.Item) (draw.Rect, ui.Button) {
		return widget.CutBottom(&r, c.ControlHeight()), c.Link(id, to)
	}
	minHeight := 2.5 * c.ControlHeight() // shorter panels omit the links
	about := explanationjob.SubjectOf(f.View, f.Options.Selected)
	if about != (story.Subject{}) && r.H > minHeight {
		defer c.Button(addLink("inspector/story", widget.Item{Label: about.Title(), Intent: widget.ShowExplanation{About: about}}))
	}
	if in.Question.Intent != nil && r.H > minHeight {
		defer c.Button(addLink("inspector/outlook", in.Question))
	}

	f.Options.Event = p.last.find(in.Trace, f.View, f.Options.Selected)
	height := f.Inspector(r, p.ScrollY)
	p.ClampScroll(max(height-r.H, 0))
}
