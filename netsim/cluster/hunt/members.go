package hunt

import (
	"time"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// This file draws the membership changes of long runs. Such a run adds and removes two extra servers,
// the newcomers. A server joins as a learner (Add), and then becomes a voter (Promote). The steps are
// drawn before the run starts, so they may not fit its configuration. The run then skips them.

// newcomers returns the two extra servers, or nil if the cluster is too large.
func (s *schedule) newcomers() []raft.ID {
	n := raft.ID(s.cfg.Servers)
	if n+2 > script.MaxServers {
		return nil
	}
	return []raft.ID{n + 1, n + 2}
}

// changeMembership adds, promotes or removes servers.
func (s *schedule) changeMembership(at time.Duration) {
	if s.fixedMembership || s.readsByLease() || s.newcomers() == nil {
		return
	}
	s.changesMembership = true

	id := raft.ID(1 + s.below(s.cfg.Servers+2)) // an initial server or a newcomer
	switch s.below(3) {
	case 0: // one server joins
		s.add(at, script.Add{Servers: only(id)})
		s.add(at, script.Promote{Servers: only(id)})
	case 1: // both newcomers join, and all learners are promoted together
		s.add(at, script.Add{Servers: only(s.newcomers()...)})
		s.add(at+s.faultDuration(), script.Promote{Servers: all})
	default: // one server leaves, and returns as a learner
		s.add(at, script.Remove{Servers: only(id), Joint: s.oneIn(2)})
		s.add(at+s.faultDuration(), script.Add{Servers: only(id)})
	}
}

// changeDuringPartition is a sequence in which the membership changes while the network is divided. Each
// of its four variants tempts a wrong Raft to act with a majority of the wrong configuration. It needs
// five servers, and is an ordinary change otherwise.
func (s *schedule) changeDuringPartition(at time.Duration) time.Duration {
	newcomers := s.newcomers()
	if s.fixedMembership || s.cfg.Servers != 5 || newcomers == nil {
		s.changeMembership(at)
		return at + 500*time.Millisecond
	}
	s.changesMembership = true
	voters := s.shuffledServers()
	r := memberRoles{
		a: voters[0], b: voters[1], c: voters[2], d: voters[3], e: voters[4],
		f: newcomers[0], g: newcomers[1],
	}
	hop := s.hopTime()

	// Restore the initial configuration, which an earlier repetition may have changed.
	at = s.healAll(at)
	for _, id := range voters {
		s.add(at, script.Add{Servers: only(id)})
	}
	for _, id := range newcomers {
		s.add(at, script.Remove{Servers: only(id)})
	}
	at += 150 * time.Millisecond
	s.add(at, script.Promote{Servers: all})
	at += 150 * time.Millisecond

	// Make F and G learners, and A the leader.
	s.add(at, script.Add{Servers: only(newcomers...)})
	s.campaign(at, only(r.a))
	at += 100*time.Millisecond + 10*hop

	switch s.below(4) {
	case 0:
		at = s.promoteTwoAtOnce(at, r)
	case 1:
		at = s.removeTwoInTurn(at, r)
	case 2:
		at = s.crashDuringPromotion(at, r)
	case 3:
		at = s.changeInTwoTerms(at, r)
	}

	at += 20 * hop
	s.add(at, script.Heal{})
	s.add(at, script.Restart{Servers: all})
	return at + 50*time.Millisecond
}

// memberRoles has the servers of the variants of changeDuringPartition. At their start, A to E are the
// voters, A leads, and F and G are learners. Each variant returns the time of its last step.
type memberRoles struct {
	a, b, c, d, e raft.ID
	f, g          raft.ID
}

// promoteTwoAtOnce promotes both learners together, so that old and new majorities need not overlap:
// A, B, F and G are four of the seven new voters, and C, D and E are three of the five old ones. Only joint
// consensus (§6) keeps the two sides from each having a leader.
func (s *schedule) promoteTwoAtOnce(at time.Duration, r memberRoles) time.Duration {
	hop := s.hopTime()
	s.partition(at, []raft.ID{r.a, r.b, r.f, r.g}, []raft.ID{r.c, r.d, r.e})
	s.add(at, script.Promote{Servers: only(r.f, r.g)})

	at += s.between(4*hop, 16*hop)
	s.add(at, script.Timeout{Servers: only(r.c, r.f)})
	return at
}

// removeTwoInTurn asks A to remove D and then E, while it reaches only B. If A begins the second change
// before the first is committed, A and B are a majority of the three remaining voters. C, D and E are still
// a majority of the five old ones.
func (s *schedule) removeTwoInTurn(at time.Duration, r memberRoles) time.Duration {
	hop := s.hopTime()
	s.partition(at, []raft.ID{r.a, r.b}, []raft.ID{r.c, r.d, r.e}, []raft.ID{r.f, r.g})
	s.add(at, script.Remove{Servers: only(r.d)})
	at += s.between(0, 4*hop)
	s.add(at, script.Remove{Servers: only(r.e)})

	at += s.between(4*hop, 60*hop)
	s.add(at, script.Timeout{Servers: only(r.b, r.c)})
	return at
}

// crashDuringPromotion lets A promote F, and crash when only B has that entry. B then starts an election
// among B, C and D. They are a majority of the five old voters, but not of the six in B's log.
func (s *schedule) crashDuringPromotion(at time.Duration, r memberRoles) time.Duration {
	hop := s.hopTime()
	s.partition(at, []raft.ID{r.a, r.b}, []raft.ID{r.c, r.d, r.e}, []raft.ID{r.f, r.g})
	s.add(at, script.Promote{Servers: only(r.f)})

	at += s.between(hop, 4*hop)
	s.add(at, script.Crash{Servers: only(r.a)})
	s.partition(at, []raft.ID{r.b, r.c, r.d}, []raft.ID{r.a, r.e, r.f, r.g})

	at += hop
	s.campaign(at, only(r.b))
	return at
}

// changeInTwoTerms asks two leaders for different changes of the same six voters: A promotes G, and its
// successor B removes A. Then A, E, F and G are four of A's seven voters, and B, C and D are three of B's
// five. To prevent this, a new leader must commit an entry of its own term before it begins a change.
func (s *schedule) changeInTwoTerms(at time.Duration, r memberRoles) time.Duration {
	hop := s.hopTime()
	s.add(at, script.Promote{Servers: only(r.f)})

	// A promotes G, and only G receives that entry.
	at += 12 * hop
	s.partition(at, []raft.ID{r.a, r.g}, []raft.ID{r.b, r.c, r.d, r.e, r.f})
	s.add(at, script.Promote{Servers: only(r.g)})

	// B takes over, and is asked at once to remove A.
	at += 4 * hop
	s.add(at, script.Crash{Servers: only(r.a, r.g)})
	s.campaign(at, only(r.b))
	at += s.between(2*hop, 3*hop) // B is about to win; E and F must not get its entries
	s.partition(at, []raft.ID{r.b, r.c, r.d}, []raft.ID{r.e, r.f})
	s.add(at, script.Remove{Servers: only(r.a)})
	s.add(at+hop, script.Remove{Servers: only(r.a)})

	// A returns, and asks the servers that have missed B's change for their votes.
	at += 6 * hop
	s.add(at, script.Restart{Servers: only(r.a, r.g)})
	s.partition(at, []raft.ID{r.b, r.c, r.d}, []raft.ID{r.a, r.e, r.f, r.g})
	s.add(at, script.Timeout{Servers: only(r.a)})
	at += 6 * hop
	s.campaign(at, only(r.a))
	return at
}

// partition divides the servers into groups.
func (s *schedule) partition(at time.Duration, groups ...[]raft.ID) {
	var sides [][]script.Endpoint
	for _, group := range groups {
		sides = append(sides, endpoints(group))
	}
	s.add(at, script.Partition{Groups: sides})
}

// promoteDuringRecovery promotes the extra servers by joint consensus during the recovery, where the change
// must complete.
func (s *schedule) promoteDuringRecovery() {
	s.addToRecovery(300*time.Millisecond, script.Add{Servers: only(s.newcomers()...)})
	s.addToRecovery(600*time.Millisecond, script.Promote{Servers: only(s.newcomers()...), Joint: true})
}
