package voice

import (
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

const (
	// newsLifetime is the virtual time for which an event is news. It equals the shortest default
	// election timeout, after which the cluster may be in another term.
	newsLifetime = 150 * time.Millisecond
	// maxNotesPerUpdate limits the work of one update at the highest speeds.
	maxNotesPerUpdate = 64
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
func (r *newsReader) update(run *RunState, q *newsQueue, shown topic) (superseded bool) {
	q.limitTold()
	first := len(run.Notes)
	for first > 0 && run.Notes[first-1].ID > r.event {
		first--
	}
	for i := first; i < len(run.Notes); i++ {
		if t, ok := run.supersededBy(i); ok {
			q.dropTopic(t)
			superseded = superseded || t == shown
		}
		r.readNote(run, q, i)
	}
	r.readStates(run, q)
	run.dropOutdated(q, r.isPlaying())

	r.event = run.Events
	r.committed = run.Stats.Committed
	for i := range run.Servers {
		s := &run.Servers[i]
		r.uncommitted[s.ID] = append(r.uncommitted[s.ID][:0], uncommitted(s)...)
	}
	return superseded
}

// isRecent reports whether Notes[i] is new enough for a caption.
func (run *RunState) isRecent(i int) bool {
	return i >= len(run.Notes)-maxNotesPerUpdate && run.Now.Sub(run.Notes[i].At) <= newsLifetime
}

// supersededBy returns the topic whose earlier news ends with Notes[i], even if that note gets no caption. An action
// may undo the previous one, as a heal undoes a partition, and a stage of a membership change ends the one before.
func (run *RunState) supersededBy(i int) (_ topic, ok bool) {
	n := &run.Notes[i]
	if n.Kind == cluster.NoteAction { // a lesson's recent commentary leaves the caption of the last action alone
		return actionTopic, n.Says != cluster.SaysCommentary || !run.isRecent(i)
	}
	return membershipTopic, n.Says == cluster.SaysMembershipChange
}

// readNote queues the news of Notes[i], if it has any.
func (r *newsReader) readNote(run *RunState, q *newsQueue, i int) {
	n := &run.Notes[i]
	// After the caption of a split vote, further elections are repetitions until one has a winner.
	repeatsElection := n.Kind == cluster.NoteElection && q.told[splitVoteTopic]
	if run.isRecent(i) && !repeatsElection {
		news := run.news(i, beforeNote{uncommitted: r.uncommitted[n.Server], committed: r.committed})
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
func (r *newsReader) readStates(run *RunState, q *newsQueue) {
	// A further candidate may have asked for votes while the news of a split vote has waited.
	q.drop(func(f fact) bool {
		return f.topic == splitVoteTopic && f.About.Elected != 0 && run.votesArePending(f.About.Elected)
	})

	states := []fact{run.cannotCommit(), run.splitVote(), run.violation()}
	if run.Stats.Appends > r.earlierAppends {
		states = append(states, run.appendsSummary())
	}
	for _, f := range states {
		if r.isPlaying() { // after a jump, the beginning of a state is unknown
			f.at = run.Now
		}
		if isNew := f.Text != "" && !q.told[f.topic] && !q.has(f.topic); isNew {
			q.replace(f)
		}
	}
}
