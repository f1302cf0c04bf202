package promise

import (
	"fmt"
	"slices"

	"raftarium/raft"
)

// CheckReads cuts a leader off, lets its successor complete a write, and then gives the old leader reads and a late
// copy of every earlier message. It ends the steps of a test at the first stale read, and otherwise returns the
// number of combinations in which the successor completed its write.
func CheckReads(code raft.Implementation) (combinations int) {
	for _, size := range []int{3, 5} {
		for _, past := range leaderPasts {
			for _, open := range openRequests {
				runNetwork(code, size, size, func(n *network) {
					r := newReadRun(n, readsOnNewEvidence)
					n.describe(fmt.Sprintf("a cluster of %d servers, in which %s", size, past.had))
					past.play(r)
					r.leaveOpen(open)
					if r.replaceLeader(n.ids()[size/2:]) {
						r.offerOldEvidence(func() {})
						combinations++
					}
				})
			}
		}
	}
	return combinations
}

// leaderPasts lists the ways in which S1 has come to lead. Each leaves other kinds of replies in the network.
var leaderPasts = []struct {
	had  string
	play func(*readRun)
}{
	{"S1 led and committed a write", func(r *readRun) { r.lead(self, 0) }},
	{"S1 led and served reads", func(r *readRun) { r.lead(self, 2) }},
	{"S1 had just won its first term", func(r *readRun) { r.elect(self, r.ids()...) }},
	{"S1 had just taken over from S2, and one follower was behind", (*readRun).takeOver},
	{"S1 served reads, lost its lead, and won again", func(r *readRun) { r.leadTwice(func() { r.lead(2, 0) }) }},
	{"S1 served reads, restarted, and won again", func(r *readRun) { r.leadTwice(func() { r.restart(self) }) }},
	{"S1 led and sent a snapshot", (*readRun).sendSnapshot},
}

// requestMix is a sequence of requests that S1 gets shortly before it is cut off.
type requestMix struct {
	had   string
	kinds string // r for a read, and w for a write
}

var oneRead = requestMix{"a read", "r"}

var openRequests = []requestMix{
	{"a heartbeat", ""},
	oneRead,
	{"a write", "w"},
	{"a write and a read", "wr"},
	{"two reads and a write", "rrw"},
	{"twenty reads", "rrrrrrrrrrrrrrrrrrrr"},
}

// readRun is a run in which no read may miss a write that was complete when the read arrived.
type readRun struct {
	*network
	promise *promise    // the one that a stale read breaks
	side    []raft.ID   // S1 and the servers that it still reaches
	written raft.Index  // the successor's write, or 0 until it is complete
	lastOld raft.Handle // the last request that arrived before that
}

func newReadRun(n *network, p *promise) *readRun {
	r := &readRun{network: n, promise: p}
	n.check = r.checkAnswers
	return r
}

func (r *readRun) checkAnswers(s *server) *breach {
	for _, a := range s.out.Answers {
		isLaterRead := a.Handle > r.lastOld && a.Handle <= r.handle
		if isLaterRead && a.Outcome == raft.Done && max(a.Index, s.status.Commit) < r.written {
			return r.promise.broken(
				fmt.Sprintf("no Done below index %d for a Read that arrived after that write", r.written),
				fmt.Sprintf("Done with index %d from S%d", a.Index, s.id))
		}
	}
	return nil
}

func (r *readRun) read(id raft.ID) { r.step(id, &raft.Read{Handle: r.nextHandle()}) }

// lead elects a server, and lets it commit a write and serve some reads.
func (r *readRun) lead(id raft.ID, reads int) {
	r.elect(id, r.ids()...)
	r.write(id, everything)
	for range reads {
		r.read(id)
		r.exchange(everything)
	}
}

func (r *readRun) lastServer() raft.ID { return raft.ID(len(r.servers)) }

func (r *readRun) takeOver() {
	r.lead(2, 3)
	r.write(2, without(r.lastServer()))
	r.elect(self, r.ids()...)
}

// leadTwice lets the followers refuse the requests of S1's first term during its second, whose rounds may be lower.
func (r *readRun) leadTwice(endTerm func()) {
	r.lead(self, 4)
	r.read(self)
	r.flow(notToSelf)
	firstTerm := r.sent

	endTerm()
	r.lead(self, 0)
	r.repeat(firstTerm, notToSelf)
}

// sendSnapshot holds back the replies from the moment when a follower gets a snapshot.
func (r *readRun) sendSnapshot() {
	r.lead(self, 1)
	r.write(self, without(r.lastServer()))
	if index := r.applied(self); index > 0 {
		r.step(self, &raft.Compact{Index: index, State: []byte("state")})
	}
	isSent := false
	r.exchange(func(e envelope) bool {
		isSent = isSent || e.msg.Kind() == raft.KindInstallSnapshot
		return !isSent || notToSelf(e)
	})
}

func notToSelf(e envelope) bool { return e.to != self }

// leaveOpen gives S1 requests and lets it send a heartbeat. The followers' replies are held back.
func (r *readRun) leaveOpen(requests requestMix) {
	r.describe("the replies for " + requests.had + " were delayed")
	for _, kind := range requests.kinds {
		if kind == 'r' {
			r.read(self)
		} else {
			r.propose(self)
		}
	}
	r.exchange(notToSelf)
}

// replaceLeader lets a group without S1 elect its first server, and reports whether that leader completes a write.
func (r *readRun) replaceLeader(group []raft.ID) bool {
	successor := group[0]
	if !r.leads(self) || !r.elect(successor, group...) {
		return false
	}
	r.written = r.write(successor, among(group...))
	r.lastOld = r.handle
	r.side = slices.DeleteFunc(r.ids(), func(id raft.ID) bool { return slices.Contains(group, id) })
	r.describe(fmt.Sprintf("then S%d won a term without S1, and completed a write at index %d", successor, r.written))
	return r.written > 0
}

// offerOldEvidence gives reads to S1 and its remaining followers, and then everything that they might mistake for
// a confirmation. It calls whileOpen when the first reads have arrived.
func (r *readRun) offerOldEvidence(whileOpen func()) {
	term := r.server(self).status.Term
	earlier := r.sent
	isLate := func(e envelope) bool { return e.to == self && e.msg.MessageTerm() <= term }
	readEverywhere := func() {
		for _, id := range r.side {
			r.read(id)
		}
		r.flow(among(r.side...))
	}

	readEverywhere()
	whileOpen()
	r.repeat(earlier, isLate)

	// The late replies may have committed entries or confirmed older reads, so S1 is in another state now.
	readEverywhere()
	r.propose(self)
	r.exchange(among(r.side...))
	r.repeat(earlier, isLate)
	r.exchange(among(r.side...))

	// Refusals from the newer term confirm nothing either.
	r.tick(self)
	r.flow(everything)
	r.read(self)
}
