package remote

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"time"

	"raftarium/kv/live/internal/wire"
	"raftarium/raft"
)

const (
	maxEndpoints   = 256 // limits the addresses that a client learns
	followInterval = time.Second
)

// endpoint is the address of a server, with the connection that all calls share. Client.mu
// guards its fields.
type endpoint struct {
	address string
	// number names the endpoint to the client machine, from 1. It differs from the server's
	// ID, which is unknown at first.
	number  raft.ID
	given   bool  // the user has given the address, as opposed to a server
	failure error // why the last connection or dial failed; nil while connected

	// An endpoint is idle, dialing or connected. The last three fields are zero unless it is connected.
	dialing bool
	conn    *wire.Conn
	server  raft.ID // from the greeting
	sent    uint64  // requests on conn
}

// origin returns a remark for an error that names the endpoint's address, or "" if the user knows that address.
func (e *endpoint) origin() string {
	if e.given {
		return ""
	}
	return "; the cluster lists that address for one of its servers"
}

// learn returns the endpoint of a server, and adds it if it is new. It returns nil if
// there are too many. The caller holds c.mu.
func (c *Client) learn(server raft.ID, address string) *endpoint {
	if e := c.find(server, address); e != nil {
		return e
	}
	if len(c.endpoints) == maxEndpoints {
		return nil
	}
	e := &endpoint{address: address, number: raft.ID(len(c.endpoints) + 1)}
	c.endpoints = append(c.endpoints, e)
	c.numbers = append(c.numbers, e.number)
	return e
}

// find returns the endpoint of a server, or nil. server may be None. The caller holds c.mu.
//
// A working connection counts more than the address: if the client reaches S2 through a tunnel, and
// a follower names S2 with its internal address, the client keeps the tunnel.
func (c *Client) find(server raft.ID, address string) (atAddress *endpoint) {
	for _, e := range c.endpoints {
		if server != raft.None && e.server == server && e.conn != nil {
			return e
		}
		if e.address == address {
			atAddress = e
		}
	}
	return atAddress
}

func (c *Client) allNumbers() []raft.ID {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.numbers
}

// learnLeader returns the number of the endpoint that a redirect names, or None if there are too many.
func (c *Client) learnLeader(leader raft.ID, address string) raft.ID {
	c.mu.Lock()
	defer c.mu.Unlock()
	if e := c.learn(leader, address); e != nil {
		return e.number
	}
	return raft.None
}

// learnMembers adds the endpoints of a server's members. The client keeps the address at which it
// has reached that server, which may be a proxy or a tunnel. The caller holds c.mu.
func (c *Client) learnMembers(status wire.Status, reached string) {
	for id, address := range status.Members {
		if id != status.ID {
			c.learn(id, address)
		}
	}
	if status.Commit >= c.newest.Commit {
		c.newest = status
		if _, member := status.Members[status.ID]; member {
			c.newest.Members = maps.Clone(status.Members)
			c.newest.Members[status.ID] = reached
		}
	}
}

// follow keeps a connection to each member, so that an idle client learns of new ones. One
// connection is not enough: a removed server learns nothing more.
func (c *Client) follow() {
	for tick := time.Tick(followInterval); wire.Await(tick, c.ctx.Done()); {
		c.mu.Lock()
		for id, address := range c.newest.Members {
			if e := c.learn(id, address); e != nil {
				c.open(e)
			}
		}
		c.mu.Unlock()
	}
}

// open begins to connect to an endpoint, unless that has happened. The caller holds c.mu.
func (c *Client) open(e *endpoint) {
	if e.conn != nil || e.dialing || c.ctx.Err() != nil {
		return
	}
	e.dialing = true
	c.running.Go(func() { c.connect(e) })
	c.following.Do(func() { c.running.Go(c.follow) })
}

// connect dials an endpoint, and delivers its responses until the connection fails.
func (c *Client) connect(e *endpoint) {
	conn, status, err := c.dial(c.ctx, e.address)
	if err != nil {
		c.announce(event{kind: disconnected, from: e, err: err}, nil, raft.None)
		return
	}
	cancelClose := context.AfterFunc(c.ctx, conn.Close)
	c.announce(event{kind: connected, from: e}, conn, status.ID)

	err = c.receive(e, conn)

	conn.Close()
	cancelClose()
	err = fmt.Errorf("the connection to %s failed: %w", e.address, err)
	c.announce(event{kind: disconnected, from: e, err: err}, nil, raft.None)
}

// dial connects to a server of the client's cluster: the first one that it meets.
func (c *Client) dial(ctx context.Context, address string) (conn *wire.Conn, status wire.Status, err error) {
	if c.Local != nil && address == c.first {
		conn, status = c.Local()
	} else if conn, err = c.security.Dial(ctx, address, wire.ClientPath, &status); err != nil {
		return nil, status, err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	switch {
	case status.Cluster == "":
		err = fmt.Errorf("the server at %s has not joined a cluster yet", address)
	case c.cluster != "" && c.cluster != status.Cluster:
		err = fmt.Errorf("the server at %s belongs to cluster %q, not to %q", address, status.Cluster, c.cluster)
	}
	if err != nil {
		conn.Close()
		return nil, status, err
	}
	c.cluster = status.Cluster
	c.learnMembers(status, address)
	return conn, status, nil
}

// announce sets the connection of the endpoint of ev, and passes ev to the calls that wait for that endpoint.
func (c *Client) announce(ev event, conn *wire.Conn, server raft.ID) {
	e := ev.from
	c.mu.Lock()
	defer c.mu.Unlock()
	e.conn = conn
	e.failure = ev.err
	e.server = server
	e.dialing = false
	e.sent = 0
	for _, k := range c.calls {
		if k.target == e {
			k.notify(ev)
		}
	}
}

// receive handles the responses on a connection. It blocks until that fails, and returns the reason.
func (c *Client) receive(e *endpoint, conn *wire.Conn) error {
	watchSlowFrames(conn, func() { c.noteDownload(conn) })
	for {
		b, err := conn.Receive(wire.MaxClientFrame)
		if err != nil {
			return err
		}
		r, err := wire.DecodeResponse(b)
		if err != nil {
			return err
		}
		if arrived, ok := r.Arrived(); ok {
			c.noteArrival(conn, arrived)
		} else {
			c.dispatch(e, r)
		}
	}
}

// dispatch passes a response to its call, unless that has ended. An unrequested one has the status after a membership change.
func (c *Client) dispatch(from *endpoint, r wire.Response) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if k := c.calls[r.Tag]; k != nil {
		k.notify(event{kind: responded, from: from, response: r})
	} else if r.Tag == wire.Unrequested {
		var status wire.Status
		if err := json.Unmarshal(r.Value, &status); err == nil {
			c.learnMembers(status, from.address)
		}
	}
}
