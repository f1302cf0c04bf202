package stage

import (
	"strconv"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/scene/internal/words"
)

// MessageWords lists the contents of a message for its card and for a screen reader, with the names of Figure 2.
func MessageWords(t *words.Builder, m *cluster.MessageView) string {
	t.Begin()
	switch q := m.Payload.(type) {
	case *kv.Request:
		t.Op(&q.Op).Str(", number ").Num(q.Seq).Str(", try ").Num(uint64(q.Try))
	case *kv.Reply:
		writeReply(t, q)
	case raft.Message:
		writeRaftMessage(t, q)
	default:
		t.Str("unknown")
	}
	if m.Copy {
		t.Str(", a copy made by the network")
	}
	if m.Lost {
		t.Str(", lost: ").Str(words.LossReason(m))
	}
	return t.End()
}

func writeRaftMessage(t *words.Builder, m raft.Message) {
	const oldRequest = ", refuses a request of an earlier term"
	term := func() *words.Builder { return t.Str("term ").Num(uint64(m.MessageTerm())) }
	switch q := m.(type) {
	case *raft.RequestVote:
		writeLastLog(term(), q.LastIndex, q.LastTerm)
	case *raft.RequestVoteReply:
		term().Str(", voteGranted ").Str(strconv.FormatBool(q.Granted))
	case *raft.PreVote:
		term().Str(", asks whether it could win term ").Num(uint64(q.Term + 1))
		writeLastLog(t, q.LastIndex, q.LastTerm)
	case *raft.PreVoteReply:
		answer := ", would not vote for it in term "
		if q.Granted {
			answer = ", would vote for it in term "
		}
		term().Str(answer).Num(uint64(q.Asked + 1))
	case *raft.TimeoutNow:
		term().Str(", start an election and take over")
	case *raft.AppendEntries:
		term().Str(", prevLogIndex ").Num(uint64(q.PrevIndex)).Str(", prevLogTerm ").Num(uint64(q.PrevTerm))
		if len(q.Entries) > 0 {
			t.Str(", entries ").Span(q.PrevIndex+1, q.PrevIndex+raft.Index(len(q.Entries)))
		} else {
			t.Str(", no entries")
		}
		t.Str(", leaderCommit ").Num(uint64(q.Commit))
	case *raft.AppendEntriesReply:
		term().Str(", success ").Str(strconv.FormatBool(q.Success))
		switch {
		case q.Success:
			t.Str(", matches up to index ").Num(uint64(q.Index))
		case q.RefusesTerm():
			t.Str(oldRequest)
		default:
			t.Str(", refuses prevLogIndex ").Num(uint64(q.Index)).Str(", suggests index ").Num(uint64(q.ConflictIndex))
		}
	case *raft.InstallSnapshot:
		term().Str(", snapshot up to ").Num(uint64(q.LastIndex)).Str(" of term ").Num(uint64(q.LastTerm))
		t.Str(", bytes ").Num(q.Offset).Str(" to ").Num(q.Offset + uint64(len(q.Data))).Str(" of ").Num(q.Size)
	case *raft.InstallSnapshotReply:
		if q.RefusesTerm() {
			term().Str(oldRequest)
		} else {
			term().Str(", has ").Num(q.Have).Str(" bytes of the snapshot up to ").Num(uint64(q.LastIndex))
		}
	default:
		t.Str("unknown")
	}
}

// writeLastLog writes the end of a candidate's log.
func writeLastLog(t *words.Builder, index raft.Index, term raft.Term) {
	t.Str(", lastLogIndex ").Num(uint64(index)).Str(", lastLogTerm ").Num(uint64(term))
}

func writeReply(t *words.Builder, q *kv.Reply) {
	t.Str("number ").Num(q.Seq).Str(", ")
	switch {
	case q.Status == cluster.Uninterpreted:
		t.Bytes(q.Value)
	case q.Swapped:
		t.Str(cluster.SwapResult(true))
	case q.Duplicate:
		t.Str("done before, not repeated")
	case q.Status == kv.OK && q.By != kv.ReadsByLog:
		words.Read(t.Str("read "), q)
	case q.Status == kv.OK:
		t.Str("done")
	case q.Status == kv.NotLeader && q.Leader != raft.None:
		t.Str("not leader, ask ").Server(q.Leader)
	case q.Status == kv.NotLeader:
		t.Str("not leader, leader unknown")
	case q.Status == kv.Expired:
		t.Str("its session has expired: it may or may not have happened")
	case q.Status == kv.Busy:
		t.Str("the leader is busy")
	default:
		t.Str("outcome unknown: the server no longer leads, or the entry is gone")
	}
}
