package core_test

import (
	"fmt"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/raft"
)

// Sections 5.4 and 8: safety and client guarantees.

// Paper, section 5.4.
func TestACommittedEntryIsInTheLogOfEachLaterLeader(t *testing.T) {
	b := newPlainBench(t, 5)
	first := b.elect(1)
	b.group = 1<<4 | 1<<5 // s4 and s5 miss the entries
	b.propose(first, 3)
	b.settle()
	expect.Equal(t, "s1's commit index before its crash", first.st.Commit, 4)

	// Of the remaining majority, only s3 has them.
	b.crash(first, 0)
	b.crash(b.nodes[1], 0)
	b.group = 0
	expect.Equal(t, "role of s4, which lacks the entries, after its election", b.campaign(4).st.Role, raft.Candidate)
	expect.Equal(t, "role of s3, which has the entries, after its election", b.campaign(3).st.Role, raft.Leader)
	expect.Equal(t, "terms in the new leader s3's log (one digit per entry)", terms(b.nodes[2].st.Log), "11113")
}

// Paper, section 5.4.1.
func TestVotersRefuseALogThatIsLessUpToDate(t *testing.T) {
	for _, c := range []struct {
		name string
		last raft.Index
		term raft.Term
		want string
	}{
		{"empty log", 0, 0, "refused"},
		{"shorter log", 2, 2, "refused"},
		{"equal log", 3, 2, "granted"},
		{"longer log", 4, 2, "granted"},
		{"longer log of an earlier term", 9, 1, "refused"},
		{"shorter log of a later term", 1, 3, "granted"},
	} {
		t.Run(c.name, func(t *testing.T) {
			b, n := followerWithLog(t, 3, nil, 1, 1, 2)
			b.give(n, 3, &raft.RequestVote{Term: 5, LastIndex: c.last, LastTerm: c.term})
			if got := answer(n); got != c.want {
				t.Errorf("candidate's last index %d of term %d, voter's 3 of term 2: the vote is %s, want %s", c.last, c.term, got, c.want)
			}
		})
	}
}

// figure8 plays Figure 8 up to (c): s1 leads again and replicates its entry of term 2 to
// a majority. Step (d) follows: s5 overwrites the entry.
func figure8(t *testing.T, off ...string) *bench {
	b := newPlainBench(t, 5, off...)
	b.allowViolations = off != nil
	logs := [][]raft.Term{{1, 2}, {1, 2}, {1}, {1}, {1, 3}}
	for i, log := range logs {
		n := b.nodes[i]
		n.log, n.state = entries(1, log...), raft.HardState{Term: 3}
		b.start(n)
	}
	n := b.nodes[0]
	b.fire(n, raft.TimerElection)
	b.flush(n)
	b.net = nil
	for _, id := range []raft.ID{2, 3} {
		b.give(n, id, &raft.RequestVoteReply{Term: 4, Granted: true})
	}
	b.flush(n)
	// s1 learns that s2 and s3 have index 2, and crashes.
	for _, id := range []raft.ID{2, 3} {
		b.give(b.nodes[id-1], 1, &raft.AppendEntries{Term: 4, PrevIndex: 1, PrevTerm: 1, Entries: entries(2, 2)})
		b.flush(b.nodes[id-1])
		b.give(n, id, &raft.AppendEntriesReply{Term: 4, Success: true, Index: 2})
	}
	b.crash(n, 0)
	// s5 loses an election, which takes it to term 4, and starts another.
	b.fire(b.nodes[4], raft.TimerElection)
	b.flush(b.nodes[4])
	b.net = nil
	b.campaign(5)
	return b
}

// Paper, section 5.4.2.
func TestAnEntryOfAnEarlierTermIsNotCommittedByCounting(t *testing.T) {
	b := figure8(t)
	if l := b.leader(); l == nil || l.id != 5 {
		t.Fatalf("in Figure 8 (d), s5 is a %v in term %v, want it to be the latest leader", b.nodes[4].st.Role, b.nodes[4].st.Term)
	}
	if len(b.applied) < 2 {
		t.Fatalf("in Figure 8 (d), %d entries are applied, want at least 2", len(b.applied))
	}
	expect.Equal(t, "term applied at index 2 in Figure 8 (d), where s5 overwrites s1's entry", b.applied[1].Term, 3)
}

// Paper, section 5.4.2.
func TestWithoutCurrentTermCommitFigure8LosesACommittedEntry(t *testing.T) {
	if b := figure8(t, "current-term-commit"); b.violation == nil {
		t.Error("got no violation, want s5 to overwrite a committed entry")
	}
}

// Paper, section 5.4.2.
func TestEarlierEntriesCommitWithOneOfTheCurrentTerm(t *testing.T) {
	b, n := followerWithLog(t, 3, nil, 1, 1)
	makeLeader(b)
	b.flush(n)
	b.give(n, 2, &raft.AppendEntriesReply{Term: 2, Success: true, Index: 3})
	expect.Equal(t, "after s2 stored the new term's no-op: commit index", n.st.Commit, 3)
	expect.Equal(t, "after s2 stored the new term's no-op: last applied index", n.applied, 3)
}

// Paper, section 8.
func TestNewLeaderCommitsEntriesOfEarlierTerms(t *testing.T) {
	for _, off := range [][]string{nil, {"leader-noop"}} {
		t.Run(rulesName(off), func(t *testing.T) {
			b := newPlainBench(t, 3, off...)
			for _, n := range b.nodes {
				n.log, n.state = entries(1, 1, 1), raft.HardState{Term: 1}
				b.start(n)
			}
			n := b.elect(1)
			if off == nil && expect.Equal(t, "commit index after an election with two inherited entries", n.st.Commit, 3) {
				expect.Equal(t, "kind of the new leader's first entry", n.st.Log[2].Kind, raft.EntryNoOp)
			}
			if off != nil && n.st.Commit != 0 {
				t.Errorf("the commit index is %d after the election, want 0 until the new term has an entry", n.st.Commit)
			}
			b.propose(n, 1)
			b.settle()
			if want := raft.Index(len(n.st.Log)); n.st.Commit != want {
				t.Errorf("the commit index is %d after a proposal, want the last index, %d", n.st.Commit, want)
			}
		})
	}
}

// Paper, section 8.
func TestOnlyTheLeaderTakesProposalsAndOthersNameIt(t *testing.T) {
	b := newPlainBench(t, 3)
	h := b.propose(b.nodes[1], 1)[0]
	a := b.answers[h][0]
	expect.Equal(t, "proposal to s2 before any election: outcome", a.Outcome, raft.NotLeader)
	expect.Equal(t, "proposal to s2 before any election: leader hint", a.Leader, raft.None)
	b.elect(1)
	h = b.propose(b.nodes[1], 1)[0]
	a = b.answers[h][0]
	expect.Equal(t, "proposal to s2 while s1 leads: outcome", a.Outcome, raft.NotLeader)
	expect.Equal(t, "proposal to s2 while s1 leads: leader hint", a.Leader, 1)
}

// Paper, section 8.
func TestAProposalThatLosesItsLeaderIsReportedLostOnce(t *testing.T) {
	b := newPlainBench(t, 3)
	n := b.elect(1)
	committed := b.propose(n, 2)
	open := b.propose(n, 3)
	b.flush(n)
	b.give(n, 2, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 3})
	b.give(n, 2, &raft.AppendEntries{Term: 2, PrevIndex: 3, PrevTerm: 1, Entries: entries(4, 2)})
	makeLeader(b)
	b.give(n, 3, &raft.AppendEntries{Term: 4, PrevIndex: 3, PrevTerm: 1, Entries: entries(4, 4)})
	for _, h := range committed {
		expect.DeepEqual(t, "committed proposal's outcomes", b.outcomes(h), []raft.Outcome{raft.Accepted})
	}
	for _, h := range open {
		a := b.answers[h]
		where := fmt.Sprintf("uncommitted proposal %v: ", h)
		if len(a) != 2 {
			t.Fatalf("uncommitted proposal %v has the outcomes %v, want accepted and then lost", h, b.outcomes(h))
		}
		expect.Equal(t, where+"final outcome", a[1].Outcome, raft.Lost)
		expect.Equal(t, where+"leader hint", a[1].Leader, 2)
	}
}

// Dissertation, section 10.2.1.
func TestALeaderCountsItselfOnceItsDiskHasTheEntry(t *testing.T) {
	b := newPlainBench(t, 3)
	n := makeLeader(b)
	b.give(n, 2, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 1})
	expect.Equal(t, "commit index with one durable copy", n.st.Commit, 0)
	b.flush(n)
	expect.Equal(t, "commit index with two durable copies", n.st.Commit, 1)
	b.propose(n, 1)
	for id := raft.ID(2); id <= 3; id++ {
		b.give(n, id, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 2})
	}
	expect.Equal(t, "commit index with copies on both followers", n.st.Commit, 2)
	expect.Equal(t, "the leader's own write is still pending when the followers' copies commit", len(n.saves) > 0, true)
}

func TestRestartKeepsOnlyPersistentState(t *testing.T) {
	b := newPlainBench(t, 3)
	b.elect(1)
	b.propose(b.nodes[0], 3)
	b.settle()
	for _, n := range b.nodes {
		b.crash(n, 0)
	}
	for _, n := range b.nodes {
		b.start(n)
		where := fmt.Sprintf("%v after the restart: ", n.id)
		expect.Equal(t, where+"term", n.st.Term, 1)
		expect.Equal(t, where+"vote", n.st.Vote, 1)
		expect.Equal(t, where+"terms in the log (one digit per entry)", terms(n.st.Log), "1111")
		expect.Equal(t, where+"commit index", n.st.Commit, 0)
		expect.Equal(t, where+"Status.Applied", n.st.Applied, 0)
	}
	expect.Equal(t, "a command commits after the restart", b.heal(), true)
}

func TestUnchangedStateIsNotSaved(t *testing.T) {
	b, n := followerWithLog(t, 3, nil, 1)
	for _, m := range []raft.Message{
		&raft.AppendEntries{Term: 1, Entries: entries(1, 1)},
		&raft.AppendEntries{Term: 1, PrevIndex: 1, PrevTerm: 1, Commit: 1},
		&raft.AppendEntries{Term: 1, PrevIndex: 7, PrevTerm: 1},
		&raft.AppendEntriesReply{Term: 1},
		&raft.RequestVote{Term: 1},
		&raft.RequestVoteReply{Term: 1, Granted: true},
	} {
		b.give(n, 2, m)
		if m, ok := m.(*raft.RequestVote); ok && n.st.Vote == 2 {
			t.Errorf("the vote request %+v was granted, want it refused because the candidate's log is empty", m)
		}
		if len(n.out.Saves) != 0 {
			t.Errorf("%v %+v led to %+v, want no Save", m.Kind(), m, n.out.Saves)
		}
	}
}
