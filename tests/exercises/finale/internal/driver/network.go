package driver

import (
	"context"
	"encoding/gob"
	"errors"
	"fmt"
	"net"
	"os"
	"time"

	"raftarium/kv"
	"raftarium/raft"
)

const (
	queueLength = 256                   // a link's capacity, in packets
	dialTimeout = 2 * time.Second       // for connecting, and again for reading the status
	redialPause = 20 * time.Millisecond // delay between connection attempts
)

// ErrWrongServer means that an unexpected server is listening on the port.
var ErrWrongServer = errors.New("a different server is using this port")

// packet carries one Raft message, client request or reply over a connection.
type packet struct {
	From    raft.ID // raft.None for a client
	Message raft.Message
	Request *kv.Request
	Reply   *kv.Reply
}

// Gob needs to know every concrete type that packet.Message can hold.
func init() {
	for _, message := range []raft.Message{
		&raft.RequestVote{}, &raft.RequestVoteReply{}, &raft.AppendEntries{}, &raft.AppendEntriesReply{},
		&raft.InstallSnapshot{}, &raft.InstallSnapshotReply{}, &raft.PreVote{}, &raft.PreVoteReply{}, &raft.TimeoutNow{},
	} {
		gob.Register(message)
	}
}

// delivery is a received packet, plus the link to reply on.
type delivery struct {
	packet
	back link
}

// link is a queue of outgoing packets for one receiver.
type link chan packet

// send queues a packet, or drops it if the queue is full or the link is nil. It never blocks, so a slow receiver can't
// hold up the sender. The machines retry lost messages.
func (l link) send(p packet) {
	select {
	case l <- p:
	default:
	}
}

// connect returns a link to a server. Until ctx is done, it reconnects whenever the connection breaks, dropping packets
// while disconnected.
func (c Cluster) connect(ctx context.Context, id raft.ID, inbox chan<- delivery) link {
	queue := make(link, queueLength)
	go func() {
		for ctx.Err() == nil {
			if conn, _, err := c.dial(ctx, id); err == nil {
				conn.exchange(ctx, queue, inbox)
			}
			for len(queue) > 0 {
				<-queue
			}
			time.Sleep(redialPause)
		}
	}()
	return queue
}

// Ask fetches a server's status.
func (c Cluster) Ask(ctx context.Context, id raft.ID) (Status, error) {
	conn, status, err := c.dial(ctx, id)
	if err == nil {
		conn.Close()
	}
	return status, err
}

// dial connects to a server and reads its status. It rejects any other server on that port, because two clusters must
// not mix their logs or client IDs.
func (c Cluster) dial(ctx context.Context, id raft.ID) (*connection, Status, error) {
	dialer := net.Dialer{Timeout: dialTimeout}
	socket, err := dialer.DialContext(ctx, "tcp", c.Address(id))
	if err != nil {
		return nil, Status{}, err
	}
	conn := newConnection(socket)

	var status Status
	timeout := time.AfterFunc(dialTimeout, func() { conn.Close() })
	err = conn.decoder.Decode(&status)
	timeout.Stop()

	isExpected := status.ID == id && isSameFolder(status.Folder, c.Folder)
	if err == nil && !isExpected {
		err = fmt.Errorf("%w: %v of the cluster in %s", ErrWrongServer, status.ID, status.Folder)
	}
	if err != nil {
		conn.Close()
		return nil, Status{}, err
	}
	return conn, status, nil
}

func isSameFolder(a, b string) bool {
	first, errFirst := os.Stat(a)
	second, errSecond := os.Stat(b)
	return errFirst == nil && errSecond == nil && os.SameFile(first, second)
}

// accept returns a channel that delivers incoming connections until listener is closed.
func accept(ctx context.Context, listener net.Listener) <-chan *connection {
	accepted := make(chan *connection)
	go func() {
		for {
			socket, err := listener.Accept()
			if err != nil {
				return
			}
			select {
			case accepted <- newConnection(socket):
			case <-ctx.Done():
				socket.Close()
			}
		}
	}()
	return accepted
}

// connection is a TCP connection that carries gob-encoded values.
type connection struct {
	net.Conn
	encoder *gob.Encoder
	decoder *gob.Decoder
}

func newConnection(socket net.Conn) *connection {
	return &connection{Conn: socket, encoder: gob.NewEncoder(socket), decoder: gob.NewDecoder(socket)}
}

// serve is the counterpart of dial: it sends the server's status, and then exchanges packets.
func (c *connection) serve(ctx context.Context, status Status, inbox chan<- delivery) {
	_ = c.encoder.Encode(status) // exchange notices a broken connection
	c.exchange(ctx, make(link, queueLength), inbox)
}

// exchange sends packets from queue and delivers incoming ones to inbox. When the connection breaks or ctx is done, it
// closes the connection and returns.
func (c *connection) exchange(ctx context.Context, queue link, inbox chan<- delivery) {
	ctx, hangUp := context.WithCancel(ctx)
	defer hangUp()
	context.AfterFunc(ctx, func() { c.Close() })

	go func() {
		defer hangUp()
		c.receive(ctx, queue, inbox)
	}()
	for {
		select {
		case p := <-queue:
			if c.encoder.Encode(p) != nil {
				return
			}
		case <-ctx.Done():
			return
		}
	}
}

// receive delivers incoming packets to inbox until the connection breaks or ctx is done.
func (c *connection) receive(ctx context.Context, back link, inbox chan<- delivery) {
	for {
		var p packet
		if c.decoder.Decode(&p) != nil {
			return
		}
		select {
		case inbox <- delivery{packet: p, back: back}:
		case <-ctx.Done():
			return
		}
	}
}
