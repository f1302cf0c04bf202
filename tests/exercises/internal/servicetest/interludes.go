package servicetest

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/kv"
	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
)

// interlude is something that can happen between an operation and its retry.
type interlude struct {
	description string
	play        func(*interludeRun)
	restores    bool // the server restores a snapshot
}

// retriedOps holds the writes of clients 1 to 4. The third changes nothing at first, but would if it ran again later.
var retriedOps = [...]kv.Op{put("x", ""), put("x", "p"), put("x", "p"), {Kind: kv.Append, Key: "x", Value: "a"}}

// bystander is a client that never retries.
const bystander kv.ClientID = 5

func put(key, value string) kv.Op { return kv.Op{Kind: kv.Put, Key: key, Value: value} }

var getOfX = kv.Op{Kind: kv.Get, Key: "x"}

var logInterludes = []interlude{
	{description: "a new leader's no-op", play: (*interludeRun).addNoOp},
	byBystander("a Get of x", getOfX),
	byBystander(`a Put that sets x to "b"`, put("x", "b")),
	byBystander(`a Put that sets x to ""`, put("x", "")),
	byBystander("a Put of y", put("y", "b")),
	byWriters("a Get of x", getOfX),
	byWriters(`a Put that sets x to ""`, put("x", "")),
	byWriters("an Append to y", kv.Op{Kind: kv.Append, Key: "y", Value: "c"}),
}

var snapshotInterludes = []interlude{
	{description: "a snapshot that it took itself", play: (*interludeRun).compact},
	{description: "another server's snapshot instead of the new entries", play: (*interludeRun).install, restores: true},
	{description: "a restart from its latest snapshot", play: (*interludeRun).restart, restores: true},
}

func byBystander(what string, op kv.Op) interlude {
	return interlude{description: what + " from C5", play: func(r *interludeRun) { r.addOp(bystander, op) }}
}

func byWriters(what string, op kv.Op) interlude {
	return interlude{description: what + " from each of C1 to C4", play: func(r *interludeRun) {
		for i := range retriedOps {
			r.addOp(kv.ClientID(i+1), op)
		}
	}}
}

// Log limits.
const (
	noLogLimit = 0
	everyEntry = 1 // any entry prompts an offer
)

// sequences returns every sequence of up to maxLength choices. Shorter sequences come first, because they make simpler
// reports.
func sequences(choices []interlude, maxLength int) [][]interlude {
	all := [][]interlude{nil}
	for i := 0; len(all[i]) < maxLength; i++ {
		for _, next := range choices {
			all = append(all, append(slices.Clip(all[i]), next))
		}
	}
	return all
}

// retryWrites commits retriedOps, plays the interludes, and checks that a retry of each write has no effect.
func retryWrites(r *interludeRun, sequence []interlude) {
	r.addOp(2, put("x", "old"))
	r.had = []string{"a Put of x from C2"}
	if r.logLimit > 0 {
		r.compact()
		r.had = append(r.had, "a snapshot that it took itself")
	}

	for i, op := range retriedOps {
		r.outstanding = append(r.outstanding, r.addOp(kv.ClientID(i+1), op))
	}
	r.had = append(r.had, "one committed write to x from each of C1 to C4")
	r.play(sequence)

	r.catchUp()
	want := r.server.Value("x")
	for _, write := range r.outstanding {
		r.addCopies(write)
		r.catchUp()
		if got := r.server.Value("x"); got != want {
			m := secondEffect(r.describe(), fmt.Sprintf("an entry with a retry of operation %d from C%d", write.Seq, write.Client))
			m.Compare("key x", spy.Is("the value", got, want))
		}
	}
}

// interludeRun tests one sequence of interludes. The server applies entries as late as possible, so that an installed
// snapshot covers writes that it has never seen. Its replies to Gets are checked throughout.
type interludeRun struct {
	code     kv.ServerImplementation
	logLimit int

	log     []raft.Entry
	term    raft.Term
	history history
	// The commands that the test retries, and those that their clients had finished before.
	outstanding, finished []kv.Command

	server  *spy.Service
	applied raft.Index
	saved   raft.Compact // the snapshot on the server's disk, if Index isn't 0

	had []string // the run so far, for failure reports
}

func newInterludeRun(code kv.ServerImplementation, logLimit int) *interludeRun {
	r := &interludeRun{code: code, logLimit: logLimit, term: 1, history: newHistory()}
	r.restart()
	return r
}

func (r *interludeRun) play(sequence []interlude) {
	for _, between := range sequence {
		r.had = append(r.had, between.description)
		between.play(r)
	}
}

func (r *interludeRun) describe() string {
	return "been through these events: " + strings.Join(r.had, "; then ")
}

func (r *interludeRun) lastIndex() raft.Index { return raft.Index(len(r.log)) }

func (r *interludeRun) addEntry(kind raft.EntryKind, data []byte) {
	r.log = append(r.log, raft.Entry{Index: r.lastIndex() + 1, Term: r.term, Kind: kind, Data: data})
}

func (r *interludeRun) addNoOp() {
	r.term++
	r.addEntry(raft.EntryNoOp, nil)
}

// begin starts a client's next operation, without adding it to the log.
func (r *interludeRun) begin(client kv.ClientID, op kv.Op) kv.Command {
	command := kv.Command{Client: client, Seq: r.history.latest[client].Seq + 1, Op: op}
	r.history.begin(command)
	return command
}

func (r *interludeRun) addOp(client kv.ClientID, op kv.Op) kv.Command {
	command := r.begin(client, op)
	r.addCopies(command)
	return command
}

// addCopies adds an entry for each command, which another leader has proposed.
func (r *interludeRun) addCopies(commands ...kv.Command) {
	for _, command := range commands {
		r.addEntry(raft.EntryCommand, encode(command))
	}
}

// request makes the server the leader for one term, in which it gets a retry of each command. The next leader keeps
// whatever it proposes.
func (r *interludeRun) request(commands ...kv.Command) {
	r.addNoOp()
	l := &fakeLeader{Service: r.server, term: r.term, last: r.lastIndex()}
	for _, command := range commands {
		l.request(command, 2)
		r.checkReplies()
	}
	r.log = append(r.log, l.proposed...)
	r.addNoOp()
}

func (r *interludeRun) checkReplies() {
	r.history.expectTrueReplies(r.server.Replies, r.describe)
	r.server.Replies = r.server.Replies[:0]
}

func (r *interludeRun) catchUp() {
	if r.applied < r.lastIndex() {
		r.server.Step(&kv.Applied{Entries: slices.Clip(r.log[r.applied:])})
		r.applied = r.lastIndex()
		r.checkReplies()
	}
}

// compact prompts an offer and saves it. It avoids adding a write, because that could repair a stale session table and
// hide the bug.
func (r *interludeRun) compact() {
	r.server.Offers = nil
	r.addNoOp()
	r.catchUp()
	if len(r.server.Offers) == 0 { // some designs count only the bytes of commands
		r.addOp(bystander, getOfX)
		r.catchUp()
	}
	r.saveOffer(r.server, r.saved.Index)
}

// install has a second server apply the whole log, and restores its latest offer if that is ahead of r.server.
func (r *interludeRun) install() {
	r.addNoOp()
	leader := spy.FreshService(r.code, r.logLimit)
	leader.Step(&kv.Applied{Entries: slices.Clip(r.log)})
	if r.saveOffer(leader, r.applied) {
		r.restore()
	}
}

// saveOffer saves the latest offer from s if its index is greater than after, and reports whether it did.
func (r *interludeRun) saveOffer(s *spy.Service, after raft.Index) bool {
	if len(s.Offers) == 0 || s.Offers[len(s.Offers)-1].Index <= after {
		return false
	}
	r.saved = s.Offers[len(s.Offers)-1]
	return true
}

func (r *interludeRun) restart() {
	r.server = spy.FreshService(r.code, r.logLimit)
	r.restore()
}

func (r *interludeRun) restore() {
	r.applied = r.saved.Index
	if r.applied > 0 {
		r.server.Restore(r.saved)
		r.checkReplies()
	}
}
