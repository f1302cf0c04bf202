package cluster

import (
	"fmt"

	"raftarium/raft"
)

// describeFlood returns a clause with the most frequent kind and receiver among a server's messages in
// flight, or "" if it has none.
func (w *World) describeFlood(s *server) string {
	type class struct {
		kind raft.MessageKind
		to   raft.ID
	}
	counts := map[class]int{}
	var most class
	total := 0
	for _, f := range w.sim.InFlight(nil) {
		m, isRaft := f.Payload.(raft.Message)
		if !isRaft || f.From != s.node {
			continue
		}
		c := class{m.Kind(), raft.ID(f.To)}
		counts[c]++
		total++
		if counts[c] > counts[most] {
			most = c
		}
	}

	if total == 0 {
		return ""
	}
	return fmt.Sprintf("; %d of its %d messages in flight are %v to %s", counts[most], total, most.kind, name(most.to))
}
