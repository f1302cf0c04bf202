package entrytext

import (
	"fmt"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/names"
	"raftarium/viz/scene"
)

// DescribeMessage returns the text for a message of the view. Its reason has the fields of the message.
func DescribeMessage(in In, m *cluster.MessageView) Text {
	from, to := names.Endpoint(m.From), names.Endpoint(m.To)
	t := Text{Title: "Message from " + from + " to " + to, Marks: []scene.Thing{scene.ThingMessage(m.ID)}}
	t.Picture.Shape = Disc

	sentence := from + " sends " + to + " a message"
	switch q := m.Payload.(type) {
	case *kv.Request:
		sentence = fmt.Sprintf("%s sends %s to %s in a request", from, Name(&q.Op), to)
		t.Picture.Label = Label(&q.Op)
	case *kv.Reply:
		sentence = fmt.Sprintf(replyFormat(q), from, to)
	case *raft.AppendEntries:
		sentence = fmt.Sprintf("%s sends %s a heartbeat, an AppendEntries without entries", from, to)
		if len(q.Entries) > 0 {
			sentence = fmt.Sprintf("%s sends %s to %s in an AppendEntries", from, in.nouns(q.Entries), to)
			t.Picture.Label = labelOf(&q.Entries[0])
		}
	case raft.Message:
		sentence = fmt.Sprintf(raftFormat(q), from, to)
	}
	if m.Lost {
		sentence += ", but the message is lost"
	}
	t.Verdict = sentence + "."

	if q, ok := m.Payload.(raft.Message); ok {
		t.Picture.Term = q.MessageTerm()
	}
	if facts.CoversMessageFields(in.View) && !in.HidesTerms {
		t.Reason = scene.MessageFields(m)
	}
	return t
}

// nouns names the entries of a message: "D", "D and E", or "5 entries".
func (in *In) nouns(entries []raft.Entry) string {
	switch len(entries) {
	case 1:
		return in.noun(&entries[0])
	case 2:
		return in.noun(&entries[0]) + " and " + in.noun(&entries[1])
	}
	return fmt.Sprintf("%d entries", len(entries))
}

// replyFormat returns the format of the sentence for a reply to a client. Its two %s are the sender and the receiver.
func replyFormat(q *kv.Reply) string {
	switch {
	case q.Status == kv.OK && q.Duplicate:
		return "%s sends %s the saved reply from its session table"
	case q.Status == kv.OK:
		return "%s sends %s the result of its request"
	case q.Status == kv.NotLeader:
		return "%s tells %s to ask another server"
	case q.Status == cluster.Uninterpreted:
		return "%s replies to %s"
	}
	return "%s replies to %s without a result"
}

// raftFormat is like replyFormat, for the messages of Raft other than AppendEntries.
func raftFormat(m raft.Message) string {
	either := func(yes bool, accepts, refuses string) string {
		if yes {
			return accepts
		}
		return refuses
	}

	switch q := m.(type) {
	case *raft.AppendEntriesReply:
		return either(q.Success, "%s accepts an AppendEntries of %s", "%s refuses an AppendEntries of %s")
	case *raft.RequestVote:
		return "%s asks %s for its vote in a RequestVote"
	case *raft.RequestVoteReply:
		return either(q.Granted, "%s gives %s its vote", "%s refuses %s its vote")
	case *raft.PreVote:
		return "%s asks whether %s would vote for it"
	case *raft.PreVoteReply:
		return either(q.Granted, "%s would vote for %s", "%s would not vote for %s")
	case *raft.TimeoutNow:
		return "%s asks %s to take over as the leader"
	case *raft.InstallSnapshot:
		return "%s sends %s a chunk of its snapshot in an InstallSnapshot"
	case *raft.InstallSnapshotReply:
		return "%s replies to an InstallSnapshot of %s"
	}
	return "%s sends %s a message"
}
