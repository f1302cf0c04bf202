package inspector

import (
	"strconv"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/scene/internal/words"
)

func (ins *inspector) describeMessage(m *cluster.MessageView) {
	ins.section(ins.Texts.Begin().Str("MESSAGE ").Num(uint64(m.ID)).Str(" · ").Endpoint(m.From).Str(" TO ").Endpoint(m.To).End())
	if ins.describeRecordedMessage(m) {
		return
	}
	switch q := m.Payload.(type) {
	case *raft.RequestVote:
		ins.raftRows("RequestVote", q.Term)
		ins.candidateRows(m, q.LastIndex, q.LastTerm)
		ins.add("asks", ins.Texts.Begin().Str("that ").Endpoint(m.To).Str(" vote for ").Endpoint(m.From).End())
	case *raft.RequestVoteReply:
		ins.raftRows("RequestVote reply", q.Term)
		ins.add("voteGranted", strconv.FormatBool(q.Granted))
	case *raft.PreVote:
		ins.preVoteRows(m, q)
	case *raft.PreVoteReply:
		ins.preVoteReplyRows(q)
	case *raft.TimeoutNow:
		ins.raftRows("TimeoutNow", q.Term)
		ins.add("asks", ins.Texts.Begin().Str("that ").Endpoint(m.To).Str(" start an election and take over").End())
	case *raft.AppendEntries:
		ins.appendRows(m, q)
	case *raft.AppendEntriesReply:
		ins.appendReplyRows(q)
	case *raft.InstallSnapshot:
		ins.chunkRows(q)
	case *raft.InstallSnapshotReply:
		ins.chunkReplyRows(q)
	case *kv.Request:
		ins.requestRows(q)
	case *kv.Reply:
		ins.replyRows(q)
	}
	ins.flightRows(m)
}

// raftRows adds the first rows of each message of Raft.
func (ins *inspector) raftRows(name string, term raft.Term) {
	ins.add("type", name)
	ins.number("term", uint64(term))
}

// candidateRows adds the arguments of a request for a vote or a pre-vote, after its term.
func (ins *inspector) candidateRows(m *cluster.MessageView, lastIndex raft.Index, lastTerm raft.Term) {
	ins.add("candidateId", ins.Texts.Begin().Endpoint(m.From).End())
	ins.number("lastLogIndex", uint64(lastIndex))
	ins.number("lastLogTerm", uint64(lastTerm))
}

func (ins *inspector) preVoteRows(m *cluster.MessageView, q *raft.PreVote) {
	ins.raftRows("PreVote", q.Term)
	ins.candidateRows(m, q.LastIndex, q.LastTerm)
	t := ins.Texts.Begin().Str("whether ").Endpoint(m.To).Str(" would vote for ").Endpoint(m.From)
	ins.add("asks", t.Str(" in term ").Num(uint64(q.Term+1)).End())
}

func (ins *inspector) preVoteReplyRows(q *raft.PreVoteReply) {
	ins.raftRows("PreVote reply", q.Term)
	answer := "no vote in term "
	if q.Granted {
		answer = "would vote in term "
	}
	ins.add("says", ins.Texts.Begin().Str(answer).Num(uint64(q.Asked+1)).End())
}

func (ins *inspector) appendRows(m *cluster.MessageView, q *raft.AppendEntries) {
	const maxEntries = 6
	t := &ins.Texts
	ins.raftRows("AppendEntries", q.Term)
	ins.add("leaderId", t.Begin().Endpoint(m.From).End())
	ins.number("prevLogIndex", uint64(q.PrevIndex))
	ins.number("prevLogTerm", uint64(q.PrevTerm))

	if len(q.Entries) == 0 {
		ins.add("entries", "none: a heartbeat")
	} else {
		ins.add("entries", t.Begin().Span(q.PrevIndex+1, q.PrevIndex+raft.Index(len(q.Entries))).End())
	}
	for i := range min(len(q.Entries), maxEntries) {
		e := &q.Entries[i]
		index := t.Begin().Str("  ").Num(uint64(e.Index)).End()
		ins.add(index, t.Begin().Str(ins.Entries.Text(e)).Str(", term ").Num(uint64(e.Term)).End())
	}

	ins.number("leaderCommit", uint64(q.Commit))
	if ins.View.Reads != kv.ReadsByLog {
		ins.add("round", t.Begin().Num(q.Round).Str(": a reply confirms that ").Endpoint(m.From).Str(" leads").End())
	}
}

const earlierTerm = "the request is of an earlier term"

func (ins *inspector) appendReplyRows(q *raft.AppendEntriesReply) {
	t := &ins.Texts
	ins.raftRows("AppendEntries reply", q.Term)
	ins.add("success", strconv.FormatBool(q.Success))
	switch {
	case q.Success:
		ins.add("matches", t.Begin().Str("up to index ").Num(uint64(q.Index)).End())
	case q.RefusesTerm():
		ins.add("refused", earlierTerm)
	default:
		ins.add("refused", t.Begin().Str("at prevLogIndex ").Num(uint64(q.Index)).End())
		ins.add("conflict", t.Begin().Str("from ").Num(uint64(q.ConflictIndex)).Str(", term ").Num(uint64(q.ConflictTerm)).End())
	}
	if ins.View.Reads != kv.ReadsByLog && q.Round != 0 {
		ins.number("round", q.Round)
	}
}

func (ins *inspector) chunkRows(q *raft.InstallSnapshot) {
	t := &ins.Texts
	ins.raftRows("InstallSnapshot", q.Term)
	ins.add("stands for", t.Begin().Str("entries 1 to ").Num(uint64(q.LastIndex)).Str(", term ").Num(uint64(q.LastTerm)).End())
	ins.add("bytes", t.Begin().Num(q.Offset).Str(" to ").Num(q.Offset+uint64(len(q.Data))).Str(" of ").Num(q.Size).End())
}

func (ins *inspector) chunkReplyRows(q *raft.InstallSnapshotReply) {
	ins.raftRows("InstallSnapshot reply", q.Term)
	if q.RefusesTerm() {
		ins.add("refused", earlierTerm)
		return
	}
	ins.add("snapshot", ins.Texts.Begin().Str("through ").Num(uint64(q.LastIndex)).End())
	ins.add("has", ins.Texts.Begin().Num(q.Have).Str(" bytes").End())
}

func (ins *inspector) requestRows(q *kv.Request) {
	ins.add("type", "request of a client")
	ins.add("operation", ins.Texts.Begin().Op(&q.Op).End())
	ins.add("sequence", ins.Texts.Begin().Str("#").Num(q.Seq).End())
	ins.sessionOf(&q.Command)
	ins.number("try", uint64(q.Try))
}

func (ins *inspector) replyRows(q *kv.Reply) {
	t := &ins.Texts
	ins.add("type", "reply to a client")
	ins.add("sequence", t.Begin().Str("#").Num(q.Seq).End())
	ins.add("status", q.Status.String())
	switch {
	case q.Status == kv.NotLeader:
		ins.add("leader", t.Begin().Server(q.Leader).End())
	case q.By != kv.ReadsByLog:
		ins.add("read", words.Read(t.Begin(), q).End())
	case q.Status == kv.OK && q.Index > 0:
		ins.number("index", uint64(q.Index))
	}
	if len(q.Value) > 0 {
		ins.add("value", words.ShortValue(q.Value, valueBytes))
	} else if ins.View.AnswersSwap(q) {
		ins.add("result", cluster.SwapResult(q.Swapped))
	}
	if q.Duplicate {
		ins.addIn("repeat", "a duplicate: not applied again", ins.Theme.OK)
	}
}

// flightRows adds the times at which a message was sent, and arrives or was lost.
func (ins *inspector) flightRows(m *cluster.MessageView) {
	t := &ins.Texts
	ins.add("sent", t.Begin().Clock(m.Sent).Str(" s, in event ").Num(uint64(m.Cause)).End())
	ins.linkRow(m.Cause, m.Sent)
	if m.Lost {
		ins.addIn("lost", t.Begin().Clock(m.LostAt).Str(" s, ").Str(words.LossReason(m)).End(), ins.Theme.Danger)
		ins.linkRow(0, m.LostAt)
		if ins.in.Event.ID != 0 {
			ins.eventRow("lost in")
		}
	} else {
		ins.add("arrives", t.Begin().Clock(m.Due).Str(" s, in ").Duration(m.Due.Sub(ins.View.Now)).End())
		ins.linkRow(0, m.Due)
	}
	if m.Copy {
		ins.addIn("copy", "a duplicate made by the network", ins.Theme.Warning)
	}
}
