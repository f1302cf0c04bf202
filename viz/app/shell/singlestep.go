package shell

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/caption/steptext"
	"raftarium/viz/internal/player/playback"
)

// stepID identifies the card that describes a single step.
const stepID = "step"

// singleStep remembers the user's latest single step, forward or back. The zero value means none.
type singleStep struct {
	// The step has arrived at this event of this future.
	future *travel.Future
	event  netsim.EventID
	before *steptext.Before // the state before that event
	closed bool             // the user has closed the step's card
}

// newSingleStep returns the step to the event that p is about to execute.
func newSingleStep(p *playback.Player) singleStep {
	return singleStep{future: p.Travel.Current(), event: p.View.Events + 1, before: steptext.Remember(&p.View)}
}

// isCurrent reports whether the playhead is still where the step has left it.
func (s *singleStep) isCurrent(p *playback.Player) bool {
	if s.future != p.Travel.Current() || s.event != p.View.Events {
		return false
	}
	record, ok := p.World.Trace(s.event)
	return ok && record.At == p.View.Now
}

// close closes the step's card.
func (s *singleStep) close() { s.closed = true }
