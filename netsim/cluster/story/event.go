package story

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

const (
	// eventReach is the distance, in events, within which the story of an event finds causes and effects.
	eventReach = 4096
	// The story has at most so many lines up to the event, and after it.
	eventCauses  = 10
	eventEffects = 8
)

// Commentary reports whether an event is a step that explains or checks a run, and has no effect on
// the cluster. Its line may contain the answer to a question.
func Commentary(r *netsim.Record) bool {
	if r.Kind != cluster.KindAction {
		return false
	}
	a, ok := r.Payload.(script.Action)
	_, isWhen := a.(script.When)
	return ok && (isWhen || script.Commentary(a))
}

// eventWatcher follows one event: its chain of causes, and the messages and saves that it causes.
type eventWatcher struct {
	event netsim.EventID
	past  []narrated // consecutive events up to it
	// Messages are numbered in the order of sending. Those that leave in the event have numbers above
	// sentBefore, up to sentAfter.
	sentBefore, sentAfter uint64
	nextNote              int // number of the next note
	effects               int // number of effects told so far
	done                  bool
}

// narrated is an event with its last sentence in the narration.
type narrated struct {
	netsim.Record
	note string
}

func (w *eventWatcher) over() bool { return w.done }

func (w *eventWatcher) observe(t *Teller, r *netsim.Record) {
	e := narrated{Record: *r}
	notes, next := t.session.Notes(w.nextNote)
	w.nextNote = next
	for _, n := range notes {
		e.note = n.Text
	}
	if r.Kind == kindInitialState && r.ID == 1 { // the start of the run is a cause too
		e = narrated{Record: netsim.Record{ID: 1, Kind: cluster.KindStart}}
	}

	if r.ID <= w.event {
		w.sentBefore = w.sentAfter
		w.sentAfter = t.session.Stats().Messages
		if e.Kind != kindInitialState && r.ID+eventReach > w.event {
			w.past = append(w.past, e)
		}
	}

	isMessage := r.Kind == netsim.Delivery || r.Kind == netsim.Lost
	sentByEvent := isMessage && uint64(r.Number) > w.sentBefore && uint64(r.Number) <= w.sentAfter
	switch {
	case r.ID == w.event && len(w.past) > 0:
		w.tellCauses(t)
	case r.ID > w.event && (r.Cause == w.event || sentByEvent):
		w.effects++
		e.tell(t, "Effect: ")
	}

	withoutEffects := r.ID == w.event && r.Kind == netsim.Lost
	w.done = w.effects == eventEffects || r.ID >= w.event+eventReach || withoutEffects
}

// tellCauses adds the lines for the event and its chain of causes, the earliest first.
func (w *eventWatcher) tellCauses(t *Teller) {
	first := w.past[0].ID
	id := w.event
	for id >= first && len(t.lines) < eventCauses {
		e := &w.past[id-first]
		if id == w.event {
			e.tell(t, "This event: ").Kind = Proposed
		} else {
			e.tell(t, "")
		}
		id = e.Cause
	}

	slices.Reverse(t.lines)
	if id != 0 {
		t.lines[0].explain("Its earlier causes are left out.")
	}
	w.past = nil
}

func (e *narrated) tell(t *Teller, prefix string) *Line {
	text := cluster.Describe(&e.Record)
	if Commentary(&e.Record) {
		text = "a comment of the scenario"
	}
	l := t.tell(&e.Record, Other, actor(&e.Record), prefix+text)
	if e.Kind == netsim.Lost {
		l.Kind = Dropped
	}
	if e.note != "" && e.Kind != cluster.KindAction {
		l.Detail = e.note + "."
	}
	return l
}
