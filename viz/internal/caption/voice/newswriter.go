package voice

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/caption/diagnosis"
	"raftarium/viz/internal/facts"
)

// newsWriter dispatches each note to the function that phrases it, based on the note's fields and never on its text.
// It's read-only and lives for one update.
type newsWriter struct {
	run     *diagnosis.Run // may be ahead of the note being read
	notes   noteList
	history *History
	// waitsAfterPartition means that Auto has paused. The caption must say so, whatever the action was.
	waitsAfterPartition bool
	// inFreePlay means that no lesson or chapter has introduced Raft's words.
	inFreePlay bool
}

// beforeNote holds state from just before a note's event, which the view no longer shows. It's zero after a jump.
type beforeNote struct {
	uncommitted []raft.Entry // on the note's server
	committed   raft.Index   // the cluster's commit index
}

// tell returns the news for notes[i], or the zero fact if that note gets no caption.
func (w newsWriter) tell(i int, before beforeNote) (f fact) {
	n := &w.notes[i]
	switch {
	case n.Kind == cluster.NoteAction && n.Says == cluster.SaysCommentary:
		// The lesson displays commentary itself, and it doesn't supersede the previous action.
	case n.Kind == cluster.NoteAction && w.waitsAfterPartition:
		f = tellWaitAfterPartition(w.run)
	case n.Kind == cluster.NoteAction && n.Action == script.Without{}.Verb():
		f = tellRulesOff(w.run, n, w.history.switchedOff)
	case n.Kind == cluster.NoteAction:
		f = tellAction(w.run, n, w.history.partitions)
	case n.Says == cluster.SaysRedirect && w.isFirstBurst():
		f = tellFirstRedirect(w.run, n)
	case n.Client != 0:
		f = tellOperation(w.run, w.notes, i, w.history.singleOps)
		// Auto slows down for all major news, but workloads and recordings have too many operations for that. An
		// operation that the user assigned to one client keeps its rank.
		hasManyOperations := w.run.HasWorkload() || !facts.AcceptsActions(w.run.View)
		if f.rank == rankMajor && hasManyOperations && !w.history.singleOps.has(n.Client, n.Op) {
			f = f.asNews(rankRoutine, topic{kind: topicWorkload})
		}
	case n.Says == cluster.SaysMembershipChange:
		f = tellMembershipChange(w.run, n)
	case n.Says == cluster.SaysMachineStopped, n.Says == cluster.SaysTornWrite, n.Says == cluster.SaysTransferRefused:
		f = noteFact(rankMajor, eventTopic(n), n)
	case w.run.Server(n.Server) != nil:
		f = w.tellServerEvent(i, before)
	}
	if w.namesPassingEntry(&f) {
		f = f.untilNextCommit(w.run)
	}
	f.at = n.At
	return f
}

// namesPassingEntry reports whether f is everyday news about one of a workload's entries. That entry would scroll out of
// the logs before anyone has read the caption. describeWorkingLeader sums up such news instead.
func (w newsWriter) namesPassingEntry(f *fact) bool {
	isEveryday := f.rank == rankRoutine || f.rank == rankSilent
	return isEveryday && f.Subject.Term != 0 && w.run.HasWorkload()
}

// isFirstBurst reports whether the only operations so far are those of the user's first "fire" action.
func (w newsWriter) isFirstBurst() bool {
	return w.inFreePlay && w.history.bursts == 1 && len(w.history.singleOps) == 0 && !w.run.HasWorkload()
}

// tellServerEvent handles election and log notes for a server that is in the view.
func (w newsWriter) tellServerEvent(i int, before beforeNote) fact {
	n := &w.notes[i]
	switch n.Says {
	case cluster.SaysPreVote, cluster.SaysCandidacy:
		return tellElection(w.run, n, w.run.Server(n.Server))
	case cluster.SaysVoteIgnored:
		return tellIgnoredVote(n)
	case cluster.SaysWin:
		return tellWin(w.run, w.notes, i, w.inFreePlay)
	case cluster.SaysLeaderStepsDown:
		return tellStepDown(w.run, n)
	case cluster.SaysCommit:
		return tellCommit(w.run, n, before, w.history.singleOps)
	case cluster.SaysAppendRefused:
		return tellRefusedEntries(w.run, n)
	case cluster.SaysEntriesRemoved:
		return tellOverwrite(w.run, n, w.run.Server(n.Server), before.uncommitted)
	case cluster.SaysCompaction:
		return tellCompaction(n)
	case cluster.SaysSnapshotBegins:
		return tellSnapshotTransfer(n)
	case cluster.SaysSnapshotInstalled:
		return tellInstalledSnapshot(n)
	}
	return fact{}
}
