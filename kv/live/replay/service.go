package replay

import (
	"raftarium/kv"
	"raftarium/kv/live/internal/record"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/raft"
)

// stepService shows a step of a server's service to the judge and the tape.
func (m *merger) stepService(s *server, step *record.Step) {
	switch ev := step.ServerEvent.(type) {
	case *kv.ServerDeliver:
		m.clients.request(s, &ev.Req.Command)
	case *kv.Applied:
		m.out.judge.Applied(s.id, m.entries.translateAll(ev.Entries))
		for _, p := range step.ServerEffects.Performed {
			m.performed(s.id, &ev.Entries[p.Index-ev.Entries[0].Index], p)
		}
		m.out.tape.emit(s.id, tape.Event{Kind: tape.Apply, N: int(ev.Entries[len(ev.Entries)-1].Index)})
	case *kv.Restored:
		m.restored(s, ev)
	}
	for _, r := range step.ServerEffects.Replies {
		m.clients.reply(s, r)
	}
}

// performed handles the report p of a service on its execution of the real entry e. The judge and the tape
// know an operation only by the name of its slot, so that name replaces the real client and sequence number.
func (m *merger) performed(server raft.ID, e *raft.Entry, p kv.Performed) {
	c, _ := kv.DecodeCommand(e.Data)                  // the service has decoded it
	shown := kv.Command{Op: c.Op, Session: c.Session} // without a recorded request, it has no client
	if op := m.entries.translate(e).op; op != nil {
		if overtaken := m.clients.ops.noteExecution(op, c.Session, p); overtaken {
			// The judge sees the two writes in different slots, and would expect both to take effect.
			m.out.cannotFollow(p.Index, "the requests of its session are out of order")
		}
		shown = op.Command
		p.Client, p.Seq = op.Client, op.Seq
		m.out.judge.Performed(server, &p)
	}

	m.out.tape.emit(server, tape.Event{Kind: tape.Execute, Op: executionOnTape(shown, p)})
	m.clients.endSession(p.Ended)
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
	m.out.judge.Installed(s.id, s.snapshots[0]) // ev lacks the term, so take the oldest snapshot that the node has applied
	s.snapshots = s.snapshots[1:]
	m.out.judge.Restored(s.id, &st)

	m.out.tape.emit(s.id, tape.Event{Kind: tape.Restore, N: int(ev.Index)})
	for _, k := range st.Keys {
		o := &tape.Operation{Client: tape.None, Method: tape.Put, Key: k.Key, Value: string(k.Value)}
		m.out.tape.emit(s.id, tape.Event{Kind: tape.Holds, Op: o})
	}
	for _, row := range st.Sessions {
		if client := m.clients.ops.lastSlot(row.ID); client != nil {
			o := &tape.Operation{Client: int(client.id) - 1, Method: tape.Register, Session: int(row.ID), Index: int(row.Used)}
			if op := m.clients.ops.byID[realID{session: row.ID, seq: row.Seq}]; op != nil {
				o.Seq = int(op.Seq)
			}
			m.out.tape.emit(s.id, tape.Event{Kind: tape.Holds, Op: o})
		}
	}
}
