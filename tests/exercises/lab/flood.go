package lab

import (
	"fmt"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// A flood is a number of messages that grows without limit. It would keep a test busy until its time
// limit, and look like an endless loop.
const (
	floodInterval = 10 * time.Millisecond
	// floodMessages is the number of deliveries in one interval that makes a flood. Correct code has a
	// few hundred.
	floodMessages = 50_000
)

// traffic counts the deliveries of the present interval.
type traffic struct {
	since                   netsim.Time
	ofClients, amongServers int
	flood                   error
	// classes counts the later half of a flood among servers, and commonest is its most frequent class.
	classes   map[messageClass]int
	commonest messageClass
}

// messageClass is a kind of message with its receiver.
type messageClass struct {
	kind raft.MessageKind
	to   raft.ID
}

// classify counts a message between servers.
func (t *traffic) classify(rec *netsim.Record) {
	m, ok := rec.Payload.(raft.Message)
	if !ok {
		return
	}
	if t.classes == nil {
		t.classes = map[messageClass]int{}
	}
	class := messageClass{m.Kind(), raft.ID(rec.Node)}
	t.classes[class]++
	if t.classes[class] > t.classes[t.commonest] {
		t.commonest = class
	}
}

// count adds a delivery.
func (t *traffic) count(rec *netsim.Record) {
	if rec.At.Sub(t.since) >= floodInterval {
		t.since, t.ofClients, t.amongServers = rec.At, 0, 0
		t.classes = nil
	}
	if betweenServers(rec) {
		t.amongServers++
	} else {
		t.ofClients++
	}
	if t.amongServers > floodMessages/2 { // other runs need not pay for this
		t.classify(rec)
	}

	at := rec.At.Duration().Round(time.Millisecond)
	switch {
	case t.flood != nil:
	case t.ofClients > floodMessages:
		t.flood = fmt.Errorf("at %v, the clients flood the network: more than %d requests and replies arrive within %v. "+
			"The network duplicates messages, so they multiply unless a client retries at most once for each try",
			at, floodMessages, floodInterval)
	case t.amongServers > floodMessages:
		t.flood = fmt.Errorf("at %v, the servers flood the network: more than %d messages arrive within %v, most often %v to %v. "+
			"The network duplicates messages, so they multiply unless a server ignores a reply that brings no news",
			at, floodMessages, floodInterval, t.commonest.kind, t.commonest.to)
	}
}

func betweenServers(rec *netsim.Record) bool {
	return rec.Node <= script.MaxServers && rec.Peer <= script.MaxServers
}
