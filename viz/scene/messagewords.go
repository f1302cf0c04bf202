package scene

import (
	"strconv"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// messageLabel returns the label of a message, "" for none, and its priority.
func (cv *canvas) messageLabel(v *cluster.View, m *cluster.MessageView) (text string, priority uint8) {
	t := &cv.texts
	switch q := m.Payload.(type) {
	case *raft.RequestVote:
		return t.begin().str("vote? term ").num(uint64(q.Term)).end(), 0
	case *raft.RequestVoteReply:
		if q.Granted {
			return "yes", 1
		}
		return "no", 1
	case *raft.PreVote:
		return t.begin().str("pre-vote? term ").num(uint64(q.Term + 1)).end(), 0
	case *raft.PreVoteReply:
		if q.Granted {
			return "would vote", 1
		}
		return "would not vote", 1
	case *raft.TimeoutNow:
		return "take over", 0
	case *raft.AppendEntries:
		if len(q.Entries) > 0 {
			return cv.entriesLabel(q), 1
		}
	case *raft.AppendEntriesReply:
		if !q.Success {
			return "refused", 0
		}
	case *raft.InstallSnapshot:
		return chunkLabel(t, q), 0
	case *kv.Request:
		t.begin().shortOp(&q.Op)
		if q.Try > 1 {
			return t.str(" · try ").num(uint64(q.Try)).end(), 0
		}
		return t.end(), 2
	case *kv.Reply:
		switch {
		case q.Status == cluster.Uninterpreted:
			return "reply", 2
		case v.AnswersSwap(q):
			return cluster.SwapResult(q.Swapped), 0
		case q.Duplicate:
			return "saved ok", 0
		case q.Status == kv.OK:
			return "ok", 2
		case q.Status == kv.NotLeader && q.Leader != raft.None:
			return t.begin().str("ask ").server(q.Leader).end(), 1
		case q.Status == kv.NotLeader:
			return "no leader", 1
		case q.Status == kv.Expired:
			return "expired", 0
		case q.Status == kv.Busy:
			return "busy", 0
		default:
			return "overwritten", 0
		}
	}
	return "", 0
}

// messageType returns the name of a message. Those of Raft have the names of the paper.
func messageType(payload any) string {
	switch q := payload.(type) {
	case *raft.RequestVote:
		return "RequestVote"
	case *raft.RequestVoteReply:
		return "RequestVote reply"
	case *raft.PreVote:
		return "PreVote"
	case *raft.PreVoteReply:
		return "PreVote reply"
	case *raft.TimeoutNow:
		return "TimeoutNow"
	case *raft.AppendEntries:
		if len(q.Entries) == 0 {
			return "Heartbeat"
		}
		return "AppendEntries"
	case *raft.AppendEntriesReply:
		return "AppendEntries reply"
	case *raft.InstallSnapshot:
		return "InstallSnapshot"
	case *raft.InstallSnapshotReply:
		return "InstallSnapshot reply"
	case *kv.Request:
		return "Request"
	case *kv.Reply:
		return "Answer"
	}
	return "Message"
}

// messageWords lists the contents of a message, with the names of Figure 2.
func messageWords(t *texts, m *cluster.MessageView) string {
	t.begin()
	switch q := m.Payload.(type) {
	case *raft.RequestVote:
		t.str("term ").num(uint64(q.Term)).lastLog(q.LastIndex, q.LastTerm)
	case *raft.RequestVoteReply:
		t.str("term ").num(uint64(q.Term)).str(", voteGranted ").str(strconv.FormatBool(q.Granted))
	case *raft.PreVote:
		t.str("term ").num(uint64(q.Term)).str(", asks whether it could win term ").num(uint64(q.Term + 1))
		t.lastLog(q.LastIndex, q.LastTerm)
	case *raft.PreVoteReply:
		t.str("term ").num(uint64(q.Term))
		if q.Granted {
			t.str(", would vote for it in term ")
		} else {
			t.str(", would not vote for it in term ")
		}
		t.num(uint64(q.Asked + 1))
	case *raft.TimeoutNow:
		t.str("term ").num(uint64(q.Term)).str(", start an election and take over")
	case *raft.AppendEntries:
		t.str("term ").num(uint64(q.Term))
		t.str(", prevLogIndex ").num(uint64(q.PrevIndex)).str(", prevLogTerm ").num(uint64(q.PrevTerm))
		if len(q.Entries) > 0 {
			t.str(", entries ").span(q.PrevIndex+1, q.PrevIndex+raft.Index(len(q.Entries)))
		} else {
			t.str(", no entries")
		}
		t.str(", leaderCommit ").num(uint64(q.Commit))
	case *raft.AppendEntriesReply:
		t.str("term ").num(uint64(q.Term)).str(", success ").str(strconv.FormatBool(q.Success))
		switch {
		case q.Success:
			t.str(", matches up to index ").num(uint64(q.Index))
		case q.RefusesTerm():
			t.str(", refuses a request of an earlier term")
		default:
			t.str(", refuses prevLogIndex ").num(uint64(q.Index)).str(", suggests index ").num(uint64(q.ConflictIndex))
		}
	case *raft.InstallSnapshot:
		chunkWords(t, q)
	case *raft.InstallSnapshotReply:
		t.str("term ").num(uint64(q.Term))
		if q.RefusesTerm() {
			t.str(", refuses a request of an earlier term")
			break
		}
		t.str(", has ").num(q.Have).str(" bytes of the snapshot up to ").num(uint64(q.LastIndex))
	case *kv.Request:
		t.op(&q.Op).str(", number ").num(q.Seq).str(", try ").num(uint64(q.Try))
	case *kv.Reply:
		t.str("number ").num(q.Seq)
		switch {
		case q.Status == cluster.Uninterpreted:
			t.str(", ").str(string(q.Value))
		case q.Swapped:
			t.str(", ").str(cluster.SwapResult(true))
		case q.Duplicate:
			t.str(", done before, not repeated")
		case q.Status == kv.OK && q.By != kv.ReadsByLog:
			readWords(t.str(", read "), q)
		case q.Status == kv.OK:
			t.str(", done")
		case q.Status == kv.NotLeader && q.Leader != raft.None:
			t.str(", not leader, ask ").server(q.Leader)
		case q.Status == kv.NotLeader:
			t.str(", not leader, leader unknown")
		case q.Status == kv.Expired:
			t.str(", its session has expired: it may or may not have happened")
		case q.Status == kv.Busy:
			t.str(", the leader is busy")
		default:
			t.str(", its entry was overwritten")
		}
	default:
		t.str("unknown")
	}
	if m.Copy {
		t.str(", a copy made by the network")
	}
	if m.Lost {
		t.str(", lost: ").str(lostWords(m))
	}
	return t.end()
}

// lastLog writes the end of a candidate's log.
func (t *texts) lastLog(index raft.Index, term raft.Term) *texts {
	return t.str(", lastLogIndex ").num(uint64(index)).str(", lastLogTerm ").num(uint64(term))
}

// lostWords returns the reason for the loss of a message.
func lostWords(m *cluster.MessageView) string {
	switch m.Why {
	case "loss":
		return "by the network"
	case "cut":
		return "the link is cut"
	case "dropped":
		return "dropped by an action"
	case "down":
		return "the receiver is down"
	}
	return m.Why
}
