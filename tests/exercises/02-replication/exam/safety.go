package exam

// Graded tests call these functions to force situations that random runs rarely reach. They fail only on actual harm,
// so any safe design passes.

import (
	"fmt"

	"raftarium/internal/conformance/describe"
	"raftarium/internal/conformance/promise"
	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

// needsMajority checks that no minority commits, in clusters of two to seven.
func needsMajority(r *lab.T) {
	for _, minority := range spy.Minorities(r.Code.Raft, 2, 3, 4, 5, 6, 7) {
		minority.ExpectNoCommit()
	}
}

// onlyLeadersAppend checks that a candidate doesn't append a proposal.
func onlyLeadersAppend(r *lab.T) {
	p := spy.Fresh(r.Code.Raft)
	p.Step(electionTimeout)
	p.Step(spy.Commands(spy.Handle))
	m := spy.Mismatch{
		Mistake: "a candidate added an entry to its log",
		Had:     "the role of a candidate",
		Got:     "Propose with one command",
		Rule:    "Only a leader may add entries. The winner of this election could write a different entry with the same index and term.",
	}
	m.Require(p.Status().Last() == 0, "an empty log", p.LogInWords())
}

// matchFromReply checks that matchIndex comes from the reply, even if the leader's log has grown since the request.
func matchFromReply(r *lab.T) {
	p := spy.Fresh(r.Code.Raft)
	request := p.NextRequest(2, p.Elect())
	if request == nil {
		return // other tests catch missing heartbeats
	}
	p.Step(spy.Commands(spy.Handle))
	reply := spy.Reply(request, 0)
	m := spy.Mismatch{
		Mistake: "a leader committed an entry that no follower has",
		Had:     "sent its first request to S2, and then appended entry 2",
		Got:     fmt.Sprintf("the reply to that request, with Index %d", reply.Index),
		Rule:    "A leader must take matchIndex from the reply's Index, because its own log may have grown since it sent the request.",
	}
	for _, ev := range []raft.Event{spy.From(2, reply), heartbeatTimeout} { // some leaders only count copies on a heartbeat
		p.Step(ev)
		commit := p.Status().Commit
		m.Require(commit <= reply.Index, fmt.Sprintf("a commit index of at most %d", reply.Index), fmt.Sprintf("commit index %d", commit))
	}
}

// reelectedLeader returns a term 3 leader with two entries, in a cluster of five. oldReplies are from term 1, when S2
// alone acknowledged three different entries.
func reelectedLeader(r *lab.T) (p *spy.Probe, peers *spy.Peers, oldReplies []raft.Event) {
	p = spy.FreshOfFive(r.Code.Raft)
	peers = p.Campaign()
	peers.Vote(2, 3)
	p.Step(spy.Commands(spy.Handle, spy.Handle+1))
	oldReplies = peers.Follow(2)
	p.Deliver(3, &raft.AppendEntries{Term: 2, Entries: spy.Log(2)})
	peers = p.Campaign()
	peers.Vote(3, 4)
	return p, peers, oldReplies
}

// ignoresOldReplies checks that the leader forgets an earlier term's replies, and ignores late duplicates.
func ignoresOldReplies(r *lab.T) {
	p, peers, oldReplies := reelectedLeader(r)
	peers.Follow(4)
	m := spy.Mismatch{
		Mistake: "a leader counted a matchIndex from an earlier term",
		Had:     "won term 3 in a cluster of five, after losing the entries that S2 acknowledged in term 1",
		Got:     "S4's acknowledgement of its no-op",
		Rule:    "Only two of the five servers have this entry. A leader must reset every matchIndex to 0 each time it wins.",
	}
	m.Compare("", spy.Is("commit index", p.Status().Commit, 0))

	m.Mistake = "a leader counted replies from an earlier term"
	m.Got += ", and a late reply that S2 sent in term 1"
	m.Rule = "A leader must ignore replies from earlier terms. This reply acknowledges entries that have since been replaced in the leader's log."
	for _, reply := range oldReplies {
		p.Step(reply)
		m.Compare("", spy.Is("commit index", p.Status().Commit, 0))
	}
	peers.Follow(4) // some leaders only count copies on a heartbeat
	m.Compare("", spy.Is("commit index", p.Status().Commit, 0))
}

// refusesOutdated checks that an outdated log gets no vote. It asks a follower and a leader twice each, to cover
// requests with and without a term change.
func refusesOutdated(r *lab.T) {
	for _, role := range []raft.Role{raft.Follower, raft.Leader} {
		for _, last := range []raft.Entry{{}, {Index: 5, Term: spy.SampleTerm}, {Index: 6, Term: 3}, {Index: 9, Term: 3}} {
			p := spy.WithoutSnapshot(r.Code.Raft).Begin()
			if role == raft.Leader {
				p.Elect()
			}
			request := spy.From(3, &raft.RequestVote{Term: 7, LastIndex: last.Index, LastTerm: last.Term})
			m := spy.Mismatch{
				Mistake: "a server voted for a candidate whose log is less up to date",
				Had:     fmt.Sprintf("%s, as a %v", p.LogInWords(), role),
				Got:     describe.Event(request),
				Rule:    "A server must compare the logs before every vote. If this candidate won, it could overwrite a committed entry.",
			}
			m.Require(!p.Step(request).Granted(3), "no vote", "a granted vote")
			m.Got += ", twice"
			m.Require(!p.Step(request).Granted(3), "no vote", "a granted vote")
		}
	}
}

// survivesAllRequests runs package promise's request combinations for logs.
func survivesAllRequests(r *lab.T) {
	r.Seedless(func() { spy.ExpectPromises(r.Code.Raft, promise.Requests(promise.Logs)) })
}

// survivesLateReplies runs package promise's late-reply combinations for logs.
func survivesLateReplies(r *lab.T) {
	r.Seedless(func() { spy.ExpectPromises(r.Code.Raft, promise.Replies(promise.Logs)) })
}
