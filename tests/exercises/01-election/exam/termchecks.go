package exam

// These checks cover terms and majorities in each role.

import (
	"fmt"
	"slices"

	"raftarium/internal/conformance/promise"
	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

// newCandidate returns a term 1 candidate in a cluster of the given size.
func newCandidate(r *lab.T, size raft.ID) *spy.Probe {
	p := spy.FreshOf(r.Code.Raft, size)
	p.Step(electionTimeout)
	return p
}

// adoptsTerms checks that a newer term makes a candidate step down and clear its vote.
func adoptsTerms(r *lab.T) {
	const term = 5
	for _, message := range []raft.Message{&raft.RequestVoteReply{Term: term}, &raft.AppendEntries{Term: term}, &raft.AppendEntriesReply{Term: term}} {
		p := newCandidate(r, 3)
		p.Deliver(2, message)
		m := spy.Mismatch{
			Mistake: "a server saw a newer term, but did not adopt it, become a follower and clear its vote",
			Had:     "become a candidate in term 1, and voted for itself",
			Got:     fmt.Sprintf("%v with Term %d from S2", message.Kind(), term),
			Rule:    "When any message has a newer term, even a reply, a server must adopt that term, become a follower and clear its vote.",
		}
		st := p.Status()
		m.Compare("", spy.Is("st.Role", st.Role, raft.Follower), spy.Is("st.Term", st.Term, term))
		m.Require(st.Vote != 1, "no vote", "its old vote for itself")
	}
}

// oldRequestsKeepRole checks that a request from an older term changes nothing, in any role.
func oldRequestsKeepRole(r *lab.T) {
	for _, request := range []raft.Message{&raft.AppendEntries{Term: 1}, &raft.RequestVote{Term: 1}} {
		for _, role := range []raft.Role{raft.Follower, raft.Candidate, raft.Leader} {
			p := newCandidate(r, 3)
			p.Deliver(2, &raft.RequestVoteReply{Term: 2})
			switch role {
			case raft.Candidate:
				p.Step(electionTimeout)
			case raft.Leader:
				p.Elect()
			}

			before := *p.Status()
			m := spy.Mismatch{
				Mistake: "a request from an older term changed a server's state",
				Had:     "the role of " + roleAndTerm(p),
				Got:     fmt.Sprintf("%v with Term 1 from S3", request.Kind()),
				Rule:    "A request from an older term must not change the server's vote, role, leader or timer.",
			}
			out := p.Deliver(3, request)
			st := p.Status()
			m.Compare("", spy.Is("st.Role", st.Role, before.Role), spy.Is("st.Vote", st.Vote, before.Vote), spy.Is("st.Leader", st.Leader, before.Leader))
			m.Require(!out.SetsTimer(raft.TimerElection), "no change to the timer", "a restart of TimerElection")
		}
	}
}

// exactMajority checks that a candidate wins on exactly a majority. It uses a second election to expose leftover votes.
func exactMajority(r *lab.T) {
	for size := raft.ID(2); size <= 5; size++ {
		p := newCandidate(r, size)
		if size > 3 {
			p.Step(voteFrom(size))
		}
		p.Step(electionTimeout)

		majority := raft.Quorum(int(size))
		m := spy.Mismatch{
			Mistake: "a candidate gave up its election before it had a majority",
			Had:     fmt.Sprintf("started its second election, in a cluster of %d", size),
			Rule:    fmt.Sprintf("A candidate must start each election with only its own vote. In this cluster, it wins with %d votes out of %d.", majority, size),
		}
		voters := []raft.ID{1}
		for id := raft.ID(2); len(voters) < majority; id++ {
			m.Got = fmt.Sprintf("votes from %v, including its own", voters)
			if p.Status().Role == raft.Leader {
				m.Mistake = "a candidate won with too few votes"
			}
			m.Require(p.Status().Role == raft.Candidate, "a candidate in term 2", roleAndTerm(p))
			expectReportedVotes(p, voters, m)
			p.Deliver(id, &raft.RequestVoteReply{Term: 2, Granted: true})
			voters = append(voters, id)
		}
		m.Got = fmt.Sprintf("votes from %v, including its own", voters)
		m.Mistake = "a candidate with a majority did not become leader"
		m.Require(p.Status().Role == raft.Leader, "a leader in term 2", roleAndTerm(p))
	}
}

// expectReportedVotes checks Status.Votes, which may be empty because only the visualizer needs it.
func expectReportedVotes(p *spy.Probe, voters []raft.ID, m spy.Mismatch) {
	if reported := p.Status().Votes; len(reported) > 0 {
		m.Mistake = "a candidate reported the wrong voters"
		m.Rule = "In each election, st.Votes must start over with just the candidate's own ID, and must list each voter only once."
		m.Compare("", spy.Are("st.Votes", slices.Sorted(slices.Values(reported)), voters))
	}
}

// onlyCandidatesCount checks that a former candidate ignores a late vote.
func onlyCandidatesCount(r *lab.T) {
	p := newCandidate(r, 3)
	p.Deliver(3, &raft.RequestVote{Term: 2})
	p.Step(voteFrom(2))
	m := spy.Mismatch{
		Mistake: "a late vote changed a follower's role",
		Had:     "been a candidate in term 1, and then become a follower in term 2",
		Got:     "a late vote from S2, for term 1",
		Rule:    "A server may count votes only while it is a candidate.",
	}
	m.Require(p.Status().Role == raft.Follower, "a follower in term 2", roleAndTerm(p))
}

func followsWinner(r *lab.T) { spy.ExpectPromises(r.Code.Raft, promise.LostVotes(promise.Elections)) }
