package origin

import "raftarium/raft"

// Servers with equal current terms are interchangeable: if a run ends with the logs of S1 and S2
// swapped, then swapping their names gives the run that we want. So the search works with nameless
// servers, called slots, and a bipartite matching assigns a server of the picture to each slot at the
// end. For five servers, this saves a factor of up to 120. Slots and servers both count from 0, so server 0 is S1.

// noServer marks a free slot.
const noServer = -1

// matcher assigns servers to slots.
type matcher struct {
	currentTerms []raft.Term // by server, and also by slot
	budget       *int        // of the search
	serverOfSlot []int       // the result of the last match
}

// matchesPicture reports whether each server can get a slot that can have its final log.
func (m *matcher) matchesPicture(logs []logSet, finalLogs []logID) bool {
	return m.match(func(server, slot int) bool { return logs[slot].has(finalLogs[server]) })
}

// match reports whether each server can get a slot of its own that fits it and has the same current term.
// It leaves the assignment in m.serverOfSlot.
func (m *matcher) match(fits func(server, slot int) bool) bool {
	for slot := range m.serverOfSlot {
		m.serverOfSlot[slot] = noServer
	}
	for server := range m.serverOfSlot {
		var tried serverSet
		if !m.augment(server, fits, &tried) {
			return false
		}
	}
	return true
}

// augment finds a slot for a server, and moves other servers along an augmenting path if necessary.
func (m *matcher) augment(server int, fits func(server, slot int) bool, tried *serverSet) bool {
	*m.budget -= len(m.serverOfSlot)
	for slot := range m.serverOfSlot {
		if tried.has(slot) || m.currentTerms[slot] != m.currentTerms[server] || !fits(server, slot) {
			continue
		}
		*tried |= singleton(slot)
		if occupant := m.serverOfSlot[slot]; occupant == noServer || m.augment(occupant, fits, tried) {
			m.serverOfSlot[slot] = server
			return true
		}
	}
	return false
}
