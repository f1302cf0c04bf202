package recording

import (
	"fmt"
	"slices"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// This file turns the events of operations into steps of clients. A step has one cause, which is a timer or
// a reply, and at most one reaction, which is a request or a result. A redirected Put has three steps:
//
//	1 ms   Call, Request           a timer causes it, and it sends try 1
//	3 ms   ReplyArrives, Request   the refusal causes it, and it sends try 2
//	6 ms   ReplyArrives, Return    the reply causes it, and it has the result
//
// A reaction in a later instant than its cause gets a step of its own, with a timer.

// clientStep is a step of a client, with the state after it.
type clientStep struct {
	cluster.ClientStep
	at        netsim.Time
	delivered bool             // a reply causes it
	open      []kv.Outstanding // the outstanding operations; steps share the array, so each change makes a copy
	latest    *operation       // the last one that the client has begun, or nil
}

// operation is a call of a client.
type operation struct {
	kv.Command
	call    *tape.Operation
	outcome string // see cluster.Playback.Outcome
}

// operationID has the numbers of the tape, where clients count from 0.
type operationID struct{ client, seq int }

// messageID identifies the request or the reply of a try.
type messageID struct {
	operationID
	try   int
	reply bool
}

type inTransit struct {
	*cluster.Transit
	sent netsim.Time
}

// clients is the builder's state of the clients.
type clients struct {
	clientSteps [][]*clientStep            // by ID-1; each list begins with an empty step for the start
	operations  map[operationID]*operation // all that have begun
	flying      map[messageID]inTransit    // sent, and not arrived so far
	window      int                        // the most outstanding operations of one client
}

var (
	kinds = [...]kv.Kind{
		tape.Get: kv.Get, tape.Put: kv.Put, tape.Append: kv.Append, tape.PutIf: kv.Put, tape.Register: kv.Register, tape.Expire: kv.Expire,
		tape.CompareAndSwap: kv.CompareAndSwap,
	}
	statuses = map[tape.Status]kv.Status{
		tape.OK: kv.OK, tape.NotLeader: kv.NotLeader, tape.Maybe: kv.Lost, tape.Expired: kv.Expired, tape.Busy: kv.Busy,
		tape.Mismatch: kv.OK,
	}
)

func commandOf(o *tape.Operation) kv.Command {
	op := kv.Op{Kind: kinds[o.Method], Key: o.Key, Value: o.Value, Old: o.Old}
	return kv.Command{Client: kv.ClientID(o.Client + 1), Seq: uint64(o.Seq), Op: op, Session: toIndex(o.Session)}
}

// swapped reports whether a result is that of a successful CompareAndSwap.
func swapped(kind kv.Kind, s tape.Status) bool { return kind == kv.CompareAndSwap && s == tape.OK }

// addClient handles an event of an operation. It ignores one whose earlier events are missing.
func (b *builder) addClient(e *tape.Event) {
	b.spend(operationWork, len(e.Op.Key)+len(e.Op.Value)+len(e.Op.Old))
	id := operationID{e.Op.Client, e.Op.Seq}
	op := b.operations[id]
	if op == nil {
		if e.Kind == tape.Call {
			b.call(id, e.Op)
		}
		return
	}

	requestID := messageID{operationID: id, try: e.Op.Try}
	replyID := messageID{operationID: id, try: e.Op.Try, reply: true}
	switch e.Kind {
	case tape.Request:
		b.request(op, requestID, e)
	case tape.RequestArrives:
		b.receiveRequest(&b.servers[e.Server], requestID)
	case tape.Reply:
		b.reply(op, replyID, e)
	case tape.ReplyArrives:
		b.receiveReply(op, replyID)
	case tape.Return:
		b.result(op, e)
	case tape.Contradicts:
		b.playback.Contradiction = append(b.playback.Contradiction, op.Command)
	}
}

func (b *builder) lastStep(c kv.ClientID) *clientStep {
	steps := b.clientSteps[c-1]
	return steps[len(steps)-1]
}

// addClientStep adds a step with the state of the previous one. The caller sets its cause.
func (b *builder) addClientStep(c kv.ClientID) *clientStep {
	previous := b.lastStep(c)
	s := &clientStep{at: b.nextTime(), open: previous.open, latest: previous.latest}
	b.clientSteps[c-1] = append(b.clientSteps[c-1], s)
	return s
}

// addTimerStep adds a step, and lets the previous one set the timer for it.
func (b *builder) addTimerStep(c kv.ClientID) *clientStep {
	previous := b.lastStep(c)
	s := b.addClientStep(c)
	previous.Wait = s.at.Sub(previous.at)
	return s
}

// awaitsReaction reports whether the current event can become the reaction of a step.
func (b *builder) awaitsReaction(s *clientStep) bool {
	return b.isCurrent(s.at) && s.Request == nil && s.Result == nil
}

// edit gives the step its own copy of the open operations, and returns the element for op. For a finished
// operation, it returns a dummy.
func (s *clientStep) edit(op *operation) *kv.Outstanding {
	i := s.find(op)
	if i < 0 {
		return new(kv.Outstanding)
	}
	s.open = slices.Clone(s.open)
	return &s.open[i]
}

func (s *clientStep) find(op *operation) int {
	return slices.IndexFunc(s.open, func(o kv.Outstanding) bool { return o.Seq == op.Seq })
}

// call begins an operation, unless it exceeds the limits of the simulation.
func (b *builder) call(id operationID, o *tape.Operation) {
	op := &operation{Command: commandOf(o), call: o}
	for len(b.clientSteps) < min(int(op.Client), script.MaxClients) {
		b.clientSteps = append(b.clientSteps, []*clientStep{{}})
	}
	if op.Client > script.MaxClients || len(b.lastStep(op.Client).open) == script.MaxWindow {
		b.playback.Unordered = fmt.Sprintf("Operations are missing: the visualizer shows %d clients, each with %d operations at once.", script.MaxClients, script.MaxWindow)
		return
	}
	if o.Method == tape.PutIf && b.playback.Unordered == "" {
		b.playback.Unordered = "This view does not order Puts with versions. The verdict covers them."
	}

	s := b.addTimerStep(op.Client)
	if op.Op.Kind != kv.Register {
		s.Call = &op.Command
	}
	s.open = append(slices.Clip(s.open), kv.Outstanding{Op: op.Op, Seq: op.Seq, Session: op.Session})
	s.latest = op
	b.operations[id] = op
	b.window = max(b.window, len(s.open))
}

// depart returns a message of the current step. It is lost unless it arrives.
func (b *builder) depart(m messageID, server int, payload any) *cluster.Transit {
	t := &cluster.Transit{Payload: payload, Server: serverID(server), Latency: lostLatency, LostAfter: lostLatency / 2}
	b.flying[m] = inTransit{t, b.now}
	return t
}

// arrive gives a message in flight its real latency.
func (b *builder) arrive(m messageID) {
	f := b.flying[m]
	f.Latency = b.now.Sub(f.sent)
	f.LostAfter = 0
	delete(b.flying, m)
}

// request lets a client send the next try of an operation.
func (b *builder) request(op *operation, m messageID, e *tape.Event) {
	s := b.lastStep(op.Client)
	if !b.awaitsReaction(s) {
		s = b.addTimerStep(op.Client)
	}

	r := &kv.Request{Command: op.Command, Try: uint32(m.try)}
	s.Request = b.depart(m, e.Server, r)
	b.playback.Texts[r] = b.visible(e.Text)

	o := s.edit(op)
	o.Try = r.Try
	o.Server = s.Request.Server
	o.Resting = false
}

func (b *builder) receiveRequest(s *server, m messageID) {
	if request, sent := b.flying[m]; sent && request.Server == s.id && !s.down {
		b.beginStep(s).delivered = true
		b.arrive(m)
	}
}

// reply lets a server answer a try. raft.Effects has no replies, so it becomes a remark of the server's step.
func (b *builder) reply(op *operation, m messageID, e *tape.Event) {
	if b.servers[e.Server].down {
		return
	}

	o := e.Op
	status, known := statuses[o.Status]
	r := &kv.Reply{Client: op.Client, Seq: op.Seq, Status: status, Value: []byte(o.Value), Index: toIndex(o.Index), Leader: raft.ID(o.Leader), Duplicate: o.Duplicate}
	r.Swapped = swapped(op.Op.Kind, o.Status)
	if !known {
		r.Status = cluster.Uninterpreted
		r.Value = []byte(b.visible(e.Text))
	} else if o.ReadIndex {
		r.By = kv.ReadsByIndex
	}
	b.ensureStep(&b.servers[e.Server])
	*b.remarks.add() = remark{kind: tape.Reply, reply: b.depart(m, e.Server, r)}
}

func (b *builder) receiveReply(op *operation, m messageID) {
	if _, sent := b.flying[m]; !sent {
		return
	}
	s := b.addClientStep(op.Client)
	s.delivered = true
	o := s.edit(op)
	if int(o.Try) == m.try { // the client no longer waits for its newest try
		o.Resting = true
	}
	b.arrive(m)
}

// result ends an operation, in the step that has received its reply if that is still possible.
func (b *builder) result(op *operation, e *tape.Event) {
	s := b.lastStep(op.Client)
	i := s.find(op)
	if i < 0 {
		return
	}
	if !s.delivered || !b.awaitsReaction(s) {
		s = b.addTimerStep(op.Client)
	}

	op.outcome = describeOutcome(op.call, e.Op, b.visible(e.Text))
	if op.Op.Kind != kv.Register {
		wasExecuted := e.Op.Status == tape.OK || e.Op.Status == tape.Mismatch
		s.Result = &kv.Result{
			Seq: op.Seq, Value: []byte(e.Op.Value), Index: toIndex(e.Op.Index), Tries: s.open[i].Try,
			Expired: !wasExecuted && op.outcome == "", // the client has given up, and no text says why
			Swapped: swapped(op.Op.Kind, e.Op.Status),
		}
	}
	s.open = slices.Concat(s.open[:i], s.open[i+1:])
}

// describeOutcome returns a text such as "if version 3: ErrVersion" or "version 4". status is the
// service's own name for the result. A service without versions has none, and gets no text.
func describeOutcome(call, result *tape.Operation, status string) string {
	switch {
	case call.Method == tape.PutIf:
		return fmt.Sprintf("if version %d: %s", call.Version, status)
	case status != "" && result.Status == tape.OK:
		return fmt.Sprintf("version %d", result.Version)
	}
	return status
}
