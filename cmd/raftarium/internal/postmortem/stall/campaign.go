package stall

import (
	"cmp"
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// campaign has the requests of one server for votes, or for pre-votes.
//
// A message goes from its Peer to its Node. Its Cause is the event that sent it, and its ID is the event of its arrival.
// Events are numbered in their order. So the requests of one round have the same Cause, and a later round has a higher one.
type campaign struct {
	server  *cluster.ServerView
	config  *raft.Config // the configuration that the server uses
	from    netsim.Time  // earlier requests do not count
	preVote bool
	rounds  []message // one request of each round, oldest first
	// elections is the number of steps in which it asked for real votes.
	elections int
}

// campaign returns the campaign of a server since a time. It has either the pre-votes or the elections: the
// pre-votes if more of them have failed in a row at the end than there were elections.
func (a *analysis) campaign(s *cluster.ServerView, from netsim.Time) campaign {
	votes, preVotes := a.rounds(s.ID, from, is[*raft.RequestVote]), a.rounds(s.ID, from, is[*raft.PreVote])
	failed := filter(preVotes, func(m *message) bool { return len(votes) == 0 || m.Cause > votes[len(votes)-1].Cause })
	if len(failed) > len(votes) {
		return campaign{server: s, config: a.config(s), from: from, preVote: true, rounds: preVotes, elections: len(votes)}
	}
	return campaign{server: s, config: a.config(s), from: from, rounds: votes, elections: len(votes)}
}

// rounds returns one request for each step in which a server has sent such requests since a time.
func (a *analysis) rounds(id raft.ID, from netsim.Time, isRequest func(*message) bool) []message {
	requests := filter(a.messages, func(m *message) bool { return m.Peer == serverNode(id) && m.Sent >= from && isRequest(m) })
	slices.SortStableFunc(requests, func(x, y message) int { return cmp.Compare(x.Cause, y.Cause) })
	return slices.CompactFunc(requests, func(x, y message) bool { return x.Cause == y.Cause })
}

func (c *campaign) noun() string {
	if c.preVote {
		return "pre-vote"
	}
	return "vote"
}

// bestCampaign returns the campaign that should have succeeded: that of a server that reaches a majority,
// with the most up-to-date log. It returns nil if no running server has asked.
func (a *analysis) bestCampaign(from netsim.Time) (best *campaign) {
	for i := range a.view.Servers {
		s := &a.view.Servers[i]
		c := a.campaign(s, from)
		hasAsked := runs(s) && len(c.rounds) > 0
		if hasAsked && (best == nil || c.isBetterThan(best)) {
			best = &c
		}
	}
	return best
}

func (c *campaign) isBetterThan(other *campaign) bool {
	if c.server.Quorum != other.server.Quorum {
		return c.server.Quorum
	}
	return cmp.Or(compareLogs(c.server, other.server), cmp.Compare(len(c.rounds), len(other.rounds))) > 0
}

// compareLogs is positive if the first log is more up to date (§5.4.1).
func compareLogs(x, y *cluster.ServerView) int {
	return cmp.Or(cmp.Compare(lastTerm(&x.Raft), lastTerm(&y.Raft)), cmp.Compare(x.Raft.Last(), y.Raft.Last()))
}

// lastTerm returns the term of the last entry, which may be in the snapshot.
func lastTerm(st *raft.Status) raft.Term {
	if e := st.Entry(st.Last()); e != nil {
		return e.Term
	}
	return st.Snapshot.Term
}

func (a *analysis) voteExchange(c *campaign, voter raft.ID) exchange {
	isRequest, isReply := is[*raft.RequestVote], is[*raft.RequestVoteReply]
	if c.preVote {
		isRequest, isReply = is[*raft.PreVote], is[*raft.PreVoteReply]
	}
	inCampaign := func(m *message) bool { return m.Sent >= c.from && isRequest(m) }
	return a.exchange(serverNode(c.server.ID), serverNode(voter), inCampaign, isReply)
}

func (e *exchange) hasRefusal() bool { return len(filter(e.replies, isGrant)) < len(e.replies) }

func isGrant(m *message) bool {
	switch reply := m.Payload.(type) {
	case *raft.RequestVoteReply:
		return reply.Granted
	case *raft.PreVoteReply:
		return reply.Granted
	}
	return false
}

// contestedTerms returns the terms of a campaign in which a rival was a candidate too, and so had voted for itself.
func (a *analysis) contestedTerms(c *campaign, rival raft.ID) []raft.Term {
	if c.preVote {
		return nil
	}
	rivalTerms, _ := tally(a.rounds(rival, c.from, is[*raft.RequestVote]), termOf)
	askedTerms, _ := tally(c.rounds, termOf)
	return slices.DeleteFunc(askedTerms, func(t raft.Term) bool { return !slices.Contains(rivalTerms, t) })
}

// areEnough reports whether some grants are a majority, together with the candidate's own vote.
func (c *campaign) areEnough(grants []message) bool {
	voters, _ := tally(grants, func(m *message) raft.ID { return raft.ID(m.Peer) })
	return isMajority(c.config, append(voters, c.server.ID))
}

// roundsWon counts the rounds for whose term enough grants have arrived in time. If the events 10 and 30 sent two
// rounds, a grant counts for the first one if it arrived in one of the events 11 to 30.
func (c *campaign) roundsWon(grants []message) (won int) {
	for i, round := range c.rounds {
		inTime := filter(grants, func(m *message) bool {
			beforeNextRound := i == len(c.rounds)-1 || m.ID <= c.rounds[i+1].Cause
			return m.ID > round.Cause && beforeNextRound && grantedTerm(m) == termOf(&round)
		})
		if c.areEnough(inTime) {
			won++
		}
	}
	return won
}

// grantedTerm returns the term of the request that a grant is for.
func grantedTerm(m *message) raft.Term {
	if reply, ok := m.Payload.(*raft.PreVoteReply); ok {
		return reply.Asked
	}
	return termOf(m)
}

func termOf(m *message) raft.Term { return m.Payload.(raft.Message).MessageTerm() }
