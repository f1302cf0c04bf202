package core_test

import (
	"fmt"
	"testing"

	"raftarium/raft"
)

// Common first steps of tests.

// give hands a message to a server.
func (b *bench) give(n *node, from raft.ID, m raft.Message) {
	b.step(n, &raft.Deliver{From: from, Msg: m})
}

// flush makes all pending Saves of a server durable.
func (b *bench) flush(n *node) {
	for len(n.saves) > 0 {
		b.written(n)
	}
}

// entries returns consecutive entries from index at on, with these terms.
func entries(at raft.Index, terms ...raft.Term) []raft.Entry {
	var list []raft.Entry
	for k, t := range terms {
		list = append(list, raft.Entry{Term: t, Index: at + raft.Index(k), Data: fmt.Appendf(nil, "%d/%d", int(at)+k, t)})
	}
	return list
}

// followerWithLog creates a cluster whose s1 received a log with these terms from s2, the leader
// of the last term.
func followerWithLog(t *testing.T, size int, off []string, terms ...raft.Term) (*bench, *node) {
	b := newPlainBench(t, size, off...)
	n := b.nodes[0]
	b.give(n, 2, &raft.AppendEntries{Term: terms[len(terms)-1], Entries: entries(1, terms...)})
	b.flush(n)
	return b, n
}

// makeCandidate makes s1 a candidate whose own vote is durable.
func makeCandidate(b *bench) *node {
	n := b.nodes[0]
	b.fire(n, raft.TimerElection)
	b.flush(n)
	return n
}

// makeLeader makes s1 the leader. Its messages stay in flight, and its new entries are not
// durable yet.
func makeLeader(b *bench) *node {
	b.t.Helper()
	n := makeCandidate(b)
	for id := raft.ID(2); int(id) <= raft.Quorum(len(b.nodes)); id++ {
		b.give(n, id, &raft.RequestVoteReply{Term: n.st.Term, Granted: true})
	}
	if n.st.Role != raft.Leader {
		b.t.Fatalf("after a majority of votes, s1 is a %v in term %v, want leader", n.st.Role, n.st.Term)
	}
	return n
}

// answer returns the kind of reply in a server's last step, in one word.
func answer(n *node) string {
	for _, s := range n.out.Sends {
		switch m := s.Msg.(type) {
		case *raft.RequestVoteReply:
			if m.Granted {
				return "granted"
			}
			return "refused"
		case *raft.AppendEntriesReply:
			if m.Success {
				return "accepted"
			}
			return "refused"
		}
	}
	return "silent"
}

func electionTimer(n *node) string {
	for _, t := range n.out.Timers {
		if t.Key == raft.TimerElection && !t.Cancel {
			return "timer restarted"
		}
	}
	return "timer runs on"
}

// newLimitedBench creates a cluster of three servers with the given limits.
func newLimitedBench(t *testing.T, l raft.Limits, off ...string) *bench {
	b := newBench(t, 3, off...)
	b.limits = l
	for _, n := range b.nodes {
		b.start(n)
	}
	return b
}

// farBehind creates a cluster whose s3 was down while the others committed three commands
// and compacted their logs. s3 is up again.
func farBehind(t *testing.T, off ...string) *bench {
	b := newBench(t, 3, off...)
	b.crash(b.nodes[2], 0)
	n := b.elect(1)
	b.silence(n)
	b.propose(n, 3)
	b.settle()
	b.fire(n, raft.TimerHeartbeat)
	b.settle()
	for _, n := range b.nodes[:2] {
		b.compact(n, 4)
		b.flush(n)
	}
	b.start(b.nodes[2])
	for range 3 {
		b.fire(n, raft.TimerHeartbeat)
		b.settle()
	}
	return b
}

// configEntry returns a log entry that sets the voters.
func configEntry(index raft.Index, term raft.Term, voters ...raft.ID) raft.Entry {
	c := raft.Config{Voters: voters}
	return raft.Entry{Term: term, Index: index, Kind: raft.EntryConfig, Data: c.AppendTo(nil)}
}

// receivers returns the servers that n sent a message to in its last step.
func receivers(n *node) []raft.ID {
	var list []raft.ID
	for _, s := range n.out.Sends {
		list = append(list, s.To)
	}
	return list
}

// outcomes returns the outcomes of a request's answers, in order.
func (b *bench) outcomes(request raft.Handle) []raft.Outcome {
	var list []raft.Outcome
	for _, a := range b.answers[request] {
		list = append(list, a.Outcome)
	}
	return list
}
