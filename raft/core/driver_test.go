package core_test

import (
	"bytes"
	"fmt"
	"hash/crc32"
	"slices"
	"testing"

	"raftarium/raft"
	"raftarium/raft/core"
)

// bench is a cluster for tests without time: servers, disks and the messages in flight. A
// test can cause any possible event in any order. The bench checks Raft's invariants after each
// step, and the first violation fails the test.
type bench struct {
	t      *testing.T
	nodes  []*node
	net    []envelope
	first  int // servers in the initial configuration
	off    []string
	limits raft.Limits

	allowViolations bool // only record a violation, because the test breaks a rule on purpose
	fakeSnapshots   bool // the test makes up snapshots, so their data isn't checked

	// State of the checks.
	leaderOf  map[raft.Term]raft.ID
	applied   []raft.Entry             // applied anywhere, by index from 1
	cells     map[[2]uint64]raft.Entry // (index, term) to the entry saved there
	before    map[[2]uint64]raft.Term  // (index, term) to the term of the entry before it
	states    []string                 // state of the service after each index
	answers   map[raft.Handle][]raft.Answer
	known     map[raft.Handle]raft.Index // last index applied on any server when a read arrived
	group     uint                       // a partition: messages pass only between servers with equal bits
	handle    raft.Handle                // last handle of a proposal
	requests  raft.Handle                // last handle of another request
	violation error                      // the first one
}

// otherHandles is the start of the handles for requests other than proposals.
const otherHandles raft.Handle = 1 << 32

type envelope struct {
	from, to raft.ID
	msg      raft.Message
}

type node struct {
	id   raft.ID
	m    raft.Machine
	out  raft.Effects
	st   raft.Status
	down bool
	slow bool // its writes last longer than a heartbeat interval, and settle does not finish them

	state  raft.HardState // on disk
	snap   *raft.Snapshot
	log    []raft.Entry // after snap
	saves  []raft.Save  // not durable yet
	done   raft.SaveSeq
	seq    raft.SaveSeq
	held   []held
	timers [16]bool
	leases [2]uint64 // rounds at which its leases began
	heard  struct {  // last round in a message to this server
		term  raft.Term
		round uint64
	}
	applied raft.Index

	chunkTerm raft.Term // highest term of the snapshot chunks that it has received
}

// held is a message or another effect that waits for a Save.
type held struct {
	after raft.SaveSeq
	send  *envelope
	apply raft.Apply
}

// term returns the term of the entry at i on disk.
func (n *node) term(i raft.Index) raft.Term {
	switch base := n.base(); {
	case i > base:
		return n.log[i-base-1].Term
	case i == base && n.snap != nil:
		return n.snap.Term
	}
	return 0
}

// base returns the index before the log on disk.
func (n *node) base() raft.Index {
	if n.snap == nil {
		return 0
	}
	return n.snap.Index
}

// last returns the last index of the log in memory.
func (n *node) last() raft.Index { return n.st.First + raft.Index(len(n.st.Log)) - 1 }

func newBench(t *testing.T, size int, off ...string) *bench { return newBenchWith(t, size, 0, off...) }

// newBenchWith creates a cluster with spare servers that are not members at first.
func newBenchWith(t *testing.T, size, spare int, off ...string) *bench {
	b := &bench{
		t:        t,
		first:    size,
		off:      off,
		limits:   raft.Limits{Chunk: 16},
		leaderOf: map[raft.Term]raft.ID{},
		cells:    map[[2]uint64]raft.Entry{},
		before:   map[[2]uint64]raft.Term{},
		answers:  map[raft.Handle][]raft.Answer{},
		states:   []string{"nothing"},
		known:    map[raft.Handle]raft.Index{},
		requests: otherHandles,
	}
	for id := raft.ID(1); int(id) <= size+spare; id++ {
		b.nodes = append(b.nodes, &node{id: id})
	}
	for _, n := range b.nodes {
		b.start(n)
	}
	return b
}

// newPlainBench creates a cluster without the rules of the dissertation that protect a leader.
// Like the servers of Figure 2, they elect a new leader after one timeout.
func newPlainBench(t *testing.T, size int, off ...string) *bench {
	return newBench(t, size, append(slices.Clip(plainRules), off...)...)
}

var plainRules = []string{"pre-vote", "leader-stickiness", "abstain-after-restart", "check-quorum"}

// ids returns the servers of the initial configuration.
func (b *bench) ids() []raft.ID {
	var ids []raft.ID
	for _, n := range b.nodes[:b.first] {
		ids = append(ids, n.id)
	}
	return ids
}

// spare reports whether the membership can change.
func (b *bench) spare() bool { return b.first < len(b.nodes) }

func (b *bench) start(n *node) {
	n.m, n.down = core.Implementation().New(), false
	n.saves, n.held, n.done, n.seq, n.applied = nil, nil, 0, 0, 0
	n.timers = [16]bool{}
	b.step(n, &raft.Start{
		ID: n.id, Servers: b.ids(), Timing: raft.DefaultTiming, Limits: b.limits,
		State: n.state, Snapshot: n.snap, Log: slices.Clone(n.log), Without: b.off,
	})
}

// fail records the first violation, and fails the test unless the test allows violations.
func (b *bench) fail(format string, args ...any) {
	if b.violation != nil {
		return
	}
	b.violation = fmt.Errorf(format, args...)
	if !b.allowViolations {
		b.t.Errorf("invariant violated: %v", b.violation)
	}
}

// step hands an event to a server and carries out the effects.
func (b *bench) step(n *node, ev raft.Event) {
	n.out.Reset()
	n.m.Step(ev, &n.out)
	for _, s := range n.out.Saves {
		if n.seq++; s.Seq != n.seq {
			b.fail("%v asks for Save %d, want %d", n.id, s.Seq, n.seq)
		}
		for k, e := range s.Entries {
			if e.Index != s.From+raft.Index(k) {
				b.fail("%v saves entry %d at index %d, want the two equal", n.id, e.Index, s.From+raft.Index(k))
			}
		}
		b.checkShared(n, s.Entries)
		n.saves = append(n.saves, s)
	}
	for _, t := range n.out.Timers {
		n.timers[t.Key] = !t.Cancel
		if i := int(t.Key) - int(raft.TimerLeaseA); i >= 0 && i < len(n.leases) {
			for _, s := range sends[*raft.AppendEntries](n) {
				n.leases[i] = s.Msg.(*raft.AppendEntries).Round
			}
		}
	}
	for _, a := range n.out.Applies {
		b.checkShared(n, a.Entries)
		if len(a.Entries) == 0 && a.Snapshot == nil {
			b.fail("%v emits an empty Apply, want entries or a snapshot", n.id)
		}
		n.held = append(n.held, held{after: a.After, apply: a})
	}
	for _, a := range n.out.Answers {
		b.answers[a.Handle] = append(b.answers[a.Handle], a)
		if known, ok := b.known[a.Handle]; ok && a.Outcome == raft.Done && a.Index < known {
			b.fail("linearizability: %v reads from index %d, want at least %d, which was applied before the read began", n.id, a.Index, known)
		}
	}
	for _, s := range n.out.Sends {
		if s.After > n.seq {
			b.fail("%v waits for Save %d, but asked for only %d", n.id, s.After, n.seq)
		}
		n.held = append(n.held, held{after: s.After, send: &envelope{n.id, s.To, s.Msg}})
	}
	b.release(n)
	commit := n.st.Commit
	n.m.Inspect(&n.st)
	if _, first := ev.(*raft.Start); n.st.Commit < commit && !first {
		b.fail("%v's commit index fell from %d to %d, want it never to fall", n.id, commit, n.st.Commit)
	}
	for _, p := range n.st.Peers {
		if len(b.off) == 0 && p.Next <= p.Match {
			b.fail("%v's next index for %v is %d, want it above the match index, %d", n.id, p.ID, p.Next, p.Match)
		}
		if len(b.off) == 0 && p.Match > n.last() {
			b.fail("%v's match index for %v is %d, want at most its own last index, %d", n.id, p.ID, p.Match, n.last())
		}
	}
	b.checkRole(n)
	b.checkIncoming(n, ev)
}

// checkIncoming checks that a server keeps a partial snapshot only while it can still install it.
func (b *bench) checkIncoming(n *node, ev raft.Event) {
	if d, ok := ev.(*raft.Deliver); ok {
		if m, ok := d.Msg.(*raft.InstallSnapshot); ok {
			n.chunkTerm = max(n.chunkTerm, m.Term)
		}
	}
	index := n.st.Incoming.Index
	abandoned := n.chunkTerm < n.st.Term || index <= n.st.Commit
	if index != 0 && abandoned && len(b.off) == 0 {
		b.fail("%v keeps part of snapshot %d from term %d, in term %d with commit index %d; want it discarded", n.id, index, n.chunkTerm, n.st.Term, n.st.Commit)
	}
}

// checkRole checks that a server has the timers and the status of its role, and nothing of a former one.
func (b *bench) checkRole(n *node) {
	if n.st.Role == raft.Leader {
		if !n.timers[raft.TimerQuorum] {
			b.fail("%v leads without a quorum timer, want one running", n.id)
		}
		if running := n.timers[raft.TimerHeartbeat]; running == n.st.Yielding {
			b.fail("%v leads with Yielding=%v: heartbeat timer is running: got %v, want %v", n.id, n.st.Yielding, running, !running)
		}
		if n.timers[raft.TimerElection] {
			b.fail("%v leads with an election timer, want it cancelled", n.id)
		}
		return
	}
	if n.st.Role == raft.Candidate && n.st.Leader != raft.None {
		b.fail("%v is a candidate, but names %v as its leader", n.id, n.st.Leader)
	}
	if n.st.Role == raft.Follower && len(n.st.Votes) > 0 {
		b.fail("%v is a follower with the votes %v, want none", n.id, n.st.Votes)
	}
	if !n.timers[raft.TimerElection] {
		b.fail("%v is a %v without an election timer, want one running", n.id, n.st.Role)
	}
	for _, key := range []raft.TimerKey{raft.TimerHeartbeat, raft.TimerQuorum, raft.TimerLeaseA, raft.TimerLeaseB} {
		if n.timers[key] {
			b.fail("%v is a %v, but runs a leader's %v timer, want it cancelled", n.id, n.st.Role, key)
		}
	}
	if n.st.Uncommitted != 0 {
		b.fail("%v is a %v with %d uncommitted bytes, want only a leader to count them", n.id, n.st.Role, n.st.Uncommitted)
	}
	if n.st.Yielding {
		b.fail("%v yields as a %v, want only a leader to yield", n.id, n.st.Role)
	}
}

// checkShared checks that appending to a slice from the log cannot write into the log.
// Messages are an exception, because only servers of this package receive them.
func (b *bench) checkShared(n *node, list []raft.Entry) {
	if cap(list) != len(list) {
		b.fail("%v hands out %d entries with capacity %d, want no spare capacity, or an append could overwrite its log", n.id, len(list), cap(list))
	}
}

// release carries out the effects whose Save is durable.
func (b *bench) release(n *node) {
	n.held = slices.DeleteFunc(n.held, func(h held) bool {
		if h.after > n.done {
			return false
		}
		if h.send != nil {
			b.sent(*h.send)
		}
		if h.apply.Snapshot != nil {
			b.install(n, h.apply.Snapshot)
		}
		for _, e := range h.apply.Entries {
			b.apply(n, e)
		}
		return true
	})
}

func (b *bench) sent(e envelope) {
	b.net = append(b.net, e)
	// Election safety: only a leader sends AppendEntries.
	if m, ok := e.msg.(*raft.AppendEntries); ok {
		if other, known := b.leaderOf[m.Term]; known && other != e.from {
			b.fail("election safety: %v and %v both lead term %d", other, e.from, m.Term)
		}
		b.leaderOf[m.Term] = e.from
	}
	if m, ok := e.msg.(*raft.AppendEntriesReply); ok && m.Success && len(b.off) == 0 {
		n := b.nodes[e.from-1]
		if last := n.base() + raft.Index(len(n.log)); m.Term > n.state.Term || m.Term == n.state.Term && m.Index > last {
			b.fail("acknowledgement before the write is durable: %v sends %+v, but its disk has term %d and %d entries", n.id, m, n.state.Term, last)
		}
	}
}

func same(a, b raft.Entry) bool {
	return a.Term == b.Term && a.Index == b.Index && a.Kind == b.Kind && bytes.Equal(a.Data, b.Data)
}

func (b *bench) apply(n *node, e raft.Entry) {
	if e.Index != n.applied+1 {
		b.fail("%v applies index %d after %d, want consecutive indices", n.id, e.Index, n.applied)
	}
	n.applied = e.Index
	if int(e.Index) == len(b.states) {
		b.states = append(b.states, fmt.Sprintf("%d entries, of which the last is %q of term %d, after %x",
			e.Index, e.Data, e.Term, crc32.ChecksumIEEE([]byte(b.states[e.Index-1]))))
	}
	switch i := int(e.Index); {
	case i == len(b.applied)+1:
		b.applied = append(b.applied, e)
	case i > len(b.applied)+1:
		b.fail("%v applies index %d, but no server has applied index %d yet", n.id, i, len(b.applied)+1)
	case !same(b.applied[i-1], e):
		b.fail("state machine safety: index %d is %v at one server and %v at %v", i, b.applied[i-1], e, n.id)
	}
}

// install replaces a service's state with a snapshot.
func (b *bench) install(n *node, s *raft.Snapshot) {
	switch {
	case s.Index < n.applied:
		b.fail("%v's service goes back from index %d to a snapshot at %d, want it never to go back", n.id, n.applied, s.Index)
	case b.fakeSnapshots:
	case int(s.Index) >= len(b.states) || string(s.Data) != b.states[s.Index]:
		b.fail("state machine safety: %v takes a snapshot of index %d with the state %q, want the state applied up to that index", n.id, s.Index, s.Data)
	}
	n.applied = s.Index
}

// compact hands over the state of a server's service at an index.
func (b *bench) compact(n *node, i raft.Index) {
	b.step(n, &raft.Compact{Index: i, State: []byte(b.states[i])})
}

// written makes the oldest pending Save durable. It does not report a quiet one.
func (b *bench) written(n *node) {
	quiet := len(n.saves) > 0 && n.saves[0].Quiet
	if !b.write(n) {
		return
	}
	b.release(n)
	if !quiet {
		b.step(n, &raft.Saved{Seq: n.done})
	}
}

func (b *bench) write(n *node) bool {
	if len(n.saves) == 0 {
		return false
	}
	s := n.saves[0]
	n.saves = n.saves[1:]
	n.state, n.done = s.State, s.Seq
	if s.Snapshot != nil {
		last := n.base() + raft.Index(len(n.log))
		gone := max(min(s.Snapshot.Index, last), n.base()) - n.base()
		n.snap, n.log = s.Snapshot, n.log[gone:]
		if len(n.log) > 0 && n.log[0].Index != s.Snapshot.Index+1 {
			n.log = nil // an older snapshot
		}
	}
	if s.From > 0 {
		keep := s.From - 1 - n.base()
		if s.From <= n.base() || int(keep) > len(n.log) {
			b.fail("%v saves entries from index %d, want %d to %d to fit the log on its disk", n.id, s.From, n.base()+1, int(n.base())+len(n.log)+1)
			return true
		}
		n.log = append(n.log[:keep:keep], s.Entries...)
		b.checkSaved(n, s)
	}
	return true
}

// checkSaved checks log matching (§5.3): an index and a term identify one entry, and the
// entry before it.
func (b *bench) checkSaved(n *node, s raft.Save) {
	for _, e := range s.Entries {
		key := [2]uint64{uint64(e.Index), uint64(e.Term)}
		var prev raft.Term
		if e.Index > 1 {
			prev = n.term(e.Index - 1)
		}
		if was, known := b.cells[key]; known && (!same(was, e) || b.before[key] != prev) {
			b.fail("log matching: %v has %v after term %d, elsewhere it is %v after term %d", n.id, e, prev, was, b.before[key])
		}
		b.cells[key], b.before[key] = e, prev
	}
}

// crash stops a server. The first Saves in progress, as many as survive, reach the disk.
func (b *bench) crash(n *node, survive int) {
	for range survive {
		b.write(n)
	}
	n.down, n.saves, n.held = true, nil, nil
}

// silence lets enough time pass for the leader n to regard crashed servers as silent.
func (b *bench) silence(n *node) {
	for range 2 {
		b.fire(n, raft.TimerQuorum)
		b.fire(n, raft.TimerHeartbeat)
		b.settle()
	}
}

// deliver hands over message i. With keep, the message stays in flight and can arrive
// again.
func (b *bench) deliver(i int, keep bool) {
	e := b.net[i]
	if !keep {
		b.net = slices.Delete(b.net, i, i+1)
	}
	if int(e.to) > len(b.nodes) {
		return // a server that does not exist
	}
	if n := b.nodes[e.to-1]; !n.down && b.group>>e.from&1 == b.group>>e.to&1 {
		if m, ok := e.msg.(*raft.AppendEntries); ok {
			if m.Term > n.heard.term {
				n.heard.term, n.heard.round = m.Term, 0
			}
			if m.Term == n.heard.term {
				n.heard.round = max(n.heard.round, m.Round)
			}
		}
		b.step(n, &raft.Deliver{From: e.from, Msg: e.msg, DiskSlow: n.slow && len(n.saves) > 0})
	}
}

func (b *bench) fire(n *node, key raft.TimerKey) {
	// The bench has no time, but an order: an election timeout is at least as long as a
	// server's stickiness, and a lease, which began before the server received its round,
	// is shorter than that.
	switch key {
	case raft.TimerElection:
		b.fire(n, raft.TimerStickiness)
		b.expireLeases(n)
	case raft.TimerStickiness:
		b.expireLeases(n)
	}
	if !n.down && n.timers[key] {
		n.timers[key] = false
		b.step(n, &raft.TimerFired{Key: key})
	}
}

// expireLeases ends the leases whose rounds a server has received.
func (b *bench) expireLeases(n *node) {
	for _, leader := range b.nodes {
		for i, round := range leader.leases {
			if leader.st.Term == n.heard.term && round <= n.heard.round {
				b.fire(leader, raft.TimerLeaseA+raft.TimerKey(i))
			}
		}
	}
}

// propose sends k different commands to a server.
func (b *bench) propose(n *node, k int) []raft.Handle {
	var ev raft.Propose
	var handles []raft.Handle
	for range k {
		b.handle++
		handles = append(handles, b.handle)
		ev.Proposals = append(ev.Proposals, raft.Proposal{Handle: b.handle, Data: fmt.Appendf(nil, "x%d", b.handle)})
	}
	b.step(n, &ev)
	return handles
}

// change requests a membership change.
func (b *bench) change(n *node, voters, learners []raft.ID) raft.Handle {
	if !n.down {
		b.requests++
		b.step(n, &raft.ChangeMembership{Handle: b.requests, Voters: voters, Learners: learners})
	}
	return b.requests
}

// read requests the index for a read.
func (b *bench) read(n *node, lease bool) raft.Handle {
	if !n.down {
		b.requests++
		b.known[b.requests] = raft.Index(len(b.applied))
		b.step(n, &raft.Read{Handle: b.requests, Lease: lease})
	}
	return b.requests
}

// transfer requests a leadership transfer.
func (b *bench) transfer(n *node, to raft.ID) raft.Handle {
	if !n.down {
		b.requests++
		b.step(n, &raft.TransferLeadership{Handle: b.requests, To: to})
	}
	return b.requests
}

// settle carries out all pending writes and messages, in order, until nothing is left.
func (b *bench) settle() {
	for range 100_000 {
		busy := false
		for _, n := range b.nodes {
			for !n.down && !n.slow && len(n.saves) > 0 {
				b.written(n)
				busy = true
			}
		}
		if len(b.net) > 0 {
			b.deliver(0, false)
			busy = true
		}
		if !busy {
			return
		}
	}
	b.fail("the servers are still busy after 100,000 messages")
}

// settleOnly delivers the messages in flight to one server.
func (b *bench) settleOnly(to raft.ID) {
	for i := 0; i < len(b.net); {
		if b.net[i].to == to {
			b.deliver(i, false)
		} else {
			i++
		}
	}
}

// elect lets a server time out and win the election.
func (b *bench) elect(id raft.ID) *node {
	b.t.Helper()
	n := b.campaign(id)
	if n.st.Role != raft.Leader {
		b.t.Fatalf("after its election, %v is a %v in term %v, want leader", id, n.st.Role, n.st.Term)
	}
	return n
}

// campaign lets a server time out and run an election, which it may lose.
func (b *bench) campaign(id raft.ID) *node {
	n := b.nodes[id-1]
	b.forget()
	b.fire(n, raft.TimerElection)
	b.settle()
	return n
}

// forget lets the minimum election timeout pass, so that servers accept vote requests
// again. Leaders without a quorum step down.
func (b *bench) forget() {
	for _, n := range b.nodes {
		b.fire(n, raft.TimerStickiness)
		for range 2 {
			if n.st.Role == raft.Leader {
				b.fire(n, raft.TimerQuorum)
			}
		}
	}
}

// leader returns the leader of the highest term, or nil if there is none.
func (b *bench) leader() *node {
	var best *node
	for _, n := range b.nodes {
		if !n.down && n.st.Role == raft.Leader && (best == nil || n.st.Term > best.st.Term) {
			best = n
		}
	}
	return best
}
