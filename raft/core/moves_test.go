package core_test

import (
	"bytes"
	"fmt"
	"testing"

	"raftarium/internal/testutil/litter"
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

// firstSend returns the first message of n's last step, and stops the test if there is none.
func (b *bench) firstSend(n *node) raft.Send {
	b.t.Helper()
	if len(n.out.Sends) == 0 {
		b.t.Fatalf("%v sent nothing in its last step, want a message", n.id)
	}
	return n.out.Sends[0]
}

// firstSave returns the first Save of n's last step, and stops the test if there is none.
func (b *bench) firstSave(n *node) raft.Save {
	b.t.Helper()
	if len(n.out.Saves) == 0 {
		b.t.Fatalf("%v saved nothing in its last step, want a Save", n.id)
	}
	return n.out.Saves[0]
}

// watchState returns a function that checks that n still has its current state.
func watchState(t *testing.T, n *node) (expectUnchanged func(when string)) {
	state, status := n.m.AppendState(nil), inspected(n.m)
	return func(when string) {
		t.Helper()
		if !bytes.Equal(n.m.AppendState(nil), state) {
			t.Errorf("%s: %v's state changed, want no effect; %s", when, n.id, statusDiff(inspected(n.m), status))
		}
	}
}

func inspected(m raft.Machine) (st raft.Status) {
	m.Inspect(&st)
	return st
}

// statusDiff says where two states differ, as far as their statuses show it.
func statusDiff(got, want raft.Status) string {
	return fmt.Sprintf("differing Status fields: %v\n got %+v\nwant %+v", litter.Differences(got, want), got, want)
}

// sendTexts spells out messages, which %v would print as pointers.
func sendTexts(list []raft.Send) (texts []string) {
	for _, s := range list {
		texts = append(texts, fmt.Sprintf("%v to %v, after Save %d: %+v", s.Msg.Kind(), s.To, s.After, s.Msg))
	}
	return texts
}

// netTexts spells out the messages in flight.
func (b *bench) netTexts() (texts []string) {
	for _, e := range b.net {
		texts = append(texts, fmt.Sprintf("%v from %v to %v: %+v", e.msg.Kind(), e.from, e.to, e.msg))
	}
	return texts
}

// eventText spells out an event, including the message that it delivers.
func eventText(ev raft.Event) string {
	if d, ok := ev.(*raft.Deliver); ok {
		return fmt.Sprintf("%v's %v %+v", d.From, d.Msg.Kind(), d.Msg)
	}
	return fmt.Sprintf("%T %+[1]v", ev)
}

// rulesName names a subtest after the rules that it switches off.
func rulesName(off []string) string {
	if len(off) == 0 {
		return "default rules"
	}
	return fmt.Sprint("without ", off)
}
