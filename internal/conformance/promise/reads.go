package promise

import (
	"fmt"
	"slices"

	"raftarium/raft"
)

// Reads returns the table that cuts a leader off, lets its successor complete a write, and then sends the old leader
// reads and late copies of earlier messages. A combination counts if the successor completed its write.
func Reads() Table { return Table{play: playReads} }

// noSuccessor is the gap of a table of reads in which no combination counts.
const noSuccessor = "stale reads, because the test couldn't get a second leader elected (with TimerElection) and a write committed while the first was cut off"

func playReads(run *runner) {
	for _, size := range []int{3, 5} {
		for _, setup := range leaderSetups {
			for _, pending := range pendingRequests {
				run.count(func() bool {
					r := newReadRun(newNetwork(run, size, firstIDs(size)), readsOnNewEvidence)
					r.describe(fmt.Sprintf("a cluster of %d servers, where %s", size, setup.had))
					setup.play(r)
					r.leavePending(pending)
					if !r.replaceLeader(r.ids()[size/2:]) {
						return false
					}
					r.tryStaleReads(func() {})
					return true
				})
			}
		}
	}
	run.explainIfEmpty(noSuccessor)
}

// leaderSetups lists the ways S1 can become leader. Each leaves different kinds of replies in the network.
var leaderSetups = []struct {
	had  string
	play func(*readRun)
}{
	{"S1 was the leader and committed a write", func(r *readRun) { r.lead(self, 0) }},
	{"S1 was the leader and answered reads", func(r *readRun) { r.lead(self, 2) }},
	{"S1 had just won its first election", func(r *readRun) { r.elect(self, r.ids()...) }},
	{"S1 had just taken over from S2, and one follower was behind", (*readRun).takeOver},
	{"S1 answered reads, lost its leadership, and won again", func(r *readRun) { r.leadTwice(func() { r.lead(2, 0) }) }},
	{"S1 answered reads, restarted, and won again", func(r *readRun) { r.leadTwice(func() { r.restart(self) }) }},
	{"S1 was the leader and sent a snapshot", (*readRun).sendSnapshot},
}

// requestMix is a sequence of requests that S1 gets shortly before it is cut off.
type requestMix struct {
	description string
	kinds       string // r for a read, and w for a write
}

var oneRead = requestMix{"a read", "r"}

var pendingRequests = []requestMix{
	{"its heartbeat timer", ""},
	oneRead,
	{"a write", "w"},
	{"a write and a read", "wr"},
	{"two reads and a write", "rrw"},
	{"twenty reads", "rrrrrrrrrrrrrrrrrrrr"},
}

// readRun is a run in which no read may miss a write that was complete when the read arrived.
type readRun struct {
	*network
	promise       *promise    // the promise that a stale read breaks
	side          []raft.ID   // S1's side of the partition
	writeIndex    raft.Index  // index of the successor's write, or 0 until it completes
	lastOldHandle raft.Handle // the last request made before that write completed
}

func newReadRun(n *network, p *promise) *readRun {
	r := &readRun{network: n, promise: p}
	n.check = r.checkAnswers
	return r
}

// checkAnswers reports a stale read: a Read that arrived after the successor's write, but is Done while both its index
// and the server's commit index are below that write.
func (r *readRun) checkAnswers(s *server) *breach {
	for _, a := range s.out.Answers {
		isLaterRead := a.Handle > r.lastOldHandle && a.Handle <= r.handle
		if isLaterRead && a.Outcome == raft.Done && max(a.Index, s.status.Commit) < r.writeIndex {
			number := slices.Index(s.handles, a.Handle) + 1
			r.describe(fmt.Sprintf("then S%d got a Read as request %d", s.id, number))
			return r.promise.broken(
				fmt.Sprintf("no answer Done with an index below %d, because the Read arrived after that write", r.writeIndex),
				fmt.Sprintf("Done with index %d, from S%d for request %d", a.Index, s.id, number))
		}
	}
	return nil
}

func (r *readRun) read(id raft.ID) { r.step(id, &raft.Read{Handle: r.nextHandle()}) }

// lead elects a server, which then commits a write and serves the given number of reads.
func (r *readRun) lead(id raft.ID, reads int) {
	r.elect(id, r.ids()...)
	r.write(id, everything)
	for range reads {
		r.read(id)
		r.exchange(everything)
	}
}

func (r *readRun) lastServer() raft.ID { return raft.ID(len(r.servers)) }

// takeOver elects S1 after S2 has committed a write that the last server missed.
func (r *readRun) takeOver() {
	r.lead(2, 3)
	r.write(2, without(r.lastServer()))
	r.elect(self, r.ids()...)
}

// leadTwice elects S1 twice, and replays its first term's requests for the followers to refuse during the second term,
// whose round numbers may be lower.
func (r *readRun) leadTwice(endTerm func()) {
	r.lead(self, 4)
	r.read(self)
	r.drain(notToSelf)
	firstTerm := r.sent

	endTerm()
	r.lead(self, 0)
	r.repeat(firstTerm, notToSelf)
}

// sendSnapshot makes S1 send a follower a snapshot, and holds back all replies from then on.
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

// leavePending gives S1 requests and lets it send a heartbeat, but holds back the followers' replies.
func (r *readRun) leavePending(requests requestMix) {
	r.describe("S1 handled " + requests.description + ", and the followers' replies were delayed")
	for _, kind := range requests.kinds {
		if kind == 'r' {
			r.read(self)
		} else {
			r.propose(self)
		}
	}
	r.exchange(notToSelf)
}

// replaceLeader elects the first server in group, which excludes S1, and reports whether the new leader completes a
// write.
func (r *readRun) replaceLeader(group []raft.ID) bool {
	successor := group[0]
	if !r.leads(self) || !r.elect(successor, group...) {
		return false
	}
	r.writeIndex = r.write(successor, among(group...))
	r.lastOldHandle = r.handle
	r.side = slices.DeleteFunc(r.ids(), func(id raft.ID) bool { return slices.Contains(group, id) })
	r.describe(fmt.Sprintf("then S%d won an election without S1, and completed a write at index %d", successor, r.writeIndex))
	return r.writeIndex > 0
}

// tryStaleReads sends reads to S1 and its remaining followers, followed by everything they might mistake for
// confirmation. It calls whilePending once the first reads have arrived.
func (r *readRun) tryStaleReads(whilePending func()) {
	term := r.server(self).status.Term
	earlier := r.sent
	isLate := func(e envelope) bool { return e.to == self && e.msg.MessageTerm() <= term }
	readEverywhere := func() {
		for _, id := range r.side {
			r.read(id)
		}
		r.drain(among(r.side...))
	}

	readEverywhere()
	whilePending()
	r.repeat(earlier, isLate)

	// Try again, because the late replies may have committed entries or confirmed older reads.
	readEverywhere()
	r.propose(self)
	r.exchange(among(r.side...))
	r.repeat(earlier, isLate)
	r.exchange(among(r.side...))

	// Refusals from the newer term mustn't count as confirmation either.
	r.tick(self)
	r.drain(everything)
	r.read(self)
}
