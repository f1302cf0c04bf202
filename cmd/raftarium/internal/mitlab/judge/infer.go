package judge

import (
	"maps"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// Some replies have no field that the probe recognizes as voteGranted or success, but one like Status or Err. The probe
// then records all fields that could be the result. This file finds the right one from the behaviour of the servers: it
// tells from a server's state whether the server has accepted a request, and looks for the field that says the same.
// Package mitlab then repeats the run as if the student had named that field with --field.

// decision is a server's answer to a request, as its state shows it.
type decision int

const (
	unclear  decision = iota // as for a heartbeat or a repeated request, which change nothing
	accepted                 // the server has stored the vote or the entries
	refused
)

// sample is a reply whose result the probe could not read.
type sample struct {
	decision decision
	values   map[string]string // by the name of the field
}

// Replies collects such replies from several runs. The key is the meaning of the result: job.VoteGranted or
// job.Success.
type Replies map[string][]sample

// UnreadReply reports whether an event is the remark with a field of such a reply.
func UnreadReply(e tape.Event) bool {
	return e.Kind == tape.Remark && strings.HasPrefix(e.Text, job.ReplyRemark)
}

// fullState is the state of a server with its whole log. State is nil if it is unknown.
type fullState struct {
	*tape.State
	log tape.Log
}

// replier follows one server while it handles requests.
type replier struct {
	state         fullState
	beforeRequest fullState  // the state at lastRequest
	lastRequest   tape.Event // the last Deliver of a request
	unanswered    int        // number of requests without a reply
}

// Add collects the replies of a run. Check must have judged the events, so that their states have no doubtful fields.
func (r Replies) Add(events []tape.Event) {
	var servers [tape.MaxServers]replier
	var sent []*tape.Message
	// The remarks with the fields of a reply precede its Send.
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
		case e.Kind == tape.Deliver && isRequest(sent[e.N]):
			servers[e.Server].receive(e)
		case UnreadReply(e):
			field, _ := job.ParseMapping(strings.TrimPrefix(e.Text, job.ReplyRemark)) // the probe writes only valid ones
			meaning = field.Meaning
			values[field.Name] = field.Value
		case e.Kind == tape.Send:
			sent = append(sent, e.Message)
			if !isRequest(e.Message) {
				servers[e.Server].unanswered--
			}
			if len(values) > 0 {
				r[meaning] = append(r[meaning], sample{servers[e.Server].decisionIn(e, sent), values})
				values = map[string]string{}
			}
		}
	}
}

// receive notes the delivery of a request.
func (s *replier) receive(delivery tape.Event) {
	s.lastRequest = delivery
	s.beforeRequest = s.state
	s.unanswered++
	if s.unanswered > 1 { // the effects of two requests can mix
		s.beforeRequest = fullState{}
	}
}

// decisionIn returns the decision that a reply of the server stands for. It is unclear unless the reply directly
// follows its request, because only then is that request the reason for any change of the state. sent has all
// messages so far.
func (s *replier) decisionIn(reply tape.Event, sent []*tape.Message) decision {
	m := reply.Message
	immediate := s.lastRequest.N == m.Request && s.lastRequest.At == reply.At
	if !m.Fresh || !immediate {
		return unclear
	}
	return decisionOn(sent[m.Request], m.To, s.beforeRequest, s.state)
}

// decisionOn applies the receiver's rules of Figure 2 to a request and to the states before and after it.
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

// decisionOnVote is decisionOn for a RequestVote whose receiver is now in the term of the request.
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

// decisionOnEntries is decisionOn for an AppendEntries whose receiver is now in the term of the request.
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

// Infer returns a mapping for each meaning for which exactly one field has a value that surely means yes.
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

// yesValue returns the value that a field has in all acceptances and in no refusal, and reports whether there is one.
// Each other value of the field must occur in a refusal, because it could otherwise be a second way to say yes.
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
