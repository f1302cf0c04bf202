package scene

import (
	"bytes"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// describeCell adds the inspector's rows about a log entry of a server.
func (ins *inspector) describeCell(s *cluster.ServerView, i raft.Index) {
	t, th, v := &ins.texts, ins.theme, ins.View
	e := s.Raft.Entry(i)
	ins.section(t.begin().str("ENTRY ").num(uint64(i)).str(" OF ").server(s.ID).end())
	ins.add("index", t.begin().num(uint64(i)).end())
	ins.add("term", t.begin().num(uint64(e.Term)).end())
	cmd, err := kv.DecodeCommand(e.Data)
	switch {
	case e.Kind == raft.EntryNoOp:
		ins.add("command", "no-op, opens a leader's term")
	case e.Kind == raft.EntryConfig:
		ins.describeConfig(e.Data)
	case v.Playback.Lab() && err == nil:
		ins.add("command", v.Playback.Texts[&e.Data[0]])
		ins.add("for", t.begin().client(cmd.Client).str(" #").num(cmd.Seq).str(" ").op(&cmd.Op).end())
	case v.Playback != nil && err != nil:
		ins.add("command", ins.cell(e))
	case err != nil:
		ins.add("command", t.begin().num(uint64(len(e.Data))).str(" bytes of another service").end())
	default:
		ins.add("command", t.begin().op(&cmd.Op).end())
		ins.add("from", t.begin().client(cmd.Client).str(" #").num(cmd.Seq).end())
		ins.sessionOf(&cmd)
	}
	switch x := repeatAt(v, s, i); {
	case x != nil && x.Skipped:
		ins.addIn("state", t.begin().str("committed and ").repeat(x).end(), th.OK)
	case x != nil:
		ins.addIn("state", t.begin().str("committed and ").repeat(x).end(), th.Danger)
	case i <= s.Raft.Applied:
		ins.addIn("state", "committed and applied", th.OK)
	case i <= s.Raft.Commit:
		ins.addIn("state", "committed", th.OK)
	case isCommitted(ins.View, s, i):
		ins.addIn("state", "committed, unknown here", th.Warning)
	default:
		ins.addIn("state", "not committed", th.Warning)
	}
	if i > s.Durable {
		ins.addIn("disk", "not written yet", th.Warning)
	} else if !v.Playback.Lab() {
		ins.add("disk", "synced")
	}
	if old := overwritten(s, i); old != nil {
		ins.add("replaced", t.begin().str(ins.cell(old)).str(" of term ").num(uint64(old.Term)).end())
	}
	ins.eventRow("added in")
	ins.section("THE SAME INDEX ELSEWHERE")
	for k := range v.Servers {
		o := &v.Servers[k]
		if o.ID == s.ID {
			continue
		}
		name := t.begin().server(o.ID).end()
		switch other := o.Raft.Entry(i); {
		case i < o.Raft.FirstIndex():
			ins.add(name, "in its snapshot")
		case other == nil:
			ins.addIn(name, "not there", th.Dim)
		case other.Term != e.Term:
			ins.addIn(name, t.begin().str("other: term ").num(uint64(other.Term)).end(), th.Warning)
		case !bytes.Equal(other.Data, e.Data):
			ins.addIn(name, "same term, other command", th.Danger)
		case i <= o.Raft.Commit:
			ins.add(name, "the same, committed")
		default:
			ins.add(name, "the same")
		}
	}
}
