package replay

import (
	"raftarium/kv"
	"raftarium/raft"
)

// An operation has two names. The records use its real name, such as "#5 of session 40". The checkers and the tape use
// its slot name, such as "C1 #6", which is stored in operation.Command.

// operations looks up operations by their real names, so its methods take untranslated commands. Its maps only grow.
type operations struct {
	slots    slots
	sessions map[raft.Index]*session // keyed by the registration's log index
	byID     map[realID]*operation   // writes and registrations
	gets     map[string]*operation   // keyed by name; see forGet
}

// realID identifies a write or registration as it appears in the records.
type realID struct {
	session raft.Index // the registration's log index
	seq     uint64     // writes only
	term    raft.Term  // registrations only: the entry's term
}

func newOperations(out *report) *operations {
	return &operations{
		slots: slots{out: out}, sessions: map[raft.Index]*session{}, byID: map[realID]*operation{}, gets: map[string]*operation{},
	}
}

// lastSlot returns a registered session's current or most recent slot, or nil.
func (o *operations) lastSlot(session raft.Index) *slot {
	if s := o.sessions[session]; s != nil {
		return s.slot
	}
	return nil
}

// forEntry returns the operation that produced entry e, whose command is c, or nil.
func (o *operations) forEntry(e *raft.Entry, c *kv.Command) *operation {
	id := realID{session: c.Session, seq: c.Seq}
	if c.Op.Kind == kv.Register {
		id = realID{session: e.Index, term: e.Term}
	}
	if op := o.byID[id]; op != nil && op.Op == c.Op {
		return op
	}
	return nil
}

// forRegistration starts an operation for a Register that a leader received in the given term.
func (o *operations) forRegistration(c *kv.Command, term raft.Term) *operation {
	id := realID{session: raft.Index(c.Client), term: term} // the driver uses the entry's index as the ClientID
	o.byID[id] = o.slots.call(&session{kind: longLived}, c)
	return o.byID[id]
}

// forGet finds or starts the operation for a Get. c.Op.Value, if set, is a name shared by all its attempts.
func (o *operations) forGet(c kv.Command) *operation {
	name := c.Op.Value
	c.Op.Value = ""
	if name == "" {
		return o.slots.call(&session{kind: singleAttempt}, &c)
	}

	if op := o.gets[name]; op != nil {
		if op.isOpen() && op.Op == c.Op {
			op.session.expires = 0
			return op
		}
		o.slots.out.run.Operations-- // a late retry needs a new operation, but shouldn't be counted twice
	}
	o.gets[name] = o.slots.call(&session{kind: namedGet}, &c)
	return o.gets[name]
}

// forWrite finds or starts the operation for a write.
func (o *operations) forWrite(c *kv.Command, receiver raft.Role) *operation {
	if o.sessions[c.Session] == nil {
		o.sessions[c.Session] = &session{kind: longLived}
	}

	// A known sequence number means a retry, unless the client reused it for another write after a refusal.
	id := realID{session: c.Session, seq: c.Seq}
	if op := o.byID[id]; op != nil && (op.Op == c.Op || op.logged) {
		return op
	}

	op := o.slots.call(o.sessions[c.Session].admitWrite(c.Seq, receiver), c)
	if op.session.kind == longLived { // so that retries and log entries can find it
		o.byID[id] = op
	}
	return op
}

// admitWrite records a new write by s, and returns the session whose slot it should run in. Requests carry no
// timestamp, so requests to different servers can appear out of order. If s's last write was #5 and has completed:
//
//	#6 anywhere, or #7 at a leader   runs in s
//	#4 or #7 at a follower           won't be logged, so it borrows a slot until the reply
//	#4 at a leader                   may be logged, so it keeps its own slot
func (s *session) admitWrite(realSeq uint64, receiver raft.Role) (owner *session) {
	busy := s.ownsSlot() && s.slot.open != nil
	inOrder := !busy && realSeq == s.seq+1
	switch {
	case !inOrder && receiver != raft.Leader:
		return &session{kind: singleAttempt}
	case realSeq < s.seq:
		s.outOfOrder = true
		return &session{kind: longLived}
	}
	s.seq = realSeq
	return s
}

// noteExecution records that a service applied op's entry. It reports whether op was skipped in a session whose writes
// arrived out of order, meaning that a later write overtook it. Executing a registration for the first time opens its
// session.
func (o *operations) noteExecution(op *operation, session raft.Index, p kv.Performed) (overtaken bool) {
	sender := o.sessions[session]
	if op.Op.Kind == kv.Register && o.sessions[p.Index] == nil {
		o.sessions[p.Index] = op.session
	}
	op.executed = op.executed || !p.Duplicate
	return !op.executed && sender != nil && sender.outOfOrder
}
