package inspector

import (
	"strings"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/known"
)

// describeRecordedMessage describes the messages of which a recording has only a part. It returns
// false for the others.
func (ins *inspector) describeRecordedMessage(m *cluster.MessageView) bool {
	if q, ok := m.Payload.(*kv.Request); ok && !known.Internals(ins.View) {
		ins.add("type", "request of a client")
		ins.add("operation", ins.Texts.Begin().Str("#").Num(q.Seq).Str(" ").Op(&q.Op).End())
		ins.number("try", uint64(q.Try))
		ins.ownFields(known.OwnText(ins.View, q))
		return true
	}
	if known.MessageFields(ins.View) {
		return false
	}

	switch q := m.Payload.(type) {
	case *kv.Reply:
		ins.add("type", "reply to a client")
		ins.ownFields(string(q.Value))
	case *raft.AppendEntriesReply:
		if q.Success {
			return false
		}
		ins.raftRows("AppendEntries reply", q.Term)
		ins.number("refused at", uint64(q.Index))
	case *raft.InstallSnapshot:
		ins.raftRows("InstallSnapshot", q.Term)
		ins.number("up to", uint64(q.LastIndex))
	case *raft.InstallSnapshotReply:
		ins.raftRows("InstallSnapshot reply", q.Term)
		ins.number("up to", uint64(q.LastIndex))
	default:
		return false
	}
	return true
}

// ownFields adds a row for each field of a recorded program's own message, which a recording stores as
// "Name: value, Name: value".
func (ins *inspector) ownFields(fields string) {
	for field := range strings.SplitSeq(fields, ", ") {
		name, value, _ := strings.Cut(field, ": ")
		ins.add(name, value)
	}
}
