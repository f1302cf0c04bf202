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
	s.messages++
	i, it := s.queue.place()
	it.kind, it.why, it.copy = Delivery, NotLost, false
	it.node, it.peer, it.number, it.cause = to, from, s.messages, cause
	it.sent, it.digest, it.payload = s.now, digest, payload
	it.due = s.now + Time(latency)
	it.at = it.due
	if lostAfter > 0 {
		it.kind, it.why, it.at = Lost, LostRandomly, s.now+Time(lostAfter)
		if s.IsCut(from, to) {
			it.why = LostCut
		}
	}
	s.queue.enter(i, it)
	return it
}

// PlayBack prepares the Sim for a recording. Cuts and pauses are then only displayed, because the
// recorded events already contain their effects.
func (s *Sim) PlayBack() { s.playback = true }
