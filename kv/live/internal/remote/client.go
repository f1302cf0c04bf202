// Package remote implements the network client for the real service. Package live wraps it as a public API, and each
// server uses it to forward HTTP requests to the leader.
//
// Start with [Client.Call]. A call is one request with all its attempts, and its schedule decides where and when to
// retry. Calls share a pool with one endpoint per server address.
package remote

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"sync"
	"time"

	"raftarium/kv"
	"raftarium/kv/live/internal/identity"
	"raftarium/kv/live/internal/wire"
	"raftarium/raft"
)

const (
	// maxOperations limits a client's concurrent operations, and hence its sessions.
	maxOperations = 256
	closeTimeout  = time.Second
	// statusTimeout is the minimum time that Status waits for other servers after a reply.
	statusTimeout = time.Second
)

var errClosed = errors.New("the client is closed")

// Client sends requests to one cluster. It is safe for concurrent use.
type Client struct {
	pool
	slots chan struct{} // semaphore for running operations

	idleMu sync.Mutex
	idle   []session // sessions available for reuse
}

// session carries one write at a time. Concurrent writes use different sessions, so that
// a caller can give up without affecting others.
type session struct {
	token wire.Session
	seq   uint64
}

// New returns a client that connects on demand. cluster is the expected cluster name, or "" to take it from the first
// server that replies.
func New(cluster string, addresses []string, security wire.Security) (*Client, error) {
	if len(addresses) == 0 {
		return nil, errors.New("a client needs the address of a server, such as 127.0.0.1:7001")
	}
	c := &Client{
		pool:  pool{firstAddress: addresses[0], getNamePrefix: rand.Uint64(), cluster: cluster, security: security, calls: map[uint64]*call{}},
		slots: make(chan struct{}, maxOperations),
	}
	for _, address := range addresses {
		if err := security.Check(address); err != nil {
			return nil, err
		}
		c.findOrAdd(raft.None, address)
	}
	for _, e := range c.endpoints {
		e.userSupplied = true
	}
	c.leader.Store(1)
	c.freeCalls.New = emptyCall
	c.ctx, c.cancel = context.WithCancel(context.Background())
	return c, nil
}

// Do executes a Get or a write.
func (c *Client) Do(ctx context.Context, op kv.Op) (wire.Response, error) {
	return c.DoIf(ctx, op, "")
}

// DoIf is like Do, but conditional. See wire.Request.Condition.
func (c *Client) DoIf(ctx context.Context, op kv.Op, condition string) (wire.Response, error) {
	r := wire.Request{Op: op, Condition: condition}
	if err := r.Check(); err != nil {
		return wire.Response{}, &Error{Status: wire.Invalid, Cause: err}
	}
	select {
	case c.slots <- struct{}{}:
		defer func() { <-c.slots }()
	case <-ctx.Done():
		return wire.Response{}, &Error{Status: kv.Lost, Cause: contextError(ctx)}
	}
	if op.Kind == kv.Get {
		return c.Call(ctx, r)
	}
	return c.write(ctx, r)
}

// Call retries r until it gets a final response or ctx is done. Any error is an *Error.
func (c *Client) Call(ctx context.Context, r wire.Request) (wire.Response, error) {
	if err := r.Check(); err != nil {
		return wire.Response{}, &Error{Status: wire.Invalid, Cause: err}
	}
	pending := c.beginCall(ctx, r)
	defer c.release(pending)

	for {
		select {
		case <-ctx.Done():
			return wire.Response{}, pending.giveUp(contextError(ctx))
		case <-c.ctx.Done():
			return wire.Response{}, pending.fail(kv.Lost, errClosed)
		case <-pending.schedule.timer.C:
			pending.handleTimeout()
		case ev := <-pending.events:
			if ev.kind != responded {
				pending.handleConnection(&ev)
			} else if done, err := pending.handleResponse(ev.from, &ev.response); done {
				return ev.response, err
			}
		}
	}
}

// write sends r in an idle or new session. If every attempt is refused because the cluster has expired that session, it
// starts over in another. But an attempt that got no reply may have taken effect, and a new session could apply the
// write twice, so in that case it returns the error.
func (c *Client) write(ctx context.Context, r wire.Request) (wire.Response, error) {
	for {
		s, err := c.takeSession(ctx)
		if err != nil {
			return wire.Response{}, err
		}
		s.seq++
		r.Session, r.Seq = s.token, s.seq

		response, err := c.Call(ctx, r)
		if response.Status != kv.Expired {
			c.returnSession(s)
			return response, err
		}
		if errors.Is(err, kv.ErrMaybe) {
			return response, err
		}
	}
}

// takeSession takes an idle session, or registers one.
func (c *Client) takeSession(ctx context.Context) (s session, err error) {
	c.idleMu.Lock()
	if n := len(c.idle); n > 0 {
		s = c.idle[n-1]
		c.idle = c.idle[:n-1]
		c.idleMu.Unlock()
		return s, nil
	}
	c.idleMu.Unlock()

	r, err := c.Call(ctx, wire.Request{Op: kv.Op{Kind: kv.Register}})
	copy(s.token[:], r.Value)
	return s, err
}

func (c *Client) returnSession(s session) {
	c.idleMu.Lock()
	defer c.idleMu.Unlock()
	c.idle = append(c.idle, s)
}

// Close ends the idle sessions, and then aborts the client.
func (c *Client) Close() {
	ctx, cancel := context.WithTimeout(c.ctx, closeTimeout)
	defer cancel()
	c.idleMu.Lock()
	idle := c.idle
	c.idle = nil
	c.idleMu.Unlock()
	var ending sync.WaitGroup
	for _, s := range idle {
		// If this fails, the session lingers until newer ones evict it.
		ending.Go(func() { _, _ = c.Call(ctx, wire.Request{Session: s.token, Op: kv.Op{Kind: kv.Expire}}) })
	}
	ending.Wait()
	c.Abort()
}

// AddMember makes the server waiting at address a voter, and returns its ID.
func (c *Client) AddMember(ctx context.Context, address string) (raft.ID, error) {
	var status wire.Status
	conn, err := c.security.Dial(ctx, address, wire.ClientPath, &status)
	if err != nil {
		return raft.None, &Error{Status: wire.Invalid, Cause: fmt.Errorf("%s: %w", c.adviseStart(ctx, address), err)}
	}
	conn.Close()
	member := identity.Member{ID: status.ID, Disk: status.Disk, Address: address}
	_, err = c.Call(ctx, wire.Request{Op: kv.Op{Kind: wire.AddMember, Key: status.Cluster, Value: string(wire.JSON(member))}})
	return status.ID, err
}

// adviseStart tells the user what to do when the server being added doesn't reply.
func (c *Client) adviseStart(ctx context.Context, address string) string {
	c.Status(ctx) // refresh the member list
	c.mu.Lock()
	defer c.mu.Unlock()
	for id, known := range c.newest.Members {
		if known == address {
			return fmt.Sprintf("%v is already a member, but does not reply; start it again with its data folder", id)
		}
	}
	return "start the server first"
}

// RemoveMember removes a voter or a learner.
func (c *Client) RemoveMember(ctx context.Context, id raft.ID) error {
	_, err := c.Call(ctx, wire.Request{Op: kv.Op{Kind: wire.RemoveMember, Value: string(wire.JSON(identity.Member{ID: id}))}})
	return err
}

// Status queries every known address, including any discovered along the way. It returns the servers that replied and
// the members that didn't, sorted by ID. If no member replied, it lists every address.
func (c *Client) Status(ctx context.Context) []Report { return byServer(c.queryAll(ctx)) }

// Export calls visit for each key that starts with prefix, from one linearizable snapshot.
func (c *Client) Export(ctx context.Context, prefix string, visit func(key, value string) error) error {
	next := wire.Request{Op: kv.Op{Kind: wire.NextPage, Key: prefix}}
	if err := next.Check(); err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(c.ctx, cancel)()
	conn, err := c.beginExport(ctx)
	if err != nil {
		return err
	}
	for {
		r, err := roundTrip(conn, &next)
		if err == nil && r.Status != kv.OK {
			err = fmt.Errorf("%s", r.Value)
		}
		if err != nil {
			return fmt.Errorf("the export is incomplete: %w", cmp.Or(ctx.Err(), err))
		}
		if err := wire.Page(r.Value).Each(visit); err != nil || len(r.Value) == 0 {
			return err
		}
	}
}

// beginExport starts an export and returns its connection, which closes when ctx is done. It uses a dedicated
// connection so that the pages don't delay other operations.
func (c *Client) beginExport(ctx context.Context) (*wire.Conn, error) {
	for {
		if _, err := c.Do(ctx, kv.Op{Kind: kv.Get, Key: "export"}); err != nil { // finds the leader
			return nil, err
		}
		c.mu.Lock()
		address := c.endpoints[c.leader.Load()-1].address
		c.mu.Unlock()
		conn, _, err := c.dial(ctx, address)
		if err != nil {
			return nil, err
		}
		context.AfterFunc(ctx, conn.Close)
		watchSlowFrames(conn, c.reportProgress)
		r, err := roundTrip(conn, &wire.Request{Op: kv.Op{Kind: wire.Export}})
		if err == nil && r.Status == kv.OK {
			return conn, nil
		}
		conn.Close()
		if r.Status == wire.Invalid {
			return nil, fmt.Errorf("the server at %s cannot export: it needs a newer version of raftarium", address)
		}
	}
}

// roundTrip sends a request on an otherwise idle connection and waits for the response.
func roundTrip(conn *wire.Conn, request *wire.Request) (r wire.Response, err error) {
	request.Tag = 1
	conn.Send(new(*request)) // Receive reports a closed connection
	for err == nil && r.Tag == 0 {
		var b []byte
		if b, err = conn.Receive(wire.MaxClientFrame); err == nil {
			r, err = wire.DecodeResponse(b)
		}
	}
	return r, err
}
