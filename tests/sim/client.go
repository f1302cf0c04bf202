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

// Client is a client of a [Cluster]. It has one operation in flight at a time, or as many as the "window" setting
// allows. Further operations are queued in order.
type Client struct {
	cluster          *Cluster
	id               kv.ClientID
	inFlight, queued []*Call
}

var _ kv.Swapper = (*Client)(nil)

// Client adds a client that can reach every server. A cluster has at most 100 clients.
func (c *Cluster) Client() (*Client, error) {
	defer c.lock()()
	n := max(c.lastClient, c.currentView().Active) + 1
	ck := &Client{cluster: c, id: kv.ClientID(n)}
	err := c.do(fmt.Sprintf("clients %d", n))
	if errors.Is(err, errConcurrent) {
		// A caller that ignores this error gets it again from every operation, instead of a nil dereference.
		return ck, err
	}
	if err != nil {
		return nil, err
	}
	c.clients[ck.id], c.lastClient = ck, n
	return ck, nil
}

// String returns the client's name in actions, such as "c1".
func (ck *Client) String() string { return ck.id.String() }

// Put sets the value of key. [Call.Wait] describes its errors.
func (ck *Client) Put(ctx context.Context, key, value string) error {
	_, err := ck.do(ctx, kv.Op{Kind: kv.Put, Key: key, Value: value})
	return err
}

// Append appends value to key's current value. [Call.Wait] describes its errors.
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

// StartPut starts a Put and returns immediately. The operation proceeds whenever time passes, concurrently with other
// clients' operations.
func (ck *Client) StartPut(key, value string) *Call {
	return ck.start(kv.Op{Kind: kv.Put, Key: key, Value: value})
}

// StartAppend starts an Append and returns immediately.
func (ck *Client) StartAppend(key, value string) *Call {
	return ck.start(kv.Op{Kind: kv.Append, Key: key, Value: value})
}

// StartGet starts a Get and returns immediately.
func (ck *Client) StartGet(key string) *Call { return ck.start(kv.Op{Kind: kv.Get, Key: key}) }

// StartCompareAndSwap starts a CompareAndSwap and returns immediately. [Call.Swapped] reports its result.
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
	ck.sendQueued()
	return call
}

// sendQueued passes queued operations to the world until the window is full. We keep our own queue because operations
// can't be withdrawn from the world's.
func (ck *Client) sendQueued() {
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

// onCompleted finishes the Call for an operation. Operations started by a workload or action have no Call.
func (c *Cluster) onCompleted(done *cluster.Completion) {
	ck := c.clients[done.Client]
	if ck == nil {
		return
	}
	// Among identical operations, match the last one sent at or before the invocation.
	for i, call := range slices.Backward(ck.inFlight) {
		if call.op == done.Op && call.sentAt <= done.Invoked {
			call.done, call.value, call.swapped = true, string(done.Result.Value), done.Result.Swapped
			if done.Result.Expired {
				call.err = errors.New("the session expired before the reply")
			}
			ck.inFlight = slices.Delete(ck.inFlight, i, i+1)
			ck.sendQueued()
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

// Done reports whether the operation has succeeded or permanently failed. No time passes.
func (call *Call) Done() bool { return call.done }

// Swapped reports whether the operation is a completed CompareAndSwap that set the value.
func (call *Call) Swapped() bool { return call.swapped }

// Wait lets time pass until the operation is done and, for a Get, returns the value. It fails if the [Timeout] elapses,
// ctx is done, a property is violated, or the client's session expires.
//
// If a write was already sent, its error wraps [kv.ErrMaybe]. After a timeout or cancellation, the client keeps
// retrying, and Wait can be called again. An operation that is still queued is withdrawn instead, and never takes
// effect.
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
