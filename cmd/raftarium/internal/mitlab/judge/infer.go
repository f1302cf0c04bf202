package judge

import (
	"maps"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// decision is the answer to a request as the state of its receiver shows it.
type decision int

const (
	unclear  decision = iota // as for a heartbeat or a repeated request
	accepted                 // the server has stored the vote or the entries
	refused
)

// sample is a reply whose result the probe could not read.
type sample struct {
	decision decision
	values   map[string]string // by field
}

// Replies collects the replies without a readable result, by the meaning of this result.
type Replies map[string][]sample

// UnreadReply reports whether an event has a field of such a reply.
func UnreadReply(e tape.Event) bool {
	return e.Kind == tape.Remark && strings.HasPrefix(e.Text, job.ReplyRemark)
}

// fullState is the state of a server with its whole log.
type fullState struct {
	*tape.State
	log tape.Log
}

// Add collects the replies of a run that Check has judged.
func (r Replies) Add(events []tape.Event) {
	var (
		now, before [tape.MaxServers]fullState // before the last request
		delivered   [tape.MaxServers]tape.Event
		pending     [tape.MaxServers]int // number of requests without a reply
		sent        []*tape.Message
		meaning     string
	)
	values := map[string]string{}
	for _, e := range events {
		switch i := e.Server; {
		case e.Kind == tape.Boot:
			now[i], pending[i] = fullState{}, 0
		case e.Kind == tape.Change:
			now[i].State = e.State
			now[i].log.Follow(e.State)
		case e.Kind == tape.Deliver && sent[e.N].Request == tape.None:
			before[i], delivered[i] = now[i], e
			if pending[i]++; pending[i] > 1 { // the effects of two requests can mix
				before[i] = fullState{}
			}
		case UnreadReply(e):
			m, _ := job.ParseMapping(strings.TrimPrefix(e.Text, job.ReplyRemark)) // the probe wrote it
			meaning, values[m.Name] = m.Meaning, m.Value
		case e.Kind == tape.Send:
			m := e.Message
			sent = append(sent, m)
			if m.Request != tape.None {
				pending[i]--
			}
			if len(values) > 0 {
				s := sample{values: values}
				if m.Fresh && delivered[i].N == m.Request && delivered[i].At == e.At {
					s.decision = decisionOn(sent[m.Request], m.To, before[i], now[i])
				}
				r[meaning], values = append(r[meaning], s), map[string]string{}
			}
		}
	}
}

func decisionOn(request *tape.Message, sender int, before, after fullState) decision {
	switch {
	case before.State == nil || after.State == nil || after.Term < request.Term:
	case before.Term > request.Term:
		return refused
	case after.Term > request.Term:
	case request.RPC == tape.RequestVote:
		if after.Vote != sender && after.Vote != tape.Unknown {
			return refused
		} else if after.Vote == sender && (before.Vote != sender || before.Term < after.Term) {
			return accepted
		}
	case before.Base < 0 || after.Base < 0 || request.Index < 0:
	case request.Index > before.log.Last() || prevEntryConflicts(&before.log, request):
		return refused
	case request.Count() > 0 && !hasLastEntry(&before.log, request) && hasLastEntry(&after.log, request):
		return accepted
	}
	return unclear
}

// Infer returns the fields and values that certainly mean yes.
func (r Replies) Infer() (list []job.Mapping) {
	for _, meaning := range slices.Sorted(maps.Keys(r)) {
		var found []job.Mapping
		for name := range r[meaning][0].values {
			if value, ok := yesValue(r[meaning], name); ok {
				found = append(found, job.Mapping{Meaning: meaning, Name: name, Value: value})
			}
		}
		if len(found) == 1 {
			list = append(list, found[0])
		}
	}
	return list
}

// yesValue returns the value that a field has in all acceptances and in no refusal. Each other
// value must occur in a refusal, or it could be a second way to say yes.
func yesValue(samples []sample, name string) (yes string, ok bool) {
	seen := [...]map[string]bool{unclear: {}, accepted: {}, refused: {}}
	for _, s := range samples {
		seen[s.decision][s.values[name]] = true
		if s.decision == accepted {
			yes = s.values[name]
		}
	}
	maps.DeleteFunc(seen[unclear], func(value string, _ bool) bool { return value == yes || seen[refused][value] })
	return yes, len(seen[accepted]) == 1 && len(seen[refused]) > 0 && !seen[refused][yes] && len(seen[unclear]) == 0
}
