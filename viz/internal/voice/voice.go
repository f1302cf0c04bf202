// Package voice chooses the sentence above the stage, and the pace of the speed Auto.
//
// A fact is a sentence with a test of its truth. The notes of the narration give facts about
// events, and the view gives facts about the state. A [Voice] shows one fact at a time, and drops a
// fact for good as soon as its test fails.
package voice

import (
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/story"
	"raftarium/raft"
)

// Tone is the meaning of a sentence.
type Tone uint8

// The tones.
const (
	Neutral Tone = iota
	Good
	Warning
	Violated
)

// Sentence is the text above the stage.
type Sentence struct {
	Text  string
	Tone  Tone
	About story.Subject // the target of the link
	Link  string        // a label such as "Story of C", or ""
}

// Instant is a run at its playhead. A Voice does not keep it.
type Instant struct {
	*cluster.View
	Notes []cluster.Note // the newest notes up to the playhead, oldest first
	Stops []cluster.Stop // a lesson shows their notes itself
	// Foreign means that the machines are not raftarium's own. They may break any rule.
	Foreign bool
	Invite  bool // the sentence may propose the user's next action
	Waits   bool // time waits for the user
}

// rank is the importance of a fact.
type rank uint8

const (
	standing rank = iota // it describes the state, and shows only for lack of news
	minor                // it shows if there is time, and is not repeated
	routine              // like minor, but it is repeated
	major                // Auto slows down until it has been shown
	urgent               // it replaces any other fact at once
)

// fact is a sentence with a test of its truth.
type fact struct {
	Sentence
	rank   rank
	topic  string // a newer fact of a topic replaces an older one
	at     netsim.Time
	tenure tenure
	holds  func(*Instant) bool // nil if the sentence cannot become false
}

// tenure is the claim of a true fact on the sentence, beside news.
type tenure uint8

const (
	usual  tenure = iota
	filler        // it replaces only a false fact
	lasts         // no standing fact replaces it
)

func (f *fact) isTrue(in *Instant) bool { return f.Text != "" && (f.holds == nil || f.holds(in)) }

// readingTime returns the real time for which a true fact stays.
func (f *fact) readingTime() time.Duration {
	return max(time.Duration(len(f.Text))*time.Second/32, 2*time.Second)
}

const (
	// recent is the virtual time for which an event is news.
	recent = 150 * time.Millisecond
	// notesRead limits the notes of one update, for the highest speeds.
	notesRead = 64
	// linger is the extra real time of a major fact with a tone if no news follows.
	linger = 1500 * time.Millisecond
)

// Voice chooses the sentence. The zero value is ready for a call of Arrive.
type Voice struct {
	shown fact
	age   time.Duration // real time of shown
	queue []fact        // facts that wait, oldest first
	told  map[string]bool
	event netsim.EventID // the last one that was read
	// tails has the uncommitted entries of each server at the last update. The view reports an
	// overwritten entry only after the disk has written its replacement.
	tails map[raft.ID][]raft.Entry
	pace  pace
}

// Sentence returns the present sentence.
func (v *Voice) Sentence() Sentence { return v.shown.Sentence }

// Arrive chooses the sentence for an instant that playing did not lead to: after an action, a step
// or a jump. The sentence depends on the instant only.
func (v *Voice) Arrive(in *Instant) {
	*v = Voice{told: map[string]bool{}, tails: map[raft.ID][]raft.Entry{}, pace: pace{rate: v.pace.rate}}
	v.read(in)
	best := -1
	for i := range v.queue {
		if best < 0 || weight(in, &v.queue[i]) >= weight(in, &v.queue[best]) {
			best = i
		}
	}
	f := in.state()
	if best >= 0 {
		news := v.queue[best]
		if weight(in, &news) >= in.Now || f.tenure == filler || f.Tone != Warning && news.rank > minor {
			f = news
		}
	}
	v.show(f)
	for _, f := range v.queue {
		v.told[f.topic] = f.rank >= major
	}
	v.queue, v.told[in.conflict().topic], v.told[in.violation().topic] = nil, true, true
}

// weight orders the facts at an arrival: the newest wins, but importance outweighs some age. A
// step shows its own event.
func weight(in *Instant, f *fact) netsim.Time {
	bonus := [...]time.Duration{routine: recent / 4, major: recent / 2, urgent: recent}[f.rank]
	switch action := f.topic == topicAction; {
	case f.at == in.Now && action:
		bonus += recent + 1
	case f.at == in.Now:
		bonus += recent
	case action:
		bonus = recent / 16 // its effects matter more
	}
	return f.at.Add(bonus)
}

// Play updates the sentence after the run has played for a real time.
func (v *Voice) Play(in *Instant, real time.Duration) {
	v.age += real
	v.read(in)
	due := v.shown.readingTime()
	next := v.next()
	working := in.Leader() != nil && in.serves(in.Leader())
	// A small fact must not delay the sentence about an overwrite, or the summary of a burst.
	if next >= 0 && v.queue[next].rank < major && (in.repairs() || v.queue[next].topic == v.shown.topic && !working) {
		v.queue, next = v.queue[:0], -1
	}
	switch stale := !v.shown.isTrue(in); {
	case next >= 0 && (stale || v.age >= due || v.queue[next].rank == urgent):
		f := v.queue[next]
		v.show(f)
		v.queue = slices.DeleteFunc(v.queue, func(g fact) bool { return g.topic == f.topic || g.rank == minor && f.rank >= major && g.at < f.at })
	case stale:
		v.show(in.state())
	case v.shown.tenure == lasts, v.shown.rank == routine && working:
	case v.age >= due+linger || v.age >= due && (v.shown.rank < major || v.shown.Tone == Neutral):
		if f := in.state(); f.Text != v.shown.Text && (f.tenure != filler || v.shown.rank == standing) {
			v.show(f)
		}
	}
}

// next returns the index of the next fact in the queue, or -1: the oldest of the highest rank.
func (v *Voice) next() int {
	next := -1
	for i := range v.queue {
		if next < 0 || v.queue[i].rank > v.queue[next].rank {
			next = i
		}
	}
	return next
}

func (v *Voice) show(f fact) {
	v.shown, v.age, v.told[f.topic] = f, 0, true
}

// toldKept limits the topics that a Voice remembers in a long run.
const toldKept = 256

// read queues the new facts, and drops those that are false or old.
func (v *Voice) read(in *Instant) {
	if len(v.told) > toldKept {
		clear(v.told)
	}
	from := len(in.Notes)
	for from > 0 && from > len(in.Notes)-notesRead && in.Notes[from-1].ID > v.event {
		from--
	}
	for i := from; i < len(in.Notes); i++ {
		n := &in.Notes[i]
		old := in.Now.Sub(n.At) > recent
		switch {
		case n.Kind == cluster.NoteAction && old:
			v.add(fact{topic: topicAction})
		case !old && (n.Kind != cluster.NoteElection || !v.told[topicSplit]):
			f := in.event(i, v.tails[n.Server])
			if f.at = n.At; f.rank == major && n.Client != 0 && (in.loaded() || in.Playback != nil) {
				f.rank, f.topic = routine, "one of many operations"
			}
			v.add(f)
		}
		if n.Kind == cluster.NoteLeader {
			delete(v.told, topicSplit)
		}
	}
	for _, f := range [...]fact{in.stuck(), in.conflict(), in.violation()} {
		if f.Text != "" && !v.told[f.topic] && !slices.ContainsFunc(v.queue, func(g fact) bool { return g.topic == f.topic }) {
			if v.event != 0 { // an arrival does not know the start of a state
				f.at = in.Now
			}
			v.add(f)
		}
	}
	v.queue = slices.DeleteFunc(v.queue, func(f fact) bool {
		age := in.Now.Sub(f.at)
		return age > recent || f.rank == minor && age > recent/4 && v.event != 0 || !f.isTrue(in)
	})
	v.event = in.Events
	for i := range in.Servers {
		s := &in.Servers[i]
		v.tails[s.ID] = append(v.tails[s.ID][:0], uncommitted(s)...)
	}
}

// add queues a fact. A fact without a text only ends the earlier ones of its topic.
func (v *Voice) add(f fact) {
	if f.topic == "" {
		return
	}
	v.queue = slices.DeleteFunc(v.queue, func(g fact) bool { return g.topic == f.topic })
	replaces := f.topic == topicAction || f.topic == topicChange
	if replaces && v.shown.topic == f.topic {
		v.shown.Text = ""
	}
	if f.Text != "" && (replaces || f.rank == routine || !v.told[f.topic]) {
		v.queue = append(v.queue, f)
	}
}
