package driver

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"raftarium/kv"
	"raftarium/raft"
)

// Client connects a client machine to the real world. It isn't safe for concurrent use.
type Client struct {
	machine kv.Client
	timers  timers[int]
	inbox   chan delivery
	servers map[raft.ID]link
}

// Connect starts a client machine with a new ID. Its connections stay open until ctx is done.
func Connect(ctx context.Context, c Cluster, machine kv.Client) (*Client, error) {
	id, err := newClientID(filepath.Join(c.Folder, "clients"))
	if err != nil {
		return nil, err
	}
	client := &Client{machine: machine, timers: timers[int]{}, inbox: make(chan delivery), servers: map[raft.ID]link{}}
	for _, server := range Servers {
		client.servers[server] = c.connect(ctx, server, client.inbox)
	}
	client.step(&kv.ClientStart{ID: id, Servers: slices.Clone(Servers), Timing: kv.DefaultClientTiming})
	return client, nil
}

// newClientID returns an ID that this cluster has never used. If two clients shared an ID, the session table would
// mistake the second one's writes for retries, and confirm them without applying them.
//
// An ID is claimed by creating an empty file in folder. O_EXCL ensures that only one process succeeds.
func newClientID(folder string) (kv.ClientID, error) {
	if err := makeFolder(folder); err != nil {
		return 0, err
	}
	used, err := os.ReadDir(folder)
	if err != nil {
		return 0, err
	}
	for id := kv.ClientID(len(used) + 1); ; id++ {
		err := writeDurably(filepath.Join(folder, id.String()), os.O_CREATE|os.O_EXCL, nil)
		if !errors.Is(err, fs.ErrExist) {
			return id, errors.Join(err, syncFolder(folder))
		}
	}
}

// Do performs op and, for a Get, returns the value. The machine retries until it gets a result. If ctx is cancelled
// first, a write may still take effect, and the client can't be used again.
func (c *Client) Do(ctx context.Context, op kv.Op) (string, error) {
	done := c.step(&kv.Invoke{Op: op})
	for len(done) == 0 {
		key, expired := c.timers.next()
		select {
		case d := <-c.inbox:
			done = c.step(&kv.ClientDeliver{From: d.From, Reply: d.Reply})
		case <-expired:
			delete(c.timers, key)
			done = c.step(&kv.ClientTimerFired{Key: key})
		case <-ctx.Done():
			return "", context.Cause(ctx)
		}
	}
	return string(done[0].Value), nil
}

// step passes ev to the machine, carries out its effects, and returns any completed operations.
func (c *Client) step(ev kv.ClientEvent) []kv.Result {
	var out kv.ClientEffects
	c.machine.Step(ev, &out)

	for _, t := range out.Timers {
		if t.Cancel {
			delete(c.timers, t.Key)
		} else {
			c.timers.set(t.Key, t.Min, t.Max)
		}
	}
	for _, send := range out.Sends {
		c.servers[send.To].send(packet{Request: send.Req})
	}
	return out.Done
}
