package replay

import (
	"fmt"
	"maps"
	"slices"

	"raftarium/kv"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/raft"
)

// Clients have no records, so this file infers their operations from the requests and replies of servers.
// Each operation runs in a slot, which is a client of the judge (slots.go). A retried write becomes:
//
//	follower S1 gets #5 of session 40   Call, then Request and RequestArrives of try 1
//	S1 replies NotLeader                Reply, ReplyArrives
//	leader S2 gets #5 of session 40     Request and RequestArrives of try 2
//	S2 replies OK                       Reply, ReplyArrives, Return

// clients shows the requests and replies of operations.
type clients struct {
	out *report
	ops *operations // finds the operation of a request, and decides how long it keeps its slot

	// The steps of one input collect their effects on clients here. settle then empties both lists.
	replied []try
	ended   []*session
}

// try is one request for an operation.
type try struct {
	op      *operation
	number  int    // among the tries of the operation, from 1
	realSeq uint64 // in the records; op.Seq is that of the slot
	server  raft.ID
	reply   *kv.Reply // nil while the try is in server.waiting
}

// request adds the arrival of a recorded command as the next try of its operation.
func (c *clients) request(s *server, recorded *kv.Command) {
	var op *operation
	text := "session: none"
	switch recorded.Op.Kind {
	case kv.Get:
		op = c.ops.ofGet(*recorded)
	case kv.Register:
		op = c.ops.ofRegistration(recorded, s.status.Term)
	case kv.Put, kv.Append, kv.CompareAndSwap:
		op = c.ops.ofWrite(recorded, s.status.Role)
		text = fmt.Sprintf("session: %d, sent as: #%d", recorded.Session, recorded.Seq)
	default:
		return
	}

	// An earlier try of this client will get no reply any more. If it has only borrowed a slot, that is free again.
	if old, ok := s.waiting[recorded.Client]; ok && old.op.session.kind != lasting {
		c.ops.slots.release(old.op.session)
	}
	op.tries++
	s.waiting[recorded.Client] = try{op: op, number: op.tries, realSeq: recorded.Seq, server: s.id}

	o := &tape.Operation{Client: int(op.Client) - 1, Seq: int(op.Seq), Try: op.tries}
	c.out.tape.emit(s.id, tape.Event{Kind: tape.Request, Op: o, Text: text})
	c.out.tape.emit(s.id, tape.Event{Kind: tape.RequestArrives, Op: o})
}

// reply adds a reply of a service, if a try waits for it. It arrives in settle.
func (c *clients) reply(s *server, r *kv.Reply) {
	if t, ok := s.waiting[r.Client]; ok && t.realSeq == r.Seq {
		delete(s.waiting, r.Client)
		t.reply = r
		c.replied = append(c.replied, t)
		c.out.tape.emit(s.id, tape.Event{Kind: tape.Reply, Op: t.result()})
	}
}

// endSession lets settle free the slot of a session, if it is known. Its last replies arrive before that.
func (c *clients) endSession(id raft.Index) {
	if s := c.ops.sessions[id]; s != nil {
		c.ended = append(c.ended, s)
	}
}

// settle passes the replies of an input to their clients. An operation thus lasts from its first
// arrival to its first OK. Its client saw a longer interval, so this is the stricter check.
func (c *clients) settle() {
	for _, t := range c.replied {
		result := t.result()
		c.out.tape.emit(t.server, tape.Event{Kind: tape.ReplyArrives, Op: result})
		if t.op.isOpen() && t.reply.Status == kv.OK {
			c.ops.slots.finish(t.op, t.reply, result)
		}
		c.ops.slots.afterReply(t.op, t.reply.Status)
	}
	for _, s := range c.ended {
		c.ops.slots.release(s)
	}
	c.replied = c.replied[:0]
	c.ended = c.ended[:0]
}

// disconnect ends the tries that have waited at a process until its end.
func (c *clients) disconnect(waiting map[kv.ClientID]try) {
	for _, client := range slices.Sorted(maps.Keys(waiting)) {
		c.ops.slots.afterDisconnect(waiting[client].op)
	}
}

var (
	methods = map[kv.Kind]tape.Method{
		kv.Get: tape.Get, kv.Put: tape.Put, kv.Append: tape.Append, kv.CompareAndSwap: tape.CompareAndSwap, kv.Register: tape.Register, kv.Expire: tape.Expire,
	}
	statuses = map[kv.Status]tape.Status{kv.OK: tape.OK, kv.NotLeader: tape.NotLeader, kv.Lost: tape.Maybe, kv.Expired: tape.Expired, kv.Busy: tape.Busy}
)

// onTape converts a command with the name of a slot. The tape counts clients from 0.
func onTape(c *kv.Command, try int) *tape.Operation {
	return &tape.Operation{
		Client: int(c.Client) - 1, Seq: int(c.Seq), Try: try, Session: int(c.Session),
		Method: methods[c.Op.Kind], Key: c.Op.Key, Old: c.Op.Old, Value: c.Op.Value,
	}
}

// result returns the reply of a try, in the form of the tape.
func (t try) result() *tape.Operation {
	o, r := onTape(&t.op.Command, t.number), t.reply
	o.Status = statuses[r.Status]
	o.Value = string(r.Value)
	o.Index = int(r.Index)
	o.Leader = int(r.Leader)
	o.Duplicate = r.Duplicate
	o.ReadIndex = r.By == kv.ReadsByIndex
	o.Old = ""
	comparisonFailed := r.Status == kv.OK && t.op.Op.Kind == kv.CompareAndSwap && !r.Swapped
	if comparisonFailed {
		o.Status = tape.Mismatch
	}
	return o
}
