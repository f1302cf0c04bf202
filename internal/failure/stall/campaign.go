package stall

import (
	"cmp"
	"fmt"
	"slices"

	"raftarium/internal/sliceutil"
	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// campaign holds one server's vote requests or pre-vote requests.
//
// A round is the requests sent in one step, so they share a Cause (see message). Events are numbered in order, so later
// rounds have a higher Cause.
type campaign struct {
	evidence *evidence
	server   *cluster.ServerView
	config   *raft.Config // the server's own configuration
	from     netsim.Time  // earlier requests do not count
	preVote  bool
	rounds   []message // one request per round, oldest first
	// elections counts the rounds that asked for real votes.
	elections int
}

// newCampaign returns s's campaign since the given time. It follows the pre-votes if the pre-vote rounds since the last
// election outnumber the elections, and the real votes otherwise.
func newCampaign(ev *evidence, s *cluster.ServerView, from netsim.Time) campaign {
	votes, preVotes := roundsOf(ev.messages, s.ID, from, is[*raft.RequestVote]), roundsOf(ev.messages, s.ID, from, is[*raft.PreVote])
	failed := sliceutil.Filter(preVotes, func(m message) bool { return len(votes) == 0 || m.Cause > votes[len(votes)-1].Cause })
	if len(failed) > len(votes) {
		return campaign{evidence: ev, server: s, config: ev.config(s), from: from, preVote: true, rounds: preVotes, elections: len(votes)}
	}
	return campaign{evidence: ev, server: s, config: ev.config(s), from: from, rounds: votes, elections: len(votes)}
}

// roundsOf returns one matching request for each round that the server has sent since the given time.
func roundsOf(messages []message, id raft.ID, from netsim.Time, isRequest func(message) bool) []message {
	requests := sliceutil.Filter(messages, func(m message) bool { return m.Peer == serverNode(id) && m.Sent >= from && isRequest(m) })
	slices.SortStableFunc(requests, func(x, y message) int { return cmp.Compare(x.Cause, y.Cause) })
	return slices.CompactFunc(requests, func(x, y message) bool { return x.Cause == y.Cause })
}

func (c *campaign) noun() string {
	if c.preVote {
		return "pre-vote"
	}
	return "vote"
}

// bestCampaign returns the campaign most likely to succeed, preferring servers that can reach a majority, and then the
// most up-to-date log. It returns nil if no running server has campaigned.
func bestCampaign(ev *evidence, from netsim.Time) (best *campaign) {
	for i := range ev.view.Servers {
		s := &ev.view.Servers[i]
		c := newCampaign(ev, s, from)
		hasAsked := isRunning(s) && len(c.rounds) > 0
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
	return cmp.Or(cluster.CompareLogs(c.server, other.server), cmp.Compare(len(c.rounds), len(other.rounds))) > 0
}

func (c *campaign) voteExchange(voter raft.ID) exchange {
	isRequest, isReply := is[*raft.RequestVote], is[*raft.RequestVoteReply]
	if c.preVote {
		isRequest, isReply = is[*raft.PreVote], is[*raft.PreVoteReply]
	}
	inCampaign := func(m message) bool { return m.Sent >= c.from && isRequest(m) }
	return c.evidence.exchange(serverNode(c.server.ID), serverNode(voter), inCampaign, isReply)
}

func isGrant(m message) bool {
	switch reply := m.Payload.(type) {
	case *raft.RequestVoteReply:
		return reply.Granted
	case *raft.PreVoteReply:
		return reply.Granted
	}
	return false
}

// contestedTerms returns the campaign's terms in which rival was also a candidate, and so voted for itself.
func (c *campaign) contestedTerms(rival raft.ID) []raft.Term {
	if c.preVote {
		return nil
	}
	rivalTerms, _ := tally(roundsOf(c.evidence.messages, rival, c.from, is[*raft.RequestVote]), termOf)
	askedTerms, _ := tally(c.rounds, termOf)
	return slices.DeleteFunc(askedTerms, func(t raft.Term) bool { return !slices.Contains(rivalTerms, t) })
}

// hasMajority reports whether grants plus the candidate's own vote make a majority.
func (c *campaign) hasMajority(grants []message) bool {
	voters, _ := tally(grants, func(m message) raft.ID { return raft.ID(m.Peer) })
	return isMajority(c.config, append(voters, c.server.ID))
}

// roundsWon counts the rounds that received enough grants for their term in time. If events 10 and 30 each sent a
// round, a grant counts towards the first if it arrived in events 11 to 30.
func (c *campaign) roundsWon(grants []message) (won int) {
	for i, round := range c.rounds {
		inTime := sliceutil.Filter(grants, func(m message) bool {
			beforeNextRound := i == len(c.rounds)-1 || m.ID <= c.rounds[i+1].Cause
			return m.ID > round.Cause && beforeNextRound && grantedTerm(m) == termOf(round)
		})
		if c.hasMajority(inTime) {
			won++
		}
	}
	return won
}

// grantedTerm returns the term that a grant applies to.
func grantedTerm(m message) raft.Term {
	if reply, ok := m.Payload.(*raft.PreVoteReply); ok {
		return reply.Asked
	}
	return termOf(m)
}

func termOf(m message) raft.Term { return m.Payload.(raft.Message).MessageTerm() }

// logMayHaveChanged reports whether the candidate may have stored entries since its latest request. A correct request
// could then differ from the log.
func (c *campaign) logMayHaveChanged() bool {
	asked := c.rounds[len(c.rounds)-1].Sent
	hasGrown := c.evidence.servers[c.server.ID].grewAt > asked
	hasNewLeader := slices.ContainsFunc(c.evidence.leaderships, func(l leadership) bool { return l.won > asked })
	return hasGrown || hasNewLeader
}

// describeLastRequest compares the last index and term in the candidate's latest request with its actual log. Voters
// only see the request.
func (c *campaign) describeLastRequest() Row {
	var index raft.Index
	var term raft.Term
	switch request := c.rounds[len(c.rounds)-1].Payload.(type) {
	case *raft.RequestVote:
		index, term = request.LastIndex, request.LastTerm
	case *raft.PreVote:
		index, term = request.LastIndex, request.LastTerm
	}
	st := &c.server.Raft
	agrees := index == st.Last() && term == st.LastTerm()
	conjunction := ". Its"
	if !agrees {
		conjunction = ", but its"
	}
	text := fmt.Sprintf("%s's last request had lastLogIndex %d and lastLogTerm %d%s log ends at index %d, with term %d",
		words.Upper(c.server.ID), index, term, conjunction, st.Last(), st.LastTerm())
	return Row{Text: text, Optional: agrees}
}
