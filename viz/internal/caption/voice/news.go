package voice

import (
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/known"
)

// earlier is the state before a note. It is zero at an arrival.
type earlier struct {
	uncommitted []raft.Entry // of the note's server
	committed   raft.Index   // by the cluster
}

// news returns the fact of the note at an index, or the zero fact. The view may be later than the
// note.
func (in *Instant) news(i int, before earlier) fact {
	n := &in.Notes[i]
	var f fact
	switch s := in.Server(n.Server); {
	case n.Kind == cluster.NoteAction:
		f = in.action(n)
	case n.Client != 0:
		f = in.operationNews(i)
		// Auto cannot slow down for each of the many operations of a workload or a recording.
		if f.rank == major && (in.HasWorkload() || !known.Actions(in.View)) && !in.isSingle(n.Client, n.Op) {
			f.rank, f.topic = routine, topic{kind: topicWorkload}
		}
	case n.Says == cluster.SaysMembershipChange:
		f = in.membershipChange(n)
	case n.Says == cluster.SaysMachineStopped, n.Says == cluster.SaysTornWrite, n.Says == cluster.SaysTransferRefused:
		f = quote(major, eventTopic(n), n)
	case s != nil:
		f = in.serverNews(i, s, before)
	}
	f.at = n.At
	return f
}

// serverNews is news for a note about the elections or the log of a server.
func (in *Instant) serverNews(i int, s *cluster.ServerView, before earlier) fact {
	switch n := &in.Notes[i]; n.Says {
	case cluster.SaysPreVote, cluster.SaysCandidacy:
		return in.election(n, s)
	case cluster.SaysVoteIgnored:
		return ignoredVote(n)
	case cluster.SaysWin:
		return in.win(i)
	case cluster.SaysLeaderStepsDown:
		return in.stepDown(n)
	case cluster.SaysCommit:
		return in.commit(n, s, before)
	case cluster.SaysAppendRefused:
		return in.refusedEntries(n)
	case cluster.SaysEntriesRemoved:
		return in.overwrite(n, s, before.uncommitted)
	case cluster.SaysCompaction:
		return compaction(n)
	case cluster.SaysSnapshotBegins:
		return snapshotTransfer(n)
	case cluster.SaysSnapshotInstalled:
		return installedSnapshot(n)
	}
	return fact{}
}
