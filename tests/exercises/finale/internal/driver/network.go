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
	queueLength = 256                   // packets that may wait on a link
	dialTimeout = 2 * time.Second       // for a connection and the server's status
	redialPause = 20 * time.Millisecond // between two attempts to connect
)

// ErrWrongServer means that another server than the expected one listens at a port.
var ErrWrongServer = errors.New("another server has this port")

// packet travels over a connection. It has a message, a request or a reply.
type packet struct {
	From    raft.ID // raft.None for a client
	Message raft.Message
	Request *kv.Request
	Reply   *kv.Reply
}

// Package gob must know each type that an interface can hold.
func init() {
	for _, message := range []raft.Message{
		&raft.RequestVote{}, &raft.RequestVoteReply{}, &raft.AppendEntries{}, &raft.AppendEntriesReply{},
		&raft.InstallSnapshot{}, &raft.InstallSnapshotReply{}, &raft.PreVote{}, &raft.PreVoteReply{}, &raft.TimeoutNow{},
	} {
		gob.Register(message)
	}
}

// delivery is a packet that has arrived, with the link for a reply.
type delivery struct {
	packet
	back link
}

// link is the queue of the packets for one receiver.
type link chan packet

// send queues a packet, or drops it if the queue is full or the link is nil. It never waits, so a
// slow receiver cannot hold up the sender. The machines repeat what gets lost.
func (l link) send(p packet) {
	select {
	case l <- p:
	default:
	}
}

// connect returns a link to a server. Until ctx ends, it connects again whenever the connection
// breaks, and drops the packets for which there is no connection.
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

// Ask returns the status of a server.
func (c Cluster) Ask(ctx context.Context, id raft.ID) (Status, error) {
	conn, status, err := c.dial(ctx, id)
	if err == nil {
		conn.Close()
	}
	return status, err
}

// dial opens a connection to a server, and reads its status. It refuses any other server at that
// port, because two clusters must not mix their logs or the IDs of their clients.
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

// accept returns a channel with the connections that others open, until the listener is closed.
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

// connection is a TCP connection. Package gob turns values into its bytes, and back.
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

// exchange sends the packets of the queue, and puts those that arrive into the inbox. It returns
// when the connection breaks or ctx ends, and the connection is then closed.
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

// receive puts the packets that arrive into the inbox, until the connection breaks or ctx ends.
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
