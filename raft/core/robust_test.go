package core_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/raft"
	"raftarium/raft/core"
)

// someRules returns random rules to switch off: none, some or all.
func someRules(r *rand.Rand) []string {
	all := core.Rules()
	share := []int{0, 5, 30, 100}[r.IntN(4)]
	var names []string
	for _, rule := range all {
		if r.IntN(100) < share {
			names = append(names, rule.Name)
		}
	}
	return append(names, all[r.IntN(len(all))].Name)
}

// number returns a random number, often a small one or an extreme.
func number(r *rand.Rand) uint64 {
	switch r.IntN(8) {
	case 0:
		return math.MaxUint64 - r.Uint64N(3)
	case 1:
		return 1<<63 + r.Uint64N(3) - 1
	default:
		return r.Uint64N(12)
	}
}

// oddConfig returns a random configuration, which may be invalid.
func oddConfig(r *rand.Rand) *raft.Config {
	var c raft.Config
	for _, list := range []*[]raft.ID{&c.Voters, &c.Outgoing, &c.Learners} {
		for range r.IntN(4) {
			*list = append(*list, raft.ID(r.IntN(7)))
		}
		if r.IntN(4) > 0 {
			slices.Sort(*list)
			*list = slices.Compact(*list)
		}
	}
	return &c
}

// nonsense returns a random message that no server would send.
func nonsense(r *rand.Rand) raft.Message {
	term := raft.Term(r.Uint64N(30))
	if r.IntN(50) == 0 {
		term = raft.Term(number(r))
	}
	index := func() raft.Index { return raft.Index(number(r)) }
	switch r.IntN(10) {
	case 7:
		return &raft.InstallSnapshot{
			Term: term, LastIndex: index(), LastTerm: raft.Term(number(r)),
			Config: *oddConfig(r), Size: number(r), Offset: number(r), Data: make([]byte, r.IntN(8)),
		}
	case 8:
		return &raft.InstallSnapshotReply{Term: term, LastIndex: index(), Offset: number(r), Have: number(r)}
	case 4:
		return &raft.PreVote{Term: term, LastIndex: index(), LastTerm: raft.Term(number(r))}
	case 5:
		return &raft.PreVoteReply{Term: term, Asked: raft.Term(number(r)), Granted: r.IntN(2) == 0}
	case 6:
		return &raft.TimeoutNow{Term: term}
	case 0:
		return &raft.RequestVote{Term: term, LastIndex: index(), LastTerm: raft.Term(number(r))}
	case 1:
		return &raft.RequestVoteReply{Term: term, Granted: r.IntN(2) == 0}
	case 2:
		m := &raft.AppendEntries{Term: term, PrevIndex: index(), PrevTerm: raft.Term(number(r)), Commit: index()}
		at := m.PrevIndex
		for range r.IntN(4) {
			at++
			if r.IntN(20) == 0 {
				at = index()
			}
			e := raft.Entry{Term: raft.Term(number(r)), Index: at}
			if r.IntN(3) == 0 {
				e.Kind, e.Data = raft.EntryConfig, oddConfig(r).AppendTo(nil)
			}
			m.Entries = append(m.Entries, e)
		}
		return m
	case 3:
		return &raft.AppendEntriesReply{
			Term: term, Success: r.IntN(2) == 0, Index: index(),
			ConflictTerm: raft.Term(number(r)), ConflictIndex: index(),
		}
	}
	return nil
}

// TestNothingMakesAServerPanic sends random events and messages to servers with any rules
// switched off. It does not check their behavior.
func TestNothingMakesAServerPanic(t *testing.T) {
	for seed := range uint64(slow.Count(60, 300)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 2))
			b := newBench(t, 1+r.IntN(5), someRules(r)...)
			b.allowViolations = true
			for range 60 {
				b.violation = nil
				b.chaos(r, 25)
				n := b.nodes[r.IntN(len(b.nodes))]
				if n.down {
					continue
				}
				switch r.IntN(8) {
				case 5:
					c := oddConfig(r)
					b.step(n, &raft.ChangeMembership{Voters: c.Voters, Learners: c.Learners, Joint: r.IntN(4) == 0})
				case 4:
					b.step(n, &raft.Compact{Index: raft.Index(number(r))})
				case 0:
					b.step(n, &raft.SetRules{Without: someRules(r)})
				case 1:
					b.step(n, &raft.Saved{Seq: raft.SaveSeq(number(r))})
				case 2:
					b.step(n, &raft.TimerFired{Key: raft.TimerKey(r.IntN(12))})
				case 3:
					b.step(n, nil)
				default:
					b.step(n, &raft.Deliver{From: raft.ID(r.IntN(8)), Msg: nonsense(r)})
				}
				n.m.AppendState(nil)
			}
		})
	}
}

func TestAServerThatWasNotStartedIgnoresAllEvents(t *testing.T) {
	m := core.New()
	var out raft.Effects
	for _, ev := range []raft.Event{
		&raft.Deliver{From: 1, Msg: &raft.RequestVote{Term: 1}},
		&raft.TimerFired{Key: raft.TimerElection},
		&raft.Saved{Seq: 1},
		&raft.Propose{Proposals: []raft.Proposal{{Handle: 1}}},
		&raft.SetRules{},
	} {
		out.Reset()
		m.Step(ev, &out)
		where := fmt.Sprintf("after %T: ", ev)
		expect.Len(t, where+"Saves", out.Saves, 0)
		expect.Len(t, where+"timers set", out.Timers, 0)
		expect.Len(t, where+"Applies", out.Applies, 0)
		expect.Len(t, where+"answers", out.Answers, 0)
		expect.Len(t, where+"messages sent", sendTexts(out.Sends), 0)
	}
	var st raft.Status
	m.Inspect(&st)
	expect.Equal(t, "unstarted server: ID", st.ID, raft.None)
	expect.Equal(t, "unstarted server: quorum", st.Quorum, 0)
}

func TestAStartWithoutAClusterLeavesTheServerStopped(t *testing.T) {
	many := make([]raft.ID, raft.MaxServers+1)
	for i := range many {
		many[i] = raft.ID(i + 1)
	}
	for _, c := range []struct {
		what    string
		id      raft.ID
		servers []raft.ID
	}{
		{"no servers", 1, nil},
		{"server 0 as a member", 0, []raft.ID{0, 1, 2}},
		{"no ID", 0, []raft.ID{1, 2, 3}},
		{"a server twice", 1, []raft.ID{1, 1, 2}},
		{"unsorted servers", 2, []raft.ID{3, 2, 1}},
		{"too many servers", 1, many},
	} {
		t.Run(c.what, func(t *testing.T) {
			m := core.New()
			var out raft.Effects
			m.Step(&raft.Start{ID: c.id, Servers: c.servers}, &out)
			expect.Len(t, fmt.Sprintf("timers set by the invalid start of %v in %v", c.id, c.servers), out.Timers, 0)
		})
	}
}

func TestMessagesFromNoneAndSelfAreIgnored(t *testing.T) {
	for _, from := range []raft.ID{raft.None, 1} {
		t.Run(fmt.Sprint("from ", from), func(t *testing.T) {
			b := newBench(t, 3)
			n := b.nodes[0]
			expectUnchanged := watchState(t, n)
			for _, m := range []raft.Message{
				&raft.RequestVote{Term: 9, LastIndex: 9, LastTerm: 9},
				&raft.RequestVoteReply{Term: 9, Granted: true},
				&raft.AppendEntries{Term: 9},
				&raft.AppendEntriesReply{Term: 9, Success: true, Index: 9},
			} {
				b.step(n, &raft.Deliver{From: from, Msg: m})
				expectUnchanged(m.Kind().String() + " of term 9")
			}
			expect.Len(t, "messages in flight", b.netTexts(), 0)
		})
	}
}

func TestRepliesFromNonMembersAreIgnored(t *testing.T) {
	for _, from := range []raft.ID{4, 99, math.MaxUint16} {
		t.Run(fmt.Sprint("from ", from), func(t *testing.T) {
			b := newBench(t, 3)
			n := b.nodes[0]
			expectUnchanged := watchState(t, n)
			for _, m := range []raft.Message{
				&raft.RequestVoteReply{Term: 9, Granted: true},
				&raft.AppendEntriesReply{Term: 9, Success: true, Index: 9},
				&raft.PreVoteReply{Term: 9},
				&raft.InstallSnapshotReply{Term: 9},
			} {
				b.step(n, &raft.Deliver{From: from, Msg: m})
				expectUnchanged(m.Kind().String() + " of term 9")
			}
			expect.Len(t, "messages in flight", b.netTexts(), 0)
		})
	}
}

func TestAppendWithNonConsecutiveEntriesIsIgnored(t *testing.T) {
	b := newBench(t, 3)
	n := b.nodes[0]
	for _, m := range []*raft.AppendEntries{
		{Term: 1, Entries: []raft.Entry{{Term: 1, Index: 2}}},
		{Term: 1, Entries: []raft.Entry{{Term: 1, Index: 1}, {Term: 1, Index: 3}}},
		{Term: 1, PrevIndex: math.MaxUint64, Entries: []raft.Entry{{Term: 1, Index: 0}}},
	} {
		b.step(n, &raft.Deliver{From: 2, Msg: m})
		where := fmt.Sprintf("after %+v: ", m)
		expect.Len(t, where+"entries in the log", n.st.Log, 0)
		expect.Equal(t, where+"term", n.st.Term, 0)
	}
}
