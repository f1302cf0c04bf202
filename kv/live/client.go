// Package live runs the key-value service on real sockets and disks, using the same Raft and service state machines as
// the simulation. [Serve] runs one server, and a [Client] talks to a cluster.
//
// See docs/serve.md for the commands and the HTTP API, and docs/reference/limits.md for the limits.
package live

import (
	"context"
	"crypto/tls"

	"raftarium/kv"
	"raftarium/kv/live/internal/remote"
	"raftarium/kv/live/internal/wire"
	"raftarium/raft"
)

// The maximum key and value sizes, in bytes. A key can't be empty.
const (
	MaxKey   = wire.MaxKey
	MaxValue = wire.MaxValue
)

// ClientConfig configures a [Client].
type ClientConfig struct {
	// Cluster lists at least one server address, such as "127.0.0.1:7001". The client discovers the other servers and
	// tracks membership changes.
	Cluster []string
	// TLS enables mutual TLS. Certificates and RootCAs must be set.
	TLS *tls.Config
	// Insecure allows non-loopback addresses without TLS.
	Insecure bool
	// OnProgress, if set, is called several times a second while requests or results are crossing a slow link, so that
	// the caller can extend its deadline. Endless retries don't count as progress. The callback must not block, and
	// must be safe for concurrent use.
	OnProgress func()
}

// Client implements [kv.Swapper] for a real cluster. It is safe for concurrent use. It finds the leader and retries
// each operation until its context is done. An error wraps [kv.ErrMaybe] if the operation may have taken effect.
type Client struct{ remote *remote.Client }

var _ kv.Swapper = (*Client)(nil)

// NewClient validates the configuration and returns a client that connects on demand.
func NewClient(c ClientConfig) (*Client, error) {
	r, err := remote.New("", c.Cluster, wire.Security{TLS: c.TLS, Insecure: c.Insecure})
	if err != nil {
		return nil, err
	}
	r.OnProgress = c.OnProgress
	return &Client{r}, nil
}

// Put sets key to value. An empty value deletes the key.
func (c *Client) Put(ctx context.Context, key, value string) error {
	_, err := c.remote.Do(ctx, kv.Op{Kind: kv.Put, Key: key, Value: value})
	return err
}

// Append appends value to the key's current value.
func (c *Client) Append(ctx context.Context, key, value string) error {
	_, err := c.remote.Do(ctx, kv.Op{Kind: kv.Append, Key: key, Value: value})
	return err
}

// CompareAndSwap sets key to new if its current value is old, and reports whether it did. A missing key counts as
// empty.
func (c *Client) CompareAndSwap(ctx context.Context, key, old, new string) (swapped bool, err error) {
	r, err := c.remote.Do(ctx, kv.Op{Kind: kv.CompareAndSwap, Key: key, Old: old, Value: new})
	return r.Swapped, err
}

// Get returns the key's value, or "" if the key doesn't exist. It is linearizable.
func (c *Client) Get(ctx context.Context, key string) (string, error) {
	r, err := c.remote.Do(ctx, kv.Op{Kind: kv.Get, Key: key})
	if err != nil {
		return "", err
	}
	return string(r.Value), nil
}

// Export calls visit for each key that starts with prefix, in ascending order. The values all come from one
// linearizable snapshot, and are never empty. Export stops at the first error, including any that visit returns.
func (c *Client) Export(ctx context.Context, prefix string, visit func(key, value string) error) error {
	return c.remote.Export(ctx, prefix, visit)
}

// Close ends the client's idle sessions, operations and connections, within about a second. It always returns nil.
func (c *Client) Close() error {
	c.remote.Close()
	return nil
}

// AddMember adds the server running at address as a learner, promotes it to voter once it has caught up, and returns
// its ID. After an error, call it again to resume the change.
func (c *Client) AddMember(ctx context.Context, address string) (raft.ID, error) {
	return c.remote.AddMember(ctx, address)
}

// RemoveMember removes a server from the cluster. It is safe to retry.
func (c *Client) RemoveMember(ctx context.Context, id raft.ID) error {
	return c.remote.RemoveMember(ctx, id)
}

// ServerStatus is a server's own view of its state.
type ServerStatus struct {
	ID      raft.ID `json:"id"` // 0 if unknown
	Address string  `json:"address"`
	// Role is "leader", "follower", "candidate", "learner", "waiting" (to join a cluster),
	// "removed" or "unreachable".
	Role     string     `json:"role"`
	Term     raft.Term  `json:"term"`
	Leader   raft.ID    `json:"leader"`
	Commit   raft.Index `json:"commit"`
	Snapshot raft.Index `json:"snapshot"` // last index in the snapshot
	Store    int        `json:"store"`    // total bytes in keys and values
	// Lag is the number of committed entries that the server hasn't acknowledged, according to the leader. It is 0 if
	// no leader replies. Until the server acknowledges an entry to the current leader, Lag equals that leader's Commit.
	Lag raft.Index `json:"lag"`
	// Problem, if set, says why the server is unhealthy even though it replies.
	Problem string `json:"problem,omitempty"`
	// Error, if set, says why the client can't use the server.
	Error string `json:"error,omitempty"`
	// OtherCluster means that the server replied, but belongs to another cluster. The client can't use it, so its Role is
	// "unreachable".
	OtherCluster bool `json:"other_cluster,omitempty"`
}

// Status queries each server once and returns the results sorted by ID. It works without a leader. An unresponsive
// server delays it by about a second. If no server responds, it waits until ctx is done, up to about ten seconds.
func (c *Client) Status(ctx context.Context) []ServerStatus {
	var list []ServerStatus
	for _, r := range c.remote.Status(ctx) {
		s := ServerStatus{
			ID: r.ID, Address: r.Address, Role: r.Role, Term: r.Term, Leader: r.Leader, Commit: r.Commit, Snapshot: r.Snapshot,
			Store: r.Store, Lag: r.Lag, Problem: r.Problem,
		}
		if r.Err != nil {
			s.Error = r.Err.Error()
			if r.Cluster != "" || r.Role == "" {
				s = ServerStatus{ID: r.ID, Address: r.Address, Role: "unreachable", Lag: r.Lag, Error: s.Error}
				s.OtherCluster = r.Cluster != ""
			}
		}
		list = append(list, s)
	}
	return list
}
