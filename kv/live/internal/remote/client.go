// Package remote is the client of the real service. Package live wraps it for programs,
// and each server uses it to forward HTTP requests to the leader.
package remote

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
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

	first    string // address
	name     uint64 // random
	security wire.Security
	ctx      context.Context // ends with Close
	cancel   context.CancelFunc
	running  sync.WaitGroup
	slots    chan struct{} // one element for each running operation
	leader   atomic.Uint32 // number of the endpoint to try first
	drivers  sync.Pool     // of *driver

	mu        sync.Mutex
	cluster   string
	newest    wire.Status // with the highest commit index so far
	following bool
	endpoints []*endpoint
	numbers   []raft.ID // of the endpoints
	tag       uint64
	calls     map[uint64]*call
	idle      []session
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
	c.leader.Store(1)
	c.drivers.New = newDriver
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
	for {
		s, err := c.session(ctx)
		if err != nil {
			return wire.Response{}, err
		}
		s.seq++
		r.Session, r.Seq = s.token, s.seq
		response, err := c.Call(ctx, r)
		if response.Status != kv.Expired {
			c.mu.Lock()
			c.idle = append(c.idle, s)
			c.mu.Unlock()
		} else if !errors.Is(err, kv.ErrMaybe) {
			continue // each try was refused, so a new session cannot repeat the operation
		}
		return response, err
	}
}

// session takes an idle session, or registers one.
func (c *Client) session(ctx context.Context) (s session, err error) {
	c.mu.Lock()
	if n := len(c.idle); n > 0 {
		s, c.idle = c.idle[n-1], c.idle[:n-1]
		c.mu.Unlock()
		return s, nil
	}
	c.mu.Unlock()
	r, err := c.Call(ctx, wire.Request{Op: kv.Op{Kind: kv.Register}})
	copy(s.token[:], r.Value)
	return s, err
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

// Report is the status of the server at an address, or the reason why there is none.
type Report struct {
	wire.Status
	Address string
	Lag     raft.Index // by the leader's report
	Err     error
}

// Status asks all known addresses, including those that it learns meanwhile. The result
// has the servers that replied and the members that did not, by ID. If no member replied,
// it has all addresses.
func (c *Client) Status(ctx context.Context) []Report {
	reports := c.askAll(ctx)

	var newest, leader wire.Status
	for _, r := range reports {
		if r.Err != nil {
			continue
		}
		if r.Commit >= newest.Commit {
			newest = r.Status
		}
		if r.Leader == r.ID && r.Term > leader.Term {
			leader = r.Status
		}
	}
	for i := range reports {
		reports[i].complete(&newest, &leader)
	}

	slices.SortFunc(reports, func(a, b Report) int {
		return cmp.Or(cmp.Compare(a.ID, b.ID), cmp.Compare(b.Disk, a.Disk), cmp.Compare(a.Address, b.Address))
	})
	if newest.ID == raft.None {
		return reports
	}

	// A server can have several addresses. One that replied sorts first.
	reports = slices.DeleteFunc(reports, func(r Report) bool { return r.ID == raft.None })
	reports = slices.CompactFunc(reports, isSameServer)
	for i := range reports {
		if r := &reports[i]; r.Err == nil && newest.Members[r.ID] == "" {
			r.Role = "removed" // a leader does not tell the server that it removes
		}
	}
	return reports
}

// askAll returns a report for each known address, in the order of the replies. A reply can add further addresses.
func (c *Client) askAll(ctx context.Context) (reports []Report) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	begun := time.Now()
	giveUp := time.AfterFunc(time.Hour, cancel)
	defer giveUp.Stop()

	results := make(chan Report)
	asked := 0
	for {
		c.mu.Lock()
		endpoints := c.endpoints
		c.mu.Unlock()
		for _, e := range endpoints[asked:] {
			go func() { results <- c.ask(ctx, e.address) }()
		}
		asked = len(endpoints)
		if len(reports) == asked {
			return reports
		}

		r := <-results
		reports = append(reports, r)
		if r.Err == nil {
			giveUp.Reset(statusTimeout + 4*time.Since(begun)) // longer on a slow network
		}
	}
}

// ask returns the report of the server at an address.
func (c *Client) ask(ctx context.Context, address string) Report {
	conn, status, err := c.dial(ctx, address)
	if err == nil {
		conn.Close()
	}
	return Report{Status: status, Address: address, Err: err}
}

// complete adds facts that only other servers know: the ID of a server that did not reply, and its lag.
func (r *Report) complete(newest, leader *wire.Status) {
	for id, address := range newest.Members {
		if r.ID == raft.None && r.Address == address {
			r.ID = id
		}
	}
	for _, lag := range leader.Lags {
		if lag.ID == r.ID {
			r.Lag = lag.Entries
		}
	}
}

// isSameServer reports whether two reports describe one server. The disk of a server that did not reply is unknown.
func isSameServer(a, b Report) bool {
	return a.ID == b.ID && (a.Disk == b.Disk || a.Disk == "" || b.Disk == "")
}
