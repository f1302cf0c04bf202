//go:build !js

package driver

import (
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"sync"
	"time"
)

// Refusing a connection means reading its request, which holds a socket open. These limits keep such sockets well within
// reservedFiles.
const (
	maxRefusals    = 16
	refusalTimeout = 5 * time.Second
	// refusalWait is how long a connection waits for its turn if maxRefusals are in progress, as in a burst of requests.
	refusalWait = 100 * time.Millisecond
)

// limitedListener refuses connections beyond the capacity of slots. It sits below TLS, because net/http needs to see
// the *tls.Conn.
type limitedListener struct {
	net.Listener
	tls      *tls.Config   // only for refusals; nil without TLS
	slots    chan struct{} // one element per accepted connection
	refusals chan struct{} // one element per running refuse
}

func newLimitedListener(inner net.Listener, limit int, config *tls.Config) *limitedListener {
	return &limitedListener{
		Listener: inner,
		tls:      config,
		slots:    make(chan struct{}, limit),
		refusals: make(chan struct{}, maxRefusals),
	}
}

func (l *limitedListener) Accept() (net.Conn, error) {
	for {
		conn, err := l.Listener.Accept()
		if err != nil {
			return nil, err
		}
		if l.admit(conn) {
			return &limitedConn{conn, sync.OnceFunc(func() { <-l.slots })}, nil
		}
	}
}

// admit takes a slot for the connection, or else refuses it and returns false. It blocks for at most refusalWait.
func (l *limitedListener) admit(conn net.Conn) bool {
	select {
	case l.slots <- struct{}{}:
		return true
	default:
	}

	select {
	case l.slots <- struct{}{}:
		return true
	case l.refusals <- struct{}{}:
		go func() {
			l.refuse(conn)
			conn.Close()
			<-l.refusals
		}()
	case <-time.After(refusalWait):
		// With TLS, send nothing, because a plaintext reply would suggest that the server doesn't use TLS.
		if l.tls == nil {
			l.writeRefusal(conn) // fits in a new socket's buffer
		}
		conn.Close()
	}
	return false
}

// refuse waits for the start of a request, replies with status 503, and reads the rest of the request. It ignores
// errors, since the connection ends anyway.
func (l *limitedListener) refuse(conn net.Conn) {
	_ = conn.SetDeadline(time.Now().Add(refusalTimeout))
	client := conn
	if l.tls != nil {
		client = tls.Server(conn, l.tls)
	}
	_, err := client.Read(make([]byte, 1))
	if _, plainClient := errors.AsType[tls.RecordHeaderError](err); plainClient {
		client = conn
	} else if err != nil {
		return
	}

	l.writeRefusal(client)
	_ = closeWrite(client)
	_, _ = io.CopyN(io.Discard, conn, maxDrained) // closing with unread data would reset the connection, and could lose the reply
}

func (l *limitedListener) writeRefusal(w io.Writer) {
	fmt.Fprintf(w, "HTTP/1.0 503 Service Unavailable\r\n\r\nthe server has reached its limit of %d connections\n", cap(l.slots))
}

type limitedConn struct {
	net.Conn
	release func()
}

func (c *limitedConn) Close() error {
	c.release()
	return c.Conn.Close()
}

// CloseWrite lets net/http end its reply to a request whose body it hasn't read.
func (c *limitedConn) CloseWrite() error { return closeWrite(c.Conn) }

// closeWrite shuts down the sending side of a connection, if it has such a method.
func closeWrite(conn net.Conn) error {
	if c, ok := conn.(interface{ CloseWrite() error }); ok {
		return c.CloseWrite()
	}
	return errors.ErrUnsupported
}
