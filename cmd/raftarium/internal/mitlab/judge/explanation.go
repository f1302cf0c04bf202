package judge

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// explanation collects the lines that explain the failure of a service.
type explanation struct {
	*history
	cause, layer string
	facts        []job.Line
	calls        []*tape.Event // of the operations that it names
}

// add adds a fact, unless the explanation has it. The arguments are those of newFact.
func (e *explanation) add(event *tape.Event, site, format string, args ...any) {
	f := newFact(event, site, format, args...)
	repeats := func(old job.Line) bool {
		return old.Event == event && old.Text == f.Text && slices.Equal(old.Site, f.Site)
	}
	if !slices.ContainsFunc(e.facts, repeats) {
		e.facts = append(e.facts, f)
	}
}

// lines returns the facts by time. Within an instant, an apply precedes the reply that it causes.
func (e *explanation) lines() []job.Line {
	return slices.SortedStableFunc(slices.Values(e.facts), func(a, b job.Line) int {
		return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(rank[a.Event.Kind], rank[b.Event.Kind]))
	})
}

var rank = map[tape.Kind]int{tape.Reply: 1}

// sourcePosition is a source position within the text of a fact.
type sourcePosition job.Call

// sourcePositionOf returns the innermost call in the site of an event.
func sourcePositionOf(e *tape.Event) sourcePosition {
	site := job.DecodeSite(e.Site)
	if len(site) == 0 {
		return sourcePosition{}
	}
	return sourcePosition(site[0])
}

func (p sourcePosition) String() string { return cmp.Or(job.Call(p).Position(), "unknown line") }

// addOperation adds the tries of an operation that matter, and its result.
func (e *explanation) addOperation(op *operation) {
	e.add(op.call, "", "%v begins", op)
	shown := e.committedTries(op)
	if op.result == nil { // it can have an entry for each second of a hang
		shown = shown[:min(len(shown), 3)]
	} else if len(shown) > 1 && shown[1].wrongGroup() && shown[0].wrongGroup() { // likewise during a move
		shown = append(shown[:1:1], slices.DeleteFunc(slices.Clone(shown[1:]), (*try).wrongGroup)...)
	}
	if op.answeredTry != nil && op.result != nil {
		shown = append(shown, op.answeredTry)
	}
	shown = append(shown, op.tries[max(len(op.tries)-1, 0):]...)
	var first *try
	for _, t := range op.tries {
		if slices.Contains(shown, t) {
			e.addTry(t, first)
			first = cmp.Or(first, t)
		}
	}
	e.addResult(op)
}

// addTry adds the request and the reply of a try. It compares the arguments with those of first, unless that is nil.
func (e *explanation) addTry(t, first *try) {
	server, from := e.nameOf(t.request), sourcePositionOf(t.request)
	arguments := ""
	if first != nil {
		arguments = ", with " + describeDifference(first.arguments().fields, t.arguments().fields) + ","
	}
	switch {
	case e.single && t.arrival != nil:
		e.add(t.arrival, t.arrival.Site, "%v (%v)%s reaches %s", t, from, arguments, server)
	case t.start != nil:
		e.add(t.start, "", "%v (%v)%s reaches Start on %s (%v): entry %d", t, from, arguments, server, sourcePositionOf(t.start), t.index())
	case t.arrival == nil:
		e.add(t.request, "", "%v (%v)%s has not reached %s", t, from, arguments, server)
	case e.mayHaveEntry(t):
		e.add(t.arrival, t.arrival.Site, "%v (%v)%s reaches %s", t, from, arguments, server)
	default:
		e.add(t.arrival, t.arrival.Site, "%v (%v)%s reaches %s, and gets no entry from Start", t, from, arguments, server)
	}
	if t.replyArrived && t.reply != nil {
		e.add(t.reply, "", "%s replies to %v with {%s}", server, t, t.reply.Text)
	} else if t.reply != nil {
		e.add(t.reply, "", "the reply to %v does not reach the clerk", t)
	}
}

// describeDifference describes the arguments of a retry.
func describeDifference(first, retry []string) string {
	if slices.Equal(first, retry) {
		return "equal arguments"
	}
	only := func(a, b []string) string {
		return strings.Join(slices.DeleteFunc(slices.Clone(a), func(f string) bool { return slices.Contains(b, f) }), job.FieldSeparator)
	}
	return fmt.Sprintf("{%s} instead of {%s}", only(retry, first), only(first, retry))
}

// addArguments adds the arguments of a lost write, and the last earlier operation with equal
// identifiers. It reports whether there is one.
func (e *explanation) addArguments(op *operation) (twin bool) {
	t := op.tries[len(op.tries)-1]
	if entries := e.committedTries(op); len(entries) > 0 {
		t = entries[0]
	}
	e.add(t.request, "", "%v has the arguments {%s}", t, t.request.Text)
	other, o := e.sameIdentifiers(op, t)
	if other != nil {
		e.add(o.request, "", "%v sends the same identifiers {%s}", other, t.arguments().identifiers)
	}
	return other != nil
}

// sameIdentifiers returns the last earlier try of another operation with the identifiers of t, or nil.
func (h *history) sameIdentifiers(op *operation, t *try) (*operation, *try) {
	own := t.arguments().identifiers
	for _, other := range slices.Backward(h.operations) {
		for _, o := range slices.Backward(other.tries) {
			if own != "" && other != op && o.arrival != nil && t.arrival != nil && o.arrival.At <= t.arrival.At && o.arguments().identifiers == own {
				return other, o
			}
		}
	}
	return nil, nil
}

// addResult adds the end of an operation, if it has one.
func (e *explanation) addResult(op *operation) {
	if !slices.Contains(e.calls, op.call) {
		e.calls = append(e.calls, op.call)
	}
	if op.result != nil {
		e.add(op.result, op.lockSite, "%s", strings.TrimSpace(fmt.Sprintf("%v returns %s", op, op.resultText())))
	}
}

func (op *operation) resultText() string {
	if op.writes() && !op.returnsOldValue || !op.returned(tape.OK) {
		return op.result.Text
	}
	return valueText(job.Quote(op.result.Op.Value), op.result.Op.Version, op.result.Text != "")
}

func valueText(quoted string, version int, versioned bool) string {
	if !versioned {
		return quoted
	}
	return fmt.Sprint(quoted, " with version ", version)
}

// addFateOfEntry adds the fate of a try's index on its own server.
func (e *explanation) addFateOfEntry(t *try) {
	if t.delayEnd != nil {
		e.add(t.delayBegin, "", "the test delays the handler after Start, when it holds no lock, until %s", job.Time(t.delayEnd.At))
	}
	switch apply := t.incarnation.applies[t.index()]; {
	case apply == nil:
		e.addSnapshotBetween(t.incarnation, t.index(), never)
	case apply.Text == t.start.Text:
		e.add(apply, "", "%s applies entry %d", e.nameOf(apply), apply.N)
	default:
		other := "another command"
		for _, op := range e.operations {
			if slices.ContainsFunc(e.committedTries(op), func(o *try) bool { return o.indexIn(t.incarnation) == apply.N }) {
				other = op.String()
			}
		}
		e.add(apply, "", "%s applies entry %d, which is %s", e.nameOf(apply), apply.N, other)
	}
}

// addSnapshotBetween adds a snapshot that a server has restored, which contains the index from but not the index
// to. It reports whether there is one.
func (e *explanation) addSnapshotBetween(l *incarnation, from, to int) bool {
	for _, r := range l.restores {
		if from <= r.index && r.index < to {
			e.addSnapshot(l, r, from)
			return true
		}
	}
	return false
}

// addSnapshot adds a snapshot, and names an entry in it unless that is 0.
func (e *explanation) addSnapshot(l *incarnation, r restoredSnapshot, entry int) {
	verb, contents := "continues", ""
	if r.event == l.boot {
		verb = "restarts"
	}
	if entry > 0 {
		contents = fmt.Sprint(", which contains entry ", entry)
	}
	e.add(r.event, "", "%s %s from a snapshot up to index %d%s", e.nameOf(r.event), verb, r.index, contents)
}

// addRaftIrregularities adds a snapshot with the data of another index, and an irregular message on the applyCh
// of a try's server. A service may tolerate them, but need not.
func (e *explanation) addRaftIrregularities(t *try) {
	if len(e.misplacedSnapshots) > 0 { // later snapshots can carry its effect to any server
		r := e.misplacedSnapshots[0]
		e.layer = UnknownLayer
		e.add(r.event, r.event.Site, "on %s, Raft uses the snapshot of index %d as that of index %d", e.nameOf(r.event), r.dataIndex, r.index)
	}
	if t == nil || t.incarnation == nil || t.incarnation.outOfOrder == nil {
		return
	}
	m, kind := t.incarnation.outOfOrder, "entry"
	if m.Kind == tape.Restore {
		kind = "a snapshot up to index"
	}
	e.layer = UnknownLayer
	e.add(m, m.Site, "Raft on %s sends %s %d on applyCh after index %d", e.nameOf(m), kind, m.N, t.incarnation.indexBeforeOutOfOrder)
}
