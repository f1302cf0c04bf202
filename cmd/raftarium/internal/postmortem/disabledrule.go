package postmortem

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/story"
	"raftarium/raft"
)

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

// cause selects one of the events that a disabled rule would have changed, or returns 0. marks has the names of
// those rules for each such event.
func (r *replay) cause(marks story.Marks) netsim.EventID {
	v := &r.Violation
	if v.Property == check.ExactlyOnce && marks[v.Event] != nil {
		return v.Event // a retry in the log is legal: the fault is its second execution
	}

	// An early difference is often harmless. So the last one at the server of the violation counts, or else the first
	// one after the start of the operation with the wrong result.
	if causes := r.markedCauses(marks); len(causes) > 0 {
		first := 0
		if r.proof != nil {
			began := r.proof.operations[r.proof.wrong].Call
			first = max(slices.IndexFunc(causes, func(record netsim.Record) bool { return record.At >= began }), 0)
		}
		return cmp.Or(lastAt(v.Server, causes), causes[first].ID)
	}

	// If the missing rule prevents an event, no chain leads through its effect. Then any marked event may count.
	var marked []netsim.Record
	var last netsim.EventID
	for id := range marks {
		if record, ok := r.session.Trace(id); ok {
			marked = append(marked, *record)
			last = max(last, record.ID)
		}
	}
	return cmp.Or(lastAt(v.Server, marked), last)
}

// markedCauses returns the marked events that have led to the violation, and then those that have led to the event
// that it contradicts.
func (r *replay) markedCauses(marks story.Marks) []netsim.Record {
	if r.stalled() { // the event of a stall is only the one that happened to come next
		return nil
	}
	v := &r.Violation
	chains := append(r.session.Causes(v.Event, story.ChainReach), r.session.Causes(v.Against.Event, story.ChainReach)...)
	return slices.DeleteFunc(chains, func(record netsim.Record) bool { return marks[record.ID] == nil })
}

// lastAt returns the latest of the events that a server has handled, or 0. They may have any order.
func lastAt(server raft.ID, records []netsim.Record) (last netsim.EventID) {
	for _, record := range records {
		if server != raft.None && record.Node == netsim.NodeID(server) {
			last = max(last, record.ID)
		}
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
