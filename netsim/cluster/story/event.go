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
	_, when := a.(script.When)
	return ok && (when || script.Commentary(a))
}

// incident follows one event: its chain of causes, and the messages and saves that it causes.
type incident struct {
	event   netsim.EventID
	past    []narrated // consecutive events up to it
	sent    [2]uint64  // the number of messages before it and after it
	noted   int        // number of the next note
	effects int
	done    bool
}

// narrated is an event with its last sentence in the narration.
type narrated struct {
	netsim.Record
	note string
}

func (w *incident) over() bool { return w.done }

func (w *incident) observe(t *Teller, r *netsim.Record) {
	e := narrated{Record: *r}
	notes, next := t.s.Notes(w.noted)
	w.noted = next
	for _, n := range notes {
		e.note = n.Text
	}
	if r.Kind == resumed && r.ID == 1 {
		e = narrated{Record: netsim.Record{ID: 1, Kind: cluster.KindStart}}
	}
	if r.ID <= w.event {
		w.sent = [2]uint64{w.sent[1], t.s.Stats().Messages}
		if e.Kind != resumed && r.ID+eventReach > w.event {
			w.past = append(w.past, e)
		}
	}
	message := r.Kind == netsim.Delivery || r.Kind == netsim.Lost
	sentByEvent := message && uint64(r.Number) > w.sent[0] && uint64(r.Number) <= w.sent[1]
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

func (w *incident) tellCauses(t *Teller) {
	first, id := w.past[0].ID, w.event
	for ; id >= first && len(t.lines) < eventCauses; id = w.past[id-first].Cause {
		if e := &w.past[id-first]; id == w.event {
			e.tell(t, "This event: ").Kind = Proposed
		} else {
			e.tell(t, "")
		}
	}
	if slices.Reverse(t.lines); id != 0 {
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
