package scene

import (
	"strings"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// describeRecorded describes a server of a recording, which has no running timers. A
// field that could not be read stays empty.
func (ins *inspector) describeRecorded(s *cluster.ServerView) {
	t, r := &ins.texts, &s.Raft
	field := func(name, value string) {
		if ins.View.Playback.Lacks(name) {
			value = ""
		}
		ins.add(name, value)
	}
	if ins.View.Playback.Lab() {
		ins.addIn("source", "inferred from your fields", ins.theme.Dim)
		ins.add("me", t.begin().num(uint64(s.ID-1)).end())
	}
	field("currentTerm", t.begin().num(uint64(r.Term)).end())
	field("votedFor", t.begin().server(r.Vote).end())
	if t.begin().str("last ").num(uint64(r.Last())); r.Snapshot.Index > 0 {
		t.str(" · snapshot to ").num(uint64(r.Snapshot.Index))
	}
	field("log", t.end())
	if s.Up && !ins.View.Playback.Lacks("log") {
		field("commitIndex", t.begin().num(uint64(r.Commit)).end())
	}
	ins.reach(s)
	ins.eventRow("last event")
	if len(r.Peers) > 0 {
		ins.section(t.begin().str("FOLLOWERS AS ").server(s.ID).str(" SEES THEM").end())
		for i := range r.Peers {
			ins.peer(s, &r.Peers[i], ins.cutTable(ins.View))
		}
	}
}

// describeRecordedMessage describes the messages of which a recording has only a part. It returns
// false for the others.
func (ins *inspector) describeRecordedMessage(m *cluster.MessageView) bool {
	rows := func(kind string, term raft.Term, label string, index raft.Index) bool {
		ins.add("type", kind)
		ins.add("term", ins.texts.begin().num(uint64(term)).end())
		ins.add(label, ins.texts.begin().num(uint64(index)).end())
		return true
	}
	fields := func(text string) bool {
		for field := range strings.SplitSeq(text, ", ") {
			name, value, _ := strings.Cut(field, ": ")
			ins.add(name, value)
		}
		return true
	}
	if q, ok := m.Payload.(*kv.Request); ok {
		ins.add("type", "request of a client")
		ins.add("operation", ins.texts.begin().str("#").num(q.Seq).str(" ").op(&q.Op).end())
		ins.add("try", ins.texts.begin().num(uint64(q.Try)).end())
		return fields(ins.View.Playback.Texts[q])
	}
	if ins.View.Playback.Real() {
		return false
	}
	switch q := m.Payload.(type) {
	case *kv.Reply:
		ins.add("type", "reply to a client")
		return fields(string(q.Value))
	case *raft.AppendEntriesReply:
		return !q.Success && rows("AppendEntries reply", q.Term, "refused at", q.Index)
	case *raft.InstallSnapshot:
		return rows("InstallSnapshot", q.Term, "up to", q.LastIndex)
	case *raft.InstallSnapshotReply:
		return rows("InstallSnapshot reply", q.Term, "up to", q.LastIndex)
	}
	return false
}

// pillOf returns the words of the verdict. A recording has other properties than a simulated run.
func pillOf(view *cluster.View) (string, mood) {
	switch v := &view.Verdict; {
	case view.Playback == nil:
		return pill(v)
	case len(v.Violations) > 0:
		return "failed: " + string(v.Violations[0].Property), bad
	case len(v.Judged) == 0:
		return "not judged", open
	}
	return "no violation so far", open
}
