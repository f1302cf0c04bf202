package netsim

import "time"

// slowLink is a link with its own latency.
type slowLink struct {
	from, to NodeID
	latency  Range
}

// Latency returns the latency of a directed link.
func (s *Sim) Latency(from, to NodeID) Range {
	for i := range s.slowLinks {
		if l := &s.slowLinks[i]; l.from == from && l.to == to {
			return l.latency
		}
	}
	return s.net.Latency
}

// SetLatency sets the latency of one directed link.
func (s *Sim) SetLatency(from, to NodeID, r Range) {
	for i := range s.slowLinks {
		if l := &s.slowLinks[i]; l.from == from && l.to == to {
			l.latency = r
			return
		}
	}
	s.slowLinks = append(s.slowLinks, slowLink{from, to, r})
}

// MaxLatency returns the longest latency of any link. It includes Network.Detour and the
// transmission of the largest message so far, but neither the default delay of reordered
// messages nor the wait in a queue.
func (s *Sim) MaxLatency() time.Duration {
	return s.MaxLatencyOf(func(_, _ NodeID) bool { return true })
}

// MaxLatencyOf is MaxLatency for the selected links. Network.Latency always counts.
func (s *Sim) MaxLatencyOf(selects func(from, to NodeID) bool) time.Duration {
	longest := s.net.Latency.Max
	for i := range s.slowLinks {
		if l := &s.slowLinks[i]; l.latency.Max > longest && selects(l.from, l.to) {
			longest = l.latency.Max
		}
	}
	if s.net.Reorder > 0 {
		longest += s.net.Detour.Max
	}
	return longest + s.net.Bandwidth.Time(s.largestMessage)
}
