package recording

import (
	"encoding/binary"
	"fmt"
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// clientStep is a step of a client, with the state after it.
type clientStep struct {
	cluster.ClientStep
	at        netsim.Time
	delivered bool             // a reply causes it
	open      []kv.Outstanding // the outstanding operations; steps share the list, so change it only through edit
	latest    *operation       // the last one that the client has begun, or nil
}

// clientPlayer repeats the steps of a client.
type clientPlayer struct {
	all   [][]*clientStep // by ID-1
	id    kv.ClientID
	steps []*clientStep // from the current one on
}

func (p *clientPlayer) Step(ev kv.ClientEvent, _ *kv.ClientEffects) {
	if start, ok := ev.(*kv.ClientStart); ok {
		p.id, p.steps = start.ID, p.all[start.ID-1]
		return
	}
	p.steps = p.steps[1:]
}

func (p *clientPlayer) Played() *cluster.ClientStep { return &p.steps[0].ClientStep }
func (p *clientPlayer) Clone() kv.Client            { return new(*p) }
func (p *clientPlayer) AppendState(b []byte) []byte {
	return binary.AppendVarint(b, int64(len(p.steps)))
}

func (p *clientPlayer) Inspect(st *kv.ClientStatus) {
	s := p.steps[0]
	*st = kv.ClientStatus{ID: p.id, Window: max(len(s.open), 1), Outstanding: st.Outstanding[:0]}
	if o := s.latest; o != nil {
		st.Op = o.Op
		st.Seq = o.Seq
		st.Session = o.Session
	}
	for _, o := range s.open {
		if o.Op.Kind == kv.Register {
			st.Registration = o
		} else {
			st.Outstanding = append(st.Outstanding, o)
			if !st.Busy {
				st.Busy = true
				st.Op = o.Op
				st.Seq = o.Seq
				st.Try = o.Try
				st.Server = o.Server
				st.Resting = o.Resting
			}
		}
	}
}

// operation is a call of a client.
type operation struct {
	kv.Command
	call    *tape.Operation
	outcome string // see cluster.Playback.Outcome
}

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
	clientSteps [][]*clientStep // by ID-1
	operations  map[operationID]*operation
	flying      map[messageID]inTransit
	window      int // the most outstanding operations of one client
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
	b.workLeft -= 4 + (len(e.Op.Key)+len(e.Op.Value)+len(e.Op.Old))/textPerEntry
	id := operationID{e.Op.Client, e.Op.Seq}
	requestID := messageID{operationID: id, try: e.Op.Try}
	replyID := messageID{operationID: id, try: e.Op.Try, reply: true}

	switch op := b.operations[id]; {
	case op == nil:
		if e.Kind == tape.Call {
			b.call(id, e.Op)
		}
	case e.Kind == tape.Request:
		b.request(op, requestID, e)
	case e.Kind == tape.ReplyArrives:
		b.receive(op, replyID)
	case e.Kind == tape.Return:
		b.result(op, e)
	case e.Kind == tape.Contradicts:
		b.playback.Contradiction = append(b.playback.Contradiction, op.Command)
	case e.Server == tape.None || b.servers[e.Server].down: // the remaining kinds need a running server
	case e.Kind == tape.Reply:
		b.reply(op, replyID, e)
	case e.Kind == tape.RequestArrives:
		s := &b.servers[e.Server]
		if request := b.flying[requestID]; request.Transit != nil && request.Server == s.id {
			b.currentServer = raft.None
			b.step(s).delivered = true
			b.arrive(requestID)
		}
	}
}

func (b *builder) lastStep(c kv.ClientID) *clientStep {
	steps := b.clientSteps[c-1]
	return steps[len(steps)-1]
}

// newStep adds a step of a client. Unless a reply causes it (delivered), the step before it waits for a timer.
func (b *builder) newStep(c kv.ClientID, delivered bool) *clientStep {
	old := b.lastStep(c)
	s := &clientStep{at: b.nextTime(), delivered: delivered, open: old.open, latest: old.latest}
	if !delivered {
		old.Wait = s.at.Sub(old.at)
	}
	b.clientSteps[c-1] = append(b.clientSteps[c-1], s)
	return s
}

// awaitsReaction reports whether a step is the newest of this instant, and has no reaction yet.
func (b *builder) awaitsReaction(s *clientStep) bool {
	return s.at == b.now && b.now >= netsim.Time(b.at) && s.Request == nil && s.Result == nil
}

// edit returns the state of an operation for changes. Those to a finished one have no effect.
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
	s := b.newStep(op.Client, false)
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
	t := &cluster.Transit{Payload: payload, Server: raft.ID(server + 1), Latency: time.Millisecond, LostAfter: time.Millisecond / 2}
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

func (b *builder) request(op *operation, m messageID, e *tape.Event) {
	s := b.lastStep(op.Client)
	if !b.awaitsReaction(s) {
		s = b.newStep(op.Client, false)
	}
	r := &kv.Request{Command: op.Command, Try: uint32(m.try)}
	s.Request = b.depart(m, e.Server, r)
	b.playback.Texts[r] = b.visible(e.Text)
	o := s.edit(op)
	o.Try = r.Try
	o.Server = s.Request.Server
	o.Resting = false
}

func (b *builder) reply(op *operation, m messageID, e *tape.Event) {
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
	b.step(&b.servers[e.Server])
	*b.remarks.add() = remark{kind: tape.Reply, reply: b.depart(m, e.Server, r)}
}

func (b *builder) receive(op *operation, m messageID) {
	if b.flying[m].Transit == nil {
		return
	}
	o := b.newStep(op.Client, true).edit(op)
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
		s = b.newStep(op.Client, false)
	}

	switch name := b.visible(e.Text); {
	case op.call.Method == tape.PutIf:
		op.outcome = fmt.Sprintf("if version %d: %s", op.call.Version, name)
	case name != "" && e.Op.Status == tape.OK:
		op.outcome = fmt.Sprintf("version %d", e.Op.Version)
	default:
		op.outcome = name
	}
	if op.Op.Kind != kv.Register {
		wasExecuted := e.Op.Status == tape.OK || e.Op.Status == tape.Mismatch
		s.Result = &kv.Result{
			Seq: op.Seq, Value: []byte(e.Op.Value), Index: toIndex(e.Op.Index), Tries: s.open[i].Try,
			Expired: !wasExecuted && op.outcome == "",
			Swapped: swapped(op.Op.Kind, e.Op.Status),
		}
	}
	s.open = slices.Concat(s.open[:i], s.open[i+1:])
}

// proposal identifies the entry of a try. The index 0 stands for any, because a Raft that hides
// its no-ops has other indexes than its service.
type proposal struct {
	tape.Entry
	index int
}

// findProposals gives the entries of known operations the data of these operations, so that stories and
// highlights find them. It is a pass of its own, because a Propose follows its entry on the tape.
func (b *builder) findProposals(data []byte) error {
	calls := map[operationID]*tape.Operation{}
	return tape.Scan(data, func(e *tape.Event) error {
		if e.Kind == tape.Call && e.Op.Client < script.MaxClients {
			calls[operationID{e.Op.Client, e.Op.Seq}] = e.Op
		}
		if e.Kind != tape.Propose {
			return nil
		}

		var command []byte
		if call := calls[operationID{e.Op.Client, e.Op.Seq}]; call != nil {
			command = new(commandOf(call)).AppendTo(nil)
			b.playback.Texts[&command[0]] = b.visible(e.Text)
			b.labelOf[&command[0]] = b.label(e.Text)
		}
		if !b.spend(1 + (len(command)+len(e.Text))/textPerEntry) {
			return errTooLarge
		}

		entry := tape.Entry{Term: e.Op.Term, Command: e.Text}
		b.proposed[proposal{entry, e.Op.Index}] = command
		if other, seen := b.proposed[proposal{entry, 0}]; seen && !slices.Equal(other, command) {
			command = nil // several operations have this command
		}
		b.proposed[proposal{entry, 0}] = command
		return nil
	})
}
