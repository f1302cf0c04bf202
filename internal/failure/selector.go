package failure

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
	"raftarium/raft"
)

const (
	maxStallNotes = 4
	// maxListedFaults is the most faults that a report lists in full.
	maxListedFaults = 3
	// maxDroppedCopies leaves room for the violating event and the one that it contradicts.
	maxDroppedCopies = 2
)

// eventSet is an insertion-ordered set of events, keyed by ID. It ignores events with empty Text, which the methods
// below return to mean "none".
type eventSet []Event

func (s *eventSet) add(events ...Event) {
	for _, e := range events {
		if e.Text != "" && !slices.ContainsFunc(*s, func(old Event) bool { return old.ID == e.ID }) {
			*s = append(*s, e)
		}
	}
}

// eventSelector chooses the events for a report. It only reads the replay.
type eventSelector struct {
	Subject
	*eventStore
	view       *cluster.View      // the cluster at the failure
	stalled    bool               // see replay.stalled
	lastChance cluster.Difference // see replay.lastChance
	copies     *copyHistory       // see replay.copies
}

// events returns the report's events, most important first, since only about five fit: the root cause if known,
// then the failure itself, then background.
func (s *eventSelector) events() []Event {
	var list eventSet
	list.add(s.disabledRuleEvent())
	list.add(s.wrongResultEvents()...)
	list.add(s.droppedCopyEvents()...)

	v := &s.Violation
	switch testBlamesEntry := s.Remark != ""; {
	case testBlamesEntry: // e.g. "committed with only 2 of 5 copies": show that commit and its leader
		list.add(s.latest(1, func(n *cluster.Note) bool { return n.Says == cluster.SaysCommit && n.Index == v.Index })...)
		list.add(s.latest(1, isWin)...)
		list.add(s.latest(maxListedFaults, isFault)...)
	case s.stalled: // no single event failed, so show the most recent activity
		list.add(s.latest(1, s.concernsStall)...)
		list.add(s.relevantFaults()...)
		list.add(s.latest(maxStallNotes, s.concernsStall)...)
	default: // show the violating event, and any earlier one that it contradicts
		list.add(s.event(v.Event), s.contradictedEvent())
		list.add(s.event(s.writeStartEvent(v.Event)))
		list.add(s.relevantFaults()...)
		list.add(s.retryOrElection()...)
		list.add(s.latest(2, isFault)...)
	}
	return list
}

// droppedCopyEvents returns the latest events in which a server dropped the violation's entry after acknowledging it.
func (s *eventSelector) droppedCopyEvents() (events []Event) {
	if s.copies == nil {
		return nil
	}
	v, judge := &s.Violation, s.session.Judge()
	term := judge.CommittedTerm(v.Index)
	if v.Property == check.LeaderTruth {
		term = judge.TermAt(v.Server, v.Index)
	}

	for _, c := range s.copies.droppedAfterAcknowledging(s.session, term) {
		isAnotherFollower := v.Property == check.LeaderTruth && !v.Involves(c.server)
		if !isAnotherFollower && len(events) < maxDroppedCopies {
			events = append(events, s.droppedCopyEvent(&c))
		}
	}
	return events
}

func (s *eventSelector) droppedCopyEvent(c *entryCopy) Event {
	// The message that made the server drop its copy says more than the note does.
	e := s.event(c.dropped.Event)
	if record, ok := s.session.Trace(c.dropped.Event); ok && record.Kind == netsim.Delivery {
		e = eventFromRecord(record)
	}

	text := fmt.Sprintf("%s drops entry %d, which it had acknowledged in #%d", words.Name(c.server), s.Violation.Index, c.acked)
	if e.Text != "" {
		text = e.Text + ". " + text
	}
	return Event{At: c.dropped.At, ID: c.dropped.Event, Text: text}
}

// contradictedEvent returns the earlier event that the violation contradicts, in the narration's wording if that fits.
func (s *eventSelector) contradictedEvent() Event {
	a := &s.Violation.Against
	if n := s.note(a.Event); n != nil && s.noteMatchesViolation(n) {
		return eventFromNote(n)
	}

	text := a.Text
	if decided := s.writeStartEvent(a.Event); decided != 0 && s.Violation.Property == check.ElectionSafety {
		text += fmt.Sprintf(" (decided at #%d, and saved now)", decided)
	}
	return Event{At: a.At, ID: a.Event, Text: text}
}

// noteMatchesViolation reports whether n, a note on the contradicted event, can replace the checker's text. For
// example, an event that commits entries 4 to 6 is narrated as committing entry 6, which would mislead in a
// violation about entry 5.
func (s *eventSelector) noteMatchesViolation(n *cluster.Note) bool {
	index := s.Violation.Index
	if repeat := duplicateExecution(s.view, &s.Violation); repeat != nil {
		index = repeat.First
	}
	switch n.Says {
	case cluster.SaysCommit:
		return n.Index == index
	case cluster.SaysWin:
		return index == 0 // the violation isn't about a log entry
	}
	return n.Says == cluster.SaysResult
}

// retryOrElection returns background for a violation: for a command that ran twice, the lost reply and the retried
// request; otherwise the last election win.
func (s *eventSelector) retryOrElection() []Event {
	repeat := duplicateExecution(s.view, &s.Violation)
	if repeat == nil {
		return s.latest(1, isWin)
	}
	lostReply := s.latest(1, func(n *cluster.Note) bool {
		return n.Says == cluster.SaysReplyLost && n.Client == repeat.Client && n.Op == repeat.Op
	})
	for _, record := range slices.Backward(s.session.Causes(s.Violation.Event, story.ChainReach)) {
		if request, ok := record.Payload.(*kv.Request); ok && request.Client == repeat.Client && request.Seq == repeat.Seq {
			return append(lostReply, eventFromRecord(&record))
		}
	}
	return lostReply
}

// concernsStall reports whether n is a fault or describes server activity. If the violation names a server, the
// activity must involve it.
func (s *eventSelector) concernsStall(n *cluster.Note) bool {
	aboutClient := n.Client != 0 || n.Kind == cluster.NoteClient || n.Kind == cluster.NoteDuplicate
	switch {
	case n.Fault:
		return true
	case aboutClient || !describesEvent(n) || n.Says == cluster.SaysOperationBegins || n.Says == cluster.SaysOperationWaits:
		return false
	}
	stalledServer := s.Violation.Server
	return stalledServer == raft.None || n.Server == stalledServer || n.Peer == stalledServer
}

// disabledRuleEvent returns the event at which a disabled safety or liveness rule caused the failure, with a Remark
// naming the rule.
func (s *eventSelector) disabledRuleEvent() Event {
	cause := s.lastChance
	if s.Violation.Property.IsStall() {
		cause = s.stallCause()
	}
	rules := s.Code.Rules()
	i := slices.IndexFunc(rules, func(r raft.Rule) bool { return r.Name == cause.Rule })
	if i < 0 {
		return Event{}
	}

	e, rule := s.event(cause.Event), rules[i]
	summary := strings.TrimSuffix(cmp.Or(rule.Brief, rule.Summary), ".")
	e.Remark = rule.Name + " is off."
	if summary != "" {
		e.Remark += fmt.Sprintf(" With the rule on, %s.", lowerFirst(summary))
	}
	return e
}

// stallCause returns the last event that a disabled safety or liveness rule would have changed, preferably on the
// stalled server. It returns the zero value if there is none.
func (s *eventSelector) stallCause() cluster.Difference {
	var last, lastOnServer cluster.Difference
	for _, d := range s.session.Differences() {
		record, inTrace := s.session.Trace(d.Event)
		isEssential := d.Kind == raft.Safety || d.Kind == raft.Liveness
		if !inTrace || !isEssential || d.Event == last.Event {
			continue
		}
		last = d
		if server := s.Violation.Server; server != raft.None && record.Node == netsim.NodeID(server) {
			lastOnServer = d
		}
	}
	return cmp.Or(lastOnServer, last)
}

// lowerFirst lowercases the first word, unless it's a name like AppendEntries.
func lowerFirst(sentence string) string {
	word, _, _ := strings.Cut(sentence, " ")
	if len(word) == 0 || word[1:] != strings.ToLower(word[1:]) {
		return sentence
	}
	return strings.ToLower(word) + sentence[len(word):]
}

// maxTestDelay is the longest a test takes to notice an operation's result.
const maxTestDelay = 2 * time.Millisecond

// wrongResultEvents returns the reply that completed a client operation at the failure, and the matching request.
// Either side could be at fault. It returns nil if a disabled rule is to blame, because the report names that rule
// instead, or must keep a seeded bug's secret.
func (s *eventSelector) wrongResultEvents() []Event {
	delivery, ok := s.session.Trace(s.resultEvent())
	blamesRule := s.lastChance.Rule != "" || s.Scenario.Config.Bug != ""
	if !ok || delivery.Kind != netsim.Delivery || blamesRule {
		return nil
	}
	payload, ok := delivery.Payload.(*kv.Reply)
	if !ok {
		return nil
	}

	request, op := s.findRequest(delivery, payload)
	received := eventFromRecord(delivery)
	if op.Kind == kv.Get {
		received.Text += fmt.Sprintf(", with the value %s", Shorten(fmt.Sprintf("%q", payload.Value), longNoteLen/2))
	}
	if payload.Index != 0 {
		received.Text += fmt.Sprintf(", for index %d", payload.Index)
	}
	received.Text += ", and reports its operation as done"
	return []Event{received, request}
}

// resultEvent returns the event that completed a client operation at the failure, or 0.
func (s *eventSelector) resultEvent() netsim.EventID {
	v := &s.Violation
	foundByTest := v.Property == ""
	results := s.latest(1, func(n *cluster.Note) bool {
		atFailure := n.ID == v.Event && !s.stalled
		justBefore := foundByTest && v.At.Sub(n.At) <= maxTestDelay
		return n.Says == cluster.SaysResult && (atFailure || justBefore)
	})
	if len(results) == 0 {
		return 0
	}
	return results[0].ID
}

// findRequest searches the trace backwards from a reply's delivery for the matching request. If it isn't there, the
// Event is empty.
func (s *eventSelector) findRequest(delivery *netsim.Record, payload *kv.Reply) (Event, kv.Op) {
	for id := delivery.Cause; ; id-- {
		record, kept := s.session.Trace(id)
		if !kept {
			return Event{}, kv.Op{}
		}
		request, ok := record.Payload.(*kv.Request)
		atSender := record.Kind == netsim.Delivery && record.Node == delivery.Peer
		if ok && atSender && request.Client == payload.Client && request.Seq == payload.Seq {
			return eventFromRecord(record), request.Op
		}
	}
}

// stallEvents returns the events for a stall report, most important first. The waits already summarize what keeps
// repeating, so these show how the cluster got stuck. actions is every action in the run.
func (s *eventSelector) stallEvents(actions []netsim.Record) []Event {
	var list eventSet
	rule := s.disabledRuleEvent()
	rule.Required = true
	list.add(rule)

	if len(actions) <= maxActions {
		list = append(list, actionEvents(actions)...)
	}
	list.add(s.latest(1, isWin)...)
	if len(actions) > maxActions {
		list.add(s.relevantFaults()...)
		list.add(s.latest(2, isFault)...)
	}
	list.add(s.latest(2, func(n *cluster.Note) bool { return n.Says == cluster.SaysLeaderStepsDown })...)
	list.add(s.latest(2, isWin)...)
	list.add(s.latest(1, func(n *cluster.Note) bool { return n.Says == cluster.SaysCommit })...)
	if len(list) == 0 {
		list.add(s.latest(maxStallNotes, s.concernsStall)...)
	}
	return list
}

// actionEvents turns scenario actions into required events, merging simultaneous ones.
func actionEvents(actions []netsim.Record) (events []Event) {
	for i, a := range actions {
		line := script.Concealed(a.Payload.(script.Action))
		_, isOperation := a.Payload.(script.Do)
		if isOperation {
			line = Shorten(line, maxOperationWidth)
		}
		if i > 0 && a.At == actions[i-1].At {
			events[len(events)-1].Text += "; " + line
			events[len(events)-1].isOperation = false
		} else {
			events = append(events, Event{At: a.At, ID: a.ID, Text: line, Required: true, Action: true, isOperation: isOperation})
		}
	}
	return events
}

// failureEvent returns the event at which the failure occurred, or 0 if there is none.
func (s *eventSelector) failureEvent() netsim.EventID {
	v := &s.Violation
	if !s.stalled {
		return v.Event
	}
	// Tests only poll occasionally, so look back for the event in which the server committed the index.
	var commit netsim.EventID
	for _, n := range slices.Backward(s.notes) {
		if n.Says != cluster.SaysCommit || n.Server != v.Server {
			continue
		}
		if v.Index == 0 || n.Index < v.Index {
			break
		}
		commit = n.ID
	}
	return commit
}

// background returns the events leading up to the failure, in chronological order.
func (s *eventSelector) background() []Event {
	v := &s.Violation
	var list eventSet
	if !s.stalled { // start with the short report's events
		list = slices.DeleteFunc(s.events(), func(e Event) bool {
			n := s.note(e.ID)
			return n != nil && n.Fault // added below, grouped by time
		})
	}
	list.add(s.latest(maxBackground, isWin)...)
	if v.Index != 0 {
		list.add(s.latest(maxEntryEvents, func(n *cluster.Note) bool { return n.Index == v.Index && describesEvent(n) })...)
	}
	if v.Server != raft.None || len(list) == 0 {
		list.add(s.latest(maxServerEvents, func(n *cluster.Note) bool { return !n.Fault && s.concernsStall(n) })...)
	}
	list.add(s.faultsGroupedByTime()...)
	slices.SortStableFunc(list, compareEvents)
	return list
}
