package replay

import (
	"fmt"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// The commands in real log entries have real ClientIDs. This file gives them the numbers of slots
// (slots.go), and reports their execution to the judge and the tape. If session 40 has slot 1:
//
//	real entry                     translation
//	#5 of session 40, a Put        the command of its operation, such as C1 #6
//	the expiry of session 40       the same command, with the client C1
//	a write without a request      a no-op with a label; the checks end here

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

// translate returns entries with the numbers of slots.
func (m *merger) translate(entries []raft.Entry) []raft.Entry {
	list := make([]raft.Entry, len(entries))
	for i := range entries {
		list[i] = m.entry(&entries[i]).Entry
	}
	return list
}

// entry translates an entry. It remembers the result, so that all servers get the same one.
func (m *merger) entry(e *raft.Entry) entry {
	if e.Kind != raft.EntryCommand {
		return entry{Entry: *e}
	}
	key := entryID{e.Index, e.Term, string(e.Data)}
	translated, known := m.entries[key]
	if !known {
		translated = m.admitCommand(*e)
		m.entries[key] = translated
	}
	return translated
}

// admitCommand handles the first appearance of a real entry, and returns its translation. It marks the entry's
// operation as logged, or ends the checks if that operation is missing.
func (m *merger) admitCommand(e raft.Entry) entry {
	c, err := kv.DecodeCommand(e.Data)
	if err != nil { // the driver binds a member to its data folder
		return labelledNoOp(e, "member")
	}
	if client := m.lastSlot(c.Session); c.Op.Kind == kv.Expire && client != nil {
		c.Client = client.id
		e.Data = c.AppendTo(nil)
		return entry{Entry: e}
	}

	id := realID{session: c.Session, seq: c.Seq}
	if c.Op.Kind == kv.Register {
		id = realID{session: e.Index, term: e.Term}
	}
	if op := m.operations[id]; op != nil && op.Op == c.Op {
		op.logged = true
		e.Data = op.AppendTo(nil)
		return entry{Entry: e, op: op}
	}

	m.cannotFollow(e.Index, "its client has used a sequence number for two writes")
	return labelledNoOp(e, script.Visible(fmt.Sprintf("%.40s", c.Op)))
}

// cannotFollow ends the checks at an entry. Once they have ended, such entries are normal, and get no report.
func (m *merger) cannotFollow(index raft.Index, reason string) {
	if !m.checksEnded {
		m.gap("the checkers cannot follow entry %d: %s", index, reason)
	}
}

// labelledNoOp replaces a command without a slot. The judge skips it, and the visualizer shows the label.
func labelledNoOp(e raft.Entry, label string) entry {
	e.Kind = raft.EntryNoOp
	e.Data = cluster.LabelData(label)
	return entry{Entry: e}
}

// performed handles the report p of a service on its execution of the real entry e.
func (m *merger) performed(s *server, e *raft.Entry, p kv.Performed) {
	recorded, _ := kv.DecodeCommand(e.Data) // the service has decoded it
	shown := recorded
	shown.Client, shown.Seq = 0, 0 // unless it has a slot
	if op := m.entry(e).op; op != nil {
		m.noteExecution(op, m.sessions[recorded.Session], p)
		shown = op.Command
		p.Client, p.Seq = shown.Client, shown.Seq // the judge knows only slots
		m.judge.Performed(s.id, &p)
	}

	m.emit(s, tape.Event{Kind: tape.Execute, Op: executionOnTape(shown, p)})
	m.ended = append(m.ended, m.sessions[p.Ended]) // settle frees its slot after the replies
}

// noteExecution records that an entry of op was applied. sender is the session that the entry names, or nil.
// The first execution of a registration adds its session to m.sessions.
func (m *merger) noteExecution(op *operation, sender *session, p kv.Performed) {
	op.executed = op.executed || !p.Duplicate

	// The service skips a write that a later one has overtaken. The judge would expect its
	// execution, because it sees the two in different slots.
	overtaken := !op.executed && sender != nil && sender.disordered
	if overtaken {
		m.cannotFollow(p.Index, "the requests of its session are out of order")
	}

	if op.Op.Kind == kv.Register && m.sessions[p.Index] == nil {
		m.sessions[p.Index] = op.session
	}
}

func executionOnTape(c kv.Command, p kv.Performed) *tape.Operation {
	if c.Op.Kind == kv.Register {
		c.Session = p.Index
		c.Seq = 0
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
	return o
}

// restored reports the values and sessions that a service has taken from a snapshot.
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
		if client := m.lastSlot(row.ID); client != nil {
			o := &tape.Operation{Client: int(client.id) - 1, Method: tape.Register, Session: int(row.ID), Index: int(row.Used)}
			if op := m.operations[realID{session: row.ID, seq: row.Seq}]; op != nil {
				o.Seq = int(op.Seq)
			}
			m.emit(s, tape.Event{Kind: tape.Holds, Op: o})
		}
	}
}
