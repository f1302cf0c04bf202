package core_test

import (
	"fmt"
	"slices"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/raft"
)

// Where a membership change meets the leader's progress, reads, leases and snapshots.

// leaderWithLearners elects s1 among s1 to s3, and adds s4 to s6 as learners that have caught up.
func leaderWithLearners(t *testing.T) (*bench, *node) {
	b := newBenchWith(t, 3, 3)
	n := b.elect(1)
	b.change(n, ids(1, 2, 3), ids(4, 5, 6))
	b.beat(n)
	return b, n
}

// only partitions the cluster, with the given servers on one side.
func (b *bench) only(servers ...raft.ID) {
	b.group = 0
	for _, id := range servers {
		b.group |= 1 << id
	}
}

// isQuorumOf reports whether servers include a majority of c's voters, and one of its outgoing voters if it has any.
func isQuorumOf(c raft.Config, servers []raft.ID) bool {
	hasMajority := func(voters []raft.ID) bool {
		others := slices.DeleteFunc(slices.Clone(voters), func(id raft.ID) bool { return slices.Contains(servers, id) })
		return 2*len(others) < len(voters)
	}
	return hasMajority(c.Voters) && (len(c.Outgoing) == 0 || hasMajority(c.Outgoing))
}

// quorumDecisions are the decisions for which a leader counts replies. Each function gives the leader n a reply from each
// of the servers, and reports whether it took the decision.
var quorumDecisions = map[string]func(b *bench, n *node, servers []raft.ID) bool{
	"commits the change": func(b *bench, n *node, servers []raft.ID) bool {
		change := n.last()
		for _, id := range servers {
			b.give(n, id, &raft.AppendEntriesReply{Term: 1, Success: true, Index: change})
		}
		return n.st.Commit >= change
	},
	"answers a read": func(b *bench, n *node, servers []raft.ID) bool {
		h := b.read(n, false)
		b.confirmRound(n, servers...)
		return len(b.answers[h]) > 0
	},
	"gets a lease": func(b *bench, n *node, servers []raft.ID) bool {
		b.read(n, true)
		b.confirmRound(n, servers...)
		return n.st.Lease
	},
	"passes its quorum check": func(b *bench, n *node, servers []raft.ID) bool {
		b.fire(n, raft.TimerQuorum)
		b.fire(n, raft.TimerHeartbeat)
		b.confirmRound(n, servers...)
		b.fire(n, raft.TimerQuorum)
		return n.st.Role == raft.Leader
	},
}

// confirmRound gives the leader n replies to the heartbeats of its last step. They acknowledge no new entry.
func (b *bench) confirmRound(n *node, servers ...raft.ID) {
	var round uint64
	for _, s := range sends[*raft.AppendEntries](n) {
		round = s.Msg.(*raft.AppendEntries).Round
	}
	for _, id := range servers {
		b.give(n, id, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 1, Round: round})
	}
}

// The replies come from each subset of the other servers, including learners and removed servers.
func TestEveryDecisionDuringAChangeNeedsAQuorumOfItsConfiguration(t *testing.T) {
	old := ids(1, 2, 3)
	for name, c := range map[string]raft.Config{
		"a learner is promoted":   {Voters: ids(1, 2, 3, 5), Learners: ids(4, 6)},
		"a follower is removed":   {Voters: ids(1, 3), Learners: ids(5)},
		"the leader is removed":   {Voters: ids(2, 3), Learners: ids(4)},
		"followers are replaced":  {Voters: ids(1, 4, 5), Outgoing: old},
		"all voters are replaced": {Voters: ids(4, 5, 6), Outgoing: old},
		"only the leader remains": {Voters: ids(1), Outgoing: old},
	} {
		t.Run(name, func(t *testing.T) {
			for _, replies := range subsets(ids(2, 3, 4, 5, 6)) {
				want := isQuorumOf(c, append(ids(1), replies...))
				for decision, decides := range quorumDecisions {
					b, n := leaderWithLearners(t)
					b.change(n, c.Voters, c.Learners)
					b.flush(n)

					got := decides(b, n, replies)

					expect.Equal(t, fmt.Sprintf("with the configuration %v and replies from %v, s1 %s", &c, replies, decision), got, want)
				}
			}
		})
	}
}

func subsets(servers []raft.ID) [][]raft.ID {
	all := [][]raft.ID{nil}
	for _, id := range servers {
		for _, subset := range all {
			all = append(all, append(slices.Clip(subset), id))
		}
	}
	return all
}

// Adding or removing a server moves those with higher IDs to other slots.
func TestAChangeKeepsEachFollowersProgress(t *testing.T) {
	for _, learners := range [][]raft.ID{nil, {2}, {4}, {2, 3, 4}, {3, 4}} {
		for _, reached := range ids(2, 4, 5, 6) {
			b := newBench(t, 6)
			n := b.elect(1)
			b.change(n, ids(1, 5, 6), ids(2, 4))
			b.beat(n)
			b.fire(n, raft.TimerQuorum)
			b.only(1, reached)
			b.propose(n, 1)
			b.settle()
			want := map[raft.ID]raft.PeerStatus{} // a new member has no progress
			for _, p := range n.st.Peers {
				want[p.ID] = p
			}

			b.change(n, ids(1, 5, 6), learners)

			for _, p := range n.st.Peers {
				what := fmt.Sprintf("after only %v replied and the learners changed from [s2 s4] to %v, %v's ", reached, learners, p.ID)
				expect.Equal(t, what+"match index", p.Match, want[p.ID].Match)
				expect.Equal(t, what+"activity", p.Active, want[p.ID].Active)
			}
		}
	}
}

func TestARemovedLearnersReplyConfirmsNoRead(t *testing.T) {
	b := newBench(t, 4)
	n := b.elect(1)
	b.change(n, ids(1, 3, 4), ids(2))
	b.beat(n)
	h := b.read(n, false)
	b.confirmRound(n, 2)

	b.change(n, ids(1, 3, 4), nil)
	b.fire(n, raft.TimerHeartbeat)

	b.expectNoAnswer(t, "read that only the removed learner confirmed", h)
}

func TestANewMemberHasConfirmedNoRead(t *testing.T) {
	b := newBenchWith(t, 4, 1, "learners-catch-up") // or s5 would have to reply before it can vote
	n := b.elect(1)
	h := b.read(n, false)
	b.confirmRound(n, 2)

	b.change(n, ids(1, 2, 3, 4, 5), nil)
	b.fire(n, raft.TimerHeartbeat)

	b.expectNoAnswer(t, "read that two of five voters confirmed", h)
}

// A leader that inherits a committed joint configuration appends the final one before its no-op commits.
func TestAReadCoversInheritedEntriesAfterAChange(t *testing.T) {
	b := newPlainBench(t, 3)
	n := b.nodes[0]
	joint := raft.Config{Voters: ids(1, 2), Outgoing: ids(1, 2, 3)}
	log := append([]raft.Entry{{Term: 1, Index: 1, Kind: raft.EntryConfig, Data: joint.AppendTo(nil)}}, entries(2, 1, 1)...)
	b.give(n, 2, &raft.AppendEntries{Term: 1, Entries: log, Commit: 1})
	makeLeader(b)
	b.expectConfig(t, "after its election", n, "s1 s2")

	h := b.read(n, false)
	b.settle()

	b.expectReadIndex(t, "read at a leader that inherited 3 entries", h, 3)
}

func TestAChangeGrantsNoLease(t *testing.T) {
	for name, prepare := range map[string]func(b *bench, n *node){
		"its round is unconfirmed": func(b *bench, n *node) {
			b.fire(n, raft.TimerLeaseA)
			b.fire(n, raft.TimerLeaseB)
			b.fire(n, raft.TimerHeartbeat)
		},
		"a TimeoutNow may still arrive": func(b *bench, n *node) {
			b.transfer(n, 2)
			b.fire(n, raft.TimerTransfer)
		},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBenchWith(t, 3, 1)
			n := b.elect(1)
			b.read(n, true)
			b.settle()
			prepare(b, n)

			b.change(n, ids(1, 2, 3), ids(4))

			b.expectConfig(t, "after the change", n, "s1 s2 s3 + s4")
			expect.Equal(t, "s1 has a lease", n.st.Lease, false)
		})
	}
}

// The leader may already have promoted the learner, and count its reply towards a lease.
func TestALearnerIgnoresCandidatesAfterHearingFromALeader(t *testing.T) {
	for _, restarts := range []bool{false, true} {
		b, n := leaderWithLearners(t)
		learner := b.nodes[3]
		if restarts {
			b.crash(learner, 0)
			b.start(learner)
		}

		b.give(learner, 2, &raft.RequestVote{Term: 2, LastIndex: n.last(), LastTerm: 1})

		expect.Equal(t, fmt.Sprintf("the learner's vote after s2's request (restarted: %t)", restarts), learner.st.Vote, raft.None)
	}
}

// The leader's log goes on to the final configuration, but its snapshot ends at the joint one.
func TestASnapshotKeepsAJointConfiguration(t *testing.T) {
	const joint = "s1 s2 s3 and s1 s4 s5"
	b, n := leaderWithLearners(t)
	b.only(1, 2, 4)
	b.change(n, ids(1, 4, 5), nil)
	jointIndex := n.last()
	b.settle()
	b.silence(n)
	b.compact(n, jointIndex)
	b.flush(n)
	expect.Equal(t, "configuration in the leader's snapshot", n.snap.Config.String(), joint)

	b.group = 0
	b.beat(n)

	late := b.nodes[4]
	if late.snap == nil {
		t.Fatal("after the partition, s5 has no snapshot, want the leader's")
	}
	expect.Equal(t, "configuration in s5's snapshot", late.snap.Config.String(), joint)
	late.log = nil // as if it had crashed before it stored the later entries
	b.start(late)
	b.expectConfig(t, "after restarting from only the snapshot", late, joint)
}

func TestASnapshotDropsTheConfigurationsOfAConflictingLog(t *testing.T) {
	b, n := followerWithLog(t, 3, nil, 1, 1)
	b.fakeSnapshots = true
	b.give(n, 2, &raft.AppendEntries{Term: 1, PrevIndex: 2, PrevTerm: 1, Entries: []raft.Entry{configEntry(3, 1, 1, 2)}})

	b.give(n, 3, &raft.InstallSnapshot{Term: 2, LastIndex: 2, LastTerm: 2, Config: raft.Config{Voters: ids(1, 2, 3)}})

	b.expectConfig(t, "after a snapshot at index 2 replaced a log with a configuration at index 3", n, "s1 s2 s3")
}
