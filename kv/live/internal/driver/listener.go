//go:build !js

package driver

import (
	"fmt"
	"net"
	"sync"
)

// limitedListener refuses connections beyond the capacity of slots.
type limitedListener struct {
	net.Listener
	slots chan struct{}
}

func (l *limitedListener) Accept() (net.Conn, error) {
	for {
		conn, err := l.Listener.Accept()
		if err != nil {
			return nil, err
		}
		select {
		case l.slots <- struct{}{}:
			return &limitedConn{conn, sync.OnceFunc(func() { <-l.slots })}, nil
		default:
			// The buffer of a new socket has room, so this does not block.
			fmt.Fprintf(conn, "HTTP/1.0 503 Service Unavailable\r\n\r\nthe server has reached its limit of %d connections\n", cap(l.slots))
			conn.Close()
		}
	}
}

type limitedConn struct {
	net.Conn
	release func()
}

func (c *limitedConn) Close() error {
	c.release()
	return c.Conn.Close()
}
