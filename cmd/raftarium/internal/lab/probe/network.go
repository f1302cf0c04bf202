package probe

import (
	"reflect"
	"time"

	"raftarium/cmd/raftarium/internal/lab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// Delays of an unreliable network in ms, under the names that the course's tests use.
const (
	SHORTDELAY = 27
	LONGDELAY  = 7000
	MAXDELAY   = 7100
)

const (
	hop          = 300 * time.Microsecond // a message takes one to two hops
	shortTimeout = 100 * time.Millisecond
)

// Network connects ends to servers.
type Network struct {
	ends    map[any]*ClientEnd
	servers map[any]*Server
	closed  bool

	loss    int           // of a million messages
	late    int           // of a hundred replies
	delay   time.Duration // greatest additional latency
	timeout time.Duration // longest wait of a call that reaches no server
	hold    hold

	calls int
	bytes int64
	made  uint64 // number of ends
	// promised, if set, is called for each granted vote and each successful append.
	promised func(c *call, reply reflect.Type)
}

// ClientEnd is the connection of a client or a peer to one server.
type ClientEnd struct {
	net     *Network
	server  any
	enabled bool
	dice          // each end has its own sequence
	owner   *life // nil for a client
	peer    int
}

func (e *ClientEnd) address() address { return address{e.net, e.server} }

// target returns the server that a message reaches now, or nil.
func (e *ClientEnd) target() *Server {
	if !e.enabled || e.net.closed || e.owner != nil && e.owner.dead.Load() {
		return nil
	}
	return e.net.servers[e.server]
}

// call is an RPC in progress. Its methods run in the scheduler, except for handle.
type call struct {
	*ClientEnd
	method  string
	args    reflect.Value
	request tape.Message
	number  int // of the request on the tape, or None
	handled bool
	done    chan reflect.Value // the reply, or the zero Value
}

var messages int // on the tape

// Call sends a request and waits for its reply. It returns false if none arrives.
func (e *ClientEnd) Call(method string, args, reply any) bool {
	running().gate()
	at := caller(0)
	copied, size := clone(reflect.ValueOf(args))
	c := &call{ClientEnd: e, method: method, args: copied, number: tape.None, done: make(chan reflect.Value, 1)}
	mu.Lock()
	e.net.calls++
	e.net.bytes += int64(size)
	if e.owner != nil {
		c.request = readRequest(method, copied, reflect.TypeOf(reply))
		e.owner.touched.Store(true)
	}
	soon(func() { c.send(at) })
	mu.Unlock()
	result := <-c.done
	running().gate()
	if result.IsValid() {
		transfer(result, reflect.ValueOf(reply))
	}
	return result.IsValid()
}

func recordSend(from *life, to int, m *tape.Message, at string) (number int) {
	m.To, m.Fresh = to, from.fresh
	emit(tape.Event{Kind: tape.Send, Server: from.id, Message: m, Site: at})
	messages++
	return messages - 1
}

func recordDelivery(to *life, number int) {
	if to.visible() && number != tape.None {
		emit(tape.Event{Kind: tape.Deliver, Server: to.id, N: number})
		to.touched.Store(true)
		flush() // the receiver may panic
	}
}

func (c *call) failAfter(d time.Duration) {
	after(hop+d, func() { c.done <- reflect.Value{} })
}

func (c *call) send(at site) {
	switch way := c.upTo(hop+c.net.delay) + c.pace(); {
	case c.target() == nil:
		c.failAfter(c.upTo(c.net.timeout))
	case c.draw(1e6) < c.net.loss || c.net.hold.mutes(c.owner):
		c.failAfter(way)
	default:
		c.request.Latency = int((hop + way).Microseconds())
		after(hop+way, c.deliver)
	}
	if c.owner.visible() {
		c.number = recordSend(c.owner, c.peer, &c.request, at.String())
	}
}

// postponed reports whether a receiver is paused, and then tries again later.
func postponed(l *life, retry func()) bool {
	if l == nil || l.paused.Load() == nil {
		return false
	}
	after(10*time.Millisecond, retry)
	return true
}

func (c *call) deliver() {
	s, l := c.target(), lifeAt(c.address())
	if s == nil {
		c.failAfter(c.upTo(shortTimeout))
		return
	}
	if postponed(l, c.deliver) {
		return
	}
	s.calls++
	recordDelivery(l, c.number)
	if l != nil {
		l.wrote[job.OK] = site{}
	}
	go c.handle(s, l)
	due = append(due, func() { c.watch(s) })
}

// watch fails a call whose server becomes unreachable while the handler is blocked.
func (c *call) watch(s *Server) {
	switch {
	case c.handled:
	case c.target() != s:
		c.handled = true
		c.failAfter(0)
	default:
		after(shortTimeout, func() { c.watch(s) })
	}
}

func (c *call) handle(s *Server, l *life) {
	l.enter()
	reply, size := clone(s.dispatch(c.method, c.args))
	defer locked()()
	abandoned := c.handled
	c.handled = true
	var at site
	if l != nil {
		at = l.wrote[job.OK]
	}
	soon(func() {
		// The course cuts both directions of an end at once. Our tests also cut single ones.
		cut := !task.Course && l != nil && !l.peers[c.owner.id].enabled
		way := time.Duration(0)
		switch {
		case abandoned:
		case cut || c.target() != s || l != nil && l.dead.Load() || c.draw(1e6) < c.net.loss:
			c.failAfter(0)
		default:
			c.net.bytes += int64(size)
			if way = hop + c.upTo(hop); c.draw(100) < c.net.late {
				way += 200*time.Millisecond + c.upTo(c.upTo(2*time.Second))
			}
		}
		c.answer(l, reply, way, at)
	})
}

// answer records a reply and sends it. way is its latency, or 0 if it is lost.
func (c *call) answer(from *life, reply reflect.Value, way time.Duration, at site) {
	number := tape.None
	if c.number != tape.None && from.visible() {
		m := readReply(c.request.RPC, c.number, reply)
		m.Latency = int(way.Microseconds())
		number = recordSend(from, c.owner.id, &m, at.String())
		if c.net.promised != nil && m.OK {
			c.net.promised(c, reply.Type().Elem())
		}
	}
	if way == 0 {
		return
	}
	held := c.net.hold.catches(c.owner)
	var arrive func()
	arrive = func() {
		if held && c.net.hold.blocks(c.owner) {
			after(pollEvery, arrive)
		} else if !postponed(c.owner, arrive) {
			recordDelivery(c.owner, number)
			c.done <- reply
		}
	}
	after(way, arrive)
}

// MakeNetwork returns a reliable network.
func MakeNetwork() *Network {
	return &Network{ends: map[any]*ClientEnd{}, servers: map[any]*Server{}, timeout: shortTimeout}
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
	if n.loss, n.delay = 0, 0; !yes {
		n.loss, n.delay = 1e5, SHORTDELAY*time.Millisecond
	}
}

// IsReliable returns the setting of Reliable.
func (n *Network) IsReliable() bool { defer locked()(); return n.loss == 0 }

// LongReordering lets two thirds of the replies arrive late.
func (n *Network) LongReordering(yes bool) {
	defer locked()()
	if n.late = 0; yes {
		n.late = 67
	}
}

// LongDelays lets a call to an unreachable server take seconds to fail.
func (n *Network) LongDelays(yes bool) {
	defer locked()()
	if n.timeout = shortTimeout; yes {
		n.timeout = LONGDELAY * time.Millisecond
	}
}

// IsLongDelays returns the setting of LongDelays.
func (n *Network) IsLongDelays() bool { defer locked()(); return n.timeout > shortTimeout }

// MakeEnd returns a disabled end without a server.
func (n *Network) MakeEnd(name any) *ClientEnd {
	defer locked()()
	n.made++
	n.ends[name] = &ClientEnd{net: n, dice: dice(mix(mix(task.Seed) + n.made))}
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
		e.server = server
	}
}

// Enable restores or cuts the link of an end.
func (n *Network) Enable(end any, yes bool) {
	defer locked()()
	if e := n.ends[end]; e != nil {
		e.enabled, relinked = yes, true
		wake()
	}
}

// AddServer puts a server on the network.
func (n *Network) AddServer(name any, s *Server) { defer locked()(); n.servers[name] = s }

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
