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
	// floodWatchThreshold is the number of pending events above which we start counting each node's messages. Most runs
	// stay below it, even with 25 servers and high latency.
	floodWatchThreshold = 1 << 17
	// maxFloodMessages is the most messages that one node may send per time window; see limitFlood.
	maxFloodMessages = 1 << 16
	// networkCapacity is the number of pending events beyond which Raft messages are dropped.
	networkCapacity = 1 << 20
)

// floodCounter counts the messages that a node sends into a crowded network per time window.
type floodCounter struct {
	messages int
	since    netsim.Time
}

// count adds a message and returns the current window's total.
func (f *floodCounter) count(now netsim.Time, window time.Duration) int {
	if f.messages == 0 || now.Sub(f.since) >= window {
		*f = floodCounter{since: now}
	}
	f.messages++
	return f.messages
}

// describeFlood returns a clause naming the most frequent kind and receiver among s's in-flight messages, or "" if
// there are none.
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
