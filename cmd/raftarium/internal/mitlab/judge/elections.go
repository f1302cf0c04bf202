package judge

import (
	"cmp"
	"fmt"
	"math/bits"
	"slices"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

func (j *judge) isMajority(set uint32) bool { return 2*bits.OnesCount32(set) > j.clusterSize }

func (j *judge) voteFact(e *tape.Event) job.Line {
	return j.fact(e, e.Site, "votes for %s in term %d", job.Name(e.Message.To), j.requestOf(e).Term)
}

func (j *judge) leaderFact(e *tape.Event) job.Line {
	return j.fact(e, e.Site, "sends a request as leader of term %d", e.Message.Term)
}

func (j *judge) roleFact(e *tape.Event) job.Line {
	return j.fact(e, e.State.RoleSite, "becomes %s in term %d", roleNames[e.State.Role], e.State.Term)
}

// checkVote checks a vote. A candidate's vote for itself counts only if it has won: a candidate that
// has given up can vote again without harm.
func (j *judge) checkVote(e *tape.Event, term int) {
	s, key := &j.servers[e.Server], serverTerm{e.Server, term}
	if e.Message.To == e.Server || e.Message.Term > term || e.Message.Fresh && s.state != nil && s.state.Term >= 0 && s.state.Term < term {
		return // such a reply does not count as a vote in this term
	}
	s.lastAcceptance = e
	if e.Message.Fresh && s.state != nil && s.state.Term == term && s.state.Vote == tape.None {
		j.unrecordedVotes[e] = true
		j.warn("unrecorded vote", "A server grants a vote, but its votedFor stays empty. Another candidate of this term may then get a second vote (§5.2).",
			j.voteFact(e), j.unrecordedFact(e))
	}
	first, won := j.votes[key], j.leaders[term]
	switch {
	case won != nil && won.Server == e.Server:
		j.failSecondVote(won, j.leaderFact(won), "itself", term)
	case first == nil:
		j.votes[key] = e
	case first == s.voteLostInRestart && first.Message.To == e.Message.To:
		j.fail(Persistence, "Figure 2", fmt.Sprintf("%s restarts in term %d without a vote, but it has voted for %s in this term. votedFor was not saved or not restored, so it is free to vote for a second candidate.",
			nameOf(e), term, job.Name(first.Message.To)), j.voteFact(first), j.fact(s.boot, "", "restarts from its Persister after a crash, with an empty votedFor"),
			j.fact(e, e.Site, "gets a duplicate of the request from the network, and treats it as its first in this term"))
	case won != nil && won.Server == e.Message.To: // some Rafts set votedFor to the leader, which is safe
	case first.Message.To != e.Message.To:
		j.failSecondVote(first, j.voteFact(first), job.Name(first.Message.To), term)
	}
}

// noteClearedVote notes that a server has cleared its vote within a term. Only a candidate that has given up
// can do this safely.
func (j *judge) noteClearedVote(e *tape.Event) {
	j.servers[e.Server].voteCleared = e
	if j.votes[serverTerm{e.Server, e.State.Term}] != nil || e.State.Role == tape.Leader {
		j.warn("cleared vote", "A server clears votedFor without a new term. A late request of another candidate may then get a second vote (§5.2).", j.clearFact(e))
	}
}

func (j *judge) clearFact(e *tape.Event) job.Line {
	return j.fact(e, e.State.VoteSite, "clears its vote without a new term")
}

func (j *judge) unrecordedFact(e *tape.Event) job.Line {
	return j.fact(e, "", "has an empty votedFor after this vote")
}

func (j *judge) failSecondVote(first *tape.Event, firstFact job.Line, whom string, term int) {
	e, lines := j.event, []job.Line{firstFact}
	if j.unrecordedVotes[first] {
		lines = append(lines, j.unrecordedFact(first))
	}
	if boot := j.servers[e.Server].boot; boot != nil && boot.At > first.At {
		lines = append(lines, j.fact(boot, "", "restarts"))
	}
	if c := j.servers[e.Server].voteCleared; c != nil && c.State.Term == term {
		lines = append(lines, j.clearFact(c))
	}
	slices.SortStableFunc(lines, func(a, b job.Line) int { return cmp.Compare(a.At, b.At) })
	j.fail(OneVote, "§5.2", fmt.Sprintf("%s votes for %s in term %d, but it has already voted for %s in this term.",
		nameOf(e), job.Name(e.Message.To), term, whom), append(lines, j.voteFact(e))...)
}

// checkLeaderRequest checks a request that only a leader may send.
func (j *judge) checkLeaderRequest(e *tape.Event) {
	term, s := e.Message.Term, &j.servers[e.Server]
	first := j.leaders[term]
	if first != nil && first.Server == e.Server {
		return
	}
	var lines []job.Line
	voters := j.votesReceived[serverTerm{e.Server, term}] | 1<<e.Server
	if v := j.lastVoteReceived[e.Server]; v != nil && j.requestOf(v).Term != term {
		vote := j.voteFact(v)
		vote.Text += fmt.Sprintf(", the last vote that %s has received", nameOf(e))
		lines = append(lines, vote)
	}
	current := e.Message.Fresh && s.state != nil && s.state.Term == term
	if current && s.state.Role == tape.Leader {
		lines = append(lines, j.roleFact(s.roleChange))
	}
	lines = append(lines, j.leaderFact(e))
	unelected := j.sawRequestVote && !j.sawUnknownRPC && !j.isMajority(voters)
	switch {
	case (first != nil || unelected) && current && s.state.Role >= 0 && s.state.Role != tape.Leader:
		j.fail(LeaderRole, "§5.1", fmt.Sprintf("%s sends an %s in term %d, but it is a %s and has not won this term.",
			nameOf(e), leaderRPCs[e.Message.RPC], term, roleNames[s.state.Role]), j.roleFact(s.roleChange), j.leaderFact(e))
		return // if the checks continue, the real leader must not count as a second one
	case first != nil:
		j.fail(ElectionSafety, "§5.2", fmt.Sprintf("%s and %s both act as leader of term %d.", nameOf(first), nameOf(e), term),
			append([]job.Line{j.leaderFact(first)}, lines...)...)
	case unelected:
		j.fail(VoteMajority, "§5.2", fmt.Sprintf("%s acts as leader of term %d, but it has at most %d of %d votes in this term (%s).",
			nameOf(e), term, bits.OnesCount32(voters), j.clusterSize, namesOf(voters)), lines...)
	case current && s.state.Base >= 0:
		j.checkLeaderCompleteness(e, voters)
	}
	j.leaders[term] = e
}

// checkLeaderCompleteness checks that a new leader has all entries that earlier leaders have committed.
func (j *judge) checkLeaderCompleteness(e *tape.Event, voters uint32) {
	log, term := &j.servers[e.Server].log, e.Message.Term
	for i := log.Base + 1; i <= min(j.highestCommit, log.Last()+1); i++ {
		c, known := j.committed[i]
		if own, _ := log.At(i); !known || c.change.State.Term >= term || own.Term == c.term {
			continue
		}
		lines := []job.Line{j.fact(c.change, c.change.State.CommitSite, "commits entry %d", i)}
		for k := range tape.MaxServers {
			if v := j.votes[serverTerm{k, term}]; v != nil && voters>>k&1 == 1 {
				lines = append(lines, j.voteFact(v))
			}
		}
		j.failAt(i, LeaderCompleteness, "§5.4.1", fmt.Sprintf("%s leads term %d, but its log lacks the committed entry %d of term %d.", nameOf(e), term, i, c.term),
			append(lines, j.leaderFact(e))...)
		return
	}
}
