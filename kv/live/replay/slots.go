package replay

import (
	"fmt"
	"time"

	"raftarium/kv"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// The real service has a new ClientID for each session and each Get, but the judge and the visualizer
// expect a few lasting clients. So a session or a Get occupies a slot, and its commands get the ID and
// the sequence numbers of that slot. For example:
//
//	session 40 registers      takes slot 1         C1 #1
//	a Get arrives             takes slot 2         C2 #1
//	session 40 sends its #1   still has slot 1     C1 #2
//	the Get is answered       frees slot 2
//	another Get arrives       takes slot 2 again   C2 #2

// maxSlots is the number of clients that the judge accepts.
const maxSlots = 4096

// retryTime is the time for which a refused Get keeps its slot, because its client may try again.
const retryTime = time.Second

// slot is a client of the judge and the visualizer. It has one operation at a time.
type slot struct {
	id    kv.ClientID
	seq   uint64     // of its newest operation
	owner *session   // nil if the slot is free; otherwise owner.slot is this slot
	open  *operation // the owner's operation without a result yet, or nil
}

// sessionKind decides how long a session keeps its slot.
type sessionKind uint8

const (
	lasting   sessionKind = iota // until the service ends it; only this kind has log entries
	singleTry                    // until any reply
	namedGet                     // until its result, or for retryTime after a refusal
)

// session is the occupant of a slot: a registered session, or a single operation.
type session struct {
	kind sessionKind
	slot *slot // its last one, which may have another owner by now; nil before its first operation

	// Only for the kind lasting:
	seq        uint64 // the highest in its real requests
	disordered bool   // some of its writes came late, and got other slots

	// expires is the time of the run from which a refused namedGet may lose its slot. Otherwise it is 0.
	expires time.Duration
}

func (s *session) ownsSlot() bool { return s.slot != nil && s.slot.owner == s }

// operation is one call of a client, with all its tries.
type operation struct {
	kv.Command // with the ID and the sequence number of its slot
	session    *session
	tries      int
	logged     bool // some server has an entry for it
	executed   bool // some server has executed it, and not as a duplicate
}

// isOpen reports whether the operation has no result yet, and is not given up.
func (op *operation) isOpen() bool { return op.session.slot.open == op }

// slots assigns the slots, and tells the judge and the tape when an operation begins or ends.
type slots struct {
	out  *report
	list []*slot // by ID-1
}

// call begins an operation of a session, and gives up the session's previous one.
func (p *slots) call(owner *session, c *kv.Command) *operation {
	if !owner.ownsSlot() {
		owner.slot = p.freeSlot()
		owner.slot.owner = owner
	}
	client := owner.slot
	p.giveUp(client)

	client.seq++
	op := &operation{Command: kv.Command{Client: client.id, Seq: client.seq, Op: c.Op, Session: c.Session}, session: owner}
	client.open = op

	if c.Op.Kind != kv.Register {
		p.out.run.Operations++
		p.out.judge.Invoked(client.id, c.Op)
		p.out.judge.Requested(client.id, raft.None, &kv.Request{Command: op.Command})
	}
	p.out.tape.emit(raft.None, tape.Event{Kind: tape.Call, Op: onTape(&op.Command, 0)})
	return op
}

// freeSlot returns a slot without an owner. It may take that of a refused Get, or add a new one.
func (p *slots) freeSlot() *slot {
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

// giveUp ends the open operation of a slot without a result.
func (p *slots) giveUp(at *slot) {
	if op := at.open; op != nil {
		p.out.judge.Abandoned(at.id, op.Seq)
		p.out.tape.emit(raft.None, tape.Event{Kind: tape.Return, Op: &tape.Operation{Client: int(at.id) - 1, Seq: int(op.Seq), Status: tape.Maybe}})
		at.open = nil
	}
}

// release frees the slot of a session, if it has one.
func (p *slots) release(s *session) {
	if s.ownsSlot() {
		p.giveUp(s.slot)
		s.slot.owner = nil
	}
}

// endTry handles the end of a try of a singleTry or a namedGet. It frees the slot, unless another try may follow.
func (p *slots) endTry(op *operation) {
	if op.session.kind == namedGet && op.isOpen() {
		op.session.expires = p.out.run.Length + retryTime
	} else {
		p.release(op.session)
	}
}

// finish ends an open operation with the reply OK. result is that reply on the tape.
func (p *slots) finish(op *operation, r *kv.Reply, result *tape.Operation) {
	op.session.slot.open = nil
	if op.Op.Kind != kv.Register { // the judge was not told of its call
		p.out.judge.Returned(op.Client, &kv.Result{Seq: op.Seq, Value: r.Value, Index: r.Index, Swapped: r.Swapped})
	}
	p.out.tape.emit(raft.None, tape.Event{Kind: tape.Return, Op: result})
}

// afterReply frees the slot of an answered operation, or gives the operation up, if no retry can follow.
func (p *slots) afterReply(op *operation, status kv.Status) {
	switch registers := op.Op.Kind == kv.Register; {
	case op.session.kind != lasting:
		p.endTry(op)
	case status == kv.Expired, registers && !op.logged: // the session does not exist
		p.release(op.session)
	case registers && op.isOpen(): // its entry may still commit, but a retry is a new operation
		p.giveUp(op.session.slot)
	}
}

// afterDisconnect handles a try whose server has ended. A write in a session stays open, because it can be tried again.
func (p *slots) afterDisconnect(op *operation) {
	if op.session.kind != lasting {
		p.endTry(op)
	} else if op.Op.Kind == kv.Register {
		p.giveUp(op.session.slot)
	}
}
