package playback

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
)

// nextEvent caches the number of violations that the run has one event after a playhead.
type nextEvent struct {
	after      Playhead
	violations int
}

// ViolationIsNext reports whether the next event reveals the violation with a number, which counts from 1. A link
// to a violation may open there. It is false while the playhead moves.
func (p *Player) ViolationIsNext(number int) bool {
	if p.Playing || p.Seeking() || p.AtQuestion() || number <= p.Violations {
		return false
	}
	events := p.View.Events
	isNext := func(v check.Violation) bool { return v.Event == events+1 }
	// late has the violations that only the verdict at the end of the run finds. Running one event would miss them.
	if p.final.future == p.Travel.Current() && slices.ContainsFunc(p.final.late, isNext) {
		return true
	}

	// Otherwise run the next event on a copy of the run.
	if here := p.Playhead(); p.next.after != here {
		// The copy starts at a checkpoint at or before the playhead, and then runs one event past the playhead.
		s := p.Travel.Copy(func(s *cluster.Session) bool { return s.Events() <= events })
		for s.Events() <= events && s.Step() {
		}
		p.next = nextEvent{after: here, violations: len(s.Judge().Violations())}
	}
	return p.next.violations >= number
}
