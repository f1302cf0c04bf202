package cluster

import (
	"fmt"
	"time"

	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/raft"
)

// If each message causes several others, a run never ends and exhausts memory. But many messages
// in flight do not prove a bug: high latency, short timeouts and duplicates also cause them.
const (
	// crowdedEvents is the number of pending events above which the messages of each node are counted.
	// Most runs with 25 servers and high latency stay below it.
	crowdedEvents = 1 << 17
	// maxFloodMessages is the limit of one node's messages within a time window: see limitFlood.
	maxFloodMessages = 1 << 16
	// networkCapacity is the capacity of the network. Further messages are lost.
	networkCapacity = 1 << 20
)

// floodCounter counts the messages that a node sends into a crowded network within a window of time.
type floodCounter struct {
	messages int
	since    netsim.Time
}

// count adds a message, and returns the number in the present window.
func (f *floodCounter) count(now netsim.Time, window time.Duration) int {
	if f.messages == 0 || now.Sub(f.since) >= window {
		*f = floodCounter{since: now}
	}
	f.messages++
	return f.messages
}

// describeFlood returns a clause with the most frequent kind and receiver among a server's messages in
// flight, or "" if it has none.
func describeFlood(sim *netsim.Sim, s *server) string {
	type class struct {
		kind raft.MessageKind
		to   raft.ID
	}
	counts := map[class]int{}
	var commonest class
	total := 0
	for _, f := range sim.InFlight(nil) {
		m, isRaft := f.Payload.(raft.Message)
		if !isRaft || f.From != s.node {
			continue
		}
		c := class{m.Kind(), raft.ID(f.To)}
		counts[c]++
		total++
		if counts[c] > counts[commonest] {
			commonest = c
		}
	}

	if total == 0 {
		return ""
	}
	return fmt.Sprintf("; %d of its %d messages in flight are %v to %s", counts[commonest], total, commonest.kind, words.Name(commonest.to))
}
