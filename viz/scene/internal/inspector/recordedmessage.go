package inspector

import (
	"strings"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
)

// A recording is a run of another program, such as a student's Raft, that raftarium only displays. Some of its messages
// are incomplete. The inspector omits the missing fields, because their zeros would look like real values.
//
// Client requests are incomplete in every recording (facts.CoversInternals is false). The messages in the switch below
// are only incomplete in recordings of a student's lab (facts.CoversMessageFields is false).

// describeRecordedMessage describes a partially recorded message. For any other message, it adds nothing and returns
// false.
func describeRecordedMessage(rows *table, v *cluster.View, m *cluster.MessageView) bool {
	if q, ok := m.Payload.(*kv.Request); ok && !facts.CoversInternals(v) {
		rows.add("type", "client request")
		rows.add("operation", rows.texts.Begin().Str("#").Num(q.Seq).Str(" ").Op(&q.Op).End())
		rows.addNumber("try", uint64(q.Try))
		addRecordedFields(rows, facts.OwnText(v, q))
		return true
	}
	if facts.CoversMessageFields(v) {
		return false
	}

	switch q := m.Payload.(type) {
	case *kv.Reply:
		rows.add("type", "reply to a client")
		addRecordedFields(rows, string(q.Value))
	case *raft.AppendEntriesReply:
		if q.Success {
			return false
		}
		addTypeAndTerm(rows, "AppendEntries reply", q.Term)
		rows.addNumber("refused at", uint64(q.Index))
	case *raft.InstallSnapshot:
		addTypeAndTerm(rows, "InstallSnapshot", q.Term)
		rows.addNumber("up to", uint64(q.LastIndex))
	case *raft.InstallSnapshotReply:
		addTypeAndTerm(rows, "InstallSnapshot reply", q.Term)
		rows.addNumber("up to", uint64(q.LastIndex))
	default:
		return false
	}
	return true
}

// addRecordedFields adds a row per field of a recorded message. fields has the form "Name: value, Name: value".
func addRecordedFields(rows *table, fields string) {
	for field := range strings.SplitSeq(fields, ", ") {
		name, value, _ := strings.Cut(field, ": ")
		rows.add(name, value)
	}
}

func addTypeAndTerm(rows *table, name string, term raft.Term) {
	rows.add("type", name)
	rows.addNumber("term", uint64(term))
}
