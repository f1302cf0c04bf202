package scene

import (
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// describeRecorded describes a server of a recording, which has no disks, timers or service. A
// field that could not be read stays empty.
func (f *Frame) describeRecorded(s *cluster.ServerView) {
	t, r := &f.scratch().texts, &s.Raft
	field := func(name, value string) {
		if f.View.Playback.Lacks(name) {
			value = ""
		}
		f.add(name, value)
	}
	f.addIn("source", "inferred from your fields", f.theme().Dim)
	f.add("me", t.begin().num(uint64(s.ID-1)).end())
	field("currentTerm", t.begin().num(uint64(r.Term)).end())
	field("votedFor", t.begin().server(r.Vote).end())
	if t.begin().str("last ").num(uint64(r.Last())); r.Snapshot.Index > 0 {
		t.str(" · snapshot to ").num(uint64(r.Snapshot.Index))
	}
	field("log", t.end())
	if s.Up && !f.View.Playback.Lacks("log") {
		field("commitIndex", t.begin().num(uint64(r.Commit)).end())
	}
	f.reach(s)
	f.eventRow("last event")
	if len(r.Peers) > 0 {
		f.section(t.begin().str("FOLLOWERS AS ").server(s.ID).str(" SEES THEM").end())
		for i := range r.Peers {
			f.peer(s, &r.Peers[i], f.cutTable())
		}
	}
}

// describeRecordedMessage describes the messages of which a recording has only a part. It returns
// false for the others.
func (f *Frame) describeRecordedMessage(m *cluster.MessageView) bool {
	t := &f.scratch().texts
	rows := func(kind string, term raft.Term, label string, index raft.Index) bool {
		f.add("type", kind)
		f.add("term", t.begin().num(uint64(term)).end())
		f.add(label, t.begin().num(uint64(index)).end())
		return true
	}
	switch q := m.Payload.(type) {
	case *raft.AppendEntriesReply:
		return !q.Success && rows("AppendEntries reply", q.Term, "refused at", q.Index)
	case *raft.InstallSnapshot:
		return rows("InstallSnapshot", q.Term, "up to", q.LastIndex)
	case *raft.InstallSnapshotReply:
		return rows("InstallSnapshot reply", q.Term, "up to", q.LastIndex)
	}
	return false
}

// pill returns the words of the verdict. A recording has other properties than a simulated run.
func (f *Frame) pill() (string, mood) {
	switch v := &f.View.Verdict; {
	case f.View.Playback == nil:
		return pill(v)
	case len(v.Violations) > 0:
		return string(v.Violations[0].Property), bad
	case len(v.Judged) == 0:
		return "not judged", open
	}
	return "no violation so far", open
}
