package narration

import (
	"fmt"
	"strings"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/internal/mark"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Describe returns a short description of a trace record, without its time.
func Describe(r *netsim.Record) string {
	to, from := "", ""
	if r.Node != 0 {
		to = words.Upper(script.EndpointAt(r.Node))
	}
	if r.Peer != 0 {
		from = words.Upper(script.EndpointAt(r.Peer))
	}
	switch r.Kind {
	case mark.KindStart:
		return "the run starts"
	case mark.KindAction:
		if a, ok := r.Payload.(script.Action); ok {
			return "action: " + script.Concealed(a)
		}
	case netsim.Delivery:
		return fmt.Sprintf("%s gets from %s: %s", to, from, DescribeMessage(r.Payload))
	case netsim.Lost:
		return fmt.Sprintf("lost on the way from %s to %s (%s): %s", from, to, r.Why, DescribeMessage(r.Payload))
	case netsim.Timer:
		return describeTimer(r, to)
	case netsim.Written:
		return fmt.Sprintf("%s's disk completes write %d", to, r.Key)
	}
	return r.Kind.String()
}

// describeTimer describes a timer expiring. owner names its server or client.
func describeTimer(r *netsim.Record, owner string) string {
	isClient := r.Node > script.MaxServers
	_, isBackoff := r.Payload.(mark.Pause)
	switch {
	case r.Node == mark.Operator:
		return "the operator checks a membership change"
	case isClient && r.Key == mark.TimerClientPlayback:
		return owner + " continues"
	case isBackoff:
		return owner + "'s pause before a retry ends"
	case isClient:
		return owner + "'s request times out"
	}

	key := raft.TimerKey(r.Key)
	inRecordedRange := key >= mark.TimerRecorded && key < mark.TimerRecorded+mark.TimerPlayback
	switch {
	case key == mark.TimerPlayback:
		return owner + " acts on a timer or a call"
	case key == mark.TimerSynced:
		return owner + "'s disk completes a write"
	case inRecordedRange:
		key -= mark.TimerRecorded
	}
	return fmt.Sprintf("%s's %s timer runs out", owner, key)
}

// DescribeMessage returns a short description of a raft.Message, *kv.Request or *kv.Reply.
func DescribeMessage(payload any) string {
	switch m := payload.(type) {
	case *raft.RequestVote:
		if m.Transfer {
			return fmt.Sprintf("vote for me in term %d? this is a leadership transfer; my log ends at %d, term %d", m.Term, m.LastIndex, m.LastTerm)
		}
		return fmt.Sprintf("vote for me in term %d? my log ends at %d, term %d", m.Term, m.LastIndex, m.LastTerm)
	case *raft.RequestVoteReply:
		if m.Granted {
			return fmt.Sprintf("you have my vote in term %d", m.Term)
		}
		return fmt.Sprintf("I do not vote for you; my term is %d", m.Term)
	case *raft.PreVote:
		return fmt.Sprintf("could I win term %d? my log ends at %d, term %d", m.Term+1, m.LastIndex, m.LastTerm)
	case *raft.PreVoteReply:
		if m.Granted {
			return fmt.Sprintf("I would vote for you in term %d; my term is %d", m.Asked+1, m.Term)
		}
		return fmt.Sprintf("I would not vote for you in term %d; my term is %d", m.Asked+1, m.Term)
	case *raft.TimeoutNow:
		return fmt.Sprintf("I lead term %d: start an election now", m.Term)
	case *raft.AppendEntries:
		if n := len(m.Entries); n > 0 {
			return fmt.Sprintf("AppendEntries with %s after %d (term %d), commit %d, term %d",
				words.Span(m.Entries[0].Index, m.Entries[n-1].Index), m.PrevIndex, m.PrevTerm, m.Commit, m.Term)
		}
		return fmt.Sprintf("heartbeat after %d (term %d), commit %d, term %d", m.PrevIndex, m.PrevTerm, m.Commit, m.Term)
	case *raft.AppendEntriesReply:
		return describeAppendReply(m)
	case *raft.InstallSnapshot:
		if m.Size == 0 { // recordings omit the data
			return fmt.Sprintf("the snapshot up to %d (term %d), term %d", m.LastIndex, m.LastTerm, m.Term)
		}
		return fmt.Sprintf("%s of the snapshot up to %d (term %d), bytes %d-%d of %d, term %d",
			chunkText(chunkOf(m)), m.LastIndex, m.LastTerm, m.Offset, m.Offset+uint64(len(m.Data)), m.Size, m.Term)
	case *raft.InstallSnapshotReply:
		return describeSnapshotReply(m)
	case *kv.Request:
		return fmt.Sprintf("%s (request %d, try %d)", OpText(m.Op), m.Seq, m.Try)
	case *kv.Reply:
		text := fmt.Sprintf("%s (request %d)", m.Status, m.Seq)
		if m.Swapped {
			text += ", " + words.SwapResult(true)
		}
		switch {
		case m.Status == mark.Uninterpreted:
			return fmt.Sprintf("{%s} (request %d)", m.Value, m.Seq)
		case m.Status == kv.OK && m.Duplicate:
			text += ", a duplicate that was not applied again"
		case m.Status == kv.OK && m.By == kv.ReadsByLease:
			text += fmt.Sprintf(", read as of entry %d under a lease", m.Index)
		case m.Status == kv.OK && m.By == kv.ReadsByIndex:
			text += fmt.Sprintf(", read as of entry %d by read index", m.Index)
		case m.Status == kv.Expired:
			text += ": it may or may not have happened"
		case m.Status == kv.NotLeader && m.Leader != raft.None:
			text += ", ask " + words.Name(m.Leader)
		}
		return text
	}
	return strings.TrimPrefix(fmt.Sprintf("%T", payload), "*")
}

// OpText formats an operation in full, escaping characters that are unsafe for a terminal.
func OpText(o kv.Op) string {
	var memory [64]byte
	return string(words.Escape(script.Visible).AppendOperation(memory[:0], &o))
}

func describeAppendReply(m *raft.AppendEntriesReply) string {
	lacksHint := !m.RefusesTerm() && m.ConflictIndex == 0 && m.ConflictTerm == 0
	switch {
	case m.Success:
		return fmt.Sprintf("stored up to %d, term %d", m.Index, m.Term)
	case m.Round == mark.Recorded, lacksHint: // the reply gives no reason
		return fmt.Sprintf("refused the AppendEntries after %d, my term is %d", m.Index, m.Term)
	case m.RefusesTerm() && m.Round != 0: // show the round, because it can cause a stale read
		return fmt.Sprintf("refused: the request of round %d is from an earlier term, my term is %d", m.Round, m.Term)
	case m.RefusesTerm():
		return fmt.Sprintf("refused: the request is from an earlier term, my term is %d", m.Term)
	}
	from := ""
	if m.ConflictIndex != 0 {
		from = fmt.Sprintf(" (try from %d)", m.ConflictIndex)
	}
	if m.ConflictTerm != 0 {
		return fmt.Sprintf("refused: my entry %d is from term %d%s, my term is %d", m.Index, m.ConflictTerm, from, m.Term)
	}
	return fmt.Sprintf("refused: I have no entry %d%s, my term is %d", m.Index, from, m.Term)
}

func describeSnapshotReply(m *raft.InstallSnapshotReply) string {
	if m.Offset == mark.Recorded {
		return fmt.Sprintf("reply to the snapshot up to %d, my term is %d", m.LastIndex, m.Term)
	}
	if m.RefusesTerm() {
		return fmt.Sprintf("refused: the snapshot is from the leader of an earlier term, my term is %d", m.Term)
	}
	return fmt.Sprintf("I have %s of the snapshot up to %d, my term is %d", words.Count(m.Have, "byte"), m.LastIndex, m.Term)
}
