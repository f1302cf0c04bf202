package entrytext

import (
	"cmp"
	"fmt"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/names"
	"raftarium/viz/scene"
)

// DescribeMessage returns the card for m, which may already have arrived. The reason explains the receiver's decision
// (see [CompareRequest]), or else lists the message's fields.
func DescribeMessage(in In, m *cluster.MessageView) Text {
	from, to := names.Endpoint(m.From), names.Endpoint(m.To)
	t := Text{Title: "Message from " + from + " to " + to, Marks: []scene.Thing{scene.ThingMessage(m.ID)}}
	t.Icon = Icon{Shape: Glyph, Message: m}

	sentence := from + " sends " + to + " a message"
	switch q := m.Payload.(type) {
	case *kv.Request:
		sentence = fmt.Sprintf("%s sends %s to %s in a request", from, Name(&q.Op), to)
		t.Icon = RequestIcon(&q.Op, q.Seq)
	case *kv.Reply:
		sentence = fmt.Sprintf(replyFormat(q), from, to)
		t.Icon = replyIcon(in.View, q)
	case *raft.AppendEntries:
		sentence = fmt.Sprintf("%s sends %s a heartbeat, an AppendEntries without entries", from, to)
		if len(q.Entries) > 0 {
			sentence = fmt.Sprintf("%s sends %s to %s in an AppendEntries", from, in.nouns(q.Entries), to)
			if label := labelOf(&q.Entries[0]); label != "" {
				t.Icon = Icon{Shape: Disc, Label: label}
			}
		}
	case raft.Message:
		sentence = fmt.Sprintf(raftFormat(q), from, to)
	}
	if m.Lost {
		sentence += ", but the message is lost"
	}
	t.Verdict = sentence + "."

	if q, ok := m.Payload.(raft.Message); ok {
		t.Icon.Term = q.MessageTerm()
	}
	if facts.CoversMessageFields(in.View) && !in.HidesTerms {
		t.Reason = scene.MessageFields(m)
	}
	if !in.HidesTerms && !in.AtQuestion {
		t.addDecision(in.View, m)
	}
	return t
}

// addDecision adds the comparison that m's receiver makes and its reason, or explains why there is none.
func (t *Text) addDecision(v *cluster.View, m *cluster.MessageView) {
	d, known := v.DecisionOf(m)
	receiver := v.Server(m.To.Server)
	inFlight := !m.Lost && v.Message(m.ID) != nil
	receiverIsDown := receiver != nil && !receiver.Up && facts.CoversInternals(v)
	switch {
	case !known && inFlight && receiverIsDown:
		t.Reason = words.Name(receiver.ID) + " is down, so it gets no messages."
	case !known || d.Unmatched:
	case d.Sticky && !d.Yes:
		t.Reason = words.Name(d.Server) + " ignores vote requests while it believes that a leader may be alive."
	case d.Event != 0 && !d.Replied:
		t.Reason = words.Name(d.Server) + " did not reply when this request arrived."
	default:
		c, reason := CompareRequest(v, &d)
		if c == nil {
			return
		}
		t.Comparison, t.Reason = c, reason
		for _, cell := range c.Cells {
			t.Marks = append(t.Marks, scene.ThingCell(cell.Server, cell.From))
		}
	}
}

// RequestIcon returns the icon for a client request, labelled with its letter or else its sequence number.
func RequestIcon(op *kv.Op, seq uint64) Icon {
	const longestNumber = 99
	return Icon{Shape: Disc, Label: cmp.Or(Label(op), words.Either(seq <= longestNumber, fmt.Sprint("#", seq), "#"))}
}

// replyIcon returns the icon for a reply. Replies don't include the operation, so the letter comes from the client.
func replyIcon(v *cluster.View, q *kv.Reply) Icon {
	op := new(kv.Op)
	if c := v.Client(q.Client); c != nil {
		if id, own := facts.OperationOf(c); id.Seq == q.Seq && own != nil {
			op = own
		}
	}
	p := RequestIcon(op, q.Seq)
	p.Shape = HollowDisc
	if q.Status == kv.OK {
		p.Shape = ResultDisc
	}
	return p
}

// replyFormat returns a format string describing a reply to a client. Its arguments are the sender and the receiver.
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

// raftFormat is like replyFormat, but for Raft messages other than AppendEntries.
func raftFormat(m raft.Message) string {
	switch q := m.(type) {
	case *raft.AppendEntriesReply:
		return words.Either(q.Success, "%s accepts %s's AppendEntries", "%s refuses %s's AppendEntries")
	case *raft.RequestVote:
		return "%s asks %s for its vote in a RequestVote"
	case *raft.RequestVoteReply:
		return words.Either(q.Granted, "%s votes for %s", "%s refuses to vote for %s")
	case *raft.PreVote:
		return "%s asks whether %s would vote for it"
	case *raft.PreVoteReply:
		return words.Either(q.Granted, "%s would vote for %s", "%s would not vote for %s")
	case *raft.TimeoutNow:
		return "%s asks %s to take over as the leader"
	case *raft.InstallSnapshot:
		return "%s sends %s a chunk of its snapshot in an InstallSnapshot"
	case *raft.InstallSnapshotReply:
		return "%s replies to %s's InstallSnapshot"
	}
	return "%s sends %s a message"
}
