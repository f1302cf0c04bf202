package replay

import (
	"raftarium/kv"
	"raftarium/kv/live/internal/record"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/raft"
)

// services shows the steps of the key-value services to the judge and the tape.
type services struct {
	out     *report
	entries *translator
	clients *clients
}

// step shows a step of a server's service.
func (sv *services) step(s *server, step *record.Step) {
	switch ev := step.ServerEvent.(type) {
	case *kv.ServerDeliver:
		sv.clients.request(s, &ev.Req.Command)
	case *kv.Applied:
		sv.out.judge.Applied(s.id, sv.entries.translateAll(ev.Entries))
		for _, p := range step.ServerEffects.Performed {
			sv.performed(s.id, &ev.Entries[p.Index-ev.Entries[0].Index], p)
		}
		sv.out.tape.emit(s.id, tape.Event{Kind: tape.Apply, N: int(ev.Entries[len(ev.Entries)-1].Index)})
	case *kv.Restored:
		sv.restored(s, ev)
	}
	for _, r := range step.ServerEffects.Replies {
		sv.clients.reply(s, r)
	}
}

// performed handles the report p of a service on its execution of the real entry e. The judge and the tape
// know an operation only by the name of its slot, so that name replaces the real client and sequence number.
func (sv *services) performed(server raft.ID, e *raft.Entry, p kv.Performed) {
	c, _ := kv.DecodeCommand(e.Data)                  // the service has decoded it
	shown := kv.Command{Op: c.Op, Session: c.Session} // without a recorded request, it has no client
	if op := sv.entries.translate(e).op; op != nil {
		if overtaken := sv.clients.ops.noteExecution(op, c.Session, p); overtaken {
			// The judge sees the two writes in different slots, and would expect both to take effect.
			sv.out.cannotFollow(p.Index, "the requests of its session are out of order")
		}
		shown = op.Command
		p.Client, p.Seq = op.Client, op.Seq
		sv.out.judge.Performed(server, &p)
	}

	sv.out.tape.emit(server, tape.Event{Kind: tape.Execute, Op: executionOnTape(shown, p)})
	sv.clients.endSession(p.Ended)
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
func (sv *services) restored(s *server, ev *kv.Restored) {
	var st kv.ServerStatus
	s.process.service.Inspect(&st)
	sv.out.judge.Installed(s.id, s.snapshots[0]) // ev lacks the term, so take the oldest snapshot that the node has applied
	s.snapshots = s.snapshots[1:]
	sv.out.judge.Restored(s.id, &st)

	sv.out.tape.emit(s.id, tape.Event{Kind: tape.Restore, N: int(ev.Index)})
	for _, k := range st.Keys {
		o := &tape.Operation{Client: tape.None, Method: tape.Put, Key: k.Key, Value: string(k.Value)}
		sv.out.tape.emit(s.id, tape.Event{Kind: tape.Holds, Op: o})
	}
	for _, row := range st.Sessions {
		if client := sv.clients.ops.lastSlot(row.ID); client != nil {
			o := &tape.Operation{Client: int(client.id) - 1, Method: tape.Register, Session: int(row.ID), Index: int(row.Used)}
			if op := sv.clients.ops.byID[realID{session: row.ID, seq: row.Seq}]; op != nil {
				o.Seq = int(op.Seq)
			}
			sv.out.tape.emit(s.id, tape.Event{Kind: tape.Holds, Op: o})
		}
	}
}
