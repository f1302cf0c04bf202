package sim

import (
	"slices"

	"raftarium/raft"
)

// CheckEntries is the length of both logs in [Check].
const CheckEntries = 8

// CheckPosition is a position in the consistency check model.
type CheckPosition struct {
	Rule      Rule
	PrevIndex int // prevLogIndex in the leader's request
	Shared    int // the last index at which the logs agree
}

// Knobs implements [Position].
func (at CheckPosition) Knobs() []int { return []int{int(at.Rule), at.PrevIndex, at.Shared} }

// WithRule implements [Switchable].
func (at CheckPosition) WithRule(rule Rule) Position {
	at.Rule = rule
	return at
}

// CheckOutcome is the result of [Check].
type CheckOutcome struct {
	At       CheckPosition
	Leader   Server
	Follower Server // after the request
	Before   Log    // the follower's log before the request
	Accepted bool
}

// WronglyKept reports whether the follower accepted the request but kept old, an entry that the leader doesn't have.
func (o CheckOutcome) WronglyKept(old raft.Entry) bool {
	return o.Accepted && o.Follower.Log.Has(old) && !o.Leader.Log.Has(old)
}

// Won reports whether the follower accepted even though the logs still differ.
func (o CheckOutcome) Won() bool { return slices.ContainsFunc(o.Before, o.WronglyKept) }

// Check has the leader, S1, send S2 all the entries after index at.PrevIndex.
func Check(at CheckPosition) CheckOutcome {
	c := playDivergentLogs(at.Shared)
	leader := c.server(1)
	before := c.log(2)

	named := leader.Log.At(at.PrevIndex)
	request := &raft.AppendEntries{
		Term:      leader.Term,
		PrevIndex: named.Index,
		PrevTerm:  named.Term,
		Entries:   leader.Log[at.PrevIndex:],
	}
	c.restartWithout(2, at.Rule.rulesOff("append-consistency-check"))
	reply := c.exchange(message{from: 1, to: 2, body: request}).(*raft.AppendEntriesReply)

	return CheckOutcome{At: at, Leader: leader, Follower: c.server(2), Before: before, Accepted: reply.Success}
}

// playDivergentLogs gives S1 a log with terms 1 1 1 3 3 5 5 7. S2 copies the shared prefix, then leads the next even
// term and fills the rest of its own log. With four shared entries, it gets 1 1 1 3 4 4 4 4. S3's log stays empty, so
// that it will vote for either.
func playDivergentLogs(shared int) *cluster {
	leaderTerms := []struct {
		term    raft.Term
		entries int
	}{{1, 3}, {3, 2}, {5, 2}, {7, 1}}

	c := newCluster(3, nil)
	for _, led := range leaderTerms {
		c.campaign(election{candidate: 1, term: led.term, reaches: []int{3}})
		c.propose(1, blanks(led.entries)...)
		if len(c.log(2)) < shared {
			c.replicate(1, upTo{2: shared})
		}
		if len(c.log(2)) == shared {
			c.campaign(election{candidate: 2, term: led.term + 1, reaches: []int{3}})
			c.propose(2, blanks(CheckEntries-shared)...)
		}
	}
	return c
}
