package sim

import (
	"slices"

	"raftarium/raft"
)

// CheckEntries is the length of both logs in [Check].
const CheckEntries = 8

// CheckPosition is a position in the model of the consistency check.
type CheckPosition struct {
	Rule   Rule
	Named  int // the previous index in the leader's request
	Shared int // the last index at which the logs agree
}

// Knobs implements [Position].
func (at CheckPosition) Knobs() []int { return []int{int(at.Rule), at.Named, at.Shared} }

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
	Before   Log    // of the follower, before the request
	Accepted bool
}

// WronglyKept reports whether the follower has accepted, and still has an old entry that the leader lacks.
func (o CheckOutcome) WronglyKept(old raft.Entry) bool {
	return o.Accepted && o.Follower.Log.Has(old) && !o.Leader.Log.Has(old)
}

// Won reports whether the follower has accepted although the logs still differ.
func (o CheckOutcome) Won() bool { return slices.ContainsFunc(o.Before, o.WronglyKept) }

// Check lets the leader S1 name one entry, and send S2 all entries after it.
func Check(at CheckPosition) CheckOutcome {
	c := playPartedLogs(at.Shared)
	leader := c.server(1)
	before := c.log(2)

	named := leader.Log.At(at.Named)
	request := &raft.AppendEntries{
		Term:      leader.Term,
		PrevIndex: named.Index,
		PrevTerm:  named.Term,
		Entries:   leader.Log[at.Named:],
	}
	c.restartWithout(2, at.Rule.rulesOff("append-consistency-check"))
	reply := c.exchange(message{from: 1, to: 2, body: request}).(*raft.AppendEntriesReply)

	return CheckOutcome{At: at, Leader: leader, Follower: c.server(2), Before: before, Accepted: reply.Success}
}

// playPartedLogs gives S1 the terms 1 1 1 3 3 5 5 7. S2 copies the shared entries, then leads the next even term, and
// fills its own log. With four shared entries, it has 1 1 1 3 4 4 4 4. S3 stays empty, so it votes for both.
func playPartedLogs(shared int) *cluster {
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
