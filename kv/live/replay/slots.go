package replay

import (
	"fmt"
	"time"

	"raftarium/kv"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// The real service assigns a ClientID to each session and each Get, but the checkers and the visualizer expect a few
// long-lived clients. Each session or Get therefore occupies a slot, and its commands take the slot's ID and sequence
// numbers. For example:
//
//	session 40 registers      takes slot 1         C1 #1
//	a Get arrives             takes slot 2         C2 #1
//	session 40 sends its #1   keeps slot 1         C1 #2
//	the Get completes         frees slot 2
//	another Get arrives       reuses slot 2        C2 #2

// maxSlots is the most clients that the checkers support.
const maxSlots = 4096

// retryGrace is how long a refused Get keeps its slot in case the client retries.
const retryGrace = time.Second

// slot is a client as the checkers and the visualizer see it. It runs one operation at a time.
type slot struct {
	id    kv.ClientID
	seq   uint64     // last sequence number used
	owner *session   // nil if the slot is free; otherwise owner.slot is this slot
	open  *operation // the owner's outstanding operation, or nil
}

// sessionKind decides how long a session keeps its slot.
type sessionKind uint8

const (
	longLived     sessionKind = iota // until the service ends it; only this kind has log entries
	singleAttempt                    // until any reply
	namedGet                         // until it succeeds, or for retryGrace after a refusal
)

// session is the occupant of a slot: a registered session, or a single operation.
type session struct {
	kind sessionKind
	slot *slot // most recent slot, possibly reassigned since; nil before the first operation

	// Only longLived sessions use these.
	seq        uint64 // highest real sequence number seen
	outOfOrder bool   // some writes arrived late and were given other slots

	// expires is when a refused namedGet may lose its slot, measured from the run's start. Otherwise it is 0.
	expires time.Duration
}

func (s *session) ownsSlot() bool { return s.slot != nil && s.slot.owner == s }

// operation is one client call, including all its attempts.
type operation struct {
	kv.Command // uses the slot's ID and sequence number
	session    *session
	attempts   int
	logged     bool // some server has an entry for it
	executed   bool // some server executed it, other than as a duplicate
}

// isOpen reports whether the operation has neither completed nor been abandoned.
func (op *operation) isOpen() bool { return op.session.slot.open == op }

// slots allocates slots, and tells the checkers and the tape when operations start and end.
type slots struct {
	out  *report
	list []*slot // indexed by ID-1
}

// call starts an operation in owner's slot, abandoning any that is still open there.
func (p *slots) call(owner *session, c *kv.Command) *operation {
	if !owner.ownsSlot() {
		owner.slot = p.findFree()
		owner.slot.owner = owner
	}
	client := owner.slot
	p.abandon(client)

	client.seq++
	op := &operation{Command: kv.Command{Client: client.id, Seq: client.seq, Op: c.Op, Session: c.Session}, session: owner}
	client.open = op

	if c.Op.Kind != kv.Register {
		p.out.run.Operations++
		p.out.judge.Invoked(client.id, c.Op)
		p.out.judge.Requested(client.id, raft.None, &kv.Request{Command: op.Command})
	}
	p.out.tape.emit(raft.None, tape.Event{Kind: tape.Call, Op: commandOnTape(&op.Command, 0)})
	return op
}

// findFree returns an unowned slot, reclaiming a refused Get's slot or adding a new one if necessary.
func (p *slots) findFree() *slot {
	crowded := len(p.list) >= script.MaxClients/4
	for _, s := range p.list {
		awaitsRetry := s.owner != nil && s.owner.expires > 0
		if awaitsRetry && (crowded || s.owner.expires < p.out.run.Length) {
			p.release(s.owner)
		}
		if s.owner == nil {
			return s
		}
	}

	switch len(p.list) {
	case script.MaxClients:
		p.out.tape.end(fmt.Sprintf("the visualizer shows at most %d clients", script.MaxClients))
	case maxSlots:
		p.out.gap("the checkers reach their limit of %d clients", maxSlots)
	}
	p.list = append(p.list, &slot{id: kv.ClientID(len(p.list) + 1)})
	return p.list[len(p.list)-1]
}

// abandon ends the slot's open operation, if any, without a result.
func (p *slots) abandon(client *slot) {
	if op := client.open; op != nil {
		p.out.judge.Abandoned(client.id, op.Seq)
		p.out.tape.emit(raft.None, tape.Event{Kind: tape.Return, Op: &tape.Operation{Client: int(client.id) - 1, Seq: int(op.Seq), Status: tape.Maybe}})
		client.open = nil
	}
}

// release frees the session's slot, if it owns one.
func (p *slots) release(s *session) {
	if s.ownsSlot() {
		p.abandon(s.slot)
		s.slot.owner = nil
	}
}

// endAttempt frees the slot of a singleAttempt or namedGet session, unless a retry may follow.
func (p *slots) endAttempt(op *operation) {
	if op.session.kind == namedGet && op.isOpen() {
		op.session.expires = p.out.run.Length + retryGrace
	} else {
		p.release(op.session)
	}
}

// finish completes an open operation with the OK reply r. result is r in the tape's format.
func (p *slots) finish(op *operation, r *kv.Reply, result *tape.Operation) {
	op.session.slot.open = nil
	if op.Op.Kind != kv.Register { // the checkers aren't told about registrations
		p.out.judge.Returned(op.Client, &kv.Result{Seq: op.Seq, Value: r.Value, Index: r.Index, Swapped: r.Swapped})
	}
	p.out.tape.emit(raft.None, tape.Event{Kind: tape.Return, Op: result})
}

// afterReply frees op's slot or abandons op, if no retry can follow the reply.
func (p *slots) afterReply(op *operation, status kv.Status) {
	switch registers := op.Op.Kind == kv.Register; {
	case op.session.kind != longLived:
		p.endAttempt(op)
	case status == kv.Expired, registers && !op.logged: // the session does not exist
		p.release(op.session)
	case registers && op.isOpen(): // its entry may still commit, but a retry is a new operation
		p.abandon(op.session.slot)
	}
}

// afterDisconnect handles an attempt whose server process has ended. A write in a session stays open, because it can be
// retried.
func (p *slots) afterDisconnect(op *operation) {
	if op.session.kind != longLived {
		p.endAttempt(op)
	} else if op.Op.Kind == kv.Register {
		p.abandon(op.session.slot)
	}
}
