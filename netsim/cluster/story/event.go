package story

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

const (
	// eventReach is how many events to search, in each direction, for an event's causes and effects.
	eventReach = 4096
	// Limits on the number of lines for causes (including the event itself) and for effects.
	eventCauses  = 10
	eventEffects = 8
)

// Commentary reports whether an event is a scenario step that only annotates or checks the run, without affecting the
// cluster. Its text may reveal the answer to a question.
func Commentary(r *netsim.Record) bool {
	if r.Kind != cluster.KindAction {
		return false
	}
	a, ok := r.Payload.(script.Action)
	_, isWhen := a.(script.When)
	return ok && (isWhen || script.Commentary(a))
}

// eventWatcher explains one event: its causal chain, and the messages and saves that it triggers. Events link only to
// their direct cause, so the watcher buffers earlier events until it reaches its subject.
type eventWatcher struct {
	event    netsim.EventID
	nextNote int // number of the first unread narration note

	past []narratedEvent // consecutive events up to the subject; nil afterwards

	// Total messages sent before and after the event. Messages are numbered consecutively, so totals of 40 and 42 mean
	// that the event sent messages 41 and 42.
	sentBefore, sentAfter uint64

	effects int // effects reported so far
	done    bool
}

// narratedEvent is an event plus the last sentence narrated for it.
type narratedEvent struct {
	netsim.Record
	note string
}

func (w *eventWatcher) over() bool { return w.done }

func (w *eventWatcher) observe(t *Teller, r *netsim.Record) {
	e := narratedEvent{Record: *r, note: w.takeNote(t)}
	if r.Kind == kindInitialState && r.ID == 1 {
		// A watcher that starts with the run never sees the start event, so synthesise it as a possible cause.
		e = narratedEvent{Record: netsim.Record{ID: 1, Kind: cluster.KindStart}}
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

// remember buffers a possible cause, skipping the synthetic initial record.
func (w *eventWatcher) remember(e narratedEvent) {
	if e.Kind != kindInitialState && e.ID+eventReach > w.event {
		w.past = append(w.past, e)
	}
}

// isEffect reports whether the subject caused r or sent its message. These differ for a message that waits for the
// disk: it's sent when the write finishes, but its cause is the earlier step.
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
		t.lines[0].explain("Earlier causes are not shown.")
	}
	w.past = nil
}

func (e *narratedEvent) tell(t *Teller, prefix string) *Line {
	text := cluster.Describe(&e.Record)
	if Commentary(&e.Record) {
		text = "a comment in the scenario"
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
