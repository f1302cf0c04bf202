package exam

// These checks test Clone and AppendState whenever a step adds a field.

import (
	"raftarium/kv"
	"raftarium/raft"
	"raftarium/tests/exercises/internal/servicetest"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

func newClientTwins(r *lab.T) spy.ClientTwins {
	return spy.ClientTwins{Begin: func() *spy.Client { return spy.FreshClient(r.Code.Client) }, Had: "just started"}
}

// firstResult returns the reply that completes a client's first operation.
func firstResult(r *lab.T) *kv.ClientDeliver {
	request := invoke(spy.FreshClient(r.Code.Client))
	return &kv.ClientDeliver{From: request.To, Reply: &kv.Reply{Client: 1, Seq: request.Req.Seq, Status: kv.OK}}
}

// seqInState covers the client's sequence number.
func seqInState(r *lab.T) {
	get := &kv.Invoke{Op: getX}
	twins := newClientTwins(r)
	twins.One = []kv.ClientEvent{get, firstResult(r), get}
	twins.Other = []kv.ClientEvent{get}
	twins.Then = []kv.ClientEvent{firstResult(r)}
	twins.Check()
}

// retryInState covers the client's operation and retry state.
func retryInState(r *lab.T) {
	timeout := &kv.ClientTimerFired{}
	twins := newClientTwins(r)
	twins.One = []kv.ClientEvent{&kv.Invoke{Op: getX}}
	twins.Then = []kv.ClientEvent{timeout}
	for _, twins.Other = range [][]kv.ClientEvent{
		{&kv.Invoke{Op: putA}},
		{&kv.Invoke{Op: getX}, timeout},
		{&kv.Invoke{Op: getX}, timeout, timeout, timeout},
	} {
		twins.Check()
	}
}

// outstandingInState covers whether an operation is outstanding.
func outstandingInState(r *lab.T) {
	twins := newClientTwins(r)
	twins.One = []kv.ClientEvent{&kv.Invoke{Op: getX}}
	twins.Other = []kv.ClientEvent{&kv.Invoke{Op: getX}, firstResult(r)}
	twins.Then = []kv.ClientEvent{firstResult(r)}
	twins.Check()
}

func requestOf(client kv.ClientID) *kv.ServerDeliver {
	return &kv.ServerDeliver{Req: &kv.Request{Command: kv.Command{Client: client, Seq: 1, Op: putA}, Try: 1}}
}

// handleInState covers the server's handle counter.
func handleInState(r *lab.T) {
	twins := servicetest.NewServerTwins(r, 0)
	twins.One = []kv.ServerEvent{requestOf(1)}
	twins.Then = []kv.ServerEvent{requestOf(2)}
	twins.Check()
}

// valuesInState covers the stored values.
func valuesInState(r *lab.T) {
	twins := servicetest.NewServerTwins(r, 0)
	twins.One = []kv.ServerEvent{servicetest.Applied(1, kv.Command{Client: 1, Seq: 1, Op: putA})}
	twins.Other = []kv.ServerEvent{servicetest.Applied(1, kv.Command{Client: 1, Seq: 1, Op: kv.Op{Kind: kv.Put, Key: "x", Value: "b"}})}
	twins.Check()
}

// requestsInState covers pending requests.
func requestsInState(r *lab.T) {
	handle := propose(spy.FreshService(r.Code.Server, 0), 1).Handle
	twins := servicetest.NewServerTwins(r, 0)
	twins.One = []kv.ServerEvent{requestOf(1), answered(handle, raft.Accepted, 1)}
	twins.Other = []kv.ServerEvent{requestOf(1), answered(handle, raft.Accepted, 2)}
	twins.Then = []kv.ServerEvent{servicetest.Applied(1, requestOf(1).Req.Command)}
	twins.Check()
}

// sizeInState covers the byte count that triggers offers.
func sizeInState(r *lab.T) {
	get := func(index raft.Index, key string) []kv.ServerEvent {
		return []kv.ServerEvent{servicetest.Applied(index, kv.Command{Client: 1, Seq: uint64(index), Op: kv.Op{Kind: kv.Get, Key: key}})}
	}
	const longKey = "a key that has half the size of the limit, or nearly"
	twins := servicetest.NewServerTwins(r, smallLimit)
	twins.One = get(1, longKey)
	twins.Other = get(1, "x")
	twins.Then = get(2, longKey)
	twins.Check()
}
