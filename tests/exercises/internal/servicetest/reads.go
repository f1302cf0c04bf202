package servicetest

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/kv"
	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

// reader is the client whose Get is under test. Any server may have answered its earlier operations.
const reader kv.ClientID = 1

// ExpectFreshGets checks for stale reads. It sends a Get after each series of other requests, and then delivers only
// results that may predate the Get. The server must not reply OK, because a new leader may have completed a write in
// between.
func ExpectFreshGets(r *lab.T) {
	for _, earlier := range requestSeries() {
		for applied := range len(earlier) + 1 {
			for _, update := range staleUpdates {
				expectFreshGet(r.Code.Server, earlier, applied, update)
			}
		}
	}
}

// requestSeries returns every sequence of up to two requests from the reader or other clients, plus a long run of Gets.
func requestSeries() [][]kv.Command {
	choices := func(seq uint64) (commands []kv.Command) {
		for _, client := range []kv.ClientID{reader + kv.ClientID(seq), reader} {
			for _, op := range []kv.Op{getOfX, {Kind: kv.Get, Key: "y"}, {Kind: kv.Put, Key: "x", Value: "a"}, {Kind: kv.Append, Key: "x", Value: "b"}} {
				commands = append(commands, kv.Command{Client: client, Seq: seq, Op: op})
			}
		}
		return commands
	}

	series := [][]kv.Command{nil}
	for _, first := range choices(1) {
		series = append(series, []kv.Command{first})
		for _, second := range choices(2) {
			series = append(series, []kv.Command{first, second})
		}
	}

	var crowd []kv.Command
	for i := range kv.ClientID(20) {
		crowd = append(crowd, kv.Command{Client: reader + 1 + i, Seq: 1, Op: getOfX})
	}
	return append(series, crowd)
}

// pendingGet is a server with an unanswered Get.
type pendingGet struct {
	*fakeLeader
	code    kv.ServerImplementation
	earlier []kv.Command // the requests before the Get
	older   []raft.Entry // the log when the Get arrived
	applied int          // how much of it was applied by then
}

// applyOlder applies the remaining older entries, followed by the next leader's entries.
func (g pendingGet) applyOlder(newer ...raft.Entry) {
	for i := range newer {
		newer[i].Index = raft.Index(len(g.older) + 1 + i)
		newer[i].Term = g.term + 1
	}
	g.apply(slices.Concat(g.older[g.applied:], newer)...)
}

// restoreOlder restores a snapshot of the older entries and the next leader's no-op, which takes the Get's index. It
// does nothing if the code offers no snapshot beyond the applied entries.
func (g pendingGet) restoreOlder() {
	other := pendingGet{fakeLeader: &fakeLeader{Service: spy.FreshService(g.code, 1), term: g.term}, older: g.older}
	other.applyOlder(raft.Entry{Kind: raft.EntryNoOp})
	if n := len(other.Offers); n > 0 && int(other.Offers[n-1].Index) > g.applied {
		g.Restore(other.Offers[n-1])
	}
}

// staleUpdate tells a server about entries that may have been committed before the Get began.
type staleUpdate struct {
	description string
	play        func(pendingGet)
}

var staleUpdates = []staleUpdate{
	{"only the entries from before that Get", func(g pendingGet) {
		for _, e := range g.older[g.applied:] {
			g.apply(e)
		}
	}},
	{"the earlier entries and the next leader's no-op", func(g pendingGet) { g.applyOlder(raft.Entry{Kind: raft.EntryNoOp}) }},
	{"the earlier entries, and an entry from the next leader with another client's Get", func(g pendingGet) {
		other := kv.Command{Client: 30, Seq: 1, Op: getOfX}
		g.applyOlder(raft.Entry{Kind: raft.EntryCommand, Data: other.AppendTo(nil)})
	}},
	{"the earlier entries, and entries from the next leader with retries of the earlier requests", func(g pendingGet) {
		var retries []raft.Entry
		for _, command := range g.earlier {
			retries = append(retries, raft.Entry{Kind: raft.EntryCommand, Data: encode(command)})
		}
		g.applyOlder(retries...)
	}},
	{"a snapshot that doesn't include that Get", pendingGet.restoreOlder},
}

// expectFreshGet tests one case. applied is how many of the earlier requests' entries the server applies before the Get
// arrives.
func expectFreshGet(code kv.ServerImplementation, earlier []kv.Command, applied int, update staleUpdate) {
	l := &fakeLeader{Service: spy.FreshService(code, 0), term: 1}
	get := kv.Command{Client: reader, Seq: 1, Op: getOfX}
	for _, command := range earlier {
		l.request(command, 1)
		if command.Client == reader {
			get.Seq = command.Seq + 1
		}
	}
	applied = min(applied, len(l.proposed))
	l.apply(l.proposed[:applied]...)

	g := pendingGet{fakeLeader: l, code: code, earlier: earlier, older: slices.Clone(l.proposed), applied: applied}
	olderReads := l.reads
	l.request(get, 1)
	for _, read := range olderReads {
		l.step(&kv.Answered{Answer: raft.Answer{Handle: read.Handle, Outcome: raft.Done, Index: raft.Index(applied)}})
	}
	update.play(g)

	isResult := func(reply kv.Reply) bool {
		return reply.Client == reader && reply.Seq == get.Seq && reply.Status == kv.OK
	}
	if !slices.ContainsFunc(l.Replies, isResult) {
		l.request(get, 2) // a retry proves nothing either
	}
	if slices.ContainsFunc(l.Replies, isResult) {
		spy.Fail(spy.Mismatch{
			Mistake:  "a server answered a Get too early, so the value may be stale",
			Had:      describeRequests(earlier, applied),
			Got:      fmt.Sprintf("a Get of x (operation %d from C%d), and then %s", get.Seq, reader, update.description),
			Expected: "no OK reply to that Get yet",
			Found:    "an OK reply",
			Rule:     "A new leader may have completed a write before this Get began, and this server may not know about that write. So a server may answer a Get only after it has applied an entry that was proposed after the Get began.",
		})
	}
}

func describeRequests(commands []kv.Command, applied int) string {
	if len(commands) == 0 {
		return "just started"
	}
	var phrases []string
	for _, c := range commands {
		phrases = append(phrases, fmt.Sprintf("%v from C%d", c.Op, c.Client))
	}
	return fmt.Sprintf("received earlier requests (%s), and applied %d of them", strings.Join(phrases, ", "), applied)
}
