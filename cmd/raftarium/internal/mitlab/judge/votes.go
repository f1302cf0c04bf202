package judge

import (
	"cmp"
	"fmt"
	"slices"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// One vote per term (§5.2): a server votes for at most one candidate in a term, even if it restarts in between.
// A vote is a reply with voteGranted, so the rule needs no field of the Raft.
//
// Figure 2 forbids any second vote. The judge tolerates two kinds, which occur in solutions that are safe:
//
//   - A candidate's vote for itself counts only if it has won. A candidate that gives up may vote for
//     another one. That is safe only if it never again counts the votes of that term. If it does, and the
//     term gets two leaders, elections.go reports that.
//   - A server may vote for the leader that the term already has. Some Rafts set votedFor to that leader.

// onVote handles a reply that grants a vote.
func (j *judge) onVote(e *tape.Event) {
	term := j.requestOf(e).Term
	if !j.isVoteInTerm(e, term) {
		return
	}
	j.checkVoteIsRecorded(e, term)
	j.checkVote(e, term)

	j.servers[e.Server].lastAcceptance = e
	key := serverTerm{e.Server, term}
	if j.votes[key] == nil && !j.hasWon(e.Server, term) {
		j.votes[key] = e
	}
}

// isVoteInTerm reports whether a reply with voteGranted binds its sender in the term of the request. It does not if
// the reply has a later term, which deposes the candidate, or if the sender stays in an earlier term, as for a
// pre-vote.
func (j *judge) isVoteInTerm(e *tape.Event, term int) bool {
	toItself := e.Message.To == e.Server
	state := j.currentState(e)
	staysInEarlierTerm := hasTerm(state) && state.Term < term
	return !toItself && e.Message.Term <= term && !staysInEarlierTerm
}

// checkVote compares a vote with the first vote of the same server in this term.
func (j *judge) checkVote(e *tape.Event, term int) {
	voter, candidate := e.Server, e.Message.To
	first := j.votes[serverTerm{voter, term}]
	switch {
	case j.hasWon(voter, term):
		j.failSecondVote(j.leaders[term], j.leaderFact(j.leaders[term]), "itself", term)
	case first == nil:
		// This is its first vote.
	case first.Message.To == candidate:
		// A server may repeat its vote. But after a restart without that vote, it could as well have chosen another
		// candidate. The driver sends a duplicate of the request to find this out.
		if first == j.servers[voter].voteLostInRestart {
			j.failLostVote(first, term)
		}
	case !j.hasWon(candidate, term):
		j.failSecondVote(first, j.voteFact(first), job.Name(first.Message.To), term)
	}
}

// failSecondVote reports the vote of the present event. first is the event that shows the earlier vote, and whom
// names its candidate. The evidence includes anything in between that may have made the server forget that vote.
func (j *judge) failSecondVote(first *tape.Event, firstFact job.Line, whom string, term int) {
	second := j.event
	s := &j.servers[second.Server]
	evidence := []job.Line{firstFact}
	if j.unrecordedVotes[first] {
		evidence = append(evidence, j.unrecordedFact(first))
	}
	if s.boot != nil && s.boot.At > first.At {
		evidence = append(evidence, j.fact(s.boot, "", "restarts"))
	}
	if s.voteCleared != nil && s.voteCleared.State.Term == term {
		evidence = append(evidence, j.clearFact(s.voteCleared))
	}
	slices.SortStableFunc(evidence, func(a, b job.Line) int { return cmp.Compare(a.At, b.At) })
	evidence = append(evidence, j.voteFact(second))

	text := fmt.Sprintf("%s votes for %s in term %d, but it has already voted for %s in this term.",
		nameOf(second), job.Name(second.Message.To), term, whom)
	j.fail(OneVote, "§5.2", text, evidence...)
}

// failLostVote reports that the server of the present event has voted anew after losing its first vote in a restart.
func (j *judge) failLostVote(first *tape.Event, term int) {
	e := j.event
	text := fmt.Sprintf("%s restarts in term %d without a vote, but it has voted for %s in this term. "+
		"votedFor was not saved or not restored, so it is free to vote for a second candidate.",
		nameOf(e), term, job.Name(first.Message.To))
	j.fail(Persistence, "Figure 2", text,
		j.voteFact(first),
		j.fact(j.servers[e.Server].boot, "", "restarts from its Persister after a crash, with an empty votedFor"),
		j.fact(e, e.Site, "gets a duplicate of the request from the network, and treats it as its first in this term"))
}

// checkVoteIsRecorded warns of a server that grants a vote and leaves votedFor empty. It also notes the vote,
// for the evidence of a second one.
func (j *judge) checkVoteIsRecorded(e *tape.Event, term int) {
	state := j.currentState(e)
	if !inTerm(state, term) || state.Vote != tape.None {
		return
	}
	j.unrecordedVotes[e] = true
	j.warn("unrecorded vote", "A server grants a vote, but its votedFor stays empty. Another candidate of this term may then get a second vote (§5.2).",
		j.voteFact(e), j.unrecordedFact(e))
}

// noteClearedVote handles a Change that empties votedFor within a term. Only a candidate that has given up can do this
// safely, so it warns if the server has voted for another one, or leads.
func (j *judge) noteClearedVote(e *tape.Event) {
	j.servers[e.Server].voteCleared = e
	votedForOther := j.votes[serverTerm{e.Server, e.State.Term}] != nil
	if votedForOther || e.State.Role == tape.Leader {
		j.warn("cleared vote", "A server clears votedFor without a new term. A late request of another candidate may then get a second vote (§5.2).", j.clearFact(e))
	}
}

func (j *judge) voteFact(vote *tape.Event) job.Line {
	return j.fact(vote, vote.Site, "votes for %s in term %d", job.Name(vote.Message.To), j.requestOf(vote).Term)
}

func (j *judge) unrecordedFact(vote *tape.Event) job.Line {
	return j.fact(vote, "", "has an empty votedFor after this vote")
}

func (j *judge) clearFact(change *tape.Event) job.Line {
	return j.fact(change, change.State.VoteSite, "clears its vote without a new term")
}
