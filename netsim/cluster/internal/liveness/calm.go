package liveness

import (
	"time"

	"raftarium/netsim"
	"raftarium/raft"
)

// calm is the period in which no server can disturb a majority and no messages are lost. If its
// links, disks and clocks meet the timing requirement, it must also elect a leader.
type calm struct {
	healed   bool        // there is such a majority
	healedAt netsim.Time // since then, without a change of its timing
	timely   bool        // it must elect a leader
	from     netsim.Time // since then
	pace     pace
	// votes is the further time that it may need while it has no leader, because votes split.
	votes time.Duration
}

// update follows the isolated majority. A fault restarts the period. late is the result of
// survey.late.
func (c *calm) update(s *survey, fault bool, late netsim.Time) {
	if s.isolated == 0 || !s.reliable() {
		*c = calm{}
		return
	}
	if !c.healed {
		c.healed, c.healedAt = true, s.now
	}
	c.pace = s.paceOf(s.isolated)
	was := c.timely && !fault
	if c.timely = c.pace.timingHolds() && !c.pace.longTimeouts(); c.timely != was {
		c.healedAt = max(c.healedAt, s.now) // a stall counts only in an unchanged network
	}
	if !was {
		c.healedAt, c.from = max(c.healedAt, late), max(s.now, late)
	}
	if c.timely {
		c.votes = max(c.pace.electionTime()-Bound, 0)
	}
}

// late returns the arrival time of the last delayed message from a leader of the latest term to an
// elector. A message is delayed if it takes longer than the links between electors now do. Until
// that time, its receiver follows a leader that may have crashed. late returns 0 if a majority
// awaits no such message.
func (s *survey) late() (at netsim.Time) {
	free := s.electors
	limit := s.now.Add(s.pace.latency)
	for f := range s.Net.Flights {
		if f.Due > limit && f.Lost == netsim.NotLost && has(s.electors, f.To) && leads(f.Payload, s.Term) {
			at = max(at, f.Due)
			free &^= 1 << (f.To - 1)
		}
	}
	if s.Majority(free) {
		return 0
	}
	return at
}

// leads reports whether a message comes from a leader of the given term or a later one.
func leads(payload any, term raft.Term) bool {
	switch m := payload.(type) {
	case *raft.AppendEntries:
		return m.Term >= term
	case *raft.InstallSnapshot:
		return m.Term >= term
	}
	return false
}
