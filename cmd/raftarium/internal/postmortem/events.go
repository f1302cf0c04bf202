package postmortem

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/story"
	"raftarium/raft"
)

const (
	// longNote is the length from which the short form of a note is better: it needs a second row.
	longNote = 64
	// stallNotes is the number of notes before a stall.
	stallNotes = 4
	// fewFaults is the number of faults up to which a report has room for all of them.
	fewFaults = 3
)

// selection is a list of events in which each event appears once.
type selection []Event

func (s *selection) add(events ...Event) {
	for _, e := range events {
		if e.Text != "" && !slices.ContainsFunc(*s, func(old Event) bool { return old.ID == e.ID }) {
			*s = append(*s, e)
		}
	}
}

// events returns the decisive events in the order of their importance.
func (r *replay) events() []Event {
	var list selection
	list.add(r.disabledRule())
	list.add(r.wrongResult()...)
	if r.Remark != "" {
		list.add(r.latest(1, func(n *cluster.Note) bool { return n.Says == cluster.SaysCommit && n.Index == r.Violation.Index })...)
		list.add(r.latest(1, func(n *cluster.Note) bool { return n.Says == cluster.SaysWin })...)
		list.add(r.latest(fewFaults, isFault)...)
		return list
	}
	if r.stalled() {
		last := r.latest(stallNotes, r.concernsStall)
		list.add(last[:min(len(last), 1)]...)
		list.add(r.decisiveActions()...)
		list.add(last...)
		return list
	}
	list.add(r.event(r.Violation.Event), r.contradicted())
	list.add(r.event(r.beforeWrite(r.Violation.Event)))
	list.add(r.decisiveActions()...)
	if repeat := repeatAt(&r.view, &r.Violation); repeat != nil {
		list.add(r.latest(1, func(n *cluster.Note) bool {
			return n.Says == cluster.SaysReplyLost && n.Client == repeat.Client && n.Op == repeat.Op
		})...)
		list.add(r.retry(repeat))
	} else {
		list.add(r.latest(1, func(n *cluster.Note) bool { return n.Says == cluster.SaysWin })...)
	}
	list.add(r.latest(2, isFault)...)
	return list
}

// decisiveActions returns the actions without which a reader cannot understand the failure. If a run has
// few faults, as a reduced one does, each of them is a cause. Otherwise the result is the last change of
// membership, because its effect lasts while later faults come and go.
func (r *replay) decisiveActions() []Event {
	if faults := r.latest(fewFaults+1, isFault); len(faults) <= fewFaults {
		return faults
	}
	return r.latest(1, func(n *cluster.Note) bool {
		return n.Fault && slices.Contains([]string{"add", "promote", "demote", "remove"}, n.Action)
	})
}

// beforeWrite returns the event at which a server began to wait for its disk, if id is the end of that
// write, and otherwise 0. The server has decided there, although its messages leave only now.
func (r *replay) beforeWrite(id netsim.EventID) netsim.EventID {
	if record, ok := r.session.Trace(id); ok && record.Kind == netsim.Written {
		return record.Cause
	}
	return 0
}

// isFault reports whether a note tells of a fault. A forced timeout has the note of its election, and
// a disabled rule has the remark at its effect.
func isFault(n *cluster.Note) bool { return n.Fault && n.Action != "timeout" && n.Action != "without" }

// latest returns up to n events with a wanted note, the newest first.
func (r *replay) latest(n int, wanted func(*cluster.Note) bool) []Event {
	var list selection
	for i := len(r.notes) - 1; i >= 0 && len(list) < n; i-- {
		if wanted(&r.notes[i]) {
			list.add(noted(&r.notes[i]))
		}
	}
	return list
}

// concernsStall reports whether a note tells of the servers. If one server has stalled, the note must
// involve it or be a fault.
func (r *replay) concernsStall(n *cluster.Note) bool {
	aboutClient := n.Client != 0 || n.Kind == cluster.NoteClient || n.Kind == cluster.NoteDuplicate
	switch {
	case n.Fault:
		return true
	case aboutClient || !tellsEvent(n) || n.Says == cluster.SaysOperationBegins || n.Says == cluster.SaysOperationWaits:
		return false
	}
	stalled := r.Violation.Server
	return stalled == raft.None || n.Server == stalled || n.Peer == stalled
}

// tellsEvent reports whether a note describes its event, and is no verdict and no text of a lesson.
func tellsEvent(n *cluster.Note) bool {
	return n.Kind != cluster.NoteViolation && n.Says != cluster.SaysCommentary
}

func noted(n *cluster.Note) Event {
	text := n.Text
	if len(text) >= longNote && n.Says != cluster.SaysWin { // the votes explain a win
		text = cmp.Or(n.Brief, text)
	}
	return Event{At: n.At, ID: n.ID, Text: strings.TrimSuffix(text, ".")}
}

// note returns the most notable note of an event, or nil.
func (r *replay) note(id netsim.EventID) (best *cluster.Note) {
	for i := range r.notes {
		n := &r.notes[i]
		if n.ID == id && tellsEvent(n) && (best == nil || n.Notable() && !best.Notable()) {
			best = n
		}
	}
	return best
}

// event describes an event by its note, or else by its message or timer. The text is "" for an event
// beyond reach.
func (r *replay) event(id netsim.EventID) Event {
	n := r.note(id)
	record, kept := r.session.Trace(id)
	sideEffect := n != nil && n.Kind == cluster.NoteStepDown && n.Because == cluster.BecauseHigherTerm // the message says more
	switch {
	case kept && (n == nil || sideEffect):
		return described(record)
	case n != nil:
		return noted(n)
	}
	return Event{}
}

func described(record *netsim.Record) Event {
	return Event{At: record.At, ID: record.ID, Text: cluster.Describe(record)}
}

// contradicted returns the earlier event that the violation contradicts.
func (r *replay) contradicted() Event {
	a := &r.Violation.Against
	index := r.Violation.Index
	if repeat := repeatAt(&r.view, &r.Violation); repeat != nil {
		index = repeat.First
	}
	if n := r.note(a.Event); n != nil { // the note of a commit names only the last of several entries
		agrees := n.Says == cluster.SaysCommit && n.Index == index || n.Says == cluster.SaysWin && index == 0
		if agrees || n.Says == cluster.SaysResult {
			return noted(n)
		}
	}
	text := a.Text
	if decided := r.beforeWrite(a.Event); decided != 0 && r.Violation.Property == check.ElectionSafety {
		text += fmt.Sprintf(" (decided at #%d, and saved now)", decided)
	}
	return Event{At: a.At, ID: a.Event, Text: text}
}

// retry returns the request that has put an operation into the log again.
func (r *replay) retry(repeat *cluster.Execution) Event {
	for _, record := range slices.Backward(r.session.Causes(r.Violation.Event, story.ChainReach)) {
		if request, ok := record.Payload.(*kv.Request); ok && request.Client == repeat.Client && request.Seq == repeat.Seq {
			return described(&record)
		}
	}
	return Event{}
}

// disabledRule returns the cause that a disabled rule of safety or liveness would have changed.
func (r *replay) disabledRule() Event {
	rules := map[string]raft.Rule{}
	for _, rule := range r.Code.Rules() {
		rules[rule.Name] = rule
	}
	found := slices.DeleteFunc(slices.Clone(r.session.Differences()), func(d cluster.Difference) bool {
		kind := rules[d.Rule].Kind
		return kind != raft.Safety && (kind != raft.Liveness || !r.stalled()) // a rule of liveness causes no wrong result
	})
	marks, _ := story.Mark(r.Scenario.Config, found)
	id := r.cause(marks)
	if id == 0 {
		return Event{}
	}
	e, rule := r.event(id), rules[marks[id][0]]
	summary, _, _ := strings.Cut(strings.TrimSuffix(rule.Summary, "."), "; without the rule")
	e.Remark = rule.Name + " is off."
	if summary != "" {
		e.Remark += fmt.Sprintf(" With it, %s.", lowerFirst(summary))
	}
	return e
}

// cause selects one of the events that a disabled rule would have changed, or returns 0.
func (r *replay) cause(marks story.Marks) netsim.EventID {
	v := &r.Violation
	if v.Property == check.ExactlyOnce && marks[v.Event] != nil {
		return v.Event // a retry in the log is legal: the fault is its second execution
	}
	var inChains []netsim.Record
	if !r.stalled() { // the event of a stall is only the one that happened to come next
		chains := append(r.session.Causes(v.Event, story.ChainReach), r.session.Causes(v.Against.Event, story.ChainReach)...)
		inChains = slices.DeleteFunc(chains, func(record netsim.Record) bool { return marks[record.ID] == nil })
	}
	if len(inChains) == 0 { // if the missing rule prevents an event, no chain leads through its effect
		var marked []netsim.Record
		for _, id := range slices.Sorted(maps.Keys(marks)) {
			if record, ok := r.session.Trace(id); ok {
				marked = append(marked, *record)
			}
		}
		return cmp.Or(r.lastAtOffender(marked), lastID(marked))
	}
	// An early difference is often harmless. So the offender's last one counts, or one that follows
	// the start of the wrong operation.
	first := 0
	if r.proof != nil {
		began := r.proof.operations[r.proof.wrong].Call
		first = max(slices.IndexFunc(inChains, func(record netsim.Record) bool { return record.At >= began }), 0)
	}
	return cmp.Or(r.lastAtOffender(inChains), inChains[first].ID)
}

// lastAtOffender returns the last of the events that the server of the violation has handled, or 0.
func (r *replay) lastAtOffender(records []netsim.Record) netsim.EventID {
	offender := netsim.NodeID(r.Violation.Server)
	return lastID(slices.DeleteFunc(slices.Clone(records), func(record netsim.Record) bool {
		return offender == 0 || record.Node != offender
	}))
}

func lastID(records []netsim.Record) (last netsim.EventID) {
	for i := range records {
		last = max(last, records[i].ID)
	}
	return last
}

// lowerFirst adapts a sentence to the middle of another. A name like AppendEntries keeps its capitals.
func lowerFirst(sentence string) string {
	word, _, _ := strings.Cut(sentence, " ")
	if len(word) == 0 || word[1:] != strings.ToLower(word[1:]) {
		return sentence
	}
	return strings.ToLower(word) + sentence[len(word):]
}
