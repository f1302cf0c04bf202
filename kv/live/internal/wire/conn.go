package wire

import (
	"bufio"
	"context"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"runtime"
	"strings"
	"sync"
	"time"
)

// The paths at which servers and clients connect.
const (
	PeerPath   = "/peer"
	ClientPath = "/client"
)

const (
	protocol = "raftarium/1"
	// Each side sends an empty frame every pingInterval, and closes a connection that is
	// silent for idleTimeout. TCP alone needs minutes to recover from a partition.
	pingInterval = time.Second
	idleTimeout  = 10 * time.Second
	queueLength  = 1024 // frames
	bufferSize   = 32 << 10
)

// Conn carries frames. One goroutine may receive; any may send and close.
type Conn struct {
	socket net.Conn
	reader *bufio.Reader
	frame  []byte
	queue  chan Payload
	closed chan struct{}
	once   sync.Once
}

// idleReader fails if no byte arrives for idleTimeout.
type idleReader struct{ net.Conn }

func (r idleReader) Read(b []byte) (int, error) {
	_ = r.SetReadDeadline(time.Now().Add(idleTimeout)) // Read reports a closed socket
	return r.Conn.Read(b)
}

func newConn(socket net.Conn) *Conn {
	return &Conn{
		socket: socket, reader: bufio.NewReaderSize(idleReader{socket}, bufferSize),
		queue: make(chan Payload, queueLength), closed: make(chan struct{}),
	}
}

// Dial connects to a server and decodes its greeting. ctx limits only this call.
func (s Security) Dial(ctx context.Context, address, path string, greeting any) (*Conn, error) {
	if err := s.Check(address); err != nil {
		return nil, err
	}
	plain := &net.Dialer{Timeout: 3 * time.Second}
	dial := plain.DialContext
	if s.TLS != nil {
		dial = (&tls.Dialer{NetDialer: plain, Config: s.TLS}).DialContext
	}
	socket, err := dial(ctx, "tcp", address)
	if err != nil {
		return nil, err
	}
	c := newConn(socket)
	defer context.AfterFunc(ctx, c.Close)()
	if err = c.upgrade(address, path); err == nil {
		err = c.ReceiveJSON(greeting)
	}
	if err != nil {
		c.Close()
		if ctx.Err() != nil {
			return nil, fmt.Errorf("%s does not reply", address)
		}
		return nil, fmt.Errorf("%s: %w", address, err)
	}
	go c.write()
	return c, nil
}

func (c *Conn) upgrade(address, path string) error {
	if _, err := fmt.Fprintf(c.socket, "GET %s HTTP/1.1\r\nHost: %s\r\nConnection: Upgrade\r\nUpgrade: %s\r\n\r\n", path, address, protocol); err != nil {
		return err
	}
	r, err := http.ReadResponse(c.reader, nil)
	if err != nil {
		return err
	}
	if r.StatusCode != http.StatusSwitchingProtocols {
		reason, _ := io.ReadAll(io.LimitReader(r.Body, 200)) // the status suffices
		return fmt.Errorf("refused with status %d: %q", r.StatusCode, strings.TrimSpace(string(reason)))
	}
	return nil
}

// Accept upgrades the request of Dial and sends a greeting. If that fails, it answers the
// request and returns nil.
func Accept(w http.ResponseWriter, r *http.Request, greeting any) *Conn {
	if r.Header.Get("Upgrade") != protocol {
		http.Error(w, "this path needs the protocol "+protocol, http.StatusUpgradeRequired)
		return nil
	}
	socket, _, err := http.NewResponseController(w).Hijack()
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return nil
	}
	head := "HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: " + protocol + "\r\n\r\n"
	if _, err := socket.Write(AppendFrame([]byte(head), JSON(greeting))); err != nil {
		socket.Close()
		return nil
	}
	c := newConn(socket)
	go c.write()
	return c
}

// JSON encodes a value of a type that always has an encoding.
func JSON(v any) Bytes {
	b, err := json.Marshal(v)
	if err != nil {
		panic(err)
	}
	return b
}

// Send queues an immutable payload and never blocks. It returns false if the payload will
// not be sent, because the connection is closed or its queue is full.
func (c *Conn) Send(p Payload) bool {
	select {
	case <-c.closed:
		return false
	default:
	}
	select {
	case c.queue <- p:
		return true
	default:
		return false
	}
}

// write sends the queue. Frames that wait together share a system call.
func (c *Conn) write() {
	defer c.Close()
	ping := time.NewTicker(pingInterval)
	defer ping.Stop()
	var b []byte
	for {
		select {
		case <-c.closed:
			return
		case <-ping.C:
			b = AppendFrame(nil, Bytes{}) // also releases a large buffer
		case p := <-c.queue:
			b = AppendFrame(b[:0], p)
			if _, ok := p.(*Request); ok {
				runtime.Gosched() // other callers of the client may be about to send
			}
		}
		for len(c.queue) > 0 && len(b) < bufferSize {
			b = AppendFrame(b, <-c.queue)
		}
		if _, err := c.socket.Write(b); err != nil {
			return
		}
	}
}

// Receive returns the next payload, which is valid until the next call.
func (c *Conn) Receive(limit int) (b []byte, err error) {
	for {
		if c.frame, err = ReadFrame(c.reader, c.frame, limit); err != nil || len(c.frame) > 0 {
			return c.frame, err
		}
		c.frame = nil // a ping releases a large buffer
	}
}

// ReceiveJSON decodes the next payload into v.
func (c *Conn) ReceiveJSON(v any) error {
	b, err := c.Receive(MaxClientFrame)
	if err != nil {
		return err
	}
	return json.Unmarshal(b, v)
}

// Close closes the connection and drops its queue. It does not block.
func (c *Conn) Close() {
	c.once.Do(func() {
		close(c.closed)
		socket := c.socket
		if t, ok := socket.(*tls.Conn); ok {
			socket = t.NetConn() // the closing alert of TLS can block for seconds
		}
		socket.Close()
	})
}
