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

// Conn carries frames. One goroutine may receive; any may send and close.
type Conn struct {
	// Shared states that several goroutines send requests. The first of their frames then waits
	// a moment for the others.
	Shared atomic.Bool

	socket net.Conn
	closed atomic.Bool
	queue  chan Payload // for the goroutine of write; it is never closed, because Send may run at any time

	// Only the receiving goroutine uses these fields.
	source   *idleReader
	reader   *bufio.Reader // of source
	frame    []byte        // the last payload, whose memory the next one reuses
	received uint64        // the number of payloads, without pings
}

// endOfQueue is the payload with which Close wakes and ends the writer. It is not sent.
type endOfQueue struct{ Bytes }

// idleReader fails if no byte arrives for about idleTimeout.
type idleReader struct {
	net.Conn
	renewed  time.Time       // when the deadline was last set; that is too costly for each read
	midFrame bool            // the header of a frame has arrived, and its payload is being read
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

// appendBatch appends the frames of p and of the payloads behind it, until b has bufferSize bytes or the
// queue is empty. It never blocks. ended reports that it has met endOfQueue.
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

// ping queues an empty frame in each interval. In write, a select on the ticker would slow
// down each frame.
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
	c.enqueue(new(endOfQueue)) // if the queue is full, the writer is awake, and its next write fails

	socket := c.socket
	if t, ok := socket.(*tls.Conn); ok {
		socket = t.NetConn() // the closing alert of TLS can block for seconds
	}
	socket.Close()
}
