package wire

import (
	"bufio"
	"crypto/tls"
	"encoding/json"
	"net"
	"runtime"
	"sync/atomic"
	"time"
)

const (
	// Each side sends an empty frame every pingInterval, and closes a connection that is
	// silent for idleTimeout. TCP alone needs minutes to recover from a partition.
	pingInterval = time.Second
	idleTimeout  = 10 * time.Second
	queueLength  = 1024 // frames
	bufferSize   = 32 << 10
)

// Conn sends and receives frames. Only one goroutine may receive, but any goroutine may call Send or Close.
type Conn struct {
	// Shared hints that several goroutines are sending. The writer then yields before each write to batch their frames.
	Shared atomic.Bool

	socket net.Conn
	closed atomic.Bool
	queue  chan Payload // drained by writeLoop; never closed, because Send may run at any time

	// Only the receiving goroutine uses these fields.
	source   *idleReader
	reader   *bufio.Reader // wraps source
	frame    []byte        // payload buffer, reused between frames
	received uint64        // payload count, excluding pings
}

// endOfQueue is the sentinel that Close queues to stop the writer. It isn't sent.
type endOfQueue struct{ Bytes }

// idleReader fails if no byte arrives for about idleTimeout.
type idleReader struct {
	net.Conn
	renewed  time.Time       // when the deadline was last set; doing so on every read is too costly
	midFrame bool            // a frame's header has arrived and its payload is being read
	progress func(bytes int) // see OnProgress; may be nil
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

// Pipe returns both ends of an in-memory connection.
func Pipe() (*Conn, *Conn) {
	left, right := net.Pipe()
	a, b := newConn(left), newConn(right)
	go a.writeLoop()
	go b.writeLoop()
	return a, b
}

// OnProgress makes Receive call f whenever more bytes of an incomplete frame arrive.
func (c *Conn) OnProgress(f func(bytes int)) { c.source.progress = f }

// JSON encodes v as a payload. It panics if v can't be marshalled.
func JSON(v any) Bytes {
	b, err := json.Marshal(v)
	if err != nil {
		panic(err)
	}
	return b
}

// Send queues p without blocking. The caller must not modify p afterwards. Send returns false if the connection is
// closed or its queue is full.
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

// writeLoop sends the queued frames, batching them to save system calls.
func (c *Conn) writeLoop() {
	defer c.Close()
	done := make(chan struct{})
	defer close(done)
	go c.ping(done)

	var buffer []byte
	for first := range c.queue {
		if c.Shared.Load() {
			runtime.Gosched()
		}
		batch, ended := c.appendBatch(buffer[:0], first)
		if _, err := c.socket.Write(batch); err != nil || ended {
			return
		}

		buffer = batch
		if onlyPing := len(batch) == frameHeader; onlyPing {
			buffer = nil // an idle connection must not keep a large buffer
		}
	}
}

// appendBatch appends frames for p and the payloads queued behind it, until b reaches bufferSize or the queue is empty.
// It never blocks. ended reports whether it reached endOfQueue.
func (c *Conn) appendBatch(b []byte, p Payload) (batch []byte, ended bool) {
	for {
		if _, ended := p.(*endOfQueue); ended {
			return b, true
		}
		b = AppendFrame(b, p)
		if len(c.queue) == 0 || len(b) >= bufferSize {
			return b, false
		}
		p = <-c.queue
	}
}

// ping queues an empty frame every pingInterval. Selecting on the ticker in writeLoop instead would slow down every
// frame.
func (c *Conn) ping(done <-chan struct{}) {
	for tick := time.Tick(pingInterval); Await(tick, done); {
		c.Send(Bytes{})
	}
}

// Await waits for a timer. It returns false if done is closed first.
func Await(timer <-chan time.Time, done <-chan struct{}) bool {
	select {
	case <-done:
		return false
	case <-timer:
		return true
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
		c.frame = nil // on a ping, free the buffer in case it's large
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
	c.enqueue(new(endOfQueue)) // if the queue is full, the writer is awake, and its next write fails

	socket := c.socket
	if t, ok := socket.(*tls.Conn); ok {
		socket = t.NetConn() // sending the TLS close alert can block for seconds
	}
	socket.Close()
}
