package sim

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// Client is a client of a [Cluster]. It has one operation in flight, or as many as the setting
// "window" allows. Further operations wait in the order of their start.
type Client struct {
	cluster          *Cluster
	id               kv.ClientID
	inFlight, queued []*Call
}

var _ kv.Swapper = (*Client)(nil)

// Client adds a client that reaches all servers. A cluster has at most 100.
func (c *Cluster) Client() (*Client, error) {
	defer c.lock()()
	n := max(c.lastClient, c.currentView().Active) + 1
	ck := &Client{cluster: c, id: kv.ClientID(n)}
	err := c.do(fmt.Sprintf("clients %d", n))
	if errors.Is(err, errConcurrent) {
		// A caller that drops this error gets it again from each operation, instead of a nil pointer.
		return ck, err
	}
	if err != nil {
		return nil, err
	}
	c.clients[ck.id], c.lastClient = ck, n
	return ck, nil
}

// String returns the name of the client in actions, such as "c1".
func (ck *Client) String() string { return ck.id.String() }

// Put sets the value of key. [Call.Wait] describes its errors.
func (ck *Client) Put(ctx context.Context, key, value string) error {
	_, err := ck.do(ctx, kv.Op{Kind: kv.Put, Key: key, Value: value})
	return err
}

// Append adds value to the end of the value of key. [Call.Wait] describes its errors.
func (ck *Client) Append(ctx context.Context, key, value string) error {
	_, err := ck.do(ctx, kv.Op{Kind: kv.Append, Key: key, Value: value})
	return err
}

// Get returns the value of key, or "" if there is none.
func (ck *Client) Get(ctx context.Context, key string) (string, error) {
	return ck.do(ctx, kv.Op{Kind: kv.Get, Key: key})
}

// CompareAndSwap sets the value of key to new if it equals old, and reports whether it did. A missing
// key equals "". A failed comparison is not an error. [Call.Wait] describes the errors.
func (ck *Client) CompareAndSwap(ctx context.Context, key, old, new string) (swapped bool, err error) {
	if err := ctx.Err(); err != nil {
		return false, err
	}
	call := ck.StartCompareAndSwap(key, old, new)
	_, err = call.Wait(ctx)
	return call.Swapped(), err
}

// StartPut starts a Put and returns at once. The operation proceeds whenever time passes,
// concurrently with those of other clients.
func (ck *Client) StartPut(key, value string) *Call {
	return ck.start(kv.Op{Kind: kv.Put, Key: key, Value: value})
}

// StartAppend starts an Append and returns at once.
func (ck *Client) StartAppend(key, value string) *Call {
	return ck.start(kv.Op{Kind: kv.Append, Key: key, Value: value})
}

// StartGet starts a Get and returns at once.
func (ck *Client) StartGet(key string) *Call { return ck.start(kv.Op{Kind: kv.Get, Key: key}) }

// StartCompareAndSwap starts a CompareAndSwap and returns at once. [Call.Swapped] has its result.
func (ck *Client) StartCompareAndSwap(key, old, new string) *Call {
	return ck.start(kv.Op{Kind: kv.CompareAndSwap, Key: key, Old: old, Value: new})
}

func (ck *Client) do(ctx context.Context, op kv.Op) (string, error) {
	if err := ctx.Err(); err != nil {
		return "", err
	}
	return ck.start(op).Wait(ctx)
}

func (ck *Client) start(op kv.Op) *Call {
	defer ck.cluster.lock()()
	call := &Call{client: ck, op: op}
	ck.queued = append(ck.queued, call)
	ck.send()
	return call
}

// send passes queued operations to the world while the window has room. The world has a queue too,
// but cannot withdraw an operation from it.
func (ck *Client) send() {
	c := ck.cluster
	for len(ck.queued) > 0 && len(ck.inFlight) < c.config.Window {
		call := ck.queued[0]
		ck.queued = ck.queued[1:]
		if call.err = c.violation(); call.err == nil {
			_, call.err = c.run.Act(script.Do{Client: ck.id, Op: call.op})
		}
		if call.done = call.err != nil; !call.done {
			call.sent, call.sentAt = true, c.run.Now()
			ck.inFlight = append(ck.inFlight, call)
		}
	}
}

// completed ends the call of an operation. Operations of a load or an action have none.
func (c *Cluster) completed(done *cluster.Completion) {
	ck := c.clients[done.Client]
	if ck == nil {
		return
	}
	// Of equal operations, the latest one that was sent by the time of the invocation is meant.
	for i, call := range slices.Backward(ck.inFlight) {
		if call.op == done.Op && call.sentAt <= done.Invoked {
			call.done, call.value, call.swapped = true, string(done.Result.Value), done.Result.Swapped
			if done.Result.Expired {
				call.err = errors.New("the session expired before the reply")
			}
			ck.inFlight = slices.Delete(ck.inFlight, i, i+1)
			ck.send()
			return
		}
	}
}

// Call is an operation that a client has started.
type Call struct {
	client     *Client
	op         kv.Op
	sent, done bool
	sentAt     netsim.Time
	value      string
	swapped    bool
	err        error
}

// Done reports whether the operation has its result or its final error. No time passes.
func (call *Call) Done() bool { return call.done }

// Swapped reports whether the operation is a CompareAndSwap that is done, and has set the value.
func (call *Call) Swapped() bool { return call.swapped }

// Wait lets time pass until the operation is done, and returns the value of a Get. It fails after
// the [Timeout], at the end of ctx, at a violation, or if the client's session expires.
//
// The error of a write wraps [kv.ErrMaybe] if the operation was sent. After a timeout
// or the end of ctx, the client continues to retry, and Wait can be called again. An operation
// that is still queued is withdrawn, and never takes effect.
func (call *Call) Wait(ctx context.Context) (string, error) {
	ck := call.client
	defer ck.cluster.lock()()
	var err error
	if !call.done {
		err = ck.cluster.await(ctx, "the reply", ck.id, call.Done)
	}
	if i := slices.Index(ck.queued, call); i >= 0 {
		ck.queued = slices.Delete(ck.queued, i, i+1)
		call.done, call.err = true, fmt.Errorf("queued behind %.60q: %w", ck.inFlight[0].op, err)
	}
	switch err = cmp.Or(call.err, err); {
	case err == nil:
		return call.value, nil
	case call.sent && call.op.Kind != kv.Get:
		return "", fmt.Errorf("%v: %.60q: %w; %w", ck, call.op, err, kv.ErrMaybe)
	}
	return "", fmt.Errorf("%v: %.60q: %w; the operation had no effect", ck, call.op, err)
}
