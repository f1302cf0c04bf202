// Package remote is the client of the real service. Package live wraps it for programs,
// and each server uses it to forward HTTP requests to the leader.
package remote

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"raftarium/kv"
	"raftarium/kv/live/internal/identity"
	"raftarium/kv/live/internal/wire"
	"raftarium/raft"
)

const (
	// maxOperations limits the concurrent operations of a client, and so its sessions.
	maxOperations = 256
	closeTimeout  = time.Second
	// statusTimeout is the least time that Status waits for further servers after a reply.
	statusTimeout = time.Second
)

var errClosed = errors.New("the client is closed")

// Client is safe for concurrent use.
type Client struct {
	// Local, if set before the first call, replaces the network for the first address.
	Local func() (*wire.Conn, wire.Status)
	// OnProgress may be set before the first call: see live.ClientConfig.
	OnProgress func()

	first      string // the first address
	name       uint64 // random; it makes the names of Gets unique
	security   wire.Security
	ctx        context.Context // ends with Close
	cancel     context.CancelFunc
	running    sync.WaitGroup
	slots      chan struct{} // one element for each running operation
	leader     atomic.Uint32 // number of the endpoint to try first
	emptyCalls sync.Pool     // of *call

	mu        sync.Mutex       // guards the fields below, and those of the endpoints
	cluster   string           // its name; "" until it is known
	newest    wire.Status      // with the highest commit index so far
	following sync.Once        // starts the goroutine of follow
	endpoints []*endpoint      // by number-1; it only grows
	numbers   []raft.ID        // 1 to len(endpoints), for the client machines
	tag       uint64           // of the newest call
	calls     map[uint64]*call // the running ones, by tag
	idle      []session        // those that no write uses now
}

// session carries one write at a time. Concurrent writes use different sessions, so that
// a caller can give up without affecting others.
type session struct {
	token wire.Session
	seq   uint64
}

// New returns a client that connects on demand. cluster is the name of the cluster, or ""
// for that of the first server that replies.
func New(cluster string, addresses []string, security wire.Security) (*Client, error) {
	if len(addresses) == 0 {
		return nil, errors.New("a client needs the address of a server, such as 127.0.0.1:7001")
	}
	c := &Client{
		first: addresses[0], name: rand.Uint64(), cluster: cluster, security: security,
		slots: make(chan struct{}, maxOperations), calls: map[uint64]*call{},
	}
	for _, address := range addresses {
		if err := security.Check(address); err != nil {
			return nil, err
		}
		c.learn(raft.None, address)
	}
	for _, e := range c.endpoints {
		e.given = true
	}
	c.leader.Store(1)
	c.emptyCalls.New = emptyCall
	c.ctx, c.cancel = context.WithCancel(context.Background())
	return c, nil
}

// Do executes a Get or a write.
func (c *Client) Do(ctx context.Context, op kv.Op) (wire.Response, error) {
	return c.DoIf(ctx, op, "")
}

// DoIf is Do with a condition: see wire.Request.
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

// write sends a write in an idle or a new session. The cluster may have ended an idle session. If it refuses all
// tries for that reason, the write starts again in another session. But if an earlier try got no reply, that one may
// have taken effect, and another session could repeat it. So the caller then gets the error.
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
	c.mu.Lock()
	if n := len(c.idle); n > 0 {
		s = c.idle[n-1]
		c.idle = c.idle[:n-1]
		c.mu.Unlock()
		return s, nil
	}
	c.mu.Unlock()

	r, err := c.Call(ctx, wire.Request{Op: kv.Op{Kind: kv.Register}})
	copy(s.token[:], r.Value)
	return s, err
}

func (c *Client) returnSession(s session) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.idle = append(c.idle, s)
}

// Close ends the idle sessions, and then aborts the client.
func (c *Client) Close() {
	ctx, cancel := context.WithTimeout(c.ctx, closeTimeout)
	defer cancel()
	c.mu.Lock()
	idle := c.idle
	c.idle = nil
	c.mu.Unlock()
	var ending sync.WaitGroup
	for _, s := range idle {
		// After a failure, the session stays until newer ones displace it.
		ending.Go(func() { _, _ = c.Call(ctx, wire.Request{Session: s.token, Op: kv.Op{Kind: kv.Expire}}) })
	}
	ending.Wait()
	c.Abort()
}

// Abort ends all calls and connections.
func (c *Client) Abort() {
	// open checks c.ctx and starts its goroutines under c.mu. So with the lock, none can start during Wait.

	c.mu.Lock()
	c.cancel()
	c.mu.Unlock()
	c.running.Wait()
}

// AddMember makes the waiting server at an address a voter, and returns its ID.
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

// adviseStart returns the advice for a server that should be added, but does not reply.
func (c *Client) adviseStart(ctx context.Context, address string) string {
	c.Status(ctx) // learns the members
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
