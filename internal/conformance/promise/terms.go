package promise

import (
	"fmt"
	"math"
	"slices"

	"raftarium/raft"
)

// The tables in this file check three rules of Figure 2 that safety doesn't depend on. A server that breaks one causes
// needless elections or waits, so it should fail no Go test and cost no points.
//
// All servers run the code under test, so each reply looks the way its receiver expects. A design that never sends the
// message in question, perhaps because of pre-votes or leader stickiness, passes.

// termRounds is the number of heartbeats in which a server may react.
const termRounds = 5

// TermsInReplies returns the table in which a candidate or a leader can learn of a newer term only from replies. They
// answer its latest requests, because a server may drop a late reply unread.
func TermsInReplies(level Level) Table {
	return Table{play: func(r *runner) {
		r.count(func() bool {
			n := newNetwork(r, 3, firstIDs(3))
			n.describe("a cluster where S1 became a candidate, and its requests were delayed")
			return n.campaign(self, n.ids()...) && expectTermFromReply(n)
		})
		r.count(func() bool { return expectTermFromReply(withLeader(r)) })
		if level >= Snapshots {
			r.count(func() bool { return expectTermFromReply(withTransfer(r, 0)) })
		}
	}}
}

// OldRequests returns the table that gives a candidate, and then a leader, late copies of an earlier term's requests.
func OldRequests(level Level) Table {
	return Table{play: func(r *runner) {
		r.count(func() bool { return expectRolesToLast(withLeader(r)) })
		if level >= Snapshots {
			r.count(func() bool { return expectRolesToLast(withTransfer(r, math.MaxInt)) })
		}
	}}
}

// LostVotes returns the table in which two servers vote for the loser of an election, and then hear from the winner.
func LostVotes(Level) Table {
	return Table{play: func(r *runner) {
		r.count(func() bool { return expectLosersToFollow(newNetwork(r, 5, firstIDs(5))) })
	}}
}

// withLeader returns a cluster of three that S1 has led for a while, if the code allows.
func withLeader(r *runner) *network {
	n := newNetwork(r, 3, firstIDs(3))
	n.describe("a cluster where S1 became leader")
	n.elect(self, n.ids()...)
	for range termRounds {
		n.exchange(everything)
	}
	return n
}

// withTransfer returns a cluster of three in which S1 has sent S3 a snapshot, of which at most cut chunks have arrived.
func withTransfer(r *runner, cut int) *network {
	const size = 100
	t := newTransfer(r)
	t.check = func(*server) *breach { return nil } // Transfers judges the bytes
	t.begin(size, cut)
	return t.network
}

// expectTermFromReply moves S2 and S3 past S1's term, and then connects S1 to S3 only. It reports whether S3 replied
// with the newer term.
func expectTermFromReply(n *network) bool {
	s := n.server(self)
	role, term := s.status.Role, s.status.Term
	if role == raft.Follower || term == 0 {
		return false
	}
	delayed := slices.Clone(n.sent)
	n.campaign(2, 2, 3) // S1 may be one term ahead of them
	n.elect(2, 2, 3)
	n.describe("then S2 and S3 moved to a newer term, and S1 heard only from S3")

	if role == raft.Candidate {
		n.repeat(delayed, func(e envelope) bool {
			return e.from == self && e.to == 3 && e.msg.Kind() == raft.KindRequestVote && e.msg.MessageTerm() == term
		})
	}
	var reply *envelope
	for range termRounds {
		n.drain(func(e envelope) bool {
			// If S1 has stepped down by itself, the reply is late.
			isAwaited := e.from == 3 && e.to == self && isReply(e.msg) && s.status.Role == role
			if isAwaited && e.msg.MessageTerm() > term {
				reply = &e
			}
			return among(self, 3)(e)
		})
		n.tick(self)
	}

	if reply != nil && s.status.Term == term {
		n.blame(*reply, adoptsTermsOfReplies.broken(
			fmt.Sprintf("a follower in term %d, the Term of S3's %v", reply.msg.MessageTerm(), reply.msg.Kind()),
			fmt.Sprintf("a %v in term %d", s.status.Role, term)))
	}
	return reply != nil
}

// expectRolesToLast makes S3 a candidate and then the leader, and repeats the earlier terms' requests in each role. It
// reports whether S3 became a candidate.
func expectRolesToLast(n *network) bool {
	for range termRounds {
		n.exchange(everything) // S3 needs the whole log to win
	}
	s := n.server(3)
	repeatOldRequests := func() {
		role := s.status.Role
		for _, e := range n.sent {
			isOldRequest := e.to == s.id && isRequest(e.msg) && e.msg.MessageTerm() < s.status.Term
			if !isOldRequest {
				continue
			}
			n.deliver(e)
			if s.status.Role == raft.Follower {
				n.blame(e, ignoresOldRequests.broken(
					fmt.Sprintf("a %v, even after a late %v with Term %d", role, e.msg.Kind(), e.msg.MessageTerm()), "a follower"))
			}
		}
	}

	if !n.campaign(s.id, 2, s.id) {
		return false
	}
	n.describe("then S3 became a candidate, and got late copies of the earlier requests")
	repeatOldRequests()
	if n.elect(s.id, 2, s.id) {
		n.describe("then S3 became leader, and got them again")
		repeatOldRequests()
	}
	return true
}

// expectLosersToFollow lets S1 win a term in which S2 and S3 vote for S2. It reports whether that happened.
func expectLosersToFollow(n *network) bool {
	n.describe("a cluster of five where S1 and S2 ran for the same term")
	n.describe("then S3 voted for S2, but S1 won with the votes of S4 and S5")
	n.tick(n.ids()...)
	if !n.campaign(2, 2, 3, 4) || !n.campaign(self, self, 4, 5) {
		return false
	}
	term := n.server(self).status.Term
	n.repeat(n.sent, func(e envelope) bool {
		isWithinGroup := among(2, 3)(e) || among(self, 4, 5)(e)
		return isWithinGroup && e.msg.Kind() == raft.KindRequestVote && e.msg.MessageTerm() == term
	})
	for range termRounds {
		n.exchange(everything)
	}

	stillLeads := n.leads(self) && n.server(self).status.Term == term
	if _, acknowledged := contactInTerm(n, 4, term); !stillLeads || !acknowledged { // S4 shows how this design follows
		return false
	}
	for _, id := range []raft.ID{3, 2} {
		request, acknowledged := contactInTerm(n, id, term)
		st := &n.server(id).status
		switch {
		case request == nil || st.Term != term:
		case !acknowledged:
			n.blame(*request, followsAnyWinner.broken(
				fmt.Sprintf("an AppendEntriesReply with Success from S%d, as from S4", id), fmt.Sprintf("none in %d heartbeats", termRounds)))
		case st.Leader != self && n.server(4).status.Leader == self:
			n.blame(*request, followsAnyWinner.broken(fmt.Sprintf("Leader 1 in S%d's status, as in S4's", id), fmt.Sprintf("Leader %d", st.Leader)))
		}
	}
	return true
}

// contactInTerm returns the last AppendEntries of term that reached server id, or nil, and whether the server has
// acknowledged any.
func contactInTerm(n *network, id raft.ID, term raft.Term) (request *envelope, acknowledged bool) {
	for _, e := range n.sent[:n.handled] {
		if e.msg.MessageTerm() != term {
			continue
		}
		if e.to == id && e.msg.Kind() == raft.KindAppendEntries {
			request = &e
		}
		if m, ok := e.msg.(*raft.AppendEntriesReply); ok && e.from == id && m.Success {
			acknowledged = true
		}
	}
	return request, acknowledged
}

// isRequest excludes PreVote, whose Term isn't its sender's term.
func isRequest(m raft.Message) bool {
	kind := m.Kind()
	return kind == raft.KindRequestVote || kind == raft.KindAppendEntries || kind == raft.KindInstallSnapshot
}

func isReply(m raft.Message) bool {
	kind := m.Kind()
	return kind == raft.KindRequestVoteReply || kind == raft.KindAppendEntriesReply || kind == raft.KindInstallSnapshotReply
}
