package livetest

import (
	"context"
	"fmt"
	"net"
	"sync"
	"time"
)

// Network connects hosts in memory, so that tests can use synctest's virtual time. Hosts are named by address. All
// links start out unlimited.
type Network struct {
	mu        sync.Mutex
	listeners map[string]*listener
	route     Route
	busyUntil map[string]time.Time // when each link will finish sending
}

// Link is a bottleneck. Links with the same name share their bandwidth.
type Link struct {
	Name string
	Rate int  // in bits per second, or 0 for no limit
	Cut  bool // holds the bytes back, as TCP does in a partition
}

// Route returns the link that carries bytes from one host to another.
type Route func(from, to string) Link

// NewNetwork returns a network without hosts.
func NewNetwork() *Network {
	return &Network{listeners: map[string]*listener{}, busyUntil: map[string]time.Time{}}
}

// SetRoute changes the links, even for open connections. nil removes all limits.
func (n *Network) SetRoute(route Route) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.route = route
}

// Host is one host's access to a Network. It implements wire.Network.
type Host struct {
	network *Network
	name    string
}

// Host returns the named host.
func (n *Network) Host(name string) Host { return Host{n, name} }

// Listen opens a listener.
func (h Host) Listen(address string) (net.Listener, error) {
	l := &listener{conns: make(chan net.Conn), closed: make(chan struct{})}
	l.close = sync.OnceFunc(func() { close(l.closed) })
	h.network.mu.Lock()
	defer h.network.mu.Unlock()
	h.network.listeners[address] = l
	return l, nil
}

// Dial connects to a listener.
func (h Host) Dial(ctx context.Context, address string) (net.Conn, error) {
	n := h.network
	n.mu.Lock()
	l := n.listeners[address]
	n.mu.Unlock()
	refused := fmt.Errorf("%s refuses the connection", address)
	if l == nil {
		return nil, refused
	}
	client, clientSide := net.Pipe()
	server, serverSide := net.Pipe()
	select {
	case l.conns <- server:
	case <-l.closed:
		return nil, refused
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	go n.relay(h.name, address, clientSide, serverSide)
	go n.relay(address, h.name, serverSide, clientSide)
	return client, nil
}

// relay copies data in one direction of a connection.
func (n *Network) relay(from, to string, in, out net.Conn) {
	const packet = 1400
	defer out.Close()
	defer in.Close()
	buffer := make([]byte, 4*packet)
	for {
		// Larger chunks on fast links save CPU time.
		size := len(buffer)
		if rate := n.link(from, to).Rate; rate > 0 && rate < 2_000_000 {
			size = packet
		}
		count, err := in.Read(buffer[:size])
		if err != nil {
			return
		}
		for n.link(from, to).Cut {
			time.Sleep(100 * time.Millisecond)
		}
		time.Sleep(n.reserve(n.link(from, to), count))
		if _, err := out.Write(buffer[:count]); err != nil {
			return
		}
	}
}

func (n *Network) link(from, to string) Link {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.route == nil {
		return Link{}
	}
	return n.route(from, to)
}

// reserve queues bytes on link, and returns the delay until they are through.
func (n *Network) reserve(link Link, bytes int) time.Duration {
	if link.Rate == 0 {
		return 0
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	wait := max(time.Until(n.busyUntil[link.Name]), 0)
	wait += time.Duration(8*bytes) * time.Second / time.Duration(link.Rate)
	n.busyUntil[link.Name] = time.Now().Add(wait)
	return wait
}

type listener struct {
	conns  chan net.Conn
	closed chan struct{}
	close  func()
}

// Accept waits for the next connection.
func (l *listener) Accept() (net.Conn, error) {
	select {
	case conn := <-l.conns:
		return conn, nil
	case <-l.closed:
		return nil, net.ErrClosed
	}
}

// Close refuses further connections.
func (l *listener) Close() error {
	l.close()
	return nil
}

// Addr returns a loopback address without a port.
func (l *listener) Addr() net.Addr { return &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)} }
