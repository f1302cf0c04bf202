package recording

import (
	"fmt"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// This file converts operation events into client steps. A step has one trigger (a timer or a reply) and at most one
// reaction (a request or a result). For example, a redirected Put takes three steps:
//
//	1 ms   Call, Request           triggered by a timer; sends attempt 1
//	3 ms   ReplyArrives, Request   triggered by the redirect; sends attempt 2
//	6 ms   ReplyArrives, Return    triggered by the reply; returns the result
//
// A reaction that happens later than its trigger gets a separate step, triggered by a timer.

// operation is one client call.
type operation struct {
	kv.Command
	call    *tape.Operation
	outcome string // see cluster.Playback.Outcome
}

// operationID identifies an operation using the simulation's numbering, so client is a kv.ClientID.
type operationID struct{ client, seq int }

// idOf converts from the tape's numbering, where clients start at 0.
func idOf(o *tape.Operation) operationID { return operationID{o.Client + 1, o.Seq} }

// messageID identifies one attempt's request or reply.
type messageID struct {
	operationID
	attempt int
	reply   bool
}

// network holds the requests and replies that have been sent but haven't arrived.
type network map[messageID]inTransit

type inTransit struct {
	*cluster.Transit
	sent netsim.Time
}

// depart records a message sent to or from server. It counts as lost until arrive sets its real latency.
func (n network) depart(m messageID, at netsim.Time, server raft.ID, payload any) *cluster.Transit {
	t := &cluster.Transit{Payload: payload, Server: server, Latency: lostLatency, LostAfter: lostLatency / 2}
	n[m] = inTransit{t, at}
	return t
}

func (n network) arrive(m messageID, at netsim.Time) {
	t := n[m]
	t.Latency = at.Sub(t.sent)
	t.LostAfter = 0
	delete(n, m)
}

// clients builds every client's steps.
type clients struct {
	timeline *timeline // assigns each step a unique time
	playback *cluster.Playback
	budget   *budget

	histories  []clientHistory            // indexed by ID-1
	operations map[operationID]*operation // every operation started so far
	network    network
	window     int // peak number of outstanding operations per client
}

func newClients(t *timeline, p *cluster.Playback, b *budget) *clients {
	return &clients{timeline: t, playback: p, budget: b, operations: map[operationID]*operation{}, network: network{}}
}

func (c *clients) history(op *operation) *clientHistory { return &c.histories[op.Client-1] }

// awaitsReaction reports whether the current event can become the reaction in step s.
func (c *clients) awaitsReaction(s *clientStep) bool {
	isCurrent := s.at == c.timeline.stepTime && s.at >= netsim.Time(c.timeline.eventTime) // the newest step, at the current tape time
	return isCurrent && s.Request == nil && s.Result == nil
}

// add handles an operation event, or ignores it if the events leading up to it are missing.
func (c *clients) add(e *tape.Event, servers []server) {
	c.budget.spend(operationWork + textWork(len(e.Op.Key)+len(e.Op.Value)+len(e.Op.Old)))
	id := idOf(e.Op)
	op := c.operations[id]
	if op == nil {
		if e.Kind == tape.Call {
			c.call(id, e.Op)
		}
		return
	}

	requestID := messageID{operationID: id, attempt: e.Op.Attempt}
	replyID := messageID{operationID: id, attempt: e.Op.Attempt, reply: true}
	switch e.Kind {
	case tape.Request:
		c.request(op, requestID, e)
	case tape.RequestArrives:
		c.receiveRequest(&servers[e.Server], requestID)
	case tape.Reply:
		c.reply(&servers[e.Server], op, replyID, e)
	case tape.ReplyArrives:
		c.receiveReply(op, replyID)
	case tape.Return:
		c.result(op, e)
	case tape.Contradicts:
		c.playback.Contradiction = append(c.playback.Contradiction, op.Command)
	}
}

// call starts an operation, unless that would exceed the simulation's limits.
func (c *clients) call(id operationID, o *tape.Operation) {
	op := &operation{Command: commandOf(o), call: o}
	for len(c.histories) < min(int(op.Client), script.MaxClients) {
		c.histories = append(c.histories, clientHistory{{}})
	}
	if op.Client > script.MaxClients || len(c.history(op).last().open) == script.MaxWindow {
		c.playback.Unordered = fmt.Sprintf("Some operations are missing, because the visualizer shows at most %d clients, each with up to %d operations at once.", script.MaxClients, script.MaxWindow)
		return
	}
	if o.Method == tape.PutIf && c.playback.Unordered == "" {
		c.playback.Unordered = "This view can't show an order for Puts with versions, but the verdict includes them."
	}

	s := c.history(op).addTimerStep(c.timeline.nextTime())
	s.begin(op)
	c.operations[id] = op
	c.window = max(c.window, len(s.open))
}

// request records a client sending its next attempt at op.
func (c *clients) request(op *operation, m messageID, e *tape.Event) {
	s := c.history(op).last()
	if !c.awaitsReaction(s) {
		s = c.history(op).addTimerStep(c.timeline.nextTime())
	}

	r := &kv.Request{Command: op.Command, Try: uint32(m.attempt)}
	s.Request = c.network.depart(m, s.at, serverID(e.Server), r)
	c.playback.Texts[r] = c.budget.escape(e.Text)
	s.noteAttempt(op, r.Try, s.Request.Server)
}

// reply records a server's reply to an attempt. raft.Effects can't carry client replies, so it's attached to the
// server's step as a remark.
func (c *clients) reply(s *server, op *operation, m messageID, e *tape.Event) {
	if s.down {
		return
	}

	o := e.Op
	status, known := statuses[o.Status]
	r := &kv.Reply{Client: op.Client, Seq: op.Seq, Status: status, Value: []byte(o.Value), Index: toIndex(o.Index), Leader: raft.ID(o.Leader), Duplicate: o.Duplicate}
	r.Swapped = swapped(op.Op.Kind, o.Status)
	if !known {
		r.Status = cluster.Uninterpreted
		r.Value = []byte(c.budget.escape(e.Text))
	} else if o.ReadIndex {
		r.By = kv.ReadsByIndex
	}
	c.timeline.ensureStep(s)
	*c.timeline.remarks.add() = remark{kind: tape.Reply, reply: c.network.depart(m, s.step.at, s.id, r)}
}

func (c *clients) receiveRequest(s *server, m messageID) {
	if request, sent := c.network[m]; sent && request.Server == s.id && !s.down {
		arrival := c.timeline.beginStep(s)
		arrival.delivered = true
		c.network.arrive(m, arrival.at)
	}
}

func (c *clients) receiveReply(op *operation, m messageID) {
	if _, sent := c.network[m]; sent {
		arrival := c.history(op).addReplyStep(c.timeline.nextTime())
		arrival.noteReply(op, m.attempt)
		c.network.arrive(m, arrival.at)
	}
}

// result completes op, if possible in the same step that received its reply.
func (c *clients) result(op *operation, e *tape.Event) {
	s := c.history(op).last()
	i := s.find(op)
	if i < 0 {
		return
	}
	if !s.delivered || !c.awaitsReaction(s) {
		s = c.history(op).addTimerStep(c.timeline.nextTime())
	}

	op.outcome = describeOutcome(op.call, e.Op, c.budget.escape(e.Text))
	if op.Op.Kind != kv.Register {
		wasExecuted := e.Op.Status == tape.OK || e.Op.Status == tape.Mismatch
		s.Result = &kv.Result{
			Seq: op.Seq, Value: []byte(e.Op.Value), Index: toIndex(e.Op.Index), Tries: s.open[i].Try,
			Expired: !wasExecuted && op.outcome == "", // a Result has no other way to say "effect unknown"
			Swapped: swapped(op.Op.Kind, e.Op.Status),
		}
	}
	s.end(i)
}

// describeOutcome returns a label such as "if version 3: ErrVersion" or "version 4". status is the service's own name
// for the result. For a service without versions, both status and the label are empty.
func describeOutcome(call, result *tape.Operation, status string) string {
	switch {
	case call.Method == tape.PutIf:
		return fmt.Sprintf("if version %d: %s", call.Version, status)
	case status != "" && result.Status == tape.OK:
		return fmt.Sprintf("version %d", result.Version)
	}
	return status
}
