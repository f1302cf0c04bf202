package words

import (
	"strconv"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// Field is a part of a message of Raft, with its name from Figure 2 if it has one there.
type Field struct{ Name, Value string }

// Contents lists the contents of a message in one line, for its card and for a screen reader.
func Contents(t *Builder, m *cluster.MessageView) string {
	switch q := m.Payload.(type) {
	case *kv.Request:
		t.Begin().Op(&q.Op).Str(", number ").Num(q.Seq).Str(", try ").Num(uint64(q.Try))
	case *kv.Reply:
		t.Begin().Str("number ").Num(q.Seq).Str(", ").Outcome(q)
	case raft.Message:
		t.join(t.Fields(q))
	default:
		t.Begin().Str("unknown")
	}
	if m.Copy {
		t.Str(", a copy made by the network")
	}
	if m.Lost {
		t.Str(", lost: ").Str(LossReason(m))
	}
	return t.End()
}

// join begins a string with fields: "term 2, success true".
func (t *Builder) join(fields []Field) {
	t.Begin()
	for i, f := range fields {
		if i > 0 {
			t.Str(", ")
		}
		if f.Name != "" {
			t.Str(f.Name).Str(" ")
		}
		t.Str(f.Value)
	}
}

// Fields returns the fields of a message. The list is valid until the next call.
func (t *Builder) Fields(m raft.Message) []Field {
	const oldRequest = "a request of an earlier term"
	t.fields = t.fields[:0]
	add := func(name, value string) { t.fields = append(t.fields, Field{name, value}) }
	number := func(name string, n uint64) { add(name, t.Begin().Num(n).End()) }

	number("term", uint64(m.MessageTerm()))
	switch q := m.(type) {
	case *raft.RequestVote:
		number("lastLogIndex", uint64(q.LastIndex))
		number("lastLogTerm", uint64(q.LastTerm))
	case *raft.RequestVoteReply:
		add("voteGranted", strconv.FormatBool(q.Granted))
	case *raft.PreVote:
		add("asks", t.Begin().Str("whether it could win term ").Num(uint64(q.Term+1)).End())
		number("lastLogIndex", uint64(q.LastIndex))
		number("lastLogTerm", uint64(q.LastTerm))
	case *raft.PreVoteReply:
		answer := "would not vote"
		if q.Granted {
			answer = "would vote"
		}
		add(answer, t.Begin().Str("for it in term ").Num(uint64(q.Asked+1)).End())
	case *raft.TimeoutNow:
		add("", "start an election and take over")
	case *raft.AppendEntries:
		number("prevLogIndex", uint64(q.PrevIndex))
		number("prevLogTerm", uint64(q.PrevTerm))
		if len(q.Entries) > 0 {
			add("entries", t.Begin().Span(q.PrevIndex+1, q.PrevIndex+raft.Index(len(q.Entries))).End())
		} else {
			add("", "no entries")
		}
		number("leaderCommit", uint64(q.Commit))
	case *raft.AppendEntriesReply:
		add("success", strconv.FormatBool(q.Success))
		switch {
		case q.Success:
			add("matches", t.Begin().Str("up to index ").Num(uint64(q.Index)).End())
		case q.RefusesTerm():
			add("refuses", oldRequest)
		default:
			add("refuses", t.Begin().Str("prevLogIndex ").Num(uint64(q.Index)).End())
			add("suggests", t.Begin().Str("index ").Num(uint64(q.ConflictIndex)).End())
		}
	case *raft.InstallSnapshot:
		add("snapshot", t.Begin().Str("up to ").Num(uint64(q.LastIndex)).Str(" of term ").Num(uint64(q.LastTerm)).End())
		add("bytes", t.Begin().Num(q.Offset).Str(" to ").Num(q.Offset+uint64(len(q.Data))).Str(" of ").Num(q.Size).End())
	case *raft.InstallSnapshotReply:
		if q.RefusesTerm() {
			add("refuses", oldRequest)
		} else {
			add("has", t.Begin().Num(q.Have).Str(" bytes of the snapshot up to ").Num(uint64(q.LastIndex)).End())
		}
	}
	return t.fields
}

// Outcome writes the meaning of a reply to a client.
func (t *Builder) Outcome(q *kv.Reply) *Builder {
	switch {
	case q.Status == cluster.Uninterpreted:
		return t.Bytes(q.Value)
	case q.Swapped:
		return t.Str(cluster.SwapResult(true))
	case q.Duplicate:
		return t.Str("done before, not repeated")
	case q.Status == kv.OK && q.By == kv.ReadsByLease:
		return t.Str("read as of index ").Num(uint64(q.Index)).Str(", under a lease")
	case q.Status == kv.OK && q.By != kv.ReadsByLog:
		return t.Str("read as of index ").Num(uint64(q.Index)).Str(", confirmed by a majority")
	case q.Status == kv.OK:
		return t.Str("done")
	case q.Status == kv.NotLeader && q.Leader != raft.None:
		return t.Str("not leader, ask ").Server(q.Leader)
	case q.Status == kv.NotLeader:
		return t.Str("not leader, leader unknown")
	case q.Status == kv.Expired:
		return t.Str("its session has expired: it may or may not have happened")
	case q.Status == kv.Busy:
		return t.Str("the leader is busy")
	}
	return t.Str("outcome unknown: the server no longer leads, or the entry is gone")
}
