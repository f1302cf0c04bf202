package voice

import (
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
)

// The simulator writes a note for each event that is worth telling. This file passes a note to the function that
// words it, by the note's fields and never by its text. The result is a fact: a caption with a test of its truth.

// beforeNote has the state before the event of a note, which the view no longer shows. It is zero after a jump.
type beforeNote struct {
	uncommitted []raft.Entry // of the note's server
	committed   raft.Index   // by the cluster
}

// news returns the fact of Notes[i], or the zero fact if that note gets no caption. The view may be later than the
// note.
func (run *RunState) news(i int, before beforeNote) fact {
	n := &run.Notes[i]
	s := run.Server(n.Server)
	var f fact
	switch {
	case n.Kind == cluster.NoteAction:
		f = run.action(n)
	case n.Client != 0:
		f = run.operationNews(i)
		// The speed Auto slows down for each fact of rankMajor. It cannot do so for the many operations of a workload
		// or a recording (which accepts no actions). An operation that the user has given to one client keeps its rank.
		hasManyOperations := run.HasWorkload() || !facts.AcceptsActions(run.View)
		if f.rank == rankMajor && hasManyOperations && !run.isSingleOperation(n.Client, n.Op) {
			f.rank, f.topic = rankRoutine, topic{kind: topicWorkload}
		}
	case n.Says == cluster.SaysMembershipChange:
		f = run.membershipChange(n)
	case n.Says == cluster.SaysMachineStopped, n.Says == cluster.SaysTornWrite, n.Says == cluster.SaysTransferRefused:
		f = noteFact(rankMajor, eventTopic(n), n)
	case s != nil:
		f = run.serverNews(i, s, before)
	}
	f.at = n.At
	return f
}

// serverNews is news for a note about the elections or the log of a server.
func (run *RunState) serverNews(i int, s *cluster.ServerView, before beforeNote) fact {
	n := &run.Notes[i]
	switch n.Says {
	case cluster.SaysPreVote, cluster.SaysCandidacy:
		return run.election(n, s)
	case cluster.SaysVoteIgnored:
		return ignoredVote(n)
	case cluster.SaysWin:
		return run.win(i)
	case cluster.SaysLeaderStepsDown:
		return run.stepDown(n)
	case cluster.SaysCommit:
		return run.commit(n, s, before)
	case cluster.SaysAppendRefused:
		return run.refusedEntries(n)
	case cluster.SaysEntriesRemoved:
		return run.overwrite(n, s, before.uncommitted)
	case cluster.SaysCompaction:
		return compaction(n)
	case cluster.SaysSnapshotBegins:
		return snapshotTransfer(n)
	case cluster.SaysSnapshotInstalled:
		return installedSnapshot(n)
	}
	return fact{}
}
