package servicetest

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/kv"
	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
)

// interlude is something that can happen between a write and its retry.
type interlude struct {
	description string
	play        func(*interludeRun)
}

// retriedOps holds the writes of clients 1 to 4. The third changes nothing at first, but would if it ran again later.
var retriedOps = [...]kv.Op{put("x", ""), put("x", "p"), put("x", "p"), {Kind: kv.Append, Key: "x", Value: "a"}}

// bystander is a client that never retries.
const bystander kv.ClientID = 5

func put(key, value string) kv.Op { return kv.Op{Kind: kv.Put, Key: key, Value: value} }

var getOfX = kv.Op{Kind: kv.Get, Key: "x"}

var logInterludes = []interlude{
	{"a new leader's no-op", (*interludeRun).addNoOp},
	byBystander("a Get of x", getOfX),
	byBystander(`a Put of "b" at x`, put("x", "b")),
	byBystander(`a Put of "" at x`, put("x", "")),
	byBystander("a Put at y", put("y", "b")),
	byWriters("a Get of x", getOfX),
	byWriters(`a Put of "" at x`, put("x", "")),
	byWriters("an Append to y", kv.Op{Kind: kv.Append, Key: "y", Value: "c"}),
}

var snapshotInterludes = []interlude{
	{"a snapshot of its own", (*interludeRun).compact},
	{"another server's snapshot in place of the new entries", (*interludeRun).install},
	{"a restart from the last of these snapshots", (*interludeRun).restart},
}

func byBystander(what string, op kv.Op) interlude {
	return interlude{what + " from C5", func(r *interludeRun) { r.addOp(bystander, op) }}
}

func byWriters(what string, op kv.Op) interlude {
	return interlude{what + " from each of C1 to C4", func(r *interludeRun) {
		for i := range retriedOps {
			r.addOp(kv.ClientID(i+1), op)
		}
	}}
}

// playInterludes retries writes after every sequence of up to maxLength choices. Shorter sequences come first, because
// they make simpler reports.
func playInterludes(code kv.ServerImplementation, logLimit int, choices []interlude, maxLength int) {
	queue := [][]interlude{nil}
	for i := 0; i < len(queue); i++ {
		run := interludeRun{code: code, logLimit: logLimit, term: 1}
		run.play(queue[i])
		if len(queue[i]) < maxLength {
			for _, next := range choices {
				queue = append(queue, append(slices.Clip(queue[i]), next))
			}
		}
	}
}

// interludeRun tests one sequence of interludes. The server applies entries as late as possible, so that an installed
// snapshot covers writes that it has never seen.
type interludeRun struct {
	code     kv.ServerImplementation
	logLimit int

	log  []raft.Entry
	term raft.Term
	seqs [bystander + 1]uint64 // each client's latest sequence number

	server  *spy.Service
	applied raft.Index
	saved   raft.Compact // the snapshot on the server's disk, if Index isn't 0
}

func (r *interludeRun) play(sequence []interlude) {
	r.restart()
	r.addOp(2, put("x", "old"))
	had := []string{"a Put at x from C2"}
	if r.logLimit > 0 {
		r.compact()
		had = append(had, "a snapshot of its own")
	}

	var writes []kv.Command
	for i, op := range retriedOps {
		writes = append(writes, r.addOp(kv.ClientID(i+1), op))
	}
	had = append(had, "committed writes to x from C1 to C4")
	for _, between := range sequence {
		between.play(r)
		had = append(had, between.description)
	}

	r.catchUp()
	want := r.server.Value("x")
	for _, write := range writes {
		r.addEntry(raft.EntryCommand, write.AppendTo(nil))
		r.catchUp()
		if got := r.server.Value("x"); got != want {
			m := secondEffect(strings.Join(had, "; then "), fmt.Sprintf("a retry of operation %d of C%d in its log", write.Seq, write.Client))
			m.Compare("the key x", spy.Is("the value", got, want))
		}
	}
}

func (r *interludeRun) lastIndex() raft.Index { return raft.Index(len(r.log)) }

func (r *interludeRun) addEntry(kind raft.EntryKind, data []byte) {
	r.log = append(r.log, raft.Entry{Index: r.lastIndex() + 1, Term: r.term, Kind: kind, Data: data})
}

func (r *interludeRun) addNoOp() {
	r.term++
	r.addEntry(raft.EntryNoOp, nil)
}

func (r *interludeRun) addOp(client kv.ClientID, op kv.Op) kv.Command {
	r.seqs[client]++
	command := kv.Command{Client: client, Seq: r.seqs[client], Op: op}
	r.addEntry(raft.EntryCommand, command.AppendTo(nil))
	return command
}

func (r *interludeRun) catchUp() {
	if r.applied < r.lastIndex() {
		r.server.Step(&kv.Applied{Entries: slices.Clip(r.log[r.applied:])})
		r.applied = r.lastIndex()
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
	}
}
