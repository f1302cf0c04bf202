// Package plain contains the minimal service and client that run above a student's Raft. They make
// the log visible, and are not a solution of the exercises about the service.
//
// The client sends its request to all servers and uses the first result. Every server replies after
// it has applied the entry. It performs a write only if the write is newer than all earlier commands
// of its client.
package plain

import (
	"encoding/binary"
	"fmt"
	"maps"
	"slices"
	"strings"

	"raftarium/kv"
	"raftarium/raft"
)

// Server returns this service implementation to the simulation.
func Server() kv.ServerImplementation {
	return kv.ServerImplementation{Name: "plain", New: func() kv.Server { return new(server) }}
}

type server struct {
	id      raft.ID
	limit   int
	bytes   int // log bytes since the last snapshot
	applied raft.Index
	handle  raft.Handle
	reads   kv.Reads
	keys    []kv.KeyValue // sorted by key; values are replaced, never written
	asked   []get         // the open Gets without a log entry
	// newest has the highest sequence number among the applied commands of each client.
	newest map[kv.ClientID]uint64
	// proposed has the latest request of each client, while its copies may wait in the log.
	proposed    map[kv.ClientID]copies
	appliedTerm raft.Term // of the last applied entry
}

// maxCopies limits the copies of one request that wait in a leader's log. Without a limit, the retries of
// waiting clients can fill the log faster than a correct, but slow Raft replicates it.
const maxCopies = 4

// copies counts the proposals of one request.
type copies struct {
	seq   uint64
	count int
}

type get struct {
	handle raft.Handle
	client kv.ClientID
	seq    uint64
	key    string

	confirmed bool       // the node has provided at
	at        raft.Index // must be applied before the reply
}

// Step handles one event.
func (s *server) Step(ev kv.ServerEvent, out *kv.ServerEffects) {
	switch ev := ev.(type) {
	case *kv.ServerStart:
		*s = server{id: ev.ID, limit: ev.LogLimit, reads: ev.Reads, newest: map[kv.ClientID]uint64{}}
		s.proposed = map[kv.ClientID]copies{}
	case *kv.SetReads:
		s.reads = ev.Reads
	case *kv.ServerDeliver:
		s.handle++
		if ev.Req.Op.Kind == kv.Get && s.reads != kv.ReadsByLog {
			s.asked = append(s.asked, get{handle: s.handle, client: ev.Req.Client, seq: ev.Req.Seq, key: ev.Req.Op.Key})
			out.Reads = append(out.Reads, raft.Read{Handle: s.handle})
			return
		}
		s.propose(&ev.Req.Command, out)
	case *kv.Answered:
		i := slices.IndexFunc(s.asked, func(g get) bool { return g.handle == ev.Answer.Handle })
		switch {
		case i < 0 && ev.Answer.Outcome == raft.Accepted:
		case i < 0:
			clear(s.proposed) // the node does not lead
		case ev.Answer.Outcome == raft.Done:
			s.asked[i].confirmed = true
			s.asked[i].at = ev.Answer.Index
			s.show(out)
		default:
			s.asked = slices.Delete(s.asked, i, i+1)
		}
	case *kv.Applied:
		for i := range ev.Entries {
			s.apply(&ev.Entries[i], out)
		}
		s.show(out)
		if s.limit > 0 && s.bytes >= s.limit {
			s.bytes = 0
			out.Compacts = append(out.Compacts, raft.Compact{Index: s.applied, State: s.state(nil)})
		}
	case *kv.Restored:
		s.restore(ev, out)
	}
}

// propose passes a command to the node, unless enough copies of it are waiting.
func (s *server) propose(c *kv.Command, out *kv.ServerEffects) {
	waiting := s.proposed[c.Client]
	if waiting.seq != c.Seq {
		waiting = copies{seq: c.Seq}
	}
	if waiting.count == maxCopies {
		return
	}
	waiting.count++
	s.proposed[c.Client] = waiting
	out.Proposals = append(out.Proposals, raft.Proposal{Handle: s.handle, Data: c.AppendTo(nil)})
}

// apply applies an entry and replies to its client.
func (s *server) apply(e *raft.Entry, out *kv.ServerEffects) {
	if e.Term != s.appliedTerm { // the copies may be gone, even if a faulty node has not answered Lost
		s.appliedTerm = e.Term
		clear(s.proposed)
	}
	s.applied = e.Index
	s.bytes += e.Size()
	c, err := kv.DecodeCommand(e.Data)
	if e.Kind != raft.EntryCommand || err != nil {
		return
	}
	if s.proposed[c.Client].seq == c.Seq { // the reply may get lost
		delete(s.proposed, c.Client)
	}
	// An older write is a repetition, or its client has given it up.
	again := c.Op.Kind != kv.Get && c.Seq <= s.newest[c.Client]
	s.newest[c.Client] = max(s.newest[c.Client], c.Seq)
	out.Performed = append(out.Performed, kv.Performed{Index: e.Index, Client: c.Client, Seq: c.Seq, Kind: c.Op.Kind, Duplicate: again})
	switch {
	case again:
	case c.Op.Kind == kv.Put:
		s.set(c.Op.Key, []byte(c.Op.Value))
	case c.Op.Kind == kv.Append:
		s.set(c.Op.Key, slices.Concat(s.value(c.Op.Key), []byte(c.Op.Value)))
	}
	r := kv.Reply{Client: c.Client, Seq: c.Seq, Index: e.Index}
	if c.Op.Kind == kv.Get {
		r.Value = s.value(c.Op.Key)
	}
	out.Reply(r)
}

// show replies to the Gets whose index is applied.
func (s *server) show(out *kv.ServerEffects) {
	s.asked = slices.DeleteFunc(s.asked, func(g get) bool {
		if !g.confirmed || g.at > s.applied {
			return false
		}
		out.Reply(kv.Reply{Client: g.client, Seq: g.seq, Value: s.value(g.key), Index: s.applied, By: kv.ReadsByIndex})
		return true
	})
}

func (s *server) find(key string) (int, bool) {
	return slices.BinarySearchFunc(s.keys, key, func(kv kv.KeyValue, key string) int { return strings.Compare(kv.Key, key) })
}

func (s *server) value(key string) []byte {
	if i, ok := s.find(key); ok {
		return s.keys[i].Value
	}
	return nil
}

func (s *server) set(key string, value []byte) {
	i, ok := s.find(key)
	if !ok {
		s.keys = slices.Insert(s.keys, i, kv.KeyValue{Key: key})
	}
	s.keys[i].Value = value
}

// state encodes the state: the number of keys, the keys and values with length prefixes, and each
// client with its newest sequence number.
func (s *server) state(b []byte) []byte {
	b = binary.AppendUvarint(b, uint64(len(s.keys)))
	for _, kv := range s.keys {
		b = append(binary.AppendUvarint(b, uint64(len(kv.Key))), kv.Key...)
		b = append(binary.AppendUvarint(b, uint64(len(kv.Value))), kv.Value...)
	}
	for _, client := range slices.Sorted(maps.Keys(s.newest)) {
		b = binary.BigEndian.AppendUint64(b, uint64(client))
		b = binary.BigEndian.AppendUint64(b, s.newest[client])
	}
	return b
}

// restore decodes the output of state.
func (s *server) restore(ev *kv.Restored, out *kv.ServerEffects) {
	var parts [][]byte
	keys, head := binary.Uvarint(ev.State)
	b := ev.State[max(head, 0):]
	for uint64(len(parts)) < 2*keys {
		n, size := binary.Uvarint(b)
		if size <= 0 || n > uint64(len(b)-size) {
			out.Refused = "the state ends early"
			return
		}
		parts = append(parts, slices.Clip(b[size:size+int(n)]))
		b = b[size+int(n):]
	}
	if head <= 0 || len(b)%16 != 0 {
		out.Refused = "the state ends in the middle of a field"
		return
	}
	s.keys, s.applied, s.bytes = nil, ev.Index, 0
	s.newest = map[kv.ClientID]uint64{}
	clear(s.proposed)
	for i := 0; i < 2*int(keys); i += 2 {
		s.keys = append(s.keys, kv.KeyValue{Key: string(parts[i]), Value: parts[i+1]})
	}
	for ; len(b) > 0; b = b[16:] {
		client := kv.ClientID(binary.BigEndian.Uint64(b))
		s.newest[client] = binary.BigEndian.Uint64(b[8:])
	}
	s.show(out)
}

// Clone returns an independent copy of the server.
func (s *server) Clone() kv.Server {
	c := *s
	c.keys, c.asked, c.newest = slices.Clone(s.keys), slices.Clone(s.asked), maps.Clone(s.newest)
	c.proposed = maps.Clone(s.proposed)
	return &c
}

// AppendState appends all state that can affect later steps.
func (s *server) AppendState(b []byte) []byte {
	b = fmt.Appendf(b, "%d %v ", s.appliedTerm, s.proposed) // fmt sorts the keys of a map
	return s.state(fmt.Appendf(b, "%d %d %d %d %d %v %v|", s.id, s.limit, s.bytes, s.applied, s.handle, s.reads, s.asked))
}

// Inspect reports the state of the server.
func (s *server) Inspect(st *kv.ServerStatus) {
	st.Reset()
	st.Applied, st.LogBytes, st.LogLimit, st.Reads = s.applied, s.bytes, s.limit, s.reads
	st.Keys = append(st.Keys, s.keys...)
}

// Client returns this client implementation to the simulation.
func Client() kv.ClientImplementation {
	return kv.ClientImplementation{Name: "plain", New: func() kv.Client { return new(client) }}
}

type client struct {
	id      kv.ClientID
	servers []raft.ID // never written
	timing  kv.ClientTiming
	busy    bool
	op      kv.Op
	seq     uint64
	try     uint32
}

// Step handles one event.
func (c *client) Step(ev kv.ClientEvent, out *kv.ClientEffects) {
	switch ev := ev.(type) {
	case *kv.ClientStart:
		*c = client{id: ev.ID, servers: slices.Clone(ev.Servers), timing: ev.Timing}
	case *kv.SetServers:
		c.servers = slices.Clone(ev.Servers)
	case *kv.Invoke:
		c.busy, c.op, c.try = true, ev.Op, 0
		c.seq++
		c.shout(out)
	case *kv.ClientTimerFired:
		if c.busy {
			c.shout(out)
		}
	case *kv.ClientDeliver:
		if c.busy && ev.Reply.Seq == c.seq && ev.Reply.Status == kv.OK {
			c.busy = false
			out.Timers = append(out.Timers, kv.ClientTimer{Cancel: true})
			out.Done = append(out.Done, kv.Result{Seq: c.seq, Value: ev.Reply.Value, Index: ev.Reply.Index, Tries: c.try})
		}
	}
}

// shout sends the request to all servers.
func (c *client) shout(out *kv.ClientEffects) {
	c.try++
	for _, id := range c.servers {
		out.Send(id, kv.Request{Command: kv.Command{Client: c.id, Seq: c.seq, Op: c.op}, Try: c.try})
	}
	out.Timers = append(out.Timers, kv.ClientTimer{Min: c.timing.Timeout, Max: c.timing.Timeout * 5 / 4})
}

// Clone returns an independent copy of the client.
func (c *client) Clone() kv.Client {
	d := *c
	return &d
}

// AppendState appends all state that can affect later steps.
func (c *client) AppendState(b []byte) []byte {
	return fmt.Appendf(b, "%d %v %v %v %q %d %d", c.id, c.servers, c.timing, c.busy, c.op, c.seq, c.try)
}

// Inspect reports the state of the client.
func (c *client) Inspect(st *kv.ClientStatus) {
	*st = kv.ClientStatus{ID: c.id, Busy: c.busy, Op: c.op, Seq: c.seq, Try: c.try}
}
