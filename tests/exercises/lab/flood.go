package lab

import (
	"fmt"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// A flood is unbounded growth in message traffic. Left undetected, it would run the test into its time limit and look
// like an infinite loop.
const (
	floodInterval = 10 * time.Millisecond
	// floodMessages is the flood threshold, in deliveries per interval. Correct code needs a few hundred.
	floodMessages = 50_000
)

// traffic detects floods by counting deliveries in the current interval.
type traffic struct {
	since                          netsim.Time
	clientMessages, serverMessages int
	flood                          error
	// classes tallies server-to-server messages once they pass half the threshold. commonest is the most frequent
	// class.
	classes   map[messageClass]int
	commonest messageClass
}

// messageClass groups messages by kind and recipient.
type messageClass struct {
	kind raft.MessageKind
	to   raft.ID
}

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

// count records a delivery, and sets t.flood if it crosses the threshold.
func (t *traffic) count(rec *netsim.Record) {
	if rec.At.Sub(t.since) >= floodInterval {
		t.since, t.clientMessages, t.serverMessages = rec.At, 0, 0
		t.classes = nil
	}
	if betweenServers(rec) {
		t.serverMessages++
	} else {
		t.clientMessages++
	}
	if t.serverMessages > floodMessages/2 { // spare normal runs the cost
		t.classify(rec)
	}

	at := rec.At.Duration().Round(time.Millisecond)
	switch {
	case t.flood != nil:
	case t.clientMessages > floodMessages:
		t.flood = fmt.Errorf("at %v, the clients flood the network: more than %d requests and replies arrived within %v. "+
			"The network duplicates messages, so a client must retry at most once for each request that it sent. Otherwise the number of messages keeps growing",
			at, floodMessages, floodInterval)
	case t.serverMessages > floodMessages:
		t.flood = fmt.Errorf("at %v, the servers flood the network: more than %d messages arrived within %v, most often %v to %v. "+
			"The network duplicates messages, so a server must not send again after a reply that tells it nothing new. Otherwise the number of messages keeps growing",
			at, floodMessages, floodInterval, t.commonest.kind, t.commonest.to)
	}
}

func betweenServers(rec *netsim.Record) bool {
	return rec.Node <= script.MaxServers && rec.Peer <= script.MaxServers
}
