package disruption

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
)

// healthyLeader follows a leader that has a majority, and all elections for later terms.
//
// It begins when no server has a later term. So each later term comes from one of these elections, and
// if all of them have a known cause, this is also the cause of the leader's end.
type healthyLeader struct {
	id   raft.ID // None if there is no such leader
	term raft.Term
	// candidacies has, for each server ID, the last term in which that server has started an election, or 0.
	candidacies [script.MaxServers + 1]raft.Term
	since       netsim.EventID // the event before the first of these elections
}

// follow reads new notes, and returns the problem if a disruptive server has deposed the leader.
func (h *healthyLeader) follow(v *cluster.View, notes []cluster.Note) (p Problem, found bool) {
	// Stop following a leader that cannot commit, because it has another reason to step down.
	if !canCommit(v.Server(h.id)) {
		*h = healthyLeader{}
	}
	for i := 0; i < len(notes) && h.id != raft.None; i++ {
		n := &notes[i]
		switch {
		case n.Says == cluster.SaysCandidacy && n.Term > h.term:
			h.recordElection(v, n)
		case n.Says == cluster.SaysLeaderStepsDown && n.Server == h.id:
			p, found = h.explain(v, n)
			*h = healthyLeader{}
		}
	}

	// Begin to follow a leader if no server has a later term.
	if l := v.Leader(); h.id == raft.None && canCommit(l) && highestTerm(v) == l.Raft.Term {
		*h = healthyLeader{id: l.ID, term: l.Raft.Term}
	}
	return p, found
}

// canCommit reports whether a server, which may be nil, runs, is connected to a majority, and can write to its disk.
func canCommit(s *cluster.ServerView) bool { return facts.IsRunning(s) && s.Quorum && !s.DiskFull }

// recordElection records the election of a server that gets no heartbeats. After any other election,
// it stops following the leader.
func (h *healthyLeader) recordElection(v *cluster.View, n *cluster.Note) {
	s := v.Server(n.Server)
	timedOut := n.Because == cluster.BecauseNoLeader || n.Because == cluster.BecauseElectionFailed
	// A server gets no heartbeats if it was removed (Outside), or if the link from the leader is cut. An earlier
	// candidacy counts too, because a server that has just returned may time out again before the first heartbeat.
	unreached := s != nil && (s.Standing == cluster.Outside || isCut(v, h.id, s.ID) || h.candidacies[s.ID] != 0)
	if !timedOut || !unreached {
		*h = healthyLeader{}
		return
	}
	if h.since == 0 {
		h.since = n.ID - 1
	}
	h.candidacies[s.ID] = n.Term
}

// explain returns the problem that has made the leader step down. It finds none if servers with
// different problems may have brought the later term.
func (h *healthyLeader) explain(v *cluster.View, stepDown *cluster.Note) (p Problem, found bool) {
	if stepDown.Because != cluster.BecauseHigherTerm {
		return Problem{}, false
	}
	p = Problem{Leader: h.id, Term: h.term, Since: h.since, At: stepDown.At}
	for i := range v.Servers {
		s := &v.Servers[i]
		if h.candidacies[s.ID] == 0 || !h.reachesOthers(v, s) {
			continue
		}
		kind := h.kindOf(v, s)
		if found && kind != p.Kind {
			return Problem{}, false
		}
		// Of several servers with the same problem, blame the one with the highest term.
		if !found || h.candidacies[s.ID] > h.candidacies[p.Server] {
			p.Server = s.ID
		}
		p.Kind = kind
		found = true
	}
	return p, found
}

// reachesOthers reports whether a server can send its term to the leader, or to a server that is
// connected to the leader.
func (h *healthyLeader) reachesOthers(v *cluster.View, s *cluster.ServerView) bool {
	for i := range v.Servers {
		o := &v.Servers[i]
		// A server that has started elections itself is a suspect of its own, and does not count as a relay.
		canRelay := h.candidacies[o.ID] == 0 && !isCut(v, o.ID, h.id)
		tellsLeader := o.ID == h.id || canRelay
		if facts.IsRunning(s) && facts.IsRunning(o) && tellsLeader && !isCut(v, s.ID, o.ID) {
			return true
		}
	}
	return false
}

// kindOf returns the reason why a server has started its elections without hearing from the leader.
func (h *healthyLeader) kindOf(v *cluster.View, s *cluster.ServerView) Kind {
	switch {
	case s.Standing == cluster.Outside:
		return Removed
	case isCut(v, h.id, s.ID):
		return CutLink
	}
	return Returning
}
