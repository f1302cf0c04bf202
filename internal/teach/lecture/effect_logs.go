package lecture

import (
	"fmt"
	"slices"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// entriesText names the entries from the given index onwards. For a single Put, it includes the operation.
func entriesText(log *raft.Status, from raft.Index) string {
	text := words.Span(from, max(log.Last(), from))
	e := log.Entry(from)
	if e == nil || from != log.Last() || e.Kind != raft.EntryCommand {
		return text
	}
	if command, err := kv.DecodeCommand(e.Data); err == nil && command.Op.Kind == kv.Put && command.Client != cluster.GivenClient {
		operation, _ := words.Escape(script.Visible).AppendShortOperation(nil, &command.Op)
		text += " (" + string(operation) + ")"
	}
	return text
}

func describeSnapshot(notes turnNotes, _ *turnViews) string {
	return notes.lastText(cluster.SaysSnapshotInstalled)
}

// describeLostEntries describes the turn's first log truncation, naming every server that truncated at that index.
func describeLostEntries(notes turnNotes, v *turnViews) string {
	removals := notes.filter(cluster.SaysEntriesRemoved)
	if removals == nil {
		return ""
	}
	first := removals[0]
	ids := serversOf(slices.DeleteFunc(removals, func(n *cluster.Note) bool { return n.Index != first.Index }))
	if before := v.start.Server(first.Server); before != nil && len(ids) == 1 {
		return words.Name(first.Server) + " loses its " + entriesText(&before.Raft, first.Index)
	}
	return fmt.Sprintf("%s lose their entry %d", words.Names(ids), first.Index)
}

// describeCommit describes the turn's last commit, and points out if the entry isn't on a majority of the voters, or
// is on no disk.
func describeCommit(notes turnNotes, v *turnViews) string {
	n := notes.last(cluster.SaysCommit)
	if n == nil {
		return ""
	}
	text := fmt.Sprintf("%s commits entry %d", words.Name(n.Server), n.Index)
	leader := v.end.Server(n.Server)
	if leader == nil || leader.Raft.Commit < n.Index || leader.Raft.Entry(n.Index) == nil || !v.end.Settled {
		return text
	}

	ids := v.holders(leader.Raft.Entry(n.Index))
	onDisk := func(id raft.ID) bool { return v.end.Server(id).Durable >= n.Index }
	switch {
	case !v.isMajority(ids):
		text += fmt.Sprintf(", even though only %s %s it", words.Names(ids), words.ByCount(len(ids), "has", "have"))
	case !slices.ContainsFunc(ids, onDisk):
		text += ", even though it isn't on any disk"
	}
	return text
}

// describeOldTermEntry describes a new leader that won't commit a majority-replicated entry from an earlier term
// (Raft paper, section 5.4.2).
func describeOldTermEntry(notes turnNotes, v *turnViews) string {
	leader := v.end.Leader()
	if leader == nil || !leader.Quorum || notes.last(cluster.SaysWin) == nil {
		return ""
	}
	e := leader.Raft.Entry(leader.Raft.Last())
	if e == nil || e.Term == leader.Raft.Term {
		return ""
	}
	committed := v.end.Ledger.CommittedTerm(e.Index) != 0
	if committed || !v.isMajority(v.holders(e)) {
		return ""
	}
	return fmt.Sprintf("A majority has entry %d, but it's from an earlier term, so the leader doesn't commit it", e.Index)
}

// describeReplication names the followers whose logs grew, unless a commit or snapshot already implies that.
func describeReplication(notes turnNotes, v *turnViews) string {
	ids := v.serversWhere(func(before, after *cluster.ServerView) bool {
		return after.Raft.Role == raft.Follower && after.Raft.Last() > before.Raft.Last()
	})
	if ids == nil || notes.last(cluster.SaysCommit, cluster.SaysSnapshotInstalled) != nil {
		return ""
	}
	return words.Names(ids) + words.ByCount(len(ids), " copies", " copy") + " the leader's log"
}
