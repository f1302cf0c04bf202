package stall

import (
	"cmp"
	"fmt"
	"slices"

	"raftarium/internal/sliceutil"
	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// waitingClients describes the clients that are stuck waiting for a result.
type waitingClients struct {
	*evidence
	waits     []clientWait // see findWaits
	hasWindow bool         // a client may have several operations outstanding
}

// clientWait is a client's oldest outstanding operation.
type clientWait struct {
	cluster.Completion
	// since is when the operation began, or the streak of expired operations just before it.
	since   netsim.Time
	expired int
	// cutOff means that the client's link to the leader is cut or, without a leader, its link to any server.
	cutOff bool
}

// findWaits returns the long client waits. The client named in the violation comes first, however short its wait, and
// cut-off clients come last.
func findWaits(ev *evidence, outstanding []cluster.Completion, named kv.ClientID) (waits []clientWait) {
	for i, op := range outstanding {
		if i > 0 && outstanding[i-1].Client == op.Client {
			continue
		}
		w := clientWait{Completion: op, since: op.Invoked, expired: ev.expiries[op.Client].count}
		if w.expired > 0 {
			w.since = min(w.since, ev.expiries[op.Client].from)
		}
		w.cutOff = slices.ContainsFunc(ev.view.Servers, func(s cluster.ServerView) bool {
			matters := ev.leader == nil || s.ID == ev.leader.ID
			return matters && ev.isCut(script.Endpoint{Client: op.Client}, script.Endpoint{Server: s.ID})
		})
		if ev.isLongAgo(w.since) || op.Client == named {
			waits = append(waits, w)
		}
	}

	rank := func(w clientWait) int {
		return slices.Index([]bool{w.Client == named, !w.cutOff, true}, true)
	}
	slices.SortStableFunc(waits, func(x, y clientWait) int {
		return cmp.Or(cmp.Compare(rank(x), rank(y)), cmp.Compare(x.since, y.since))
	})
	return waits
}

// unserved describes the first waiting client.
func (c waitingClients) unserved() Section {
	w := &c.waits[0]
	from := c.countFrom(w.since)
	if c.leader != nil && c.isLongAgo(c.leadership().from) {
		from = max(from, c.leadership().from)
	}
	requests := c.requests(w, from)
	if len(requests) == 0 { // earlier requests may show what it's waiting for
		from = max(w.since, c.completeFrom)
		requests = c.requests(w, from)
	}

	var statements []statement
	var results []message
	attempts := sequenceNumbers(w.attempts(requests))
	isResult := func(m message) bool {
		reply := m.Payload.(*kv.Reply)
		return hasArrived(m) && reply.Status == kv.OK && attempts[reply.Seq]
	}
	for _, id := range c.receivers(requests) {
		e := c.requestExchange(w, id, requests)
		results = append(results, sliceutil.Filter(e.replies, isResult)...)
		st := statement{server: id}
		e.describe(&st, replyOutcomes(e.replies, requests))
		if s := c.view.Server(id); s != nil && s.Paused {
			st.add("paused")
		}
		statements = append(statements, st)
	}

	section := Section{Heading: w.heading(len(requests), from), Rows: rows(c.view, statements)}
	if len(results) > 0 {
		section.remark(fmt.Sprintf("%s got its result %s, but has not finished the operation", words.Upper(w.Client), words.Times(len(results))))
	}
	c.remarkOnRequests(&section, w, requests, from)
	c.remarkOnLog(&section, w, requests)
	c.remarkOnOtherClients(&section)
	return section
}

func (w *clientWait) heading(requests int, from netsim.Time) string {
	sent := words.Plural(requests, "request", "requests")
	if requests == 0 {
		sent = "no request"
	}
	if w.expired > 0 {
		return fmt.Sprintf("%s has had no result since %s, and %s ended with an expired session. It has sent %s%s",
			words.Upper(w.Client), Time(w.since), words.Plural(w.expired, "operation", "operations"), sent, countedSince(from, w.since))
	}
	return fmt.Sprintf("%s has waited since %s for %s. It has sent %s for it%s",
		words.Upper(w.Client), Time(w.since), formatOp(w.Op), sent, countedSince(from, w.since))
}

// formatOp formats an operation, truncating long keys and values.
func formatOp(op kv.Op) string {
	const longest = 16
	for _, text := range []*string{&op.Key, &op.Value, &op.Old} {
		if len(*text) > longest {
			*text = (*text)[:longest] + "..."
		}
	}
	return string(words.AppendOperation(nil, &op))
}

func request(m message) *kv.Request { return m.Payload.(*kv.Request) }

func isRegistration(m message) bool { return request(m).Op.Kind == kv.Register }

// requests returns the requests sent for w since the given time, including session registrations.
func (c waitingClients) requests(w *clientWait, from netsim.Time) []message {
	return sliceutil.Filter(c.messages, func(m message) bool {
		if m.Peer != script.ClientNode(w.Client) || m.Sent < from {
			return false
		}
		return !c.hasWindow || w.expired > 0 || isRegistration(m) || request(m).Seq == w.Result.Seq
	})
}

// receivers returns the servers that the requests went to. Unless there are none, the leader is listed first, even if
// it wasn't asked.
func (c waitingClients) receivers(requests []message) []raft.ID {
	ids, _ := tally(requests, func(m message) raft.ID { return raft.ID(m.Node) })
	slices.Sort(ids)
	if c.leader == nil || len(ids) == 0 {
		return ids
	}
	return slices.Insert(slices.DeleteFunc(ids, func(id raft.ID) bool { return id == c.leader.ID }), 0, c.leader.ID)
}

func sequenceNumbers(requests []message) map[uint64]bool {
	numbers := map[uint64]bool{}
	for i := range requests {
		numbers[request(requests[i]).Seq] = true
	}
	return numbers
}

// requestExchange returns the requests that went to server, with its replies. Unless c.hasWindow is set, all replies
// count, because a wrong sequence number may be the bug.
func (c waitingClients) requestExchange(w *clientWait, server raft.ID, requests []message) exchange {
	numbers := sequenceNumbers(requests)
	isRequest := func(m message) bool { return m.Sent >= requests[0].Sent && numbers[request(m).Seq] }
	isReply := func(m message) bool { return !c.hasWindow || numbers[m.Payload.(*kv.Reply).Seq] }
	return c.exchange(script.ClientNode(w.Client), serverNode(server), isRequest, isReply)
}

// replyOutcomes returns a classifier for one server's replies.
func replyOutcomes(replies, requests []message) func(message) outcome {
	numbers, registrations := sequenceNumbers(requests), sequenceNumbers(sliceutil.Filter(requests, isRegistration))
	var hints []raft.ID
	for _, m := range replies {
		if reply := m.Payload.(*kv.Reply); reply.Status == kv.NotLeader && reply.Leader != raft.None {
			hints = append(hints, reply.Leader)
		}
	}
	slices.Sort(hints)
	naming := ", naming " + words.List(serverNames(slices.Compact(hints)))

	return func(m message) outcome {
		reply := m.Payload.(*kv.Reply)
		switch {
		case !numbers[reply.Seq]:
			return outcome{"answered", " with another sequence number"}
		case reply.Status == kv.OK && registrations[reply.Seq]:
			return outcome{"answered", " with a session"}
		case reply.Status == kv.OK:
			return outcome{"answered", ` with "ok"`}
		case reply.Status == kv.NotLeader && reply.Leader != raft.None:
			return outcome{"refused", ` as "not leader"` + naming}
		case reply.Status == kv.NotLeader:
			return outcome{"refused", ` as "not leader", naming no leader`}
		case reply.Status == kv.Lost:
			return outcome{"answered", ` with "lost"`}
		}
		return outcome{"refused", fmt.Sprintf(" as %q", reply.Status)}
	}
}

// attempts returns the requests that carry w's operation.
func (w *clientWait) attempts(requests []message) []message {
	return sliceutil.Filter(requests, func(m message) bool { return m.Sent >= w.Invoked && request(m).Op == w.Op })
}

// remarkOnRequests says what the client itself has done or failed to do.
func (c waitingClients) remarkOnRequests(section *Section, w *clientWait, requests []message, from netsim.Time) {
	if n := len(sliceutil.Filter(requests, isRegistration)); n > 0 {
		section.remark(fmt.Sprintf("%d of the requests asked for a session", n))
	}
	if n := len(sequenceNumbers(w.attempts(requests))); n > 1 {
		section.remark(fmt.Sprintf("%s has used %d different sequence numbers for this operation", words.Upper(w.Client), n))
	}

	if len(requests) > 0 {
		from = requests[len(requests)-1].Sent
	}
	if !c.isLongAgo(from) {
		return
	}
	timers := fmt.Sprintf("%s has had no timeout since", words.Upper(w.Client))
	if n := c.timeouts(script.ClientNode(w.Client), from); n > 0 {
		timers = fmt.Sprintf("%s has had %s since", words.Upper(w.Client), words.Plural(n, "timeout", "timeouts"))
	}
	if len(requests) == 0 {
		section.remark(timers + " " + Time(from))
	} else {
		section.remark(fmt.Sprintf("It sent its last request at %s. %s, and has not retried", Time(from), timers))
	}
}

// remarkOnLog says where the operation is in the leader's log. If it isn't found, it says nothing, because a service
// may use its own encoding, and a Get may not need an entry.
func (c waitingClients) remarkOnLog(section *Section, w *clientWait, requests []message) {
	if c.leader == nil {
		return
	}
	numbers := sequenceNumbers(w.attempts(requests))
	var indexes []raft.Index
	for _, e := range c.leader.Raft.Log {
		command, err := kv.DecodeCommand(e.Data)
		if err == nil && e.Kind == raft.EntryCommand && command.Client == w.Client && numbers[command.Seq] && command.Op == w.Op {
			indexes = append(indexes, e.Index)
		}
	}
	if len(indexes) == 0 {
		return
	}

	text := fmt.Sprintf("%s's log has the operation at index %d", words.Upper(c.leader.ID), indexes[0])
	if indexes[0] <= c.leader.Raft.Commit {
		text += " (committed)"
	}
	if more := len(indexes) - 1; more > 0 {
		text += ", and in " + words.Plural(more, "later entry", "later entries")
	}
	section.remark(text)
}

func (c waitingClients) remarkOnOtherClients(section *Section) {
	const maxNames = 4
	var others []string
	for _, w := range c.waits[1:] {
		others = append(others, words.Upper(w.Client))
	}
	switch {
	case len(others) == 1:
		section.remark(others[0] + " is waiting too")
	case len(others) > maxNames:
		section.remark(fmt.Sprintf("%d other clients are waiting too", len(others)))
	case len(others) > 1:
		section.remark(words.List(others) + " are waiting too")
	}
}
