package voice

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// lastUpdate is the state of the run at the last update of a Voice. News is what has happened since.
type lastUpdate struct {
	event netsim.EventID // 0 before the first update
	// uncommitted has those entries of each server. The view alone is not enough, because it reports an
	// overwritten entry only after the disk has written its replacement.
	uncommitted map[raft.ID][]raft.Entry
	committed   raft.Index // by the cluster

	appendsAtArrival uint64 // the number of completed Appends at the last Arrive; the summary of those is no news
}

// isArrival reports whether the Voice has seen no event yet, as during Arrive.
func (u *lastUpdate) isArrival() bool { return u.event == 0 }

func (u *lastUpdate) record(run *RunState) {
	u.event = run.Events
	u.committed = run.Stats.Committed
	for i := range run.Servers {
		s := &run.Servers[i]
		u.uncommitted[s.ID] = append(u.uncommitted[s.ID][:0], uncommitted(s)...)
	}
}

// update queues the new facts, and drops those that are false or old.
func (v *Voice) update(run *RunState) {
	if len(v.queue.told) > maxToldTopics {
		clear(v.queue.told)
	}
	v.readNotes(run)
	v.readStates(run)
	v.queue.dropOutdated(run, v.seen.isArrival())
	v.seen.record(run)
}

// readNotes queues the news of the notes since the last update.
func (v *Voice) readNotes(run *RunState) {
	first := len(run.Notes)
	for first > 0 && run.Notes[first-1].ID > v.seen.event {
		first--
	}

	committed := v.seen.committed
	for i := first; i < len(run.Notes); i++ {
		n := &run.Notes[i]
		// A note is skipped if too many follow it, or if it is too old for news. After the caption of a split vote,
		// further elections are repetitions until one has a winner.
		skipped := i < len(run.Notes)-maxNotesPerUpdate || run.Now.Sub(n.At) > newsLifetime
		repeatedElection := n.Kind == cluster.NoteElection && v.queue.told[splitVoteTopic]
		switch {
		case skipped && n.Kind == cluster.NoteAction:
			v.enqueue(fact{topic: actionTopic}) // this ends the caption of the previous action, which may be undone
		case skipped && n.Says == cluster.SaysMembershipChange:
			v.enqueue(fact{topic: membershipTopic})
		case !skipped && !repeatedElection:
			v.enqueue(run.news(i, beforeNote{uncommitted: v.seen.uncommitted[n.Server], committed: committed}))
		}
		if n.Says == cluster.SaysCommit { // one update can have several commits
			committed = max(committed, n.Index)
		}
		if n.Says == cluster.SaysWin {
			delete(v.queue.told, splitVoteTopic)
		}
	}
}

// readStates queues the states that have no note, but whose beginning is news.
func (v *Voice) readStates(run *RunState) {
	states := []fact{run.cannotCommit(), run.splitVote(), run.violation()}
	if run.Stats.Appends > v.seen.appendsAtArrival {
		states = append(states, run.appendsSummary())
	}
	// A further candidate may have asked for votes while the news of a split vote has waited.
	v.queue.drop(func(f fact) bool {
		return f.topic == splitVoteTopic && f.About.Elected != 0 && run.votesArePending(f.About.Elected)
	})
	for _, f := range states {
		if f.Text == "" || v.queue.told[f.topic] || v.queue.has(f.topic) {
			continue
		}
		if !v.seen.isArrival() { // an arrival does not know the start of a state
			f.at = run.Now
		}
		v.enqueue(f)
	}
}

// enqueue queues news, and ends a caption that it supersedes. While the run plays, a queued commit keeps its
// place against later major ones.
func (v *Voice) enqueue(news fact) {
	if news.topic == (topic{}) { // the zero fact of a note without a caption
		return
	}
	isMajorCommit := news.topic.kind == topicCommit && news.rank == rankMajor
	if isMajorCommit && !v.seen.isArrival() && v.queue.has(news.topic) {
		return
	}

	v.queue.replace(news)
	if news.topic.supersedes() && v.shown.topic == news.topic {
		v.shown.Text = "" // isTrue is false for a fact without a text, so showNext replaces it
	}
}

// thinQueue drops or delays the news that would be in the way while the run plays.
func (v *Voice) thinQueue(run *RunState) {
	v.queue.drop(func(f fact) bool { return f.rank == rankSilent })
	if run.IsStalled() {
		v.queue.drop(fact.repeatsInAStall)
	}
	if run.userClient() != nil { // the user waits for the result of this client's operation
		v.queue.drop(fact.delaysAResult)
	}

	if run.overwriteIsNear() {
		v.queue.postponeSuccesses()
	} else {
		v.requeuePostponed(run)
	}
	v.queue.dropOvertakenSteps()
}

func (v *Voice) requeuePostponed(run *RunState) {
	for _, f := range v.queue.postponed {
		f.at = run.Now
		if f.isTrue(run) {
			v.enqueue(f)
		}
	}
	v.queue.postponed = nil
}
