package replay

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/kv/live/internal/record"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// The real service has a new ClientID for each session and each Get. The judge and the stage expect
// a few lasting clients. So a session or a Get occupies a slot, and its commands get the ID and the
// sequence numbers of that slot.

// maxSlots is the number of clients that the judge accepts.
const maxSlots = 4096

// retryTime is the time for which a refused Get keeps its slot, because its client may try again.
const retryTime = time.Second

type slot struct {
	id    kv.ClientID
	seq   uint64
	owner *session   // nil if it is free
	open  *operation // without a result yet
}

// session is a registered session, or a single request.
type session struct {
	slot       *slot  // its last one
	seq        uint64 // the highest in its requests
	single     bool   // it ends with any reply, and can have no entry
	disordered bool   // some of its entries belong to other slots
	// A named Get is single too, but outlasts a refusal. It may then lose its slot from expires on.
	named   bool
	expires time.Duration
}

type operation struct {
	kv.Command       // with the numbers of its slot
	session          *session
	tries            int
	logged, executed bool
}

// operationID identifies a write by its session and number, and a registration by its entry.
type operationID struct {
	session raft.Index
	seq     uint64
	term    raft.Term
}

type try struct {
	*operation
	number int
	seq    uint64 // in the request
	server *server
	reply  *kv.Reply
}

type entryID struct {
	index raft.Index
	term  raft.Term
	data  string // a violation of log matching must survive the translation
}

// entry is a log entry with the numbers of a slot. op is nil unless a recorded request has caused it.
type entry struct {
	raft.Entry
	op *operation
}

type clients struct {
	slots      []*slot
	sessions   map[raft.Index]*session
	operations map[operationID]*operation
	entries    map[entryID]entry
	gets       map[string]*operation // by name
	// The effects of the current input, for settle.
	replied []try
	ended   []*session
}

func newClients() clients {
	return clients{
		sessions: map[raft.Index]*session{}, operations: map[operationID]*operation{}, entries: map[entryID]entry{}, gets: map[string]*operation{},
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
		if t, ok := s.waiting[r.Client]; ok && t.seq == r.Seq {
			delete(s.waiting, r.Client)
			t.reply = r
			m.replied = append(m.replied, t)
			m.emit(s, tape.Event{Kind: tape.Reply, Op: t.result()})
		}
	}
}

func (t try) result() *tape.Operation {
	o, r := onTape(&t.Command, t.number), t.reply
	o.Status = statuses[r.Status]
	o.Value = string(r.Value)
	o.Index = int(r.Index)
	o.Leader = int(r.Leader)
	o.Duplicate, o.ReadIndex = r.Duplicate, r.By == kv.ReadsByIndex
	o.Old = ""
	comparisonFailed := r.Status == kv.OK && t.Op.Kind == kv.CompareAndSwap && !r.Swapped
	if comparisonFailed {
		o.Status = tape.Mismatch
	}
	return o
}

func (m *merger) request(s *server, c *kv.Command) {
	var op *operation
	text := "session: none"
	switch c.Op.Kind {
	case kv.Get:
		op = m.get(*c)
	case kv.Register: // its ClientID is the index of its entry
		op = m.call(new(session), c)
		m.operations[operationID{session: raft.Index(c.Client), term: s.status.Term}] = op
	case kv.Put, kv.Append, kv.CompareAndSwap:
		op, text = m.write(c, s.status.Role == raft.Leader), fmt.Sprintf("session: %d, sent as: #%d", c.Session, c.Seq)
	}
	if op == nil {
		return
	}
	op.tries++
	if old, ok := s.waiting[c.Client]; ok && old.session.single { // the service has ignored it
		m.release(old.session)
	}
	s.waiting[c.Client] = try{operation: op, number: op.tries, seq: c.Seq, server: s}
	o := &tape.Operation{Client: int(op.Client) - 1, Seq: int(op.Seq), Try: op.tries}
	m.emit(s, tape.Event{Kind: tape.Request, Op: o, Text: text})
	m.emit(s, tape.Event{Kind: tape.RequestArrives, Op: o})
}

// get returns the operation of a Get. Its Value is the name that its tries share, or empty.
func (m *merger) get(c kv.Command) *operation {
	name := c.Op.Value
	c.Op.Value = ""
	op := m.gets[name]
	if op != nil && op.session.slot.open == op && op.Op == c.Op {
		op.session.expires = 0
		return op
	}
	if op != nil { // a try after its end needs a new operation, but is no new Get
		m.Operations--
	}
	op = m.call(&session{single: true, named: name != ""}, &c)
	if name != "" {
		m.gets[name] = op
	}
	return op
}

// endTry ends a single request, unless another try may follow.
func (m *merger) endTry(t try) {
	if t.session.named && t.session.slot.open == t.operation {
		t.session.expires = m.Length + retryTime
	} else {
		m.release(t.session)
	}
}

// write returns the operation of a write. Requests carry no clock, so those at different
// servers can appear out of order. Such a request gets a slot of its own.
func (m *merger) write(c *kv.Command, atLeader bool) *operation {
	if m.sessions[c.Session] == nil {
		m.sessions[c.Session] = new(session)
	}
	id, in := operationID{session: c.Session, seq: c.Seq}, m.sessions[c.Session]
	waits := in.slot != nil && in.slot.owner == in && in.slot.open != nil
	switch op := m.operations[id]; {
	case op != nil && (op.Op == c.Op || op.logged): // after a refusal, the number may stand for another write
	case !atLeader && (waits || c.Seq != in.seq+1):
		return m.call(&session{single: true}, c)
	case c.Seq < in.seq:
		in.disordered, m.operations[id] = true, m.call(new(session), c)
	default:
		in.seq, m.operations[id] = c.Seq, m.call(in, c)
	}
	return m.operations[id]
}

// call begins an operation. The session's previous one is given up.
func (m *merger) call(in *session, c *kv.Command) *operation {
	if in.slot == nil || in.slot.owner != in {
		in.slot = m.freeSlot()
	}
	at := in.slot
	m.giveUp(at)
	at.seq++
	op := &operation{Command: kv.Command{Client: at.id, Seq: at.seq, Op: c.Op, Session: c.Session}, session: in}
	at.owner, at.open = in, op
	if c.Op.Kind != kv.Register {
		m.Operations++
		m.judge.Invoked(at.id, c.Op)
		m.judge.Requested(at.id, raft.None, &kv.Request{Command: op.Command})
	}
	m.emit(nil, tape.Event{Kind: tape.Call, Op: onTape(&op.Command, 0)})
	return op
}

func (m *merger) freeSlot() *slot {
	crowded := len(m.slots) >= script.MaxClients/4
	for _, s := range m.slots {
		if in := s.owner; in != nil && in.expires > 0 && (crowded || in.expires < m.Length) {
			m.release(in)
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

func (m *merger) release(s *session) {
	if s != nil && s.slot != nil && s.slot.owner == s {
		m.giveUp(s.slot)
		s.slot.owner = nil
	}
}

// settle passes the replies of an input to their clients. An operation thus lasts from its first
// arrival to its first result. Its client saw a longer interval, so this is the stricter check.
func (m *merger) settle() {
	for _, t := range m.replied {
		o, r := t.result(), t.reply
		at := m.slots[t.Client-1]
		m.emit(t.server, tape.Event{Kind: tape.ReplyArrives, Op: o})
		if at.open == t.operation && r.Status == kv.OK {
			at.open = nil
			if t.Op.Kind != kv.Register {
				m.judge.Returned(at.id, &kv.Result{Seq: t.Seq, Value: r.Value, Index: r.Index, Swapped: r.Swapped})
			}
			m.emit(nil, tape.Event{Kind: tape.Return, Op: o})
		}
		registrationRefused := t.Op.Kind == kv.Register && !t.logged
		if t.session.single {
			m.endTry(t)
		} else if r.Status == kv.Expired || registrationRefused {
			m.release(t.session)
		} else if t.Op.Kind == kv.Register && at.open == t.operation {
			m.giveUp(at)
		}
	}
	for _, s := range m.ended {
		m.release(s)
	}
	m.replied, m.ended = m.replied[:0], m.ended[:0]
}

// disconnect ends the requests that only this process could answer. A write can be tried again.
func (m *merger) disconnect(s *server) {
	for _, client := range slices.Sorted(maps.Keys(s.waiting)) {
		if t := s.waiting[client]; t.session.single {
			m.endTry(t)
		} else if t.Op.Kind == kv.Register {
			m.giveUp(t.session.slot)
		}
	}
	s.waiting = nil
}

// translate returns entries with the numbers of slots.
func (m *merger) translate(entries []raft.Entry) []raft.Entry {
	list := make([]raft.Entry, len(entries))
	for i := range entries {
		list[i] = m.entry(&entries[i]).Entry
	}
	return list
}

// entry translates an entry. A command without a slot becomes a no-op for the judge, and a label
// for the stage.
func (m *merger) entry(e *raft.Entry) entry {
	made := entry{Entry: *e}
	if e.Kind != raft.EntryCommand {
		return made
	}
	key := entryID{e.Index, e.Term, string(e.Data)}
	if known, ok := m.entries[key]; ok {
		return known
	}
	c, err := kv.DecodeCommand(e.Data)
	id := operationID{session: c.Session, seq: c.Seq}
	if c.Op.Kind == kv.Register {
		id = operationID{session: e.Index, term: e.Term}
	}
	switch op, in := m.operations[id], m.sessions[c.Session]; {
	case err != nil: // the driver binds a member to its data folder
		made.Kind, made.Data = raft.EntryNoOp, cluster.LabelData("member")
	case c.Op.Kind == kv.Expire && in != nil && in.slot != nil:
		c.Client = in.slot.id
		made.Data = c.AppendTo(nil)
	case op != nil && op.Op == c.Op:
		made.Data = op.AppendTo(nil)
		made.op = op
		op.logged = true
	default:
		made.Kind, made.Data = raft.EntryNoOp, cluster.LabelData(script.Visible(fmt.Sprintf("%.40s", c.Op)))
		if !m.judged {
			m.gap("the checkers cannot follow entry %d: its client has used a sequence number for two writes", e.Index)
		}
	}
	m.entries[key] = made
	return made
}

func (m *merger) performed(s *server, e *raft.Entry, p kv.Performed) {
	c, _ := kv.DecodeCommand(e.Data) // the service has decoded it
	c.Client, c.Seq = 0, 0
	if op := m.entry(e).op; op != nil {
		if op.executed = op.executed || !p.Duplicate; !op.executed && !m.judged && m.sessions[c.Session] != nil && m.sessions[c.Session].disordered {
			m.gap("the checkers cannot follow entry %d: the requests of its session are out of order", e.Index)
		}
		c = op.Command
		p.Client = op.Client
		p.Seq = op.Seq
		if m.judge.Performed(s.id, &p); c.Op.Kind == kv.Register && m.sessions[e.Index] == nil {
			m.sessions[e.Index] = op.session
		}
	}
	if c.Op.Kind == kv.Register {
		c.Session, c.Seq = e.Index, 0
	}
	o := onTape(&c, 0)
	o.Index = int(p.Index)
	o.Duplicate = p.Duplicate
	o.Ended = int(p.Ended)
	if p.Expired {
		o.Status = tape.Expired
	} else if c.Op.Kind == kv.CompareAndSwap && !p.Swapped {
		o.Status = tape.Mismatch
	}
	m.emit(s, tape.Event{Kind: tape.Execute, Op: o})
	m.ended = append(m.ended, m.sessions[p.Ended])
}

func (m *merger) restored(s *server, ev *kv.Restored) {
	var st kv.ServerStatus
	s.process.service.Inspect(&st)
	m.judge.Installed(s.id, s.snapshots[0])
	s.snapshots = s.snapshots[1:]
	m.judge.Restored(s.id, &st)
	m.emit(s, tape.Event{Kind: tape.Restore, N: int(ev.Index)})
	for _, k := range st.Keys {
		m.emit(s, tape.Event{Kind: tape.Holds, Op: &tape.Operation{Client: tape.None, Method: tape.Put, Key: k.Key, Value: string(k.Value)}})
	}
	for _, row := range st.Sessions {
		if in := m.sessions[row.ID]; in != nil && in.slot != nil {
			o := &tape.Operation{Client: int(in.slot.id) - 1, Method: tape.Register, Session: int(row.ID), Index: int(row.Used)}
			if op := m.operations[operationID{session: row.ID, seq: row.Seq}]; op != nil {
				o.Seq = int(op.Seq)
			}
			m.emit(s, tape.Event{Kind: tape.Holds, Op: o})
		}
	}
}
