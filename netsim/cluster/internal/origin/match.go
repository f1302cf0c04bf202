package origin

import (
	"slices"

	"raftarium/raft"
)

// Servers with equal current terms are interchangeable: if a run ends with the logs of S1 and S2
// swapped, then swapping their names gives the run that we want. So the search works with nameless
// servers, called slots, and a bipartite matching assigns a server of the picture to each slot at the
// end. For five servers, this saves a factor of up to 120. Slots and servers both count from 0, so server 0 is S1.

// noServer marks a free slot.
const noServer = -1

// matchesPicture reports whether each server can get a slot that can have its final log.
func (s *search) matchesPicture(logs []logSet) bool {
	return s.match(func(server, slot int) bool { return logs[slot].has(s.finalLogs[server]) })
}

// match reports whether each server can get a slot of its own that fits it and has the same current term.
// It leaves the assignment in s.serverOfSlot.
func (s *search) match(fits func(server, slot int) bool) bool {
	for slot := range s.serverOfSlot {
		s.serverOfSlot[slot] = noServer
	}
	for server := range s.serverOfSlot {
		var tried serverSet
		if !s.augment(server, fits, &tried) {
			return false
		}
	}
	return true
}

// augment finds a slot for a server, and moves other servers along an augmenting path if necessary.
func (s *search) augment(server int, fits func(server, slot int) bool, tried *serverSet) bool {
	s.budget -= len(s.serverOfSlot)
	for slot := range s.serverOfSlot {
		if tried.has(slot) || s.Terms[slot] != s.Terms[server] || !fits(server, slot) {
			continue
		}
		*tried |= singleton(slot)
		if occupant := s.serverOfSlot[slot]; occupant == noServer || s.augment(occupant, fits, tried) {
			s.serverOfSlot[slot] = server
			return true
		}
	}
	return false
}

// rounds turns the elections of a successful search into a run with named servers. The search knows only the logs
// that a slot can have at each election. So rounds starts with the picture, and undoes one term after the other.
// It leaves out the terms that change no log.
func (s *search) rounds() (run []Round) {
	logs := slices.Clone(s.finalLogs) // by server, at the end of el's term
	for _, el := range slices.Backward(s.run) {
		round := Round{Term: el.term, Leader: raft.ID(s.serverOfSlot[el.leader] + 1), Logs: make([][]raft.Term, len(logs))}
		after := slices.Clone(logs)
		for slot, server := range s.serverOfSlot {
			round.Logs[server] = s.tree[after[server]].log
			logs[server] = s.logBefore(el, slot, after[server])
		}
		if !slices.Equal(logs, after) {
			run = append(run, round)
		}
	}
	slices.Reverse(run)
	return run
}
