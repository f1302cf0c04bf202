package exam

// Graded tests call these functions to force situations that random runs rarely reach. They fail only on actual harm,
// so any safe design passes.

import (
	"raftarium/internal/conformance/promise"
	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

// needsMajority checks that no minority elects a leader, in clusters of two to seven.
func needsMajority(r *lab.T) {
	for _, minority := range spy.Minorities(r.Code.Raft, 2, 3, 4, 5, 6, 7) {
		minority.ExpectNoLeader()
	}
}

// keepsVote tries each event that could make a server forget its vote, including its own victory.
func keepsVote(r *lab.T) {
	spy.ExpectOneVote(r.Code.Raft, spy.Storing,
		spy.From(3, &raft.RequestVote{Term: 2}),
		spy.From(4, &raft.RequestVote{Term: 1}),
		spy.From(4, &raft.AppendEntries{Term: 1}),
		spy.From(4, &raft.RequestVoteReply{Term: 2}),
		spy.From(2, &raft.AppendEntries{Term: 2}))

	p := spy.FreshOfFive(r.Code.Raft)
	p.Campaign().Vote(4, 5)
	m := spy.Mismatch{
		Mistake: "a server voted twice in one term",
		Had:     "won term 1 with its own vote",
		Got:     "a RequestVote with Term 1 from S3",
		Rule:    "A leader must keep its vote for the whole term, like any other server. If a server votes twice, the term can get two leaders.",
	}
	m.Require(!p.Deliver(3, &raft.RequestVote{Term: 1}).Granted(3), "no vote for S3", "a granted vote")
}

// keepsPromises runs package promise's request and reply combinations for elections.
func keepsPromises(r *lab.T) {
	r.Seedless(func() {
		spy.ExpectPromises(r.Code.Raft, promise.Requests(promise.Elections))
		spy.ExpectPromises(r.Code.Raft, promise.Replies(promise.Elections))
	})
}
