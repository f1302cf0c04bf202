package probe

import (
	"reflect"
	"time"
)

// This file reimplements labrpc's Network, with the API that the course's testers use. If a new edition of the labs
// adds a method to labrpc, it belongs here.

// Unreliable-network delays in ms, under the names that the course tests use.
const (
	SHORTDELAY = 27
	LONGDELAY  = 7000
	MAXDELAY   = 7100
)

const (
	// baseLatency is the minimum one-way latency. On a reliable network, a message takes up to twice as long.
	baseLatency = 300 * time.Microsecond
	// shortTimeout is the default for the longest time that a call to an unreachable server takes to fail. LongDelays
	// and our Raft-only tests use longer timeouts.
	shortTimeout = 100 * time.Millisecond
)

// Network connects ends to servers. It is guarded by mu.
type Network struct {
	ends    map[any]*ClientEnd // keyed by the tester's names
	servers map[any]*Server    // keyed by the tester's names
	closed  bool               // the tester has called Cleanup

	// In our tests, only the driver writes these settings, so it may read them without mu.
	lossPerMillion int           // loss rate for requests and replies
	latePercent    int           // chance that a reply arrives late
	maxDelay       time.Duration // maximum extra latency for a request
	timeout        time.Duration // maximum time for an undeliverable call to fail
	replyHold      replyHold

	requestHold requestHold

	requests int    // number of requests so far
	bytes    int64  // size of all requests and replies so far
	endsMade uint64 // gives each end a different seed
	// onAcceptedRequest, if set, is called with mu held for each reply whose voteGranted or success is true.
	onAcceptedRequest func(c *call, replyType reflect.Type)
}

// address identifies a server on a network, and survives restarts.
type address struct {
	net  *Network
	name any // the tester's name for the server
}

// MakeNetwork returns a reliable network.
func MakeNetwork() *Network {
	mu.Lock()
	defer mu.Unlock()
	n := &Network{ends: map[any]*ClientEnd{}, servers: map[any]*Server{}, timeout: shortTimeout}
	servers.networks = append(servers.networks, n)
	return n
}

// Cleanup crashes all servers and makes all later calls fail.
func (n *Network) Cleanup() {
	mu.Lock()
	defer mu.Unlock()
	n.closed = true
	n.timeout = shortTimeout
	for name := range n.servers {
		crashAt(address{n, name})
	}
}

// Reliable sets whether the network is reliable. An unreliable network loses a tenth of the messages, and delays
// requests.
func (n *Network) Reliable(yes bool) {
	mu.Lock()
	defer mu.Unlock()
	if yes {
		n.lossPerMillion = 0
		n.maxDelay = 0
	} else {
		n.lossPerMillion = 100_000
		n.maxDelay = SHORTDELAY * time.Millisecond
	}
}

// IsReliable reports whether the network is lossless.
func (n *Network) IsReliable() bool {
	mu.Lock()
	defer mu.Unlock()
	return n.lossPerMillion == 0
}

// LongReordering sets whether two thirds of replies arrive late.
func (n *Network) LongReordering(yes bool) {
	mu.Lock()
	defer mu.Unlock()
	n.latePercent = 0
	if yes {
		n.latePercent = 67
	}
}

// LongDelays sets whether a call to an unreachable server can take seconds to fail.
func (n *Network) LongDelays(yes bool) {
	mu.Lock()
	defer mu.Unlock()
	n.timeout = shortTimeout
	if yes {
		n.timeout = LONGDELAY * time.Millisecond
	}
}

// IsLongDelays reports whether LongDelays is on.
func (n *Network) IsLongDelays() bool {
	mu.Lock()
	defer mu.Unlock()
	return n.timeout > shortTimeout
}

// MakeEnd returns a new end, initially disabled and unconnected.
func (n *Network) MakeEnd(name any) *ClientEnd {
	mu.Lock()
	defer mu.Unlock()
	n.endsMade++
	end := &ClientEnd{net: n, rng: rng(splitMix(splitMix(thisJob.Seed) + n.endsMade))}
	n.ends[name] = end
	return end
}

// LookupEnd returns the named end, or nil.
func (n *Network) LookupEnd(name any) *ClientEnd {
	mu.Lock()
	defer mu.Unlock()
	return n.ends[name]
}

// DeleteEnd disables an end and frees its name.
func (n *Network) DeleteEnd(name any) {
	n.Enable(name, false)
	mu.Lock()
	defer mu.Unlock()
	delete(n.ends, name)
}

// Connect points an end at a server.
func (n *Network) Connect(end, server any) {
	mu.Lock()
	defer mu.Unlock()
	if e := n.ends[end]; e != nil {
		e.serverName = server
	}
}

// Enable restores or cuts an end's link.
func (n *Network) Enable(end any, yes bool) {
	mu.Lock()
	defer mu.Unlock()
	if e := n.ends[end]; e != nil {
		e.enabled = yes
		servers.linksChanged = true
		wakeScheduler()
	}
}

// AddServer puts a server on the network.
func (n *Network) AddServer(name any, s *Server) {
	mu.Lock()
	defer mu.Unlock()
	n.servers[name] = s
	if thisJob.Single {
		bootSingle(address{n, name})
	}
}

// DeleteServer removes a server from the network. The testers do this to crash it.
func (n *Network) DeleteServer(name any) {
	mu.Lock()
	defer mu.Unlock()
	delete(n.servers, name)
	crashAt(address{n, name})
}

// GetCount returns the number of requests that a server has received.
func (n *Network) GetCount(name any) int {
	mu.Lock()
	defer mu.Unlock()
	if s := n.servers[name]; s != nil {
		return s.requests
	}
	return 0
}

// GetTotalCount returns the number of calls.
func (n *Network) GetTotalCount() int {
	mu.Lock()
	defer mu.Unlock()
	return n.requests
}

// GetTotalBytes returns the size of all requests and replies.
func (n *Network) GetTotalBytes() int64 {
	mu.Lock()
	defer mu.Unlock()
	return n.bytes
}
