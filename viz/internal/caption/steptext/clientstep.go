package steptext

import (
	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/names"
	"raftarium/viz/scene"
)

// describeClientEvent returns the card for a reply or a timer at a client.
func describeClientEvent(e *event) Card {
	id := e.owner().Client
	c := &clientStep{event: e, was: e.before.client(id), now: e.view.Client(id), sent: e.sentBy(e.owner())}
	c.subject = words.Client(id)
	card := nameOnly(e)
	card.Icon = e.icon()
	if c.was == nil || e.note(cluster.SaysMachineStopped) != nil {
		card.Reason = e.remarks()
		return card
	}

	if reply, ok := e.Payload.(*kv.Reply); ok {
		card.Verdict = c.replyName(reply) + "."
		card.Routine = c.tellReply(reply)
	} else {
		c.tellTimer()
	}
	card.Reason = c.line.String()
	for _, m := range c.sent {
		card.Marks = append(card.Marks, scene.ThingMessage(m.ID))
	}
	return card
}

// clientStep builds the card for one client's event.
type clientStep struct {
	*event
	line
	was  *cluster.ClientView
	now  *cluster.ClientView // nil if the client is no longer active
	sent []*cluster.MessageView
}

// replyName returns the bold line for a reply.
func (c *clientStep) replyName(reply *kv.Reply) string {
	server := names.Endpoint(c.sender())
	operation := c.was.Awaited(reply.Seq)
	switch {
	case operation == nil:
		return c.subject + " gets a late reply from " + server
	case reply.Status == kv.OK:
		return c.subject + " gets the result of " + operationNoun(&operation.Op) + " from " + server
	case reply.Status == kv.Lost:
		return c.subject + " hears that " + server + " has lost track of " + operationNoun(&operation.Op)
	}
	return c.subject + " hears that " + server + " has refused " + operationNoun(&operation.Op)
}

// tellReply tells how the client reacts to a reply, and reports whether it ignores the reply.
func (c *clientStep) tellReply(reply *kv.Reply) (ignores bool) {
	was, now := c.was.Awaited(reply.Seq), c.now.Awaited(reply.Seq)
	results := c.results()
	if now != nil && now.Resting && was != nil && !was.Resting {
		results = append(results, "pauses before it retries")
	}

	server := c.sender().Server
	switch {
	case len(results) == 0 && was == nil:
		c.becauseIt("isn't waiting for this reply", "ignores it")
		return true
	case len(results) == 0 && now != nil && was.Resting:
		c.becauseIt("has already decided to retry", "ignores the reply")
		return true
	case len(results) == 0 && now != nil && was.Server != server && was.Server != raft.None:
		c.becauseIt("has already moved on to "+words.Name(was.Server), "ignores the reply")
		return true
	case was != nil && was.Op.Kind == kv.Register && reply.Status == kv.OK && now == nil:
		c.does(append([]string{"now has a session"}, results...)...)
		c.state("Figure 2 has no sessions")
	case reply.Status == kv.OK:
		c.does(results...)
	default:
		c.tellRefusal(reply, results)
	}
	return false
}

// tellRefusal tells what a reply without a result says, and the client's reaction.
func (c *clientStep) tellRefusal(reply *kv.Reply, results []string) {
	switch {
	case reply.Status == kv.NotLeader && reply.Leader != raft.None:
		hint := "The reply names " + words.Name(reply.Leader) + " as the leader"
		if followsHint := len(c.sent) == 1 && c.sent[0].To.Server == reply.Leader; followsHint {
			c.because(hint, results...)
			return
		}
		c.state("%s", hint)
	case reply.Status == kv.NotLeader:
		c.state("The reply names no leader")
	case reply.Status == kv.Lost:
		c.state("The operation may or may not take effect")
	case reply.Status == kv.Busy:
		c.state("The reply says that the server is busy")
	case reply.Status == kv.Expired:
		c.state("The reply says that the session has expired")
	}
	c.does(results...)
}

func (c *clientStep) tellTimer() {
	isPause := c.Payload != nil // a timeout has no payload
	results := c.results()
	if isPause || len(results) == 0 {
		c.does(results...)
		return
	}
	c.becauseIt("can't tell whether the request arrived", results...)
}

// results returns the operations that the client finished and sent, as predicates.
func (c *clientStep) results() (predicates []string) {
	for i := range c.notes {
		n := &c.notes[i]
		switch {
		case n.Says == cluster.SaysGivenUp:
			predicates = append(predicates, "gives up on "+operationNoun(&n.Op))
		case n.Says == cluster.SaysResult:
			predicates = append(predicates, c.outcome(n))
		}
	}
	return append(predicates, groupByFormat(c.view, c.sent, c.sendFormat)...)
}

// outcome returns the predicate for the finished operation in a note.
func (c *clientStep) outcome(n *cluster.Note) string {
	reply, _ := c.Payload.(*kv.Reply)
	operation := operationNoun(&n.Op)
	switch {
	case reply == nil || reply.Seq != n.Seq || reply.Status != kv.OK:
		return "gives up on " + operation
	case n.Op.Kind == kv.Get:
		return "reads " + quoteEnd(reply.Value)
	case n.Op.Kind == kv.CompareAndSwap:
		return "learns that the swap " + words.SwapResult(reply.Swapped)
	}
	return "is done with " + operation
}

// sendFormat returns the predicate for a request. Its argument is the receivers.
func (c *clientStep) sendFormat(m *cluster.MessageView) string {
	request, ok := m.Payload.(*kv.Request)
	if !ok {
		return ""
	}
	operation := escapePercent(operationNoun(&request.Op))
	switch {
	case request.Try <= 1:
		return "sends " + operation + " to %s"
	case c.was.Awaited(request.Seq) == nil:
		return "retries " + operation + " at %s with a new sequence number"
	case c.Kind == netsim.Timer:
		return "retries " + operation + " at %s with the same sequence number"
	}
	return "retries " + operation + " at %s"
}

// quoteEnd quotes a value, or its end if it's long, since Appends change the end.
func quoteEnd(value []byte) string {
	const maxRunes = 20
	return "“" + words.Tail(names.Printable(string(value), len(value)), maxRunes) + "”"
}
