package disruption

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
)

// healthyLeader tracks a leader that has a majority, along with every election for a later term.
//
// Tracking starts when no server has a later term, so any later term must come from one of these elections. If we know
// what caused them all, we know what deposed the leader.
type healthyLeader struct {
	id   raft.ID // None if there is no such leader
	term raft.Term
	// candidacies maps each server ID to the term of its latest election, or 0.
	candidacies [script.MaxServers + 1]raft.Term
	since       netsim.EventID // the event before the first of these elections
}

// update processes new notes, and reports a problem if a disruptive server deposed the leader.
func (h *healthyLeader) update(v *cluster.View, notes []cluster.Note) (p Problem, found bool) {
	// Stop tracking a leader that cannot commit, because it has another reason to step down.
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

	// Start tracking the leader if no server has a later term.
	if l := v.Leader(); h.id == raft.None && canCommit(l) && facts.HighestTerm(v) == l.Raft.Term {
		*h = healthyLeader{id: l.ID, term: l.Raft.Term}
	}
	return p, found
}

// canCommit reports whether s is running, is connected to a majority, and has disk space. s may be nil.
func canCommit(s *cluster.ServerView) bool { return facts.IsRunning(s) && s.Quorum && !s.DiskFull }

// recordElection records an election started by a server that isn't getting heartbeats. Any other election ends the
// tracking.
func (h *healthyLeader) recordElection(v *cluster.View, n *cluster.Note) {
	s := v.Server(n.Server)
	timedOut := n.Because == cluster.BecauseNoLeader || n.Because == cluster.BecauseElectionFailed
	// A server gets no heartbeats if it was removed (Outside), or if the link from the leader is cut. An earlier
	// candidacy counts too, because a server that has just rejoined may time out again before the first heartbeat.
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

// explain returns the problem that made the leader step down. It gives up if the later term could have come from
// servers with different problems.
func (h *healthyLeader) explain(v *cluster.View, stepDown *cluster.Note) (p Problem, found bool) {
	if stepDown.Because != cluster.BecauseHigherTerm {
		return Problem{}, false
	}
	p = Problem{Leader: h.id, Term: h.term, Since: h.since, At: stepDown.At}
	for i := range v.Servers {
		s := &v.Servers[i]
		if h.candidacies[s.ID] == 0 || !h.termReachesLeader(v, s) {
			continue
		}
		kind := h.kindOf(v, s)
		if found && kind != p.Kind {
			return Problem{}, false
		}
		// If several servers have the same problem, blame the one with the highest term.
		if !found || h.candidacies[s.ID] > h.candidacies[p.Server] {
			p.Server = s.ID
		}
		p.Kind = kind
		found = true
	}
	return p, found
}

// termReachesLeader reports whether s can pass its term to the leader, directly or through one other server.
func (h *healthyLeader) termReachesLeader(v *cluster.View, s *cluster.ServerView) bool {
	return slices.ContainsFunc(v.Servers, func(o cluster.ServerView) bool {
		// A server that has started elections is itself a suspect, so it doesn't count as a relay.
		canRelay := h.candidacies[o.ID] == 0 && !isCut(v, o.ID, h.id)
		tellsLeader := o.ID == h.id || canRelay
		return facts.IsRunning(s) && facts.IsRunning(&o) && tellsLeader && !isCut(v, s.ID, o.ID)
	})
}

// kindOf returns the reason why s wasn't hearing from the leader.
func (h *healthyLeader) kindOf(v *cluster.View, s *cluster.ServerView) Kind {
	switch {
	case s.Standing == cluster.Outside:
		return Removed
	case isCut(v, h.id, s.ID):
		return CutLink
	}
	return Returning
}
