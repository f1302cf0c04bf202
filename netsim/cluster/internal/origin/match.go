package origin

// Servers with equal current terms are interchangeable: if a run ends with the logs of S1 and S2
// swapped, then swapping their names gives the run that we want. So the search works with nameless
// servers, called slots, and a bipartite matching assigns a server of the picture to each slot at the
// end. For five servers, this saves a factor of up to 120.

// noServer marks a free slot.
const noServer = -1

// matchesPicture reports whether each server can get a slot that can have its final log.
func (s *search) matchesPicture(logs []set) bool {
	return s.match(func(server, slot int) bool { return logs[slot].has(s.finalLogs[server]) })
}

// match reports whether each server can get a slot of its own that fits it and has the same current term.
// It leaves the assignment in s.serverOfSlot.
func (s *search) match(fits func(server, slot int) bool) bool {
	for slot := range s.serverOfSlot {
		s.serverOfSlot[slot] = noServer
	}
	for server := range s.serverOfSlot {
		var tried set
		if !s.augment(server, fits, &tried) {
			return false
		}
	}
	return true
}

// augment finds a slot for a server, and moves other servers along an augmenting path if necessary.
func (s *search) augment(server int, fits func(server, slot int) bool, tried *set) bool {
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
