package voice

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/caption/voice/internal/query"
)

// newsReader turns whatever has happened since its last update into news.
type newsReader struct {
	earlierAppends uint64 // Appends completed before the reader started, which aren't news

	// How far the run has been read.
	event     netsim.EventID
	committed raft.Index // the cluster's commit index
	// uncommitted holds each server's uncommitted entries as of the last update. The view isn't enough, because it only
	// reports an overwritten entry once the replacement is on disk.
	uncommitted map[raft.ID][]raft.Entry
}

// isPlaying is false until an update has seen an event. That first update catches up on the events before a jump.
func (r *newsReader) isPlaying() bool { return r.event != 0 }

// update queues new facts and drops false or stale ones. It reports whether an event superseded shown, the topic of the
// caption on screen.
func (r *newsReader) update(in *RunState, q *newsQueue, shown topic) (superseded bool) {
	q.limitSeen()
	writer := newsWriter{run: &in.Run, notes: in.Notes, history: &in.History, waitsAfterPartition: in.WaitsAfterPartition, inFreePlay: in.ProposesSteps}
	first := len(in.Notes)
	for first > 0 && in.Notes[first-1].ID > r.event {
		first--
	}
	for i := first; i < len(in.Notes); i++ {
		if t, ok := writer.notes.supersededBy(i, in.Now); ok {
			q.dropTopic(t)
			superseded = superseded || t == shown
		}
		r.readNote(writer, q, i)
	}
	r.readStates(in, q)
	q.dropOutdated(in, r.isPlaying())

	r.event = in.Events
	r.committed = in.Stats.Committed
	for i := range in.Servers {
		s := &in.Servers[i]
		r.uncommitted[s.ID] = append(r.uncommitted[s.ID][:0], query.Uncommitted(s)...)
	}
	return superseded
}

// readNote queues any news from writer.notes[i].
func (r *newsReader) readNote(writer newsWriter, q *newsQueue, i int) {
	n := &writer.notes[i]
	// Once a split vote has been reported, further elections aren't news until someone wins.
	repeatsElection := n.Kind == cluster.NoteElection && q.wasSeen(splitVoteTopic) && writer.run.Leader() == nil
	if writer.notes.isRecent(i, writer.run.Now) && !repeatsElection {
		news := writer.tell(i, beforeNote{uncommitted: r.uncommitted[n.Server], committed: r.committed})
		// If a term has several commits or catch-ups, playback reports the first and a jump reports the last.
		isCommitOrCatchUp := news.topic.kind == topicCommit || news.topic.kind == topicCatchUp
		isFurther := isCommitOrCatchUp && news.rank == rankMajor && q.has(news.topic)
		if !isFurther || !r.isPlaying() {
			q.replace(news)
		}
	}

	switch n.Says {
	case cluster.SaysCommit:
		r.committed = max(r.committed, n.Index)
	case cluster.SaysWin:
		q.forgetSeen(splitVoteTopic)
		q.forgetSeen(laggingCandidateTopic)
	}
}

// readStates queues news about entering states for which there is no note.
func (r *newsReader) readStates(in *RunState, q *newsQueue) {
	run := &in.Run
	// Another candidate may have requested votes while the split vote was waiting in the queue.
	q.drop(func(f fact) bool {
		return f.topic == splitVoteTopic && f.About.Elected != 0 && query.VotesArePending(run, f.About.Elected)
	})

	states := []fact{
		describeCannotCommit(run),
		describeSplitVote(run),
		tellLaggingCandidate(run),
		tellUnelectedLeader(run),
		tellCompactedEntries(run, in.Notes),
		describeViolation(run, in.OmitsOldEntries),
	}
	if run.Stats.Appends > r.earlierAppends {
		states = append(states, describeAppends(run))
	}
	for _, f := range states {
		if r.isPlaying() { // after a jump, we don't know when the state began
			f.at = run.Now
		}
		if isNew := f.Text != "" && !q.wasSeen(f.topic) && !q.has(f.topic); isNew {
			q.replace(f)
		}
	}
}
