package inspector

import (
	"strings"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
)

// A recording is a run of another program, such as a student's Raft, that raftarium only displays. It has just a
// part of some messages. The inspector shows only that part, because the zeros in the other fields would look like
// real values.
//
// facts.CoversInternals is false in every recording. facts.CoversMessageFields is false only in the recording of a
// lab, which is a student's own program. So every recording has only a part of a client's request, but only a lab also
// lacks fields of the messages in the switch below.

// describeRecordedMessage adds the rows about a message of which a recording has only a part. For any other
// message, it adds nothing and returns false.
func (ins *inspector) describeRecordedMessage(m *cluster.MessageView) bool {
	if q, ok := m.Payload.(*kv.Request); ok && !facts.CoversInternals(ins.View) {
		ins.addRow("type", "request of a client")
		ins.addRow("operation", ins.Texts.Begin().Str("#").Num(q.Seq).Str(" ").Op(&q.Op).End())
		ins.addNumber("try", uint64(q.Try))
		ins.addRecordedFields(facts.OwnText(ins.View, q))
		return true
	}
	if facts.CoversMessageFields(ins.View) {
		return false
	}

	switch q := m.Payload.(type) {
	case *kv.Reply:
		ins.addRow("type", "reply to a client")
		ins.addRecordedFields(string(q.Value))
	case *raft.AppendEntriesReply:
		if q.Success {
			return false
		}
		ins.addTypeAndTerm("AppendEntries reply", q.Term)
		ins.addNumber("refused at", uint64(q.Index))
	case *raft.InstallSnapshot:
		ins.addTypeAndTerm("InstallSnapshot", q.Term)
		ins.addNumber("up to", uint64(q.LastIndex))
	case *raft.InstallSnapshotReply:
		ins.addTypeAndTerm("InstallSnapshot reply", q.Term)
		ins.addNumber("up to", uint64(q.LastIndex))
	default:
		return false
	}
	return true
}

// addRecordedFields adds a row for each field of a recorded program's own message, which a recording stores as
// "Name: value, Name: value".
func (ins *inspector) addRecordedFields(fields string) {
	for field := range strings.SplitSeq(fields, ", ") {
		name, value, _ := strings.Cut(field, ": ")
		ins.addRow(name, value)
	}
}
