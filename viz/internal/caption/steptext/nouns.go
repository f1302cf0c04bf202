package steptext

import (
	"cmp"
	"fmt"
	"slices"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/caption/entrytext"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/names"
)

// This file names operations, entries, messages and their receivers.

// operationNoun returns "D" for an Append of that letter, or else the operation's cell label in quotes.
func operationNoun(op *kv.Op) string {
	isLetter := op.Kind == kv.Append && len(op.Value) == 1 && op.Value >= "A" && op.Value <= "Z"
	switch {
	case isLetter && op.Value == "I": // "I is committed" reads like a mistake
		return "“I”"
	case isLetter:
		return op.Value
	case op.Kind == kv.Register:
		return "the registration"
	}
	return "“" + entrytext.Name(op) + "”"
}

// entryNoun names an entry as its cell does: "D", "the no-op" or "entry 7". Under load, cells show no operations.
func entryNoun(v *cluster.View, e *raft.Entry) string {
	command := facts.CommandOf(e)
	switch {
	case e.Kind == raft.EntryNoOp:
		return "the no-op"
	case facts.IsFromClient(&command) && command.Op.Kind != kv.Register && !facts.UnderLoad(v):
		return operationNoun(&command.Op)
	}
	return rangeNoun(e.Index, e.Index)
}

// rangeNoun names the entries from first to last by their indexes.
func rangeNoun(first, last raft.Index) string {
	switch last {
	case first:
		return fmt.Sprint("entry ", first)
	case first + 1:
		return fmt.Sprintf("entries %d and %d", first, last)
	}
	return fmt.Sprintf("entries %d to %d", first, last)
}

// someEntriesNoun names a single entry by its index, and counts several: "entry 7" or "3 entries".
func someEntriesNoun(indexes []raft.Index) string {
	if len(indexes) == 1 {
		return rangeNoun(indexes[0], indexes[0])
	}
	return fmt.Sprint(len(indexes), " entries")
}

// voteNoun returns "its vote for S2" or "its vote for itself".
func voteNoun(voter, candidate raft.ID) string {
	return "its vote for " + words.Either(candidate == voter, "itself", words.Name(candidate))
}

// roleNoun returns "the leader", "a candidate" or "a follower".
func roleNoun(role raft.Role) string {
	return words.Either(role == raft.Leader, "the ", "a ") + role.String()
}

// batchNoun names the entries in an AppendEntries, which must have some.
func batchNoun(v *cluster.View, entries []raft.Entry) string {
	if len(entries) == 1 {
		return entryNoun(v, &entries[0])
	}
	return rangeNoun(entries[0].Index, entries[len(entries)-1].Index)
}

// messageNoun names a message's type without an article. It doesn't reveal what a reply says.
func messageNoun(payload any) string {
	switch payload.(type) {
	case *kv.Request:
		return "request"
	case *raft.AppendEntries:
		return words.Either(isHeartbeat(payload), "heartbeat", "AppendEntries")
	case *raft.RequestVote:
		return "RequestVote"
	case *raft.PreVote:
		return "pre-vote request"
	case *raft.InstallSnapshot:
		return "InstallSnapshot"
	case *raft.TimeoutNow:
		return "TimeoutNow"
	}
	return "reply"
}

func isReplyType(payload any) bool {
	switch payload.(type) {
	case *raft.AppendEntriesReply, *raft.RequestVoteReply, *raft.PreVoteReply, *raft.InstallSnapshotReply, *kv.Reply:
		return true
	}
	return false
}

func isHeartbeat(payload any) bool {
	m, ok := payload.(*raft.AppendEntries)
	return ok && len(m.Entries) == 0
}

// maxNamed is the most servers or clients that a sentence lists by name.
const maxNamed = 4

// receiversNoun names the receivers of messages, which are all servers or all clients: "S2 and S3", "the others" or "7
// clients".
func receiversNoun(v *cluster.View, messages []*cluster.MessageView) string {
	var receivers []script.Endpoint
	for _, m := range messages {
		receivers = append(receivers, m.To)
	}
	slices.SortFunc(receivers, func(a, b script.Endpoint) int {
		return cmp.Or(cmp.Compare(a.Server, b.Server), cmp.Compare(a.Client, b.Client))
	})
	receivers = slices.Compact(receivers)

	toServers := receivers[0].Server != raft.None
	betweenServers := toServers && messages[0].From.Server != raft.None
	switch {
	case betweenServers && len(receivers) > 1 && len(receivers) == len(v.Servers)-1:
		return "the others"
	case len(receivers) > maxNamed:
		return words.Count(len(receivers), words.Either(toServers, "server", "client"))
	}

	var named []string
	for _, receiver := range receivers {
		named = append(named, names.Endpoint(receiver))
	}
	return words.List(named)
}
