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

// eventWatcher follows one event: its chain of causes, and the messages and saves that it causes. Each event
// names only its own cause, so the watcher collects the earlier events until it reaches its subject.
type eventWatcher struct {
	event    netsim.EventID
	nextNote int // the number of the first note of the narration that is unread

	past []narrated // consecutive events up to the subject; nil afterwards

	// Messages are numbered in the order of sending. If 40 are sent before the event, and 42 after it, then
	// the event has sent the messages 41 and 42.
	sentBefore, sentAfter uint64

	effects int // the number of effects told so far
	done    bool
}

// narrated is an event with its last sentence in the narration.
type narrated struct {
	netsim.Record
	note string
}

func (w *eventWatcher) over() bool { return w.done }

func (w *eventWatcher) observe(t *Teller, r *netsim.Record) {
	e := narrated{Record: *r, note: w.takeNote(t)}
	if r.Kind == kindInitialState && r.ID == 1 {
		// A story that begins with the run sees no record of its start, but the start is a cause too.
		e = narrated{Record: netsim.Record{ID: 1, Kind: cluster.KindStart}}
	}

	switch {
	case r.ID < w.event:
		w.remember(e)
		w.sentBefore = t.session.Stats().Messages

	case r.ID == w.event:
		w.remember(e)
		w.sentAfter = t.session.Stats().Messages
		if len(w.past) > 0 {
			w.tellCauses(t)
		}
		w.done = r.Kind == netsim.Lost // a lost message has no effects

	default:
		if w.isEffect(r) {
			w.effects++
			e.tell(t, "Effect: ")
		}
		w.done = w.effects == eventEffects || r.ID >= w.event+eventReach
	}
}

// takeNote returns the last sentence of the narration since the previous call, or "".
func (w *eventWatcher) takeNote(t *Teller) string {
	notes, next := t.session.Notes(w.nextNote)
	w.nextNote = next
	if len(notes) == 0 {
		return ""
	}
	return notes[len(notes)-1].Text
}

// remember keeps an event that may be a cause. The first record that a watcher gets is no real event.
func (w *eventWatcher) remember(e narrated) {
	if e.Kind != kindInitialState && e.ID+eventReach > w.event {
		w.past = append(w.past, e)
	}
}

// isEffect reports whether the subject has caused a later event, or has sent its message. The two differ for a
// message that waits for a disk: it leaves at the end of the write, but its cause is the earlier step.
func (w *eventWatcher) isEffect(r *netsim.Record) bool {
	isMessage := r.Kind == netsim.Delivery || r.Kind == netsim.Lost
	sentByEvent := isMessage && uint64(r.Number) > w.sentBefore && uint64(r.Number) <= w.sentAfter
	return r.Cause == w.event || sentByEvent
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
