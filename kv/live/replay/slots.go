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

// call begins an operation of a session, and gives up the session's previous one.
func (m *merger) call(owner *session, c *kv.Command) *operation {
	if !owner.ownsSlot() {
		owner.slot = m.freeSlot()
		owner.slot.owner = owner
	}
	client := owner.slot
	m.giveUp(client)

	client.seq++
	op := &operation{Command: kv.Command{Client: client.id, Seq: client.seq, Op: c.Op, Session: c.Session}, session: owner}
	client.open = op

	if c.Op.Kind != kv.Register {
		m.Operations++
		m.judge.Invoked(client.id, c.Op)
		m.judge.Requested(client.id, raft.None, &kv.Request{Command: op.Command})
	}
	m.emit(nil, tape.Event{Kind: tape.Call, Op: onTape(&op.Command, 0)})
	return op
}

// freeSlot returns a slot without an owner. It may take that of a refused Get, or add a new one.
func (m *merger) freeSlot() *slot {
	crowded := len(m.slots) >= script.MaxClients/4
	for _, s := range m.slots {
		awaitsRetry := s.owner != nil && s.owner.expires > 0
		if awaitsRetry && (crowded || s.owner.expires < m.Length) {
			m.release(s.owner)
		}
		if s.owner == nil {
			return s
		}
	}

	switch len(m.slots) {
	case script.MaxClients:
		m.endTape(fmt.Sprintf("the visualizer shows at most %d clients", script.MaxClients))
	case maxSlots:
		m.gap("the checkers reach their limit of %d clients", maxSlots)
	}
	m.slots = append(m.slots, &slot{id: kv.ClientID(len(m.slots) + 1)})
	return m.slots[len(m.slots)-1]
}

// giveUp ends the open operation of a slot without a result.
func (m *merger) giveUp(at *slot) {
	if op := at.open; op != nil {
		m.judge.Abandoned(at.id, op.Seq)
		m.emit(nil, tape.Event{Kind: tape.Return, Op: &tape.Operation{Client: int(at.id) - 1, Seq: int(op.Seq), Status: tape.Maybe}})
		at.open = nil
	}
}

// release frees the slot of a session, if it has one. s may be nil.
func (m *merger) release(s *session) {
	if s != nil && s.ownsSlot() {
		m.giveUp(s.slot)
		s.slot.owner = nil
	}
}

// endTry handles the end of a try of a singleTry or a namedGet. It frees the slot, unless another try may follow.
func (m *merger) endTry(op *operation) {
	if op.session.kind == namedGet && op.isOpen() {
		op.session.expires = m.Length + retryTime
	} else {
		m.release(op.session)
	}
}
