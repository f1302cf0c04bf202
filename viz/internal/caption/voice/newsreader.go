package voice

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/caption/voice/internal/query"
)

// newsReader finds the news of a run, which is everything that has happened since its last update.
type newsReader struct {
	earlierAppends uint64 // completed before the reader began, so their summary is no news

	// These describe the run as far as it has been read.
	event     netsim.EventID
	committed raft.Index // by the cluster
	// uncommitted has those entries of each server. The view alone is not enough, because it reports an
	// overwritten entry only after the disk has written its replacement.
	uncommitted map[raft.ID][]raft.Entry
}

// isPlaying is false until an update has seen an event. That update looks back on the time before a jump.
func (r *newsReader) isPlaying() bool { return r.event != 0 }

// update queues the new facts, and drops those that are false or old. It reports whether an event has superseded the
// caption on the screen, whose topic is shown.
func (r *newsReader) update(in *RunState, q *newsQueue, shown topic) (superseded bool) {
	q.limitTold()
	writer := newsWriter{run: &in.Run, notes: in.Notes, history: &in.History, waitsAfterPartition: in.WaitsAfterPartition}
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

// readNote queues the news of notes[i], if it has any.
func (r *newsReader) readNote(writer newsWriter, q *newsQueue, i int) {
	n := &writer.notes[i]
	// After the caption of a split vote, further elections are repetitions until one has a winner.
	repeatsElection := n.Kind == cluster.NoteElection && q.isTold(splitVoteTopic)
	if writer.notes.isRecent(i, writer.run.Now) && !repeatsElection {
		news := writer.tell(i, beforeNote{uncommitted: r.uncommitted[n.Server], committed: r.committed})
		// Of several commits in a term, playing tells the first, and a jump the last.
		isFurtherCommit := news.topic.kind == topicCommit && news.rank == rankMajor && q.has(news.topic)
		if !isFurtherCommit || !r.isPlaying() {
			q.replace(news)
		}
	}

	switch n.Says {
	case cluster.SaysCommit:
		r.committed = max(r.committed, n.Index)
	case cluster.SaysWin:
		q.forgetTold(splitVoteTopic)
	}
}

// readStates queues the states that have no note, but whose beginning is news.
func (r *newsReader) readStates(in *RunState, q *newsQueue) {
	run := &in.Run
	// A further candidate may have asked for votes while the news of a split vote has waited.
	q.drop(func(f fact) bool {
		return f.topic == splitVoteTopic && f.About.Elected != 0 && query.VotesArePending(run, f.About.Elected)
	})

	states := []fact{describeCannotCommit(run), describeSplitVote(run), describeViolation(run, in.OmitsOldEntries)}
	if run.Stats.Appends > r.earlierAppends {
		states = append(states, describeAppends(run))
	}
	for _, f := range states {
		if r.isPlaying() { // after a jump, the beginning of a state is unknown
			f.at = run.Now
		}
		if isNew := f.Text != "" && !q.isTold(f.topic) && !q.has(f.topic); isNew {
			q.replace(f)
		}
	}
}
