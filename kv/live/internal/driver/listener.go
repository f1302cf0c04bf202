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

// Refusing a TLS connection takes a handshake, which holds a socket open. These limits keep such sockets well within
// reservedFiles.
const (
	maxRefusals    = 16
	refusalTimeout = 5 * time.Second
)

// limitedListener refuses connections beyond the capacity of slots. It sits below TLS, because net/http needs to see
// the *tls.Conn.
type limitedListener struct {
	net.Listener
	tls      *tls.Config   // only for refusals; nil without TLS
	slots    chan struct{} // one element per accepted connection
	refusals chan struct{} // one element per running refuseOverTLS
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
		select {
		case l.slots <- struct{}{}:
			return &limitedConn{conn, sync.OnceFunc(func() { <-l.slots })}, nil
		default:
			l.refuse(conn)
		}
	}
}

// refuse replies with status 503 and closes the connection, without blocking. If too many TLS refusals are in progress,
// it sends nothing, because a plaintext reply would suggest that the server doesn't use TLS.
func (l *limitedListener) refuse(conn net.Conn) {
	if l.tls == nil {
		l.writeRefusal(conn) // fits in a new socket's buffer
		conn.Close()
		return
	}
	select {
	case l.refusals <- struct{}{}:
		go func() {
			l.refuseOverTLS(conn)
			conn.Close()
			<-l.refusals
		}()
	default:
		conn.Close()
	}
}

// refuseOverTLS waits for the start of a request and replies. It ignores errors, since the connection ends anyway.
func (l *limitedListener) refuseOverTLS(conn net.Conn) {
	_ = conn.SetDeadline(time.Now().Add(refusalTimeout))
	secure := tls.Server(conn, l.tls)
	_, err := secure.Read(make([]byte, 1))
	if _, plainClient := errors.AsType[tls.RecordHeaderError](err); plainClient {
		l.writeRefusal(conn)
	}
	if err != nil {
		return
	}

	l.writeRefusal(secure)
	_ = secure.CloseWrite()
	_, _ = io.Copy(io.Discard, conn) // closing with unread data would reset the connection, and could lose the reply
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
