package core_test

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"raftarium/internal/testutil/slow"
	"raftarium/raft"
	"raftarium/raft/core"
)

func TestEachSwitchHasItsDocumentedEffect(t *testing.T) {
	left := map[string]bool{}
	for _, r := range core.Rules() {
		left[r.Name] = true
	}
	for _, s := range switches {
		t.Run(s.rule, func(t *testing.T) {
			if got := s.see(t, nil); got != s.with {
				t.Errorf("with the rule: observed %q, want %q", got, s.with)
			}
			if got := s.see(t, []string{s.rule}); got != s.without {
				t.Errorf("without the rule: observed %q, want %q", got, s.without)
			}
		})
		delete(left, s.rule)
	}
	for name := range left {
		t.Errorf("rule %v has no case in switches; add one to situations_test.go", name)
	}
}

func TestWithoutAReadRuleChaosFindsAStaleRead(t *testing.T) {
	for _, rule := range []string{"confirm-before-read", "read-from-own-term"} {
		t.Run(rule, func(t *testing.T) {
			for seed := range uint64(600) {
				b := newBench(t, []int{3, 4, 5}[seed%3], rule)
				b.allowViolations = true
				b.chaos(rand.New(rand.NewPCG(seed, 1)), 3000)
				if b.violation != nil {
					t.Logf("seed %d: %v", seed, b.violation)
					return
				}
			}
			t.Error("with this rule off, got no violation in 600 chaotic runs, want at least one")
		})
	}
}

// TestWithoutASafetyRuleChaosFindsAViolation shows that the checks of the bench can fail.
// It omits the rules whose violation is too rare in random runs.
func TestWithoutASafetyRuleChaosFindsAViolation(t *testing.T) {
	slow.Test(t, "searches many seeds for each rule")
	for _, rule := range []string{
		"election-restriction", "compare-last-terms", "one-vote-per-term", "majority-to-win",
		"step-down-on-higher-term", "append-consistency-check", "truncate-on-conflict",
		"truncate-only-on-conflict", "match-only-what-was-sent", "majority-to-commit",
		"commit-up-to-last-new-entry", "persistent-term", "persistent-vote", "persistent-log",
		"save-before-send", "chunks-in-order", "snapshot-with-state",
	} {
		t.Run(rule, func(t *testing.T) {
			for seed := range uint64(600) {
				b := newPlainBench(t, []int{3, 4, 5}[seed%3], rule)
				b.allowViolations = true
				b.chaos(rand.New(rand.NewPCG(seed, 1)), 3000)
				if b.violation != nil {
					t.Logf("seed %d: %v", seed, b.violation)
					return
				}
			}
			t.Error("with this rule off, got no violation in 600 chaotic runs, want at least one")
		})
	}
}

func TestWithoutAMembershipRuleChaosFindsAViolation(t *testing.T) {
	slow.Test(t, "searches many seeds for each rule")
	for _, rule := range []string{"adopt-at-once", "joint-consensus", "both-majorities", "one-change-at-a-time"} {
		t.Run(rule, func(t *testing.T) {
			for seed := range uint64(2000) {
				b := newBenchWith(t, int(2+seed%3), 3, append([]string{rule}, plainRules...)...)
				b.allowViolations = true
				b.chaos(rand.New(rand.NewPCG(seed, 1)), 4000)
				if b.violation != nil {
					t.Logf("seed %d: %v", seed, b.violation)
					return
				}
			}
			t.Error("with this rule off, got no violation in 2000 chaotic runs, want at least one")
		})
	}
}

// The violations of the following rules are very rare in random runs.

// replaceLeader crashes s1, whose last entry only s2 has, and lets s2 and s3 continue.
func replaceLeader(b *bench) {
	b.crash(b.nodes[0], 0)
	b.start(b.nodes[2])
	for range 2 {
		b.campaign(3)
		b.campaign(2)
	}
	if l := b.leader(); l != nil {
		b.propose(l, 3)
		b.settle()
	}
}

func TestWithoutASnapshotRuleALateMessageLosesACommittedEntry(t *testing.T) {
	for _, c := range []struct {
		rule string
		late raft.Message
	}{
		{"snapshot-keeps-later-entries", &raft.InstallSnapshot{Term: 1, LastIndex: 3, LastTerm: 1}},
		{"compacted-prefix-matches", &raft.AppendEntries{Term: 1, PrevIndex: 0, Entries: entries(1, 1)}},
	} {
		for _, off := range [][]string{nil, {c.rule}} {
			t.Run(fmt.Sprintf("late %v, rules off %v", c.late.Kind(), off), func(t *testing.T) {
				b := newPlainBench(t, 3, off...)
				b.allowViolations = off != nil
				n := b.elect(1)
				b.crash(b.nodes[2], 0)
				b.propose(n, 1)
				b.settle()
				b.fire(n, raft.TimerHeartbeat)
				b.settle()
				b.compact(b.nodes[1], 2)
				b.propose(n, 3) // s2 stores them, but does not know yet that they are committed
				b.settle()
				if m, ok := c.late.(*raft.InstallSnapshot); ok {
					m.Data = []byte(b.states[3])
					m.Size = uint64(len(m.Data))
				}
				b.give(b.nodes[1], 1, c.late)
				b.flush(b.nodes[1])
				replaceLeader(b)
				if off != nil && b.violation == nil {
					t.Errorf("without %v: got no violation after s2 received the late message and the leader crashed, want a lost committed entry", off)
				}
			})
		}
	}
}

// TestWithoutChangeInOwnTermACommittedChangeIsLost shows the fault in the first
// edition of single-server changes. A new leader, s2, starts a change without knowledge
// of the change that s1 had started. In that change, s4 and s5 elect s1.
func TestWithoutChangeInOwnTermACommittedChangeIsLost(t *testing.T) {
	for _, off := range [][]string{nil, {"change-in-own-term"}} {
		t.Run(fmt.Sprint("rules off ", off), func(t *testing.T) {
			b := newBenchWith(t, 4, 1, append(append([]string{"learners-catch-up"}, plainRules...), off...)...)
			b.allowViolations = off != nil
			s1, s2, s3, s4 := b.elect(1), b.nodes[1], b.nodes[2], b.nodes[3]
			b.beat(s1)
			b.group = 1<<1 | 1<<5
			b.change(s1, ids(1, 2, 3, 4, 5), nil)
			b.beat(s1)
			b.group = 1<<2 | 1<<3 | 1<<4
			b.fire(s2, raft.TimerElection)
			b.flush(s2)
			for _, n := range []*node{s3, s4} {
				b.settleOnly(n.id)
				b.flush(n)
			}
			b.settleOnly(2)
			h := b.change(s2, ids(2, 3, 4), nil)
			for range 3 {
				b.flush(s2)
				b.settleOnly(3)
				b.flush(s3)
				b.settleOnly(2)
			}
			if want := []raft.Outcome{raft.Busy, raft.Accepted}[len(off)]; len(b.answers[h]) == 0 || b.answers[h][0].Outcome != want {
				t.Errorf("s2 starts a change before it has committed in its term: got the answers %+v, want %v first", b.answers[h], want)
			}
			b.net = nil
			b.group = 1<<1 | 1<<4 | 1<<5
			b.crash(s1, 0)
			b.start(s1)
			b.campaign(1) // fails: s4 has voted in this term
			b.campaign(1)
			b.group = 0
			b.beat(s1)
			if off != nil && b.violation == nil {
				t.Errorf("without %v: got no violation after s1's re-election, want s2's committed change lost", off)
			}
		})
	}
}
