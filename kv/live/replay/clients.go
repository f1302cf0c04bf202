package replay

import (
	"fmt"
	"maps"
	"slices"

	"raftarium/kv"
	"raftarium/kv/live/internal/record"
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
//
// So an operation has two names. Its real name, "#5 of session 40", is in the records, and serves to find it.
// Its slot's name, such as "C1 #6", is in operation.Command, and identifies it to the judge and on the tape.

// realID identifies a write or a registration by its real numbers.
type realID struct {
	session raft.Index // the index of the registration's entry
	seq     uint64     // only for a write
	term    raft.Term  // only for a registration: the term of its entry
}

// try is one request for an operation.
type try struct {
	*operation
	number  int    // among the tries of the operation, from 1
	realSeq uint64 // operation.Seq is that of the slot
	server  *server
	reply   *kv.Reply // nil while the try is in server.waiting
}

// clients is the merger's state of the clients. Its maps only grow.
type clients struct {
	slots      []*slot                 // by ID-1
	sessions   map[raft.Index]*session // by the index of the registration
	operations map[realID]*operation   // writes and registrations
	gets       map[string]*operation   // by name
	entries    map[entryID]entry       // the translations so far

	// The steps of one input collect their effects on clients here. settle then empties both lists.
	replied []try
	ended   []*session // may contain nil
}

// lastSlot returns the slot that a registered session has or last had, or nil.
func (c *clients) lastSlot(session raft.Index) *slot {
	if s := c.sessions[session]; s != nil {
		return s.slot
	}
	return nil
}

func newClients() clients {
	return clients{
		sessions: map[raft.Index]*session{}, operations: map[realID]*operation{}, entries: map[entryID]entry{}, gets: map[string]*operation{},
	}
}

var (
	methods = map[kv.Kind]tape.Method{
		kv.Get: tape.Get, kv.Put: tape.Put, kv.Append: tape.Append, kv.CompareAndSwap: tape.CompareAndSwap, kv.Register: tape.Register, kv.Expire: tape.Expire,
	}
	statuses = map[kv.Status]tape.Status{kv.OK: tape.OK, kv.NotLeader: tape.NotLeader, kv.Lost: tape.Maybe, kv.Expired: tape.Expired, kv.Busy: tape.Busy}
)

func onTape(c *kv.Command, try int) *tape.Operation {
	return &tape.Operation{
		Client: int(c.Client) - 1, Seq: int(c.Seq), Try: try, Session: int(c.Session),
		Method: methods[c.Op.Kind], Key: c.Op.Key, Old: c.Op.Old, Value: c.Op.Value,
	}
}

// stepService shows a step of a server's service to the judge and the tape.
func (m *merger) stepService(s *server, step *record.Step) {
	switch ev := step.ServerEvent.(type) {
	case *kv.ServerDeliver:
		m.request(s, &ev.Req.Command)
	case *kv.Applied:
		m.judge.Applied(s.id, m.translate(ev.Entries))
		for _, p := range step.ServerEffects.Performed {
			m.performed(s, &ev.Entries[p.Index-ev.Entries[0].Index], p)
		}
		m.emit(s, tape.Event{Kind: tape.Apply, N: int(ev.Entries[len(ev.Entries)-1].Index)})
	case *kv.Restored:
		m.restored(s, ev)
	}

	for _, r := range step.ServerEffects.Replies {
		if t, ok := s.waiting[r.Client]; ok && t.realSeq == r.Seq {
			delete(s.waiting, r.Client)
			t.reply = r
			m.replied = append(m.replied, t)
			m.emit(s, tape.Event{Kind: tape.Reply, Op: t.result()})
		}
	}
}

// result returns the reply of a try, in the form of the tape.
func (t try) result() *tape.Operation {
	o, r := onTape(&t.Command, t.number), t.reply
	o.Status = statuses[r.Status]
	o.Value = string(r.Value)
	o.Index = int(r.Index)
	o.Leader = int(r.Leader)
	o.Duplicate = r.Duplicate
	o.ReadIndex = r.By == kv.ReadsByIndex
	o.Old = ""
	comparisonFailed := r.Status == kv.OK && t.Op.Kind == kv.CompareAndSwap && !r.Swapped
	if comparisonFailed {
		o.Status = tape.Mismatch
	}
	return o
}

// request adds the arrival of a real command as the next try of its operation.
func (m *merger) request(s *server, c *kv.Command) {
	var op *operation
	text := "session: none"
	switch c.Op.Kind {
	case kv.Get:
		op = m.operationOfGet(*c)
	case kv.Register: // its ClientID is the index of its entry
		op = m.call(&session{kind: lasting}, c)
		m.operations[realID{session: raft.Index(c.Client), term: s.status.Term}] = op
	case kv.Put, kv.Append, kv.CompareAndSwap:
		op = m.operationOfWrite(c, s.status.Role)
		text = fmt.Sprintf("session: %d, sent as: #%d", c.Session, c.Seq)
	default:
		return
	}

	op.tries++
	if old, ok := s.waiting[c.Client]; ok && old.session.kind != lasting { // the service has ignored that try
		m.release(old.session)
	}
	s.waiting[c.Client] = try{operation: op, number: op.tries, realSeq: c.Seq, server: s}

	o := &tape.Operation{Client: int(op.Client) - 1, Seq: int(op.Seq), Try: op.tries}
	m.emit(s, tape.Event{Kind: tape.Request, Op: o, Text: text})
	m.emit(s, tape.Event{Kind: tape.RequestArrives, Op: o})
}

// operationOfGet finds or begins the operation of a Get. Its Value is the name that its tries share, or empty.
func (m *merger) operationOfGet(c kv.Command) *operation {
	name := c.Op.Value
	c.Op.Value = ""
	if name == "" {
		return m.call(&session{kind: singleTry}, &c)
	}

	if op := m.gets[name]; op != nil {
		if op.isOpen() && op.Op == c.Op {
			op.session.expires = 0
			return op
		}
		m.Operations-- // a try after its end needs a new operation, but must not count as a new Get
	}
	m.gets[name] = m.call(&session{kind: namedGet}, &c)
	return m.gets[name]
}

// operationOfWrite finds or begins the operation of a real write.
func (m *merger) operationOfWrite(c *kv.Command, receiver raft.Role) *operation {
	if m.sessions[c.Session] == nil {
		m.sessions[c.Session] = &session{kind: lasting}
	}

	// A known number means a retry, unless the client reuses it for another write after a refusal.
	id := realID{session: c.Session, seq: c.Seq}
	if op := m.operations[id]; op != nil && (op.Op == c.Op || op.logged) {
		return op
	}

	op := m.call(m.sessions[c.Session].admitWrite(c.Seq, receiver), c)
	if op.session.kind == lasting { // retries and log entries must find it
		m.operations[id] = op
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

// settle passes the replies of an input to their clients. An operation thus lasts from its first
// arrival to its first result. Its client saw a longer interval, so this is the stricter check.
func (m *merger) settle() {
	for _, t := range m.replied {
		m.receiveReply(t)
		m.updateSlot(t)
	}
	for _, s := range m.ended {
		m.release(s)
	}
	m.replied = m.replied[:0]
	m.ended = m.ended[:0]
}

// receiveReply shows the arrival of a reply. The first OK ends the operation.
func (m *merger) receiveReply(t try) {
	result, reply := t.result(), t.reply
	m.emit(t.server, tape.Event{Kind: tape.ReplyArrives, Op: result})
	if t.isOpen() && reply.Status == kv.OK {
		t.session.slot.open = nil
		if t.Op.Kind != kv.Register { // the judge was not told of its call
			m.judge.Returned(t.Client, &kv.Result{Seq: t.Seq, Value: reply.Value, Index: reply.Index, Swapped: reply.Swapped})
		}
		m.emit(nil, tape.Event{Kind: tape.Return, Op: result})
	}
}

// updateSlot frees the slot of an answered try, or gives up its operation, if no retry can follow.
func (m *merger) updateSlot(t try) {
	switch registers := t.Op.Kind == kv.Register; {
	case t.session.kind != lasting: // a Get, or a write in a borrowed slot
		m.endTry(t.operation)
	case t.reply.Status == kv.Expired, registers && !t.logged: // the session does not exist
		m.release(t.session)
	case registers && t.isOpen(): // its entry may still commit, but a retry is a new operation
		m.giveUp(t.session.slot)
	}
}

// disconnect ends the requests that only this process could answer. A write can be tried again.
func (m *merger) disconnect(s *server) {
	for _, client := range slices.Sorted(maps.Keys(s.waiting)) {
		if t := s.waiting[client]; t.session.kind != lasting {
			m.endTry(t.operation)
		} else if t.Op.Kind == kv.Register {
			m.giveUp(t.session.slot)
		}
	}
	s.waiting = nil
}
