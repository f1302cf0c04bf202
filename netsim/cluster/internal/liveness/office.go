package liveness

import (
	"cmp"
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/raft"
)

// office is the period in which a leader is linked to a majority. The cluster needs no election
// then, so its duties depend only on the leader's links and on the fastest majority.
type office struct {
	leader raft.ID // None if no leader is in office
	term   raft.Term
	team   uint32 // the servers that are linked to the leader, including itself
	since  netsim.Time
	pace   pace // of the leader's fastest majority

	// secure means that the leader must stay in office from secureAt on, because slow disks would
	// not elect another one. Its duties then remain if it steps down without a new fault. At
	// secureAt, the effects of earlier faults have ended and the team has stored the term.
	secure   bool
	secureAt netsim.Time
}

func (o *office) held() bool { return o.leader != raft.None }

// bit returns the leader's position in a set.
func (o *office) bit() int { return int(o.leader) - 1 }

// update follows the leader. fault is the disturbance since the last call, or 0.
func (o *office) update(s *survey, fault Fault) {
	owed := o.secure && fault == 0 && s.now >= o.secureAt
	var team uint32
	if s.Leader != raft.None && !s.Recorded {
		team = s.links[s.Leader-1]
	}
	if !s.Majority(team) {
		if !owed {
			*o = office{}
		}
		return
	}
	replaced := s.Leader != o.leader || s.LeaderTerm != o.term
	if replaced && !owed {
		o.since = s.now
	}
	whole := s.paceOf(team)
	if replaced && !owed || fault >= Upset || team&^o.team != 0 || fault != 0 && s.now < o.secureAt {
		o.secureAt = s.now.Add(3*whole.longestTimeout() + 2*whole.disk)
	}
	o.leader, o.term, o.team = s.Leader, s.LeaderTerm, team
	o.pace = s.fastestMajority(o.bit(), team)

	// A leader yields to others if the writes of its majority take about ten election timeouts.
	// It may do so earlier beside a majority with quick disks, which then takes over.
	slow := !o.pace.timingHolds() && !s.pace.timingHolds() && o.pace.disk < 7*whole.fastest.True(whole.ElectionMax)
	whole.disk = 0
	o.secure = s.Tolerant && s.SlowDisks && slow && s.reliable() && whole.net.Reorder == 0 && whole.timingHolds() &&
		3*whole.slowest.True(whole.Heartbeat)+whole.voting() < whole.fastest.True(whole.ElectionMax)
}

// writeTime returns the duration of the next write on a server.
func (s *survey) writeTime(i int) time.Duration {
	if s.healthy>>i&1 == 0 {
		return forever
	}
	return s.disks[i]
}

// paceBetween returns the pace at which a leader can make a server store an entry.
func (s *survey) paceBetween(leader, i int) pace {
	clock := s.Net.Clock(node(leader))
	return pace{
		Timing: s.pace.Timing, net: s.pace.net, latency: s.latencyTo(node(leader), 1<<i), disk: s.writeTime(i),
		slowest: min(clock, 0), fastest: max(clock, 0),
	}
}

// fastestMajority returns the pace of the first majority that stores an entry of a leader. Only a
// Raft that copes with slow disks must commit without the leader's own write.
func (s *survey) fastestMajority(leader int, team uint32) pace {
	type follower struct {
		bit  int
		pace pace
	}
	var list []follower
	for i := range members(team & s.Voters) {
		list = append(list, follower{i, s.paceBetween(leader, i)})
	}
	slices.SortStableFunc(list, func(a, b follower) int { return cmp.Compare(a.pace.replication(), b.pace.replication()) })
	p, set := s.paceBetween(leader, leader), uint32(0)
	if s.SlowDisks {
		p.disk = 0
	}
	for _, f := range list {
		if p, set = p.with(f.pace.latency, f.pace.disk), set|1<<f.bit; s.Majority(set) && s.Majority(set|1<<leader) {
			break
		}
	}
	return p
}
