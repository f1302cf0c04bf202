package replay

import (
	"raftarium/kv"
	"raftarium/raft"
)

// An operation has two names. Its real name, such as "#5 of session 40", is in the records. Its slot's name, such as
// "C1 #6", is in operation.Command, and identifies it to the judge and on the tape.

// operations finds an operation by its real name. All commands that its methods take are real. Its maps only grow.
type operations struct {
	slots    slots
	sessions map[raft.Index]*session // by the index of the registration
	byID     map[realID]*operation   // writes and registrations
	gets     map[string]*operation   // by name
}

// realID identifies a write or a registration by its real numbers.
type realID struct {
	session raft.Index // the index of the registration's entry
	seq     uint64     // only for a write
	term    raft.Term  // only for a registration: the term of its entry
}

func newOperations(out *report) *operations {
	return &operations{
		slots: slots{out: out}, sessions: map[raft.Index]*session{}, byID: map[realID]*operation{}, gets: map[string]*operation{},
	}
}

// lastSlot returns the slot that a registered session has or last had, or nil.
func (o *operations) lastSlot(session raft.Index) *slot {
	if s := o.sessions[session]; s != nil {
		return s.slot
	}
	return nil
}

// ofEntry returns the operation whose request has caused an entry with the command c, or nil.
func (o *operations) ofEntry(e *raft.Entry, c *kv.Command) *operation {
	id := realID{session: c.Session, seq: c.Seq}
	if c.Op.Kind == kv.Register {
		id = realID{session: e.Index, term: e.Term}
	}
	if op := o.byID[id]; op != nil && op.Op == c.Op {
		return op
	}
	return nil
}

// ofRegistration begins the operation of a Register that a leader gets in a term.
func (o *operations) ofRegistration(c *kv.Command, term raft.Term) *operation {
	id := realID{session: raft.Index(c.Client), term: term} // the driver uses the index of its entry as its ClientID
	o.byID[id] = o.slots.call(&session{kind: lasting}, c)
	return o.byID[id]
}

// ofGet finds or begins the operation of a Get. Its Value is the name that its tries share, or empty.
func (o *operations) ofGet(c kv.Command) *operation {
	name := c.Op.Value
	c.Op.Value = ""
	if name == "" {
		return o.slots.call(&session{kind: singleTry}, &c)
	}

	if op := o.gets[name]; op != nil {
		if op.isOpen() && op.Op == c.Op {
			op.session.expires = 0
			return op
		}
		o.slots.out.run.Operations-- // a try after its end needs a new operation, but must not count as a new Get
	}
	o.gets[name] = o.slots.call(&session{kind: namedGet}, &c)
	return o.gets[name]
}

// ofWrite finds or begins the operation of a real write.
func (o *operations) ofWrite(c *kv.Command, receiver raft.Role) *operation {
	if o.sessions[c.Session] == nil {
		o.sessions[c.Session] = &session{kind: lasting}
	}

	// A known number means a retry, unless the client reuses it for another write after a refusal.
	id := realID{session: c.Session, seq: c.Seq}
	if op := o.byID[id]; op != nil && (op.Op == c.Op || op.logged) {
		return op
	}

	op := o.slots.call(o.sessions[c.Session].admitWrite(c.Seq, receiver), c)
	if op.session.kind == lasting { // retries and log entries must find it
		o.byID[id] = op
	}
	return op
}

// admitWrite notes a new write of s, and returns the session in whose slot it runs. Requests carry no clock, so
// those at different servers can appear out of order. If the last write of s was #5, and has its result:
//
//	#6 anywhere, or #7 at a leader   runs in s
//	#4 or #7 at a follower           gets no entry, so it borrows a slot until the reply
//	#4 at a leader                   may get an entry, so it keeps a slot of its own
func (s *session) admitWrite(realSeq uint64, receiver raft.Role) (owner *session) {
	busy := s.ownsSlot() && s.slot.open != nil
	inOrder := !busy && realSeq == s.seq+1
	switch {
	case !inOrder && receiver != raft.Leader:
		return &session{kind: singleTry}
	case realSeq < s.seq:
		s.disordered = true
		return &session{kind: lasting}
	}
	s.seq = realSeq
	return s
}

// noteExecution records that a service has applied the entry of op. It reports whether the service has skipped op
// because a later write of its session came first. The first execution of a registration opens its session.
func (o *operations) noteExecution(op *operation, session raft.Index, p kv.Performed) (overtaken bool) {
	sender := o.sessions[session]
	if op.Op.Kind == kv.Register && o.sessions[p.Index] == nil {
		o.sessions[p.Index] = op.session
	}
	op.executed = op.executed || !p.Duplicate
	return !op.executed && sender != nil && sender.disordered
}
