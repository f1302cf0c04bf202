package remote

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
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
	server  raft.ID
	conn    *wire.Conn
	dialing bool
	sent    uint64 // requests on conn
}

// learn returns the endpoint of a server, and adds it if it is new. It returns nil if
// there are too many. The caller holds c.mu.
func (c *Client) learn(server raft.ID, address string) *endpoint {
	i := slices.IndexFunc(c.endpoints, func(e *endpoint) bool { return server != raft.None && e.server == server && e.conn != nil })
	if i < 0 {
		i = slices.IndexFunc(c.endpoints, func(e *endpoint) bool { return e.address == address })
	}
	if i < 0 {
		if i = len(c.endpoints); i == maxEndpoints {
			return nil
		}
		c.endpoints = append(c.endpoints, &endpoint{address: address, number: raft.ID(i + 1)})
		c.numbers = append(c.numbers, raft.ID(i+1))
	}
	return c.endpoints[i]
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
	for tick := time.Tick(followInterval); ; {
		select {
		case <-c.ctx.Done():
			return
		case <-tick:
		}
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
	if !c.following {
		c.following = true
		c.running.Go(c.follow)
	}
}

// connect dials an endpoint, and delivers its responses until the connection fails.
func (c *Client) connect(e *endpoint) {
	conn, status, err := c.dial(c.ctx, e.address)
	if err == nil {
		stop := context.AfterFunc(c.ctx, conn.Close)
		c.announce(e, conn, status.ID, nil)
		err = fmt.Errorf("the connection to %s failed: %w", e.address, c.receive(e, conn))
		conn.Close()
		stop()
	}
	c.announce(e, nil, raft.None, err)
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

// announce tells the calls that wait for an endpoint about a new or a failed connection.
func (c *Client) announce(e *endpoint, conn *wire.Conn, server raft.ID, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	e.conn = conn
	e.server = server
	e.dialing = false
	e.sent = 0
	for _, k := range c.calls {
		if k.target == e {
			k.notify(event{from: e, connected: err == nil, err: err})
		}
	}
}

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
			continue
		}
		c.mu.Lock()
		if k := c.calls[r.Tag]; k != nil {
			k.notify(event{from: e, response: r})
		} else if status := new(wire.Status); r.Tag == 0 && json.Unmarshal(r.Value, status) == nil {
			c.learnMembers(*status, e.address)
		}
		c.mu.Unlock()
	}
}
