package replay

import (
	"fmt"
	"maps"
	"slices"

	"raftarium/kv"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/raft"
)

// Clients aren't recorded, so this file infers their operations from the requests and replies that the servers saw.
// Each operation runs in a slot (see slots.go). A retried write produces these tape events:
//
//	follower S1 gets #5 of session 40   Call, then Request and RequestArrives for attempt 1
//	S1 replies NotLeader                Reply, ReplyArrives
//	leader S2 gets #5 of session 40     Request and RequestArrives for attempt 2
//	S2 replies OK                       Reply, ReplyArrives, Return

// clients reconstructs the client side of each request and reply.
type clients struct {
	out *report
	ops *operations

	// The replies sent and sessions ended during the current input, buffered until flush.
	replied []attempt
	ended   []*session
}

// attempt is a single request for an operation.
type attempt struct {
	op      *operation
	number  int    // 1 for the operation's first attempt
	realSeq uint64 // as recorded; op.Seq is the slot's sequence number
	server  raft.ID
	reply   *kv.Reply // nil while the attempt is in server.waiting
}

// request treats a recorded command's arrival at s as its operation's next attempt.
func (c *clients) request(s *server, recorded *kv.Command) {
	var op *operation
	text := "session: none"
	switch recorded.Op.Kind {
	case kv.Get:
		op = c.ops.forGet(*recorded)
	case kv.Register:
		op = c.ops.forRegistration(recorded, s.status.Term)
	case kv.Put, kv.Append, kv.CompareAndSwap:
		op = c.ops.forWrite(recorded, s.status.Role)
		text = fmt.Sprintf("session: %d, sent as: #%d", recorded.Session, recorded.Seq)
	default:
		return
	}

	// This client's previous attempt will never get a reply now, so free its slot if that was only borrowed.
	if old, ok := s.waiting[recorded.Client]; ok && old.op.session.kind != longLived {
		c.ops.slots.release(old.op.session)
	}
	op.attempts++
	s.waiting[recorded.Client] = attempt{op: op, number: op.attempts, realSeq: recorded.Seq, server: s.id}

	o := &tape.Operation{Client: int(op.Client) - 1, Seq: int(op.Seq), Attempt: op.attempts}
	c.out.tape.emit(s.id, tape.Event{Kind: tape.Request, Op: o, Text: text})
	c.out.tape.emit(s.id, tape.Event{Kind: tape.RequestArrives, Op: o})
}

// reply emits a service's reply if an attempt is waiting for it. flush delivers it.
func (c *clients) reply(s *server, r *kv.Reply) {
	if a, ok := s.waiting[r.Client]; ok && a.realSeq == r.Seq {
		delete(s.waiting, r.Client)
		a.reply = r
		c.replied = append(c.replied, a)
		c.out.tape.emit(s.id, tape.Event{Kind: tape.Reply, Op: a.result()})
	}
}

// endSession makes flush free the session's slot after delivering its last replies. It ignores unknown sessions.
func (c *clients) endSession(id raft.Index) {
	if s := c.ops.sessions[id]; s != nil {
		c.ended = append(c.ended, s)
	}
}

// flush delivers the current input's replies and frees the slots of ended sessions. An operation therefore lasts from
// its first request's arrival to its first OK. The real client saw a longer interval, so this makes the check stricter.
func (c *clients) flush() {
	for _, a := range c.replied {
		result := a.result()
		c.out.tape.emit(a.server, tape.Event{Kind: tape.ReplyArrives, Op: result})
		if a.op.isOpen() && a.reply.Status == kv.OK {
			c.ops.slots.finish(a.op, a.reply, result)
		}
		c.ops.slots.afterReply(a.op, a.reply.Status)
	}
	for _, s := range c.ended {
		c.ops.slots.release(s)
	}
	c.replied = c.replied[:0]
	c.ended = c.ended[:0]
}

// disconnect ends the attempts that were still pending when a process ended.
func (c *clients) disconnect(waiting map[kv.ClientID]attempt) {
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

// commandOnTape converts a command that has been renumbered for its slot. The tape numbers clients from 0.
func commandOnTape(c *kv.Command, attemptNumber int) *tape.Operation {
	return &tape.Operation{
		Client: int(c.Client) - 1, Seq: int(c.Seq), Attempt: attemptNumber, Session: int(c.Session),
		Method: methods[c.Op.Kind], Key: c.Op.Key, Old: c.Op.Old, Value: c.Op.Value,
	}
}

// result converts the attempt's reply to the tape's format.
func (a attempt) result() *tape.Operation {
	o, r := commandOnTape(&a.op.Command, a.number), a.reply
	o.Status = statuses[r.Status]
	o.Value = string(r.Value)
	o.Index = int(r.Index)
	o.Leader = int(r.Leader)
	o.Duplicate = r.Duplicate
	o.ReadIndex = r.By == kv.ReadsByIndex
	o.Old = ""
	comparisonFailed := r.Status == kv.OK && a.op.Op.Kind == kv.CompareAndSwap && !r.Swapped
	if comparisonFailed {
		o.Status = tape.Mismatch
	}
	return o
}
