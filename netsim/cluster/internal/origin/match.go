package origin

// The search does not know which of its servers becomes which server of the picture. It calls its own
// ones slots. Servers with equal current terms are interchangeable, so a bipartite matching assigns
// them at the end. This saves a factor of up to 5! for five servers.

// noServer marks a free slot.
const noServer = -1

// matchesPicture reports whether each server can get a slot that can have its final log.
func (s *search) matchesPicture(logs []set) bool {
	return s.match(func(server, slot int) bool { return logs[slot].has(s.finalLogs[server]) })
}

// match reports whether each server fits a slot of its own, with the same current term. The result is
// then in s.serverOfSlot.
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
		*tried |= only(slot)
		if occupant := s.serverOfSlot[slot]; occupant == noServer || s.augment(occupant, fits, tried) {
			s.serverOfSlot[slot] = server
			return true
		}
	}
	return false
}
