// Package voice chooses the sentence above the stage, and the pace of the speed Auto.
//
// A fact is a sentence with a test of its truth. There are two sources of facts:
//
//   - News comes from the fields of the narration's notes: "S4 wins term 2." See news.go, and the
//     files for actions, elections, logs and operations.
//   - The view gives facts about the state: "No server leads." They fill the time between news. See
//     states.go and obstacles.go.
//
// A [Voice] queues the news, shows one fact at a time, and drops a fact for good as soon as its test
// fails. The sources know nothing of this schedule, apart from a fact's rank and topic.
//
// A sentence must be true, including its reason. If the reason is not certain, it states only the
// event. Each sentence needs a claim in claims_test.go.
package voice

import (
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// Instant is a run at its playhead. A Voice does not keep it.
type Instant struct {
	*cluster.View
	Notes []cluster.Note // the newest notes up to the playhead, oldest first
	// Foreign means that the machines are not raftarium's own. They may break any rule.
	Foreign bool
	Invite  bool // the sentence may propose the user's next action
	Waits   bool // time waits for the user
}

const (
	// newsLifetime is the virtual time for which an event is news. It equals the shortest default
	// election timeout, after which the cluster may be in another term.
	newsLifetime = 150 * time.Millisecond
	// maxNotesPerUpdate limits the work of one update at the highest speeds.
	maxNotesPerUpdate = 64
	// extraDisplayTime is the extra real time of a major fact with a tone, if no news follows.
	extraDisplayTime = 1500 * time.Millisecond
	// maxToldTopics limits the memory of a Voice in a long run.
	maxToldTopics = 256
)

// Voice chooses the sentence. The zero value is ready for a call of Arrive.
type Voice struct {
	shown     fact
	shownFor  time.Duration  // real time
	queue     []fact         // news that waits, oldest first
	told      map[topic]bool // topics that are not repeated
	lastEvent netsim.EventID // at the last update; 0 during an arrival
	// uncommitted has the uncommitted entries of each server at the last update. The view reports an
	// overwritten entry only after the disk has written its replacement.
	uncommitted map[raft.ID][]raft.Entry
	pace        pace
}

// Sentence returns the present sentence.
func (v *Voice) Sentence() Sentence { return v.shown.Sentence }

// Arrive chooses the sentence for an instant that playing did not lead to: after an action, a step
// or a jump. The sentence depends on the instant only.
func (v *Voice) Arrive(in *Instant) {
	*v = Voice{told: map[topic]bool{}, uncommitted: map[raft.ID][]raft.Entry{}, pace: pace{rate: v.pace.rate}}
	v.update(in)
	chosen := in.state()
	if news := v.topPriorityNews(in); news != nil {
		current := arrivalPriority(in, news) >= in.Now
		outranksState := chosen.display == displayAsFallback || chosen.Tone != Warning && news.rank > minor
		if current || outranksState {
			chosen = *news
		}
	}
	v.show(chosen)
	// The other news is in the past of this instant, so playing on must not tell it.
	for _, f := range v.queue {
		v.told[f.topic] = f.rank >= major
	}
	v.queue = nil
	v.told[in.conflict().topic] = true
	v.told[in.violation().topic] = true
}

// topPriorityNews returns the queued fact with the highest arrivalPriority, or nil.
func (v *Voice) topPriorityNews(in *Instant) (best *fact) {
	for i := range v.queue {
		if f := &v.queue[i]; best == nil || arrivalPriority(in, f) >= arrivalPriority(in, best) {
			best = f
		}
	}
	return best
}

// arrivalPriority orders the news at an arrival. It is the time of a fact plus a bonus, so the newest
// wins, but importance outweighs some age. A step shows its own event.
func arrivalPriority(in *Instant, f *fact) netsim.Time {
	bonus := [...]time.Duration{routine: newsLifetime / 4, major: newsLifetime / 2, urgent: newsLifetime}[f.rank]
	switch action := f.topic == actionTopic; {
	case f.at == in.Now && action:
		bonus += newsLifetime + 1
	case f.at == in.Now:
		bonus += newsLifetime
	case action:
		bonus = newsLifetime / 16 // its effects matter more
	}
	return f.at.Add(bonus)
}

// Play updates the sentence after the run has played for a real time.
func (v *Voice) Play(in *Instant, real time.Duration) {
	v.shownFor += real
	v.update(in)
	serving := in.isServing()
	next := v.nextNews()
	if next != nil && next.rank < major {
		// A small fact must not delay the sentence about an overwrite, or the summary of a burst.
		burstIsOver := next.topic == v.shown.topic && !serving
		if in.overwriteIsNear() || burstIsOver {
			v.queue, next = v.queue[:0], nil
		}
	}
	outdated := !v.shown.isTrue(in)
	wasRead := v.shownFor >= v.shown.readingTime()
	switch {
	case next != nil && (outdated || wasRead || next.rank == urgent):
		v.showNews(*next)
	case outdated:
		v.show(in.state())
	case v.yieldsToState(serving):
		state := in.state()
		mayReplace := state.display != displayAsFallback || v.shown.rank == background
		if mayReplace && state.Text != v.shown.Text {
			v.show(state)
		}
	}
}

// yieldsToState reports whether a fact about the state may replace the shown fact, which is true.
// While the leader is serving, the next commit is near, and the state would only flicker between two.
func (v *Voice) yieldsToState(serving bool) bool {
	f := &v.shown
	if f.display == displayUntilFalse || f.rank == routine && serving {
		return false
	}
	if f.rank >= major && f.Tone != Neutral {
		return v.shownFor >= f.readingTime()+extraDisplayTime
	}
	return v.shownFor >= f.readingTime()
}

// nextNews returns the oldest queued fact of the highest rank, or nil.
func (v *Voice) nextNews() (next *fact) {
	for i := range v.queue {
		if f := &v.queue[i]; next == nil || f.rank > next.rank {
			next = f
		}
	}
	return next
}

// showNews shows a queued fact. It drops the minor facts that this one has overtaken, because they
// would be out of order.
func (v *Voice) showNews(news fact) {
	v.show(news)
	v.queue = slices.DeleteFunc(v.queue, func(f fact) bool {
		overtaken := f.rank == minor && news.rank >= major && f.at < news.at
		return f.topic == news.topic || overtaken
	})
}

func (v *Voice) show(f fact) {
	v.shown = f
	v.shownFor = 0
	v.told[f.topic] = true
}

// update queues the new facts, and drops those that are false or old.
func (v *Voice) update(in *Instant) {
	if len(v.told) > maxToldTopics {
		clear(v.told)
	}
	arriving := v.lastEvent == 0
	v.readNotes(in)
	// These states have no note, but their beginning is news.
	for _, f := range [...]fact{in.cannotCommit(), in.conflict(), in.violation()} {
		if f.Text == "" || v.told[f.topic] || v.isQueued(f.topic) {
			continue
		}
		if !arriving { // an arrival does not know the start of a state
			f.at = in.Now
		}
		v.enqueue(f)
	}
	v.queue = slices.DeleteFunc(v.queue, func(f fact) bool {
		lifetime := newsLifetime
		if f.rank == minor && !arriving {
			lifetime /= 4
		}
		return in.Now.Sub(f.at) > lifetime || !f.isTrue(in)
	})
	v.lastEvent = in.Events
	for i := range in.Servers {
		s := &in.Servers[i]
		v.uncommitted[s.ID] = append(v.uncommitted[s.ID][:0], uncommitted(s)...)
	}
}

// readNotes queues the news of the notes since the last update.
func (v *Voice) readNotes(in *Instant) {
	first := len(in.Notes)
	for first > 0 && in.Notes[first-1].ID > v.lastEvent {
		first--
	}
	for i := first; i < len(in.Notes); i++ {
		n := &in.Notes[i]
		skipped := i < len(in.Notes)-maxNotesPerUpdate || in.Now.Sub(n.At) > newsLifetime
		repeatedElection := n.Kind == cluster.NoteElection && v.told[splitVoteTopic]
		switch {
		case skipped && n.Kind == cluster.NoteAction:
			v.enqueue(fact{topic: actionTopic}) // it may have undone the previous action
		case !skipped && !repeatedElection:
			v.enqueue(in.news(i, v.uncommitted[n.Server]))
		}
		if n.Says == cluster.SaysWin {
			delete(v.told, splitVoteTopic)
		}
	}
}

func (v *Voice) isQueued(t topic) bool {
	return slices.ContainsFunc(v.queue, func(f fact) bool { return f.topic == t })
}

// enqueue queues a fact in place of the earlier ones of its topic. A fact without a text only removes
// those.
func (v *Voice) enqueue(news fact) {
	if news.topic == (topic{}) {
		return
	}
	v.queue = slices.DeleteFunc(v.queue, func(f fact) bool { return f.topic == news.topic })
	supersedes := news.topic == actionTopic || news.topic == membershipTopic
	if supersedes && v.shown.topic == news.topic {
		v.shown.Text = "" // it is false from now on
	}
	repeatable := supersedes || news.rank == routine
	if news.Text != "" && (repeatable || !v.told[news.topic]) {
		v.queue = append(v.queue, news)
	}
}
