package probe

import (
	"reflect"
	"time"
)

// Delays of an unreliable network in ms, under the names that the course's tests use.
const (
	SHORTDELAY = 27
	LONGDELAY  = 7000
	MAXDELAY   = 7100
)

const (
	baseLatency  = 300 * time.Microsecond // a message takes one to two hops
	shortTimeout = 100 * time.Millisecond
)

// Network connects ends to servers.
type Network struct {
	ends    map[any]*ClientEnd
	servers map[any]*Server
	closed  bool

	lossPerMillion int           // of a million messages
	latePercent    int           // of a hundred replies
	maxDelay       time.Duration // greatest additional latency
	timeout        time.Duration // longest wait of a call that reaches no server
	replyHold      replyHold

	calls    int
	bytes    int64
	endsMade uint64 // number of ends
	// promised, if set, is called for each granted vote and each successful append.
	onAcceptedRequest func(c *call, reply reflect.Type)
}

// ClientEnd is the connection of a client or a peer to one server.
type ClientEnd struct {
	net        *Network
	serverName any
	enabled    bool
	rng                     // each end has its own sequence
	sender     *incarnation // nil for a client
	clerk      *clerk       // of a client, if it is known
	receiverID int
}

func (e *ClientEnd) address() address { return address{e.net, e.serverName} }

// reachableServer returns the server that a message reaches now, or nil.
func (e *ClientEnd) reachableServer() *Server {
	if !e.enabled || e.net.closed || e.sender != nil && e.sender.crashed.Load() || e.clerk != nil && e.clerk.unreachable>>e.receiverID&1 == 1 {
		return nil
	}
	return e.net.servers[e.serverName]
}

// MakeNetwork returns a reliable network.
func MakeNetwork() *Network {
	defer locked()()
	n := &Network{ends: map[any]*ClientEnd{}, servers: map[any]*Server{}, timeout: shortTimeout}
	networks = append(networks, n)
	return n
}

// Cleanup lets all further calls fail.
func (n *Network) Cleanup() {
	defer locked()()
	n.closed, n.timeout = true, shortTimeout
	for name := range n.servers {
		crashAt(address{n, name})
	}
}

// Reliable switches loss and delays off or on.
func (n *Network) Reliable(yes bool) {
	defer locked()()
	n.lossPerMillion = 0
	n.maxDelay = 0
	if !yes {
		n.lossPerMillion, n.maxDelay = 1e5, SHORTDELAY*time.Millisecond
	}
}

// IsReliable returns the setting of Reliable.
func (n *Network) IsReliable() bool { defer locked()(); return n.lossPerMillion == 0 }

// LongReordering lets two thirds of the replies arrive late.
func (n *Network) LongReordering(yes bool) {
	defer locked()()
	n.latePercent = 0
	if yes {
		n.latePercent = 67
	}
}

// LongDelays lets a call to an unreachable server take seconds to fail.
func (n *Network) LongDelays(yes bool) {
	defer locked()()
	n.timeout = shortTimeout
	if yes {
		n.timeout = LONGDELAY * time.Millisecond
	}
}

// IsLongDelays returns the setting of LongDelays.
func (n *Network) IsLongDelays() bool { defer locked()(); return n.timeout > shortTimeout }

// MakeEnd returns a disabled end without a server.
func (n *Network) MakeEnd(name any) *ClientEnd {
	defer locked()()
	n.endsMade++
	n.ends[name] = &ClientEnd{net: n, rng: rng(splitMix(splitMix(thisJob.Seed) + n.endsMade))}
	return n.ends[name]
}

// LookupEnd returns the end with a name.
func (n *Network) LookupEnd(name any) *ClientEnd { defer locked()(); return n.ends[name] }

// DeleteEnd disables an end and frees its name.
func (n *Network) DeleteEnd(name any) {
	n.Enable(name, false)
	defer locked()()
	delete(n.ends, name)
}

// Connect sets the server of an end.
func (n *Network) Connect(end, server any) {
	defer locked()()
	if e := n.ends[end]; e != nil {
		e.serverName = server
	}
}

// Enable restores or cuts the link of an end.
func (n *Network) Enable(end any, yes bool) {
	defer locked()()
	if e := n.ends[end]; e != nil {
		e.enabled, relinked = yes, true
		wakeScheduler()
	}
}

// AddServer puts a server on the network.
func (n *Network) AddServer(name any, s *Server) {
	defer locked()()
	n.servers[name] = s
	if thisJob.Single {
		bootSingle(address{n, name})
	}
}

// DeleteServer crashes a server.
func (n *Network) DeleteServer(name any) {
	defer locked()()
	delete(n.servers, name)
	crashAt(address{n, name})
}

// GetCount returns the number of requests that a server has received.
func (n *Network) GetCount(name any) int {
	defer locked()()
	if s := n.servers[name]; s != nil {
		return s.calls
	}
	return 0
}

// GetTotalCount returns the number of calls.
func (n *Network) GetTotalCount() int { defer locked()(); return n.calls }

// GetTotalBytes returns the size of all requests and replies.
func (n *Network) GetTotalBytes() int64 { defer locked()(); return n.bytes }
