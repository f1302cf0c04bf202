package inspector

import (
	"bytes"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/known"
)

// describeCell adds the rows about a log entry of a server.
func (ins *inspector) describeCell(s *cluster.ServerView, i raft.Index) {
	t := &ins.Texts
	e := s.Raft.Entry(i)
	ins.section(t.Begin().Str("ENTRY ").Num(uint64(i)).Str(" OF ").Server(s.ID).End())
	ins.number("index", uint64(i))
	ins.number("term", uint64(e.Term))
	ins.commandRows(e)
	ins.entryStateRow(s, i)
	if i > s.Durable {
		ins.addIn("disk", "not written yet", ins.Theme.Warning)
	} else if known.Disks(ins.View) {
		ins.add("disk", "synced")
	}
	if old := facts.Overwritten(s, i); old != nil {
		ins.add("replaced", t.Begin().Str(ins.Entries.Text(old)).Str(" of term ").Num(uint64(old.Term)).End())
	}
	ins.eventRow("added in")

	ins.section("THE SAME INDEX ELSEWHERE")
	for k := range ins.View.Servers {
		if other := &ins.View.Servers[k]; other.ID != s.ID {
			ins.elsewhereRow(other, i, e)
		}
	}
}

func (ins *inspector) commandRows(e *raft.Entry) {
	t, v := &ins.Texts, ins.View
	cmd, err := kv.DecodeCommand(e.Data)
	switch {
	case e.Kind == raft.EntryNoOp:
		ins.add("command", "no-op, opens a leader's term")
	case e.Kind == raft.EntryConfig:
		ins.describeConfig(e.Data)
	case err != nil && !known.Commands(v):
		ins.add("command", ins.Entries.Text(e))
	case err != nil:
		ins.add("command", t.Begin().Num(uint64(len(e.Data))).Str(" bytes of another service").End())
	case !known.ExactState(v):
		ins.add("command", known.OwnText(v, &e.Data[0]))
		ins.add("for", t.Begin().Client(cmd.Client).Str(" #").Num(cmd.Seq).Str(" ").Op(&cmd.Op).End())
	default:
		ins.add("command", t.Begin().Op(&cmd.Op).End())
		ins.add("from", t.Begin().Client(cmd.Client).Str(" #").Num(cmd.Seq).End())
		ins.sessionOf(&cmd)
	}
}

func (ins *inspector) entryStateRow(s *cluster.ServerView, i raft.Index) {
	t, th := &ins.Texts, ins.Theme
	switch x := facts.RepeatAt(ins.View, s, i); {
	case x != nil && x.Skipped:
		ins.addIn("state", t.Begin().Str("committed and ").Repeat(x).End(), th.OK)
	case x != nil:
		ins.addIn("state", t.Begin().Str("committed and ").Repeat(x).End(), th.Danger)
	case i <= s.Raft.Applied:
		ins.addIn("state", "committed and applied", th.OK)
	case i <= s.Raft.Commit:
		ins.addIn("state", "committed", th.OK)
	case facts.IsCommitted(ins.View, s, i):
		ins.addIn("state", "committed, unknown here", th.Warning)
	default:
		ins.addIn("state", "not known to be committed", th.Warning)
	}
}

// elsewhereRow compares a server's entry at an index with e.
func (ins *inspector) elsewhereRow(s *cluster.ServerView, i raft.Index, e *raft.Entry) {
	t, th := &ins.Texts, ins.Theme
	name := t.Begin().Server(s.ID).End()
	switch other := s.Raft.Entry(i); {
	case i < s.Raft.FirstIndex():
		ins.add(name, "in its snapshot")
	case other == nil:
		ins.addIn(name, "not there", th.Dim)
	case other.Term != e.Term:
		ins.addIn(name, t.Begin().Str("other: term ").Num(uint64(other.Term)).End(), th.Warning)
	case !bytes.Equal(other.Data, e.Data):
		ins.addIn(name, "same term, other command", th.Danger)
	case i <= s.Raft.Commit:
		ins.add(name, "the same, committed")
	default:
		ins.add(name, "the same")
	}
}
