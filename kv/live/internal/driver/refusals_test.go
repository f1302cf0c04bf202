//go:build !js

package driver

import (
	"fmt"
	"net/http/httptest"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/kv/live/internal/identity"
	"raftarium/kv/live/internal/wire"
	kvserver "raftarium/kv/server"
	"raftarium/raft"
)

// rig steps the machines of a single leader, without sockets, a disk or a clock. Nothing commits
// before the test calls sync.
type rig struct {
	*machines
	handler *requestHandler
	tag     uint64
}

func newRig() *rig {
	s := &server{Config: Config{ID: 1, maxStore: maxStore}}
	s.identity.Store(identity.New(identity.Settings{}))
	l := newLoop(s, nil)
	r := &rig{machines: l.machines, handler: &l.requests}
	r.start(&raft.Start{ID: 1, Servers: []raft.ID{1}, Timing: raft.DefaultTiming}, maxSessions)
	r.step(&raft.TimerFired{Key: raft.TimerElection})
	r.sync()
	return r
}

func (r *rig) sync() {
	saves := &r.queues.saves
	for len(saves.waiting) > 0 {
		saves.durable, saves.waiting = saves.waiting[len(saves.waiting)-1].Seq, nil
		r.step(&raft.Saved{Seq: saves.durable})
	}
	r.submit()
}

// ask returns a function for the response to a request, which is nil until there is one.
func (r *rig) ask(q wire.Request) func() *wire.Response {
	r.tag++
	q.Tag = r.tag
	r.handler.handle(&request{Request: q})
	r.submit()
	return func() *wire.Response {
		for _, response := range r.queues.clients.responses {
			if response.Tag == q.Tag {
				return response.Response
			}
		}
		return nil
	}
}

// first returns the first write of a new session.
func (r *rig) first(op kv.Op) wire.Request {
	response := r.ask(wire.Request{Op: kv.Op{Kind: kv.Register}})
	r.sync()
	return wire.Request{Session: wire.Session(response().Value), Seq: 1, Op: op}
}

func (r *rig) commit(op kv.Op) {
	r.ask(r.first(op))
	r.sync()
}

func (r *rig) value(key string) string { return string(kvserver.Value(r.service, key)) }

func (r *rig) depose() {
	r.step(&raft.Deliver{From: 2, Msg: &raft.AppendEntries{Term: 9}})
	r.sync()
}

// fillLog reaches the limit of uncommitted entries.
func (r *rig) fillLog() { r.propose(make([]byte, raft.DefaultLimits.Uncommitted)) }

// A client may repeat a refused write in another session, so it must leave no trace.
func TestRefusedWriteHasNoEffect(t *testing.T) {
	const always = `{"NoneMatch":["\"other\""]}`
	almostFull := kv.Op{Kind: kv.Put, Key: "x", Value: strings.Repeat("v", wire.MaxValue-1)}
	for name, test := range map[string]struct {
		status kv.Status
		reason string
		cause  func(r *rig, q *wire.Request)
	}{
		"write to a follower":             {kv.NotLeader, "", func(r *rig, _ *wire.Request) { r.depose() }},
		"conditional write to a follower": {kv.NotLeader, "", func(r *rig, q *wire.Request) { r.depose(); q.Condition = always }},
		"Expire to a follower":            {kv.NotLeader, "", func(r *rig, q *wire.Request) { r.depose(); q.Kind = kv.Expire }},
		"forged session token":            {wire.Invalid, "did not issue", func(_ *rig, q *wire.Request) { q.Session[15]++ }},
		"sequence number 0":               {wire.Invalid, "begin at 1", func(_ *rig, q *wire.Request) { q.Seq = 0 }},
		"unknown operation":               {wire.Invalid, "not a known", func(_ *rig, q *wire.Request) { q.Kind = 40 }},
		"malformed condition":             {wire.Invalid, "invalid condition", func(_ *rig, q *wire.Request) { q.Condition = "*" }},
		"full log":                        {kv.Busy, overloaded, func(r *rig, _ *wire.Request) { r.fillLog() }},
		"full log, Expire":                {kv.Busy, overloaded, func(r *rig, q *wire.Request) { r.fillLog(); q.Kind = kv.Expire }},
		"full store":                      {wire.TooLarge, "the store has", func(r *rig, _ *wire.Request) { r.handler.writes.maxStore = 2 }},
		"full store, swap":                {wire.TooLarge, "the store has", func(r *rig, q *wire.Request) { r.handler.writes.maxStore, q.Kind = 2, kv.CompareAndSwap }},
		"new leader lacks the store size": {kv.Busy, "does not know the size", func(r *rig, _ *wire.Request) { r.handler.writes.maxStore, r.appliedTerm = 2, 0 }},
		"full value":                      {wire.TooLarge, "1048577 bytes", func(r *rig, _ *wire.Request) { r.commit(almostFull) }},
		"full value, condition": {wire.TooLarge, "1048577 bytes", func(r *rig, q *wire.Request) {
			r.commit(almostFull)
			q.Condition = always
		}},
		"full value in the log": {kv.Busy, "near its limit", func(r *rig, _ *wire.Request) { r.ask(r.first(almostFull)) }},
		"too many conditions": {kv.Busy, overloaded, func(r *rig, q *wire.Request) {
			r.commit(almostFull)
			other := r.first(appendOp("x", ""))
			for other.Condition = `{"Match":["\"other\""]}`; r.handler.writes.examined <= maxExaminedBytes; other.Seq++ {
				r.ask(other)
			}
			q.Condition = always
		}},
		"too many requests": {kv.Busy, overloaded, func(r *rig, _ *wire.Request) {
			for i := range kv.ClientID(maxRequests) {
				r.queues.clients.pending[firstReader+i] = request{}
			}
		}},
		"ClientID in use": {kv.Busy, overloaded, func(r *rig, q *wire.Request) { r.queues.clients.pending[clientOf(q.Session.Index())] = request{} }},
	} {
		t.Run(name, func(t *testing.T) {
			r := newRig()
			q := r.first(appendOp("x", "!!"))
			test.cause(r, &q)
			got := r.ask(q)()
			if got == nil {
				t.Fatalf("got no response, want the status %q", statusName(test.status))
			}
			expect.Equal(t, "refusal's status", statusName(got.Status), statusName(test.status))
			expect.Contains(t, "refusal's reason", string(got.Value), test.reason)

			r.sync()
			var st kv.ServerStatus
			r.service.Inspect(&st)
			expect.Equal(t, "after the refusal: x contains the refused write", strings.Contains(r.value("x"), "!"), false)
			expect.Len(t, "after the refusal: waiting requests", st.Waiting, 0)
			if len(st.Sessions) == 0 {
				t.Fatal("no session is left after the refusal, want the write's session kept")
			}
			expect.Equal(t, "after the refusal: session's ID", st.Sessions[0].ID, 2)
			expect.Equal(t, "after the refusal: session's last applied sequence number", st.Sessions[0].Seq, 0)
		})
	}
}

func TestRefusedWriteCanBeRepeated(t *testing.T) {
	r := newRig()
	q := r.first(appendOp("x", "a"))
	r.handler.writes.maxStore = 1
	if first := r.ask(q)(); first == nil {
		t.Fatal("a write to a full store got no response, want a refusal")
	} else if first.Status != wire.TooLarge {
		t.Fatalf("a write to a full store got the status %q, want %q", statusName(first.Status), statusName(wire.TooLarge))
	}
	r.handler.writes.maxStore = 2
	got := r.ask(q)
	r.sync()
	if got() == nil {
		t.Fatal("the retry got no response, want OK")
	}
	expect.Equal(t, "retry's status", got().Status, kv.OK)
	expect.Equal(t, "retry is a duplicate", got().Duplicate, false)
	expect.Equal(t, "x after the retry", r.value("x"), "a")
}

// The first try is in the log, so its retry must not be refused for the room that it takes.
func TestRetryOfAWriteInTheLogNeedsNoRoom(t *testing.T) {
	for name, condition := range map[string]string{"plain write": "", "conditional write": `{"NoneMatch":["\"other\""]}`} {
		t.Run(name, func(t *testing.T) {
			r := newRig()
			q := r.first(appendOp("x", strings.Repeat("v", wire.MaxValue)))
			q.Condition = condition
			first, second := r.ask(q), r.ask(q)
			r.sync()
			expect.Equal(t, "first try's status", first().Status, kv.Lost)
			expect.Equal(t, "retry's status", statusName(second().Status), statusName(kv.OK))
			if r.value("x") != q.Value {
				t.Errorf("x has %d bytes, want the %d bytes of one Append", len(r.value("x")), len(q.Value))
			}
		})
	}
}

func TestWriteAfterTheEndOfItsSessionHasNoEffect(t *testing.T) {
	r := newRig()
	q := r.first(appendOp("x", "!"))
	r.ask(wire.Request{Session: q.Session, Op: kv.Op{Kind: kv.Expire}})
	got := r.ask(q)
	r.sync()
	expect.Equal(t, "status of a write after its session ended", got().Status, kv.Expired)
	expect.Equal(t, "x after that write", r.value("x"), "")
}

func TestDeposedLeaderDoesNotRefuseAWriteInItsLog(t *testing.T) {
	r := newRig()
	got := r.ask(r.first(appendOp("x", "a")))
	r.depose()
	if got() == nil {
		t.Fatal("the write got no response, want Lost")
	}
	expect.Equal(t, "status of the pending write after the step-down", got().Status, kv.Lost)
}

func TestInvalidOrExcessRequestsAreRefusedWithoutQueueing(t *testing.T) {
	s := &server{ctx: t.Context(), requests: make(chan request)} // always full
	s.status.Store(new(wire.Status))
	conn, _ := s.connectLocally()
	defer s.running.Wait()
	defer conn.Close()
	for want, ops := range map[kv.Status][]kv.Op{
		kv.Busy: {appendOp("x", "a")},
		wire.Invalid: {
			appendOp("", "a"), {Kind: kv.CompareAndSwap}, {Kind: wire.NextPage},
			{Kind: kv.CompareAndSwap, Key: "x", Old: strings.Repeat("v", wire.MaxValue+1)},
		},
	} {
		for _, op := range ops {
			conn.Send(&wire.Request{Tag: 1, Op: op})
			b, err := conn.Receive(wire.MaxClientFrame)
			noError(t, fmt.Sprintf("receiving the response to %v", op.Kind), err)
			got, err := wire.DecodeResponse(b)
			noError(t, fmt.Sprintf("decoding the response to %v", op.Kind), err)
			if got.Status != want {
				t.Errorf("%.20v: got the status %q (%q), want %q", op, statusName(got.Status), got.Value, statusName(want))
			}
			expect.Equal(t, fmt.Sprintf("queued bytes after refusing %.20v", op), s.queuedBytes.Load(), 0)
		}
	}
	for running, want := range map[int64]string{0: "has not joined", maxHTTPOperations: overloaded} {
		s.gateway.running.Store(running)
		w := httptest.NewRecorder()
		s.gateway.serve(w, httptest.NewRequest("POST", "/kv/x", nil), appendOp("x", ""))
		expect.Equal(t, fmt.Sprintf("status with %d running operations", running), w.Code, 503)
		expect.Contains(t, fmt.Sprintf("body with %v running operations", running), w.Body.String(), want, "no effect")
	}
}
