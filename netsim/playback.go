package netsim

import "time"

// SendRecorded sends a message of a recording, which determines its latency and whether it is
// lost: lostAfter is 0 if it arrives.
func (s *Sim) SendRecorded(from, to NodeID, payload any, digest uint64, cause EventID, latency, lostAfter time.Duration) {
	s.sendRecorded(from, to, payload, digest, cause, latency, lostAfter)
}

// SendRecordedCopy is like SendRecorded, for a duplicate that the network made.
func (s *Sim) SendRecordedCopy(from, to NodeID, payload any, digest uint64, cause EventID, latency, lostAfter time.Duration) {
	s.sendRecorded(from, to, payload, digest, cause, latency, lostAfter).copy = true
}

func (s *Sim) sendRecorded(from, to NodeID, payload any, digest uint64, cause EventID, latency, lostAfter time.Duration) *item {
	i, it := s.queue.allocate()
	s.initMessage(it, from, to, payload, digest, cause)
	it.arriveAt(s.now + Time(latency))
	if lostAfter > 0 {
		why := LostRandomly
		if s.IsCut(from, to) {
			why = LostCut
		}
		it.loseAt(s.now+Time(lostAfter), why)
	}
	s.queue.enter(i, it)
	return it
}

// PlayBack prepares the Sim for a recording. Cuts and pauses are then only displayed, because the
// recorded events already contain their effects.
func (s *Sim) PlayBack() { s.playback = true }
