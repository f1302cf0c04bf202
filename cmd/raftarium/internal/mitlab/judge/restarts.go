package judge

import (
	"fmt"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// Persistence (Figure 2): a server saves currentTerm, votedFor and its log before it replies to an RPC.
//
// The judge cannot read the Persister. It compares the first state after a restart with the replies that the server
// has sent before its crash. A server may lose a value that nobody has relied on. The judge accuses it only of losing
// a value that the probe has read from the same field before the crash, so that a misread field accuses nobody.

const forgottenVote = "forgotten vote"

// checkRestart checks the first Change of a server after a restart.
func (j *judge) checkRestart(e *tape.Event) {
	j.restarts++
	s := &j.servers[e.Server]
	s.commitWithOwnReplica = nil

	j.checkTermSaved(e)
	j.checkVoteSaved(e)
	logIsShorter := hasLog(e.State) && isReadable(&s.logBeforeCrash) && s.log.Last() < s.logBeforeCrash.Last()
	if logIsShorter {
		fact := j.fact(s.boot, "", "restarts with a log up to index %d, which reached index %d before its crash", s.log.Last(), s.logBeforeCrash.Last())
		j.lostEntries = &fact
		j.checkCommittedEntrySaved(e)
	}
	j.checkAcknowledgedEntrySaved(e)
}

// checkTermSaved checks that a server restarts at least in the term in which it has last accepted a request.
func (j *judge) checkTermSaved(e *tape.Event) {
	s := &j.servers[e.Server]
	if s.lastAcceptance == nil || !hasTerm(e.State) {
		return
	}
	replyTerm := j.requestOf(s.lastAcceptance).Term
	hadTerm := s.stateBeforeCrash.Term >= replyTerm
	if hadTerm && e.State.Term < replyTerm {
		text := fmt.Sprintf("%s restarts in term %d, but it has already replied in term %d.", nameOf(e), e.State.Term, replyTerm)
		j.fail(Persistence, "Figure 2", text, j.acceptanceFact(s.lastAcceptance), j.restartFact(s))
	}
}

// checkVoteSaved warns of a server that restarts in the term of its vote, but with an empty votedFor. That is safe in
// a Raft that votes only at the moment at which its term rises. So it becomes a failure only if the server then votes
// again, which checkVote notices.
//
// The server may have been in a later term at its crash. For example, it votes in term 3, hears of term 4, and saves
// its emptied votedFor before it raises its term. If it saves nothing then, it restarts with its vote, which is safe.
func (j *judge) checkVoteSaved(e *tape.Event) {
	term := e.State.Term
	key := serverTerm{e.Server, term}
	if !j.holdsVote[key] || e.State.Vote != tape.None {
		return
	}

	const text = "A server restarts without its vote. This is safe only if it never votes in a term that it already has (Figure 2)."
	s := &j.servers[e.Server]
	restart := j.restartFact(s)
	if s.stateBeforeCrash.Term > term {
		restart.Text += fmt.Sprintf(" in term %d, and is back in term %d with an empty votedFor", s.stateBeforeCrash.Term, term)
	}
	if vote := j.votes[key]; vote != nil {
		s.voteLostInRestart = vote
		j.warn(forgottenVote, text, j.voteFact(vote), restart)
	} else if j.hasWon(e.Server, term) { // only then does its vote for itself count
		j.warn(forgottenVote, text, j.leaderFact(j.leaders[term]), restart)
	}
}

// checkCommittedEntrySaved checks a server that restarts with a shorter log. A leader sends no reply for its own
// entries. But if it has needed its own copy for the majority of a commit, and has applied the entry, it must have
// saved that copy.
func (j *judge) checkCommittedEntrySaved(e *tape.Event) {
	s := &j.servers[e.Server]
	commit := s.appliedCommitWithOwnReplica
	if commit == nil {
		return
	}
	index := commit.State.Commit
	if s.log.Last() < index && index <= s.logBeforeCrash.Last() {
		text := fmt.Sprintf("%s restarts without entry %d, but as leader it has counted its own replica to commit this entry.", nameOf(e), index)
		j.failAt(index, Persistence, "Figure 2", text, j.fact(commit, commit.State.CommitSite, "commits entry %d", index), *j.lostEntries)
	}
}

// checkAcknowledgedEntrySaved checks that a server restarts with the highest entry that it has acknowledged. It accuses
// nobody if a request has arrived just before the crash, because a later leader may have replaced the entry unobserved.
func (j *judge) checkAcknowledgedEntrySaved(e *tape.Event) {
	s := &j.servers[e.Server]
	if s.highestAck == nil || !hasLog(e.State) || s.unobservedRequest {
		return
	}
	request := j.requestOf(s.highestAck)
	if hasLastEntry(&s.logBeforeCrash, request) && !hasLastEntry(&s.log, request) {
		index := lastIndex(request)
		text := fmt.Sprintf("%s restarts without entry %d, but it has acknowledged this entry to the leader.", nameOf(e), index)
		j.failAt(index, Persistence, "Figure 2", text, j.acceptanceFact(s.highestAck), j.restartFact(s))
	}
}

func (j *judge) restartFact(s *server) job.Line {
	return j.fact(s.boot, "", "restarts from its Persister after a crash")
}

// acceptanceFact describes a reply that grants a vote or acknowledges entries.
func (j *judge) acceptanceFact(reply *tape.Event) job.Line {
	if reply.Message.RPC == tape.RequestVote {
		return j.voteFact(reply)
	}
	request := j.requestOf(reply)
	return j.fact(reply, reply.Site, "acknowledges entry %d to %s in term %d", lastIndex(request), job.Name(reply.Message.To), request.Term)
}
