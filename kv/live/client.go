// Package live runs the key-value service on real sockets and disks, with the same
// machines as the simulation. [Serve] runs a server, and a [Client] uses a cluster.
//
// docs/serve.md describes the commands and the HTTP interface, and docs/reference/limits.md the limits.
package live

import (
	"context"
	"crypto/tls"

	"raftarium/kv"
	"raftarium/kv/live/internal/remote"
	"raftarium/kv/live/internal/wire"
	"raftarium/raft"
)

// The maximum sizes of a key and of a value, in bytes. A key has at least one byte.
const (
	MaxKey   = wire.MaxKey
	MaxValue = wire.MaxValue
)

// ClientConfig configures a [Client].
type ClientConfig struct {
	// Cluster has the address of at least one server, such as "127.0.0.1:7001". The client
	// learns the others, and follows the changes of the membership.
	Cluster []string
	// TLS enables mutual TLS. It needs Certificates and RootCAs.
	TLS *tls.Config
	// Insecure allows addresses other than loopback without TLS.
	Insecure bool
	// OnProgress, if set, is called several times a second while requests or results are crossing
	// a slow link. A program can extend its own deadline then. Endless retries do not count as
	// progress. The function must not block, and must be safe for concurrent use.
	OnProgress func()
}

// Client implements [kv.Swapper] for a real cluster. It is safe for concurrent use. It
// finds the leader, and retries each operation until its context ends. An error wraps
// [kv.ErrMaybe] if the operation may have taken effect.
type Client struct{ remote *remote.Client }

var _ kv.Swapper = (*Client)(nil)

// NewClient checks the configuration and returns a client, which connects on demand.
func NewClient(c ClientConfig) (*Client, error) {
	r, err := remote.New("", c.Cluster, wire.Security{TLS: c.TLS, Insecure: c.Insecure})
	if err != nil {
		return nil, err
	}
	r.OnProgress = c.OnProgress
	return &Client{r}, nil
}

// Put sets the value of key. The empty value deletes the key.
func (c *Client) Put(ctx context.Context, key, value string) error {
	_, err := c.remote.Do(ctx, kv.Op{Kind: kv.Put, Key: key, Value: value})
	return err
}

// Append adds value to the end of the value of key.
func (c *Client) Append(ctx context.Context, key, value string) error {
	_, err := c.remote.Do(ctx, kv.Op{Kind: kv.Append, Key: key, Value: value})
	return err
}

// CompareAndSwap sets the value of key to new if it equals old, and reports whether it did.
// A missing key has the empty value.
func (c *Client) CompareAndSwap(ctx context.Context, key, old, new string) (swapped bool, err error) {
	r, err := c.remote.Do(ctx, kv.Op{Kind: kv.CompareAndSwap, Key: key, Old: old, Value: new})
	return r.Swapped, err
}

// Get returns the value of key, or "" if there is none. It is linearizable.
func (c *Client) Get(ctx context.Context, key string) (string, error) {
	r, err := c.remote.Do(ctx, kv.Op{Kind: kv.Get, Key: key})
	if err != nil {
		return "", err
	}
	return string(r.Value), nil
}

// Export calls visit for each key with a prefix, in increasing order. All values belong to one
// linearizable state, and none is empty. Export ends at the first error, also at one of visit.
func (c *Client) Export(ctx context.Context, prefix string, visit func(key, value string) error) error {
	return c.remote.Export(ctx, prefix, visit)
}

// Close ends the client's sessions, operations and connections, within about a second. It
// always returns nil.
func (c *Client) Close() error {
	c.remote.Close()
	return nil
}

// AddMember adds the running server at an address as a learner, makes it a voter when it
// has caught up, and returns its ID. After an error, a second call continues the change.
func (c *Client) AddMember(ctx context.Context, address string) (raft.ID, error) {
	return c.remote.AddMember(ctx, address)
}

// RemoveMember removes a server from the cluster. It is safe to repeat.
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
	Store    int        `json:"store"`    // bytes of all keys and values
	// Lag is the number of committed entries that the server has not acknowledged, by the
	// leader's report. It is 0 if no leader replies. It equals the leader's Commit until the
	// server has acknowledged an entry to this leader.
	Lag raft.Index `json:"lag"`
	// Problem is the reason why a server that replies cannot do its work, or "".
	Problem string `json:"problem,omitempty"`
	// Error is the reason why the client cannot use the server, or "".
	Error string `json:"error,omitempty"`
}

// Status asks each server once, and returns the results in the order of IDs. It needs no
// leader. A silent server delays it by about a second. If all are silent, it waits until ctx
// ends, for about ten seconds at most.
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
			}
		}
		list = append(list, s)
	}
	return list
}
