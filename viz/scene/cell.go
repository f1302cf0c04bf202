package scene

import (
	"bytes"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// describeCell adds the inspector's rows about a log entry of a server.
func (f *Frame) describeCell(s *cluster.ServerView, i raft.Index) {
	t, th, v := &f.scratch().texts, f.theme(), f.View
	e := s.Raft.Entry(i)
	f.section(t.begin().str("ENTRY ").num(uint64(i)).str(" OF ").server(s.ID).end())
	f.add("index", t.begin().num(uint64(i)).end())
	f.add("term", t.begin().num(uint64(e.Term)).end())
	cmd, err := kv.DecodeCommand(e.Data)
	switch {
	case e.Kind == raft.EntryNoOp:
		f.add("command", "no-op, opens a leader's term")
	case e.Kind == raft.EntryConfig:
		f.describeConfig(e.Data)
	case v.Playback != nil:
		f.add("command", f.scratch().cell(e))
	case err != nil:
		f.add("command", t.begin().num(uint64(len(e.Data))).str(" bytes of another service").end())
	default:
		f.add("command", t.begin().op(&cmd.Op).end())
		f.add("from", t.begin().client(cmd.Client).str(" #").num(cmd.Seq).end())
		f.sessionOf(&cmd)
	}
	switch {
	case i <= s.Raft.Applied:
		f.addIn("state", "committed and applied", th.OK)
	case i <= s.Raft.Commit:
		f.addIn("state", "committed", th.OK)
	case f.committed(s, i):
		f.addIn("state", "committed, unknown here", th.Warning)
	default:
		f.addIn("state", "not committed", th.Warning)
	}
	if i > s.Durable {
		f.addIn("disk", "not written yet", th.Warning)
	} else if v.Playback == nil {
		f.add("disk", "synced")
	}
	if old := overwritten(s, i); old != nil {
		f.add("replaced", t.begin().str(f.scratch().cell(old)).str(" of term ").num(uint64(old.Term)).end())
	}
	f.eventRow("added in")
	f.section("THE SAME INDEX ELSEWHERE")
	for k := range v.Servers {
		o := &v.Servers[k]
		if o.ID == s.ID {
			continue
		}
		name := t.begin().server(o.ID).end()
		switch other := o.Raft.Entry(i); {
		case i < o.Raft.FirstIndex():
			f.add(name, "in its snapshot")
		case other == nil:
			f.addIn(name, "not there", th.Dim)
		case other.Term != e.Term:
			f.addIn(name, t.begin().str("other: term ").num(uint64(other.Term)).end(), th.Warning)
		case !bytes.Equal(other.Data, e.Data):
			f.addIn(name, "same term, other command", th.Danger)
		case i <= o.Raft.Commit:
			f.add(name, "the same, committed")
		default:
			f.add(name, "the same")
		}
	}
}
