package wire

import (
	"bufio"
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"runtime"
	"strings"
	"sync/atomic"
	"time"
)

// The paths at which servers and clients connect. At ProbePath, a server measures its link.
const (
	PeerPath   = "/peer"
	ClientPath = "/client"
	ProbePath  = "/probe"
)

// protocol returns the name and the version of the protocol at a path. Servers of version 1
// skip the entries of compare-and-swap, so their stores would differ. Its clients still work.
func protocol(path string) string {
	if path == PeerPath {
		return "raftarium/2"
	}
	return "raftarium/1"
}

// ErrVersion marks the refusal of a protocol.
var ErrVersion = errors.New("run the same version of raftarium on all servers")

const (
	// Each side sends an empty frame every pingInterval, and closes a connection that is
	// silent for idleTimeout. TCP alone needs minutes to recover from a partition.
	pingInterval = time.Second
	idleTimeout  = 10 * time.Second
	queueLength  = 1024 // frames
	bufferSize   = 32 << 10
)

// Conn carries frames. One goroutine may receive; any may send and close.
type Conn struct {
	// Shared states that several goroutines send requests. The first of their frames then waits
	// a moment for the others.
	Shared atomic.Bool

	socket   net.Conn
	source   *idleReader
	reader   *bufio.Reader // of source
	frame    []byte
	received uint64       // payloads
	queue    chan Payload // nil wakes the writer after Close
	closed   atomic.Bool
}

// idleReader fails if no byte arrives for about idleTimeout.
type idleReader struct {
	net.Conn
	renewed  time.Time // the deadline, which is too costly to set for each read
	midFrame bool
	progress func(bytes int)
}

func (r *idleReader) Read(b []byte) (int, error) {
	if time.Since(r.renewed) > pingInterval {
		r.renewed = time.Now()
		_ = r.SetReadDeadline(r.renewed.Add(idleTimeout)) // Read reports a closed socket
	}
	n, err := r.Conn.Read(b)
	if n > 0 && r.midFrame && r.progress != nil {
		r.progress(n)
	}
	return n, err
}

func newConn(socket net.Conn) *Conn {
	source := &idleReader{Conn: socket}
	return &Conn{socket: socket, source: source, reader: bufio.NewReaderSize(source, bufferSize), queue: make(chan Payload, queueLength)}
}

// Pipe returns both ends of a connection within the process.
func Pipe() (*Conn, *Conn) {
	left, right := net.Pipe()
	a, b := newConn(left), newConn(right)
	go a.write()
	go b.write()
	return a, b
}

// OnProgress makes Receive call f each time that more bytes of an incomplete frame arrive.
func (c *Conn) OnProgress(f func(bytes int)) { c.source.progress = f }

// Dial connects to a server and decodes its greeting. ctx limits only this call.
func (s Security) Dial(ctx context.Context, address, path string, greeting any) (*Conn, error) {
	if err := s.Check(address); err != nil {
		return nil, err
	}
	socket, err := s.dial(ctx, address)
	if _, plain := errors.AsType[tls.RecordHeaderError](err); plain {
		return nil, fmt.Errorf("%s does not use TLS: omit --ca, --cert and --key", address)
	} else if _, ok := errors.AsType[*tls.CertificateVerificationError](err); ok {
		return nil, fmt.Errorf("%s: %w", address, err)
	} else if err != nil && ctx.Err() != nil {
		return nil, fmt.Errorf("%s does not reply", address)
	} else if err != nil {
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
	if _, err := fmt.Fprintf(c.socket, "GET %s HTTP/1.1\r\nHost: %s\r\nConnection: Upgrade\r\nUpgrade: %s\r\n\r\n", path, address, protocol(path)); err != nil {
		return err
	}
	r, err := http.ReadResponse(c.reader, nil)
	if err != nil {
		return err
	}
	if r.StatusCode != http.StatusSwitchingProtocols {
		reason, _ := io.ReadAll(io.LimitReader(r.Body, 200)) // the status suffices
		// Package http replies so to a request without TLS.
		if strings.Contains(string(reason), "HTTPS server") {
			return errors.New("the server requires mutual TLS: add --ca, --cert and --key")
		}
		if r.StatusCode == http.StatusUpgradeRequired {
			return fmt.Errorf("the server does not support the protocol %s: %w", protocol(path), ErrVersion)
		}
		return fmt.Errorf("refused with status %d: %q", r.StatusCode, strings.TrimSpace(string(reason)))
	}
	return nil
}

// Accept upgrades the request of Dial and sends a greeting. If that fails, it answers the
// request and returns nil.
func Accept(w http.ResponseWriter, r *http.Request, greeting any) *Conn {
	name := protocol(r.URL.Path)
	if r.Header.Get("Upgrade") != name {
		http.Error(w, "this path needs the protocol "+name+": "+ErrVersion.Error(), http.StatusUpgradeRequired)
		return nil
	}
	socket, _, err := http.NewResponseController(w).Hijack()
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return nil
	}
	head := "HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: " + name + "\r\n\r\n"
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
	return !c.closed.Load() && c.enqueue(p)
}

func (c *Conn) enqueue(p Payload) bool {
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
	done := make(chan struct{})
	defer close(done)
	go c.ping(done)
	var b []byte
	for p := range c.queue {
		if c.Shared.Load() {
			runtime.Gosched()
		}
		for b = b[:0]; p != nil; p = <-c.queue {
			if b = AppendFrame(b, p); len(c.queue) == 0 || len(b) >= bufferSize {
				break
			}
		}
		if _, err := c.socket.Write(b); err != nil || p == nil {
			return
		}
		if len(b) == frameHeader {
			b = nil // a ping releases a large buffer
		}
	}
}

// ping queues an empty frame in each interval. In write, a select on the ticker would slow
// down each frame.
func (c *Conn) ping(done <-chan struct{}) {
	for tick := time.Tick(pingInterval); ; {
		select {
		case <-done:
			return
		case <-tick:
			c.Send(Bytes{})
		}
	}
}

// Receive returns the next payload, which is valid until the next call.
func (c *Conn) Receive(limit int) (b []byte, err error) {
	for {
		c.source.midFrame = false
		if head, err := c.reader.Peek(frameHeader); len(head) == 0 {
			return nil, err
		}
		c.source.midFrame = true
		if c.frame, err = ReadFrame(c.reader, c.frame, limit); err != nil {
			return nil, err
		}
		if len(c.frame) > 0 {
			c.received++
			return c.frame, nil
		}
		c.frame = nil // a ping releases a large buffer
	}
}

// Received returns the number of payloads so far. Only the receiving goroutine may call it.
func (c *Conn) Received() uint64 { return c.received }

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
	if c.closed.Swap(true) {
		return
	}
	c.enqueue(nil) // with a full queue, the writer is awake
	socket := c.socket
	if t, ok := socket.(*tls.Conn); ok {
		socket = t.NetConn() // the closing alert of TLS can block for seconds
	}
	socket.Close()
}
