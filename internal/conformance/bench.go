package conformance

import (
	"fmt"
	"slices"
	"strconv"

	"raftarium/internal/conformance/promise"
	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
)

// bench connects a client to a server, and plays a Raft that commits every proposal at once. Without a real Raft or a
// network, a wrong value must be the fault of one of the two machines, and the bench sees which.
type bench struct {
	code cluster.Code
	rule string // explains a failure
	// isFirst marks a test's first case. If that gets no result, the bench may not suit the code's design.
	isFirst bool

	client    kv.Client
	clientOut kv.ClientEffects
	server    kv.Server
	logLimit  int

	log      []raft.Entry
	snapshot *raft.Compact // the server's latest, or nil
	replies  []kv.Reply    // not yet delivered
	values   map[string]string
	lines    []promise.Line
}

// ended is the panic value that ends a case with a result.
type ended struct{ Result }

// maxTurns limits the exchanges for one operation, because a machine may never stop proposing or retrying.
const maxTurns = 10

// play performs the writes, the interlude, and a Get of the first write's key.
func (b *bench) play(writes []kv.Op, between interlude) (r Result) {
	defer func() {
		switch cause := recover().(type) {
		case nil:
		case ended:
			r = cause.Result
		default:
			r = panicked(panicText(cause), b.lines)
		}
	}()

	b.lines = []promise.Line{{Text: "The test connects one client to one server, and commits each proposal at once:"}}
	b.values = map[string]string{}
	b.log = []raft.Entry{{Index: 1, Term: 1, Kind: raft.EntryNoOp}}
	if between.needsSnapshot {
		b.logLimit = 1
	}
	b.client = b.code.Client.New()
	b.stepClient(&kv.ClientStart{ID: 1, Servers: []raft.ID{1}, Timing: kv.DefaultClientTiming})
	b.startServer()
	b.applyAfter(0)

	for _, op := range writes {
		b.perform(op, "")
		if op.Kind == kv.Put {
			b.values[op.Key] = ""
		}
		b.values[op.Key] += op.Value
	}
	if !between.needsSnapshot || b.snapshot != nil {
		between.play(b)
		b.perform(kv.Op{Kind: kv.Get, Key: writes[0].Key}, between.summary)
	}
	return Result{Outcome: Passed}
}

func (b *bench) note(format string, args ...any) {
	b.lines = append(b.lines, promise.Line{Numbered: true, Text: fmt.Sprintf(format, args...)})
}

func (b *bench) fail(broken check.Property, summary, expected, found string) {
	panic(ended{mistake{summary: summary, situation: b.lines, expected: expected, found: found, why: b.rule, property: broken}.result()})
}

// Interludes

func (b *bench) restartFromLog() {
	b.note("the server restarts, and applies the log again")
	b.startServer()
	b.applyAfter(0)
}

func (b *bench) restartFromSnapshot() {
	b.noteSnapshot()
	b.note("the server restarts, and gets Restored with that snapshot")
	b.startServer()
	b.restore(*b.snapshot)
}

func (b *bench) installOnFollower() {
	snapshot := *b.snapshot
	b.noteSnapshot()
	b.note("a second server, which has applied only the first write, gets Restored with that snapshot and takes over")
	b.startServer()
	b.stepServer(&kv.Applied{Entries: slices.Clone(b.log[:min(2, snapshot.Index, raft.Index(len(b.log)))])})
	b.restore(snapshot)
}

func (b *bench) noteSnapshot() {
	state := string(b.snapshot.State)
	text := quote(state)
	if len(state) <= maxQuoted && strconv.CanBackquote(state) { // JSON is unreadable with escaped quotes
		text = "`" + state + "`"
	}
	b.note("the server offers a snapshot in out.Compacts: %s", text)
}

// The server

func (b *bench) startServer() {
	b.server = b.code.Server.New()
	b.stepServer(&kv.ServerStart{ID: 1, LogLimit: b.logLimit})
}

func (b *bench) restore(snapshot raft.Compact) {
	if out := b.stepServer(&kv.Restored{Index: snapshot.Index, State: snapshot.State}); out.Refused != "" {
		b.fail(check.Progress, "a server refused its own snapshot", "that the server accepts the snapshot", "Refused "+strconv.Quote(out.Refused))
	}
	b.applyAfter(snapshot.Index)
}

func (b *bench) applyAfter(index raft.Index) {
	if index < raft.Index(len(b.log)) {
		b.stepServer(&kv.Applied{Entries: slices.Clone(b.log[index:])})
	}
}

// stepServer gives the server an event, and keeps its replies and its snapshot.
func (b *bench) stepServer(ev kv.ServerEvent) *kv.ServerEffects {
	out := new(kv.ServerEffects)
	b.server.Step(ev, out)
	for _, reply := range out.Replies {
		b.replies = append(b.replies, *reply)
	}
	if n := len(out.Compacts); n > 0 {
		b.snapshot = &out.Compacts[n-1]
	}
	return out
}

// serve gives the server a request, commits its proposals, and confirms its reads.
func (b *bench) serve(request *kv.Request) {
	events := []kv.ServerEvent{&kv.ServerDeliver{Req: request}}
	for i := 0; i < min(len(events), maxTurns); i++ {
		out := b.stepServer(events[i])
		for _, p := range out.Proposals {
			e := raft.Entry{Index: raft.Index(len(b.log) + 1), Term: 1, Kind: raft.EntryCommand, Data: p.Data}
			b.log = append(b.log, e)
			accepted := raft.Answer{Handle: p.Handle, Outcome: raft.Accepted, Index: e.Index, Term: e.Term}
			events = append(events, &kv.Answered{Answer: accepted}, &kv.Applied{Entries: []raft.Entry{e}})
		}
		for _, read := range out.Reads {
			events = append(events, &kv.Answered{Answer: raft.Answer{Handle: read.Handle, Outcome: raft.Done, Index: raft.Index(len(b.log))}})
		}
	}
}

// The client

// stepClient gives the client an event. Its effects accumulate in b.clientOut.
func (b *bench) stepClient(ev kv.ClientEvent) {
	var out kv.ClientEffects
	b.client.Step(ev, &out)
	b.clientOut.Sends = append(b.clientOut.Sends, out.Sends...)
	b.clientOut.Done = append(b.clientOut.Done, out.Done...)
	b.clientOut.Timers = append(b.clientOut.Timers, out.Timers...)
}

// perform runs an operation to its end. wrongValue is the summary for a Get to which the server replies wrongly.
func (b *bench) perform(op kv.Op, wrongValue string) {
	b.note("the client performs %s", describeOp(op))
	out := &b.clientOut
	out.Done = nil
	out.Sends = nil
	b.replies = nil
	b.stepClient(&kv.Invoke{Op: op})
	for turn := 0; turn < maxTurns && len(out.Done) == 0; turn++ {
		if len(out.Sends) > 0 {
			b.exchange(op, wrongValue)
		} else if n := len(out.Timers); n > 0 && !out.Timers[n-1].Cancel {
			b.stepClient(&kv.ClientTimerFired{Key: out.Timers[n-1].Key})
		}
	}

	want := b.values[op.Key]
	switch {
	case len(out.Done) == 0 && b.isFirst:
		panic(ended{notChecked("the client got no result for %s from a single server whose proposals all commit at once", describeOp(op))})
	case len(out.Done) == 0:
		b.fail(check.Progress, "an operation never got a result", "a reply with the status OK, and a result in out.Done", "no result, even after retries")
	case op.Kind == kv.Get && string(out.Done[0].Value) != want:
		expected, found := contrast(want, string(out.Done[0].Value))
		b.fail(check.Linearizability, "a client changed the value in a reply", "a result with the value "+expected, found)
	}
}

// exchange passes the client's latest request to the server, and the replies back.
func (b *bench) exchange(op kv.Op, wrongValue string) {
	request := b.clientOut.Sends[len(b.clientOut.Sends)-1].Req
	b.clientOut.Sends = nil
	if sent := request.Op; sent.Kind == op.Kind && sent != op {
		b.fail(check.Linearizability, "a client changed the operation in its request", "a request with "+describeOp(op), describeOp(sent))
	}

	b.serve(request)
	for _, reply := range b.replies {
		isRead := request.Op.Kind == kv.Get && reply.Status == kv.OK && reply.Seq == request.Seq
		if want := b.values[op.Key]; isRead && string(reply.Value) != want {
			expected, found := contrast(want, string(reply.Value))
			b.fail(check.Linearizability, wrongValue, "a reply with the value "+expected, found)
		}
		b.stepClient(&kv.ClientDeliver{From: 1, Reply: &reply})
	}
	b.replies = nil
}

// describeOp returns text like `Put("x", "a")`.
func describeOp(op kv.Op) string {
	switch op.Kind {
	case kv.Get:
		return fmt.Sprintf("Get(%s)", quote(op.Key))
	case kv.Put:
		return fmt.Sprintf("Put(%s, %s)", quote(op.Key), quote(op.Value))
	}
	return fmt.Sprintf("Append(%s, %s)", quote(op.Key), quote(op.Value))
}

// maxQuoted is the length, in bytes, of the longest string that a report shows in full.
const maxQuoted = 80

// quote returns text as an ASCII Go literal. Of a long text, it gives only the start and the length.
func quote(text string) string {
	if len(text) <= maxQuoted {
		return strconv.QuoteToASCII(text)
	}
	return fmt.Sprintf("%+q... (%d bytes)", text[:12], len(text))
}

// contrast quotes two different values, and says where they differ if the quotes may not show it.
func contrast(want, got string) (expected, found string) {
	if min(len(want), len(got)) <= maxQuoted {
		return quote(want), quote(got)
	}
	offset := words.CommonPrefixLen(want, got)
	return quote(want), fmt.Sprintf("%s, which differs from offset %d on", quote(got), offset)
}
