package judge

import (
	"maps"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// Some replies use a field like Status or Err that the probe doesn't recognize as voteGranted or success, so it records
// every candidate field. This file picks the right one from the servers' behaviour: it works out from a server's state
// whether a request was accepted, and looks for the field that agrees. Package mitlab then repeats the run as if the
// student had named that field with --field.

// decision is how a server responded to a request, judging by its state.
type decision int

const (
	unclear  decision = iota // for example, heartbeats and duplicates change nothing
	accepted                 // the server stored the vote or the entries
	refused
)

// sample is a reply whose result the probe could not read.
type sample struct {
	decision decision
	values   map[string]string // keyed by field name
}

// Replies collects unreadable replies from several runs, keyed by job.VoteGranted or job.Success.
type Replies map[string][]sample

// UnreadReply reports whether e is a remark that carries a field of an unreadable reply.
func UnreadReply(e tape.Event) bool {
	return e.Kind == tape.Remark && strings.HasPrefix(e.Text, job.ReplyRemark)
}

// fullState is a server's state with its complete log. State is nil if unknown.
type fullState struct {
	*tape.State
	log tape.Log
}

// replier tracks one server as it handles requests.
type replier struct {
	state         fullState
	beforeRequest fullState  // the state when lastRequest arrived
	lastRequest   tape.Event // the latest request's Deliver event
	unanswered    int        // number of requests awaiting a reply
}

// Add collects a run's unreadable replies. The events must have been through Check, which erases doubtful fields.
func (r Replies) Add(events []tape.Event) {
	var servers [tape.MaxServers]replier
	var sent []*tape.Message
	// A reply's field remarks precede its Send.
	var meaning string
	values := map[string]string{}

	for _, e := range events {
		switch {
		case e.Kind == tape.Boot:
			servers[e.Server].state = fullState{}
			servers[e.Server].unanswered = 0
		case e.Kind == tape.Change:
			servers[e.Server].state.State = e.State
			servers[e.Server].state.log.Follow(e.State)
		case e.Kind == tape.Deliver && IsRequest(sent[e.N]):
			servers[e.Server].receive(e)
		case UnreadReply(e):
			field, _ := job.ParseMapping(strings.TrimPrefix(e.Text, job.ReplyRemark)) // the probe writes only valid ones
			meaning = field.Meaning
			values[field.Name] = field.Value
		case e.Kind == tape.Send:
			sent = append(sent, e.Message)
			if !IsRequest(e.Message) {
				servers[e.Server].unanswered--
			}
			if len(values) > 0 {
				r[meaning] = append(r[meaning], sample{servers[e.Server].decisionIn(e, sent), values})
				values = map[string]string{}
			}
		}
	}
}

func (s *replier) receive(delivery tape.Event) {
	s.lastRequest = delivery
	s.beforeRequest = s.state
	s.unanswered++
	if s.unanswered > 1 { // the effects of overlapping requests can't be told apart
		s.beforeRequest = fullState{}
	}
}

// decisionIn returns the decision behind a reply. It is unclear unless the reply immediately follows its request,
// because otherwise something else may have changed the state. sent holds all messages so far.
func (s *replier) decisionIn(reply tape.Event, sent []*tape.Message) decision {
	m := reply.Message
	immediate := s.lastRequest.N == m.Request && s.lastRequest.At == reply.At
	if !m.Fresh || !immediate {
		return unclear
	}
	return decisionOn(sent[m.Request], m.To, s.beforeRequest, s.state)
}

// decisionOn applies Figure 2's receiver rules to a request and the states before and after it.
func decisionOn(request *tape.Message, sender int, before, after fullState) decision {
	switch {
	case before.State == nil || after.State == nil || after.Term < request.Term:
		return unclear
	case before.Term > request.Term:
		return refused
	case after.Term > request.Term:
		return unclear
	case request.RPC == tape.RequestVote:
		return decisionOnVote(sender, before, after)
	}
	return decisionOnEntries(request, before, after)
}

// decisionOnVote is decisionOn for a RequestVote whose receiver is now in the request's term.
func decisionOnVote(candidate int, before, after fullState) decision {
	if after.Vote == tape.Unknown {
		return unclear
	}
	if after.Vote != candidate {
		return refused
	}
	isNewVote := before.Vote != candidate || before.Term < after.Term
	if isNewVote {
		return accepted
	}
	return unclear
}

// decisionOnEntries is decisionOn for an AppendEntries whose receiver is now in the request's term.
func decisionOnEntries(request *tape.Message, before, after fullState) decision {
	switch {
	case !hasLog(before.State) || !hasLog(after.State) || !hasIndex(request):
		return unclear
	case request.Index > before.log.Last() || prevEntryConflicts(&before.log, request):
		return refused
	case request.Count() > 0 && !hasLastEntry(&before.log, request) && hasLastEntry(&after.log, request):
		return accepted
	}
	return unclear
}

// Infer returns a mapping for each result where exactly one field has a value that reliably means yes.
func (r Replies) Infer() (list []job.Mapping) {
	for _, meaning := range slices.Sorted(maps.Keys(r)) {
		samples := r[meaning]
		var found []job.Mapping
		for name := range samples[0].values {
			if value, ok := yesValue(samples, name); ok {
				found = append(found, job.Mapping{Meaning: meaning, Name: name, Value: value})
			}
		}
		if len(found) == 1 {
			list = append(list, found[0])
		}
	}
	return list
}

// yesValue returns the value, if any, that the named field has in every acceptance and in no refusal. Each of the
// field's other values must occur in a refusal, or it could be a second way of saying yes.
func yesValue(samples []sample, name string) (yes string, ok bool) {
	seen := map[decision]map[string]bool{unclear: {}, accepted: {}, refused: {}}
	for _, s := range samples {
		seen[s.decision][s.values[name]] = true
		if s.decision == accepted {
			yes = s.values[name]
		}
	}
	if len(seen[accepted]) != 1 || len(seen[refused]) == 0 || seen[refused][yes] {
		return "", false
	}
	for value := range seen[unclear] {
		if value != yes && !seen[refused][value] {
			return "", false
		}
	}
	return yes, true
}
