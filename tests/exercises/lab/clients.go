package lab

import (
	"fmt"
	"time"

	"raftarium/kv"
	"raftarium/netsim/cluster/script/plain"
	"raftarium/raft"
)

// Busy returns the clients that wait for a reply. Without arguments it checks all clients.
func (r *Run) Busy(clients ...kv.ClientID) (busy []kv.ClientID) {
	if len(clients) == 0 {
		for i := range r.See().Clients {
			clients = append(clients, kv.ClientID(i+1))
		}
	}
	for _, c := range clients {
		if r.World.Busy(c) {
			busy = append(busy, c)
		}
	}
	return busy
}

// Answered waits until the given clients, or all, have their replies.
func (r *Run) Answered(within time.Duration, clients ...kv.ClientID) error {
	return r.Stands(r.wantsAlways(within, "every client should have its answer", "", func() string {
		if busy := r.Busy(clients...); len(busy) > 0 {
			return fmt.Sprintf("%v still waits", busy[0])
		}
		return ""
	}))
}

// Ask performs an operation of a client and waits for the reply. verb and rest are the parts of the
// action line before and after the client: "append", "x 1".
func (r *Run) Ask(c kv.ClientID, within time.Duration, verb, rest string) error {
	if err := r.Do("%s %v %s", verb, c, rest); err != nil {
		return err
	}
	return r.Answered(within, c)
}

// Value returns the value of a key on a server.
func (r *Run) Value(id raft.ID, key string) string {
	for _, kv := range r.Server(id).KV.Keys {
		if kv.Key == key {
			return string(kv.Value)
		}
	}
	return ""
}

// Everywhere waits until the given servers, or all, have the given value for a key.
func (r *Run) Everywhere(within time.Duration, key, value string, servers ...raft.ID) error {
	if len(servers) == 0 {
		servers = r.Others()
	}
	who := "every server"
	if len(servers) == 1 {
		who = servers[0].String()
	}
	return r.Stands(r.wantsAlways(within, fmt.Sprintf("%s should have %q at %s", who, value, key), key, func() string {
		for _, id := range servers {
			if got := r.Value(id, key); got != value {
				return fmt.Sprintf("%v has %q", id, got)
			}
		}
		return ""
	}))
}

// Alike waits until all servers have applied the same entries and have the same keys, and until no
// request is waiting.
func (r *Run) Alike(within time.Duration) error {
	return r.Stands(r.wantsAlways(within, "all servers should have the same state", "", r.unlike))
}

// unlike describes the first difference between two servers, or returns "".
func (r *Run) unlike() string {
	v := r.See()
	a := &v.Servers[0]
	for i := range v.Servers[1:] {
		b := &v.Servers[i+1]
		if a.KV.Applied != b.KV.Applied {
			return fmt.Sprintf("%v has applied the log up to index %d, %v up to %d", a.ID, a.KV.Applied, b.ID, b.KV.Applied)
		}
		if len(a.KV.Keys) != len(b.KV.Keys) {
			return fmt.Sprintf("%v has %s, %v has %d", a.ID, plain.Plural(len(a.KV.Keys), "key", "keys"), b.ID, len(b.KV.Keys))
		}
		for k := range a.KV.Keys {
			if x, y := a.KV.Keys[k], b.KV.Keys[k]; x.Key != y.Key || string(x.Value) != string(y.Value) {
				return fmt.Sprintf("%v has %q at %s, %v has %q at %s", a.ID, x.Value, x.Key, b.ID, y.Value, y.Key)
			}
		}
	}
	return ""
}
