package replay

import (
	"raftarium/kv"
	"raftarium/kv/live/internal/record"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/raft"
)

// services reports the key-value services' steps to the checkers and the tape.
type services struct {
	out     *report
	entries *translator
	clients *clients
}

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

// performed reports that a service executed the real entry e, with result p. It replaces the real client and sequence
// number with the slot's, which are all that the checkers and the tape know.
func (sv *services) performed(server raft.ID, e *raft.Entry, p kv.Performed) {
	c, _ := kv.DecodeCommand(e.Data)                  // the service already decoded it successfully
	shown := kv.Command{Op: c.Op, Session: c.Session} // has no client unless its request was recorded
	if op := sv.entries.translate(e).op; op != nil {
		if overtaken := sv.clients.ops.noteExecution(op, c.Session, p); overtaken {
			// The checkers see the two writes in different slots, and would expect both to take effect.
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
	o := commandOnTape(&c, 0)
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

// restored reports the values and sessions that a service loaded from a snapshot.
func (sv *services) restored(s *server, ev *kv.Restored) {
	var st kv.ServerStatus
	s.process.service.Inspect(&st)
	sv.out.judge.Installed(s.id, s.snapshots[0]) // ev lacks the term, so use the node's oldest pending snapshot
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
