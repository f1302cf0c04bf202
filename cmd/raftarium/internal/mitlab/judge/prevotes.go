package judge

import (
	"slices"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// A RequestVote can have more fields than Figure 2 lists. An extra field may be a debugging ID, or it may mark a
// pre-vote (dissertation 9.6), which a server can grant to several candidates. Its name and type don't say which, so
// before any check runs, this file decides from the servers' behaviour:
//
//   - If every sender had started an election for its request's term, the run has no pre-votes.
//   - Otherwise, a request is known to be real only if it changes the receiver's votedFor.

const preVoteReason = "votes that a server grants without changing its votedFor. " +
	"Your RequestVote has fields that Figure 2 doesn't have, so a request may be a pre-vote (a trial before an election). " +
	"`lab` can't tell a pre-vote from a real vote unless votedFor changes."

// hidePreVotes reclassifies possible pre-votes and their replies as tape.Other. It reports whether the run may have
// any.
func hidePreVotes(events []tape.Event) bool {
	isExtraRemark := func(e tape.Event) bool { return e.Kind == tape.Remark && e.Text == job.ExtraRemark }
	if !slices.ContainsFunc(events, isExtraRemark) {
		return false
	}

	b := ballots{elections: map[serverTerm]serverSet{}, stateAtDelivery: map[int]*tape.State{}, recorded: map[*tape.Message]bool{}}
	for i := range events {
		b.add(&events[i])
	}
	if !b.outsideElection {
		return false
	}
	for _, send := range b.sent {
		if m := send.Message; m.RPC == tape.RequestVote && !b.recorded[m] {
			m.RPC = tape.Other
		}
	}
	return true
}

// ballots tracks a tape's vote requests.
type ballots struct {
	states          [tape.MaxServers]*tape.State // nil until the first state after a start
	sent            []*tape.Event                // indexed by message number
	stateAtDelivery map[int]*tape.State          // the receiver's state, by message number

	// elections has an entry for each time a server raised its term as a candidate, holding the voters whose votes
	// reached it.
	elections map[serverTerm]serverSet
	// outsideElection means that a server requested a vote without starting an election, or requested one that it
	// already had.
	outsideElection bool
	// recorded holds the requests and replies for votes that changed votedFor.
	recorded map[*tape.Message]bool
}

func (b *ballots) add(e *tape.Event) {
	switch e.Kind {
	case tape.Boot:
		b.states[e.Server] = nil

	case tape.Change:
		before, after := b.states[e.Server], e.State
		isCandidate := after.Vote == e.Server || after.Role == tape.Candidate
		if hasTerm(before) && after.Term > before.Term && isCandidate {
			b.elections[serverTerm{e.Server, after.Term}] = 0
		}
		b.states[e.Server] = after

	case tape.Send:
		b.sent = append(b.sent, e)
		if e.Message.RPC == tape.RequestVote && e.Site != tape.Copy {
			b.addSend(e.Server, e.Message)
		}

	case tape.Deliver:
		b.stateAtDelivery[e.N] = b.states[e.Server]
		if send := b.sent[e.N]; send.Message.RPC == tape.RequestVote && send.Message.OK {
			key := serverTerm{e.Server, b.sent[send.Message.Request].Message.Term}
			b.elections[key] = b.elections[key].with(send.Server)
		}
	}
}

// addSend adds a vote request, or the reply to one.
func (b *ballots) addSend(sender int, m *tape.Message) {
	if IsRequest(m) {
		voters, started := b.elections[serverTerm{sender, m.Term}]
		b.outsideElection = b.outsideElection || !started || voters.has(m.To)
		return
	}

	request := b.sent[m.Request].Message
	hasVote := func(s *tape.State) bool { return inTerm(s, request.Term) && s.Vote == m.To }
	if m.OK && m.Fresh && hasVote(b.states[sender]) && !hasVote(b.stateAtDelivery[m.Request]) {
		b.recorded[request] = true
		b.recorded[m] = true
	}
}
