package origin

import "raftarium/raft"

// Servers with equal current terms are interchangeable: if a run ends with S1's and S2's logs swapped, swapping their
// names gives the run we want. The search therefore uses anonymous servers, called slots, and assigns the target's
// servers to them at the end by bipartite matching. With five servers, this saves a factor of up to 120. Slots and
// servers are both zero-based, so server 0 is S1.

// noServer marks a free slot.
const noServer = -1

// matcher assigns servers to slots.
type matcher struct {
	currentTerms []raft.Term // indexed by either server or slot
	budget       *int        // shared with the search
	serverOfSlot []int       // the result of the last match
}

// matchesTarget reports whether every server can be assigned a slot whose possible logs include its final log.
func (m *matcher) matchesTarget(logs []logSet, finalLogs []logID) bool {
	return m.match(func(server, slot int) bool { return logs[slot].has(finalLogs[server]) })
}

// match reports whether every server can be assigned its own slot that satisfies fits and has the same current term. It
// leaves the assignment in m.serverOfSlot.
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
