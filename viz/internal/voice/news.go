package voice

import (
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// news returns the fact of the note at an index, or the zero fact. The view may be later than the
// note. before has the uncommitted entries that the note's server had before it.
func (in *Instant) news(i int, before []raft.Entry) fact {
	n := &in.Notes[i]
	var f fact
	switch s := in.Server(n.Server); {
	case n.Kind == cluster.NoteAction:
		f = in.action(n)
	case n.Client != 0:
		f = in.operationNews(i)
		// Auto cannot slow down for each of the many operations of a workload or a recording.
		if f.rank == major && (in.hasWorkload() || in.Playback != nil) {
			f.rank, f.topic = routine, topic{kind: topicWorkload}
		}
	case n.Says == cluster.SaysMembershipChange:
		f = quote(major, membershipTopic, n)
	case n.Says == cluster.SaysMachineStopped, n.Says == cluster.SaysTornWrite, n.Says == cluster.SaysTransferRefused:
		f = quote(major, eventTopic(n), n)
	case s != nil:
		f = in.serverNews(i, s, before)
	}
	f.at = n.At
	return f
}

// serverNews is news for a note about the elections or the log of a server.
func (in *Instant) serverNews(i int, s *cluster.ServerView, before []raft.Entry) fact {
	switch n := &in.Notes[i]; n.Says {
	case cluster.SaysPreVote, cluster.SaysCandidacy:
		return in.election(i, s)
	case cluster.SaysVoteIgnored:
		return ignoredVote(n)
	case cluster.SaysWin:
		return in.win(i)
	case cluster.SaysLeaderStepsDown:
		return stepDown(n)
	case cluster.SaysCommit:
		return in.commit(n, s)
	case cluster.SaysAppendRefused:
		return quote(minor, topic{kind: topicAppendRefused}, n)
	case cluster.SaysEntriesRemoved:
		return in.overwrite(n, s, before)
	case cluster.SaysCompaction:
		return quote(minor, topic{kind: topicCompaction}, n)
	case cluster.SaysSnapshotBegins:
		return snapshotTransfer(n)
	case cluster.SaysSnapshotInstalled:
		return quote(major, topic{kind: topicSnapshot, server: n.Server, index: n.Index}, n)
	}
	return fact{}
}
