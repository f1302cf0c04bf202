package narration

import (
	"cmp"
	"fmt"
	"slices"

	"raftarium/internal/words"
	"raftarium/raft"
)

func preVoteText(n *Note) string {
	if n.Because == BecausePreVoteFailed {
		return fmt.Sprintf("%s did not get a majority within %d ms and starts another pre-vote for term %d",
			n.server(), n.waited.Milliseconds(), n.Term+1)
	}
	return fmt.Sprintf("%s %s and starts a pre-vote for term %d", n.server(), cmp.Or(electionCause(n), "times out"), n.Term+1)
}

func candidacyText(n *Note) string {
	cause := electionCause(n)
	if cause == "" {
		return fmt.Sprintf("%s is a candidate in term %d", n.server(), n.Term)
	}
	return fmt.Sprintf("%s %s and asks for votes in term %d", n.server(), cause, n.Term)
}

// electionCause returns a verb phrase for what triggered an election or pre-vote, or "" if that is unknown.
func electionCause(n *Note) string {
	waited := n.waited.Milliseconds()
	switch n.Because {
	case becauseTransfer:
		return "gets a leadership transfer from " + n.peer()
	case becausePreVoteWon:
		return "wins its pre-vote"
	case becauseForcedTimeout:
		return "times out early"
	case BecauseElectionFailed:
		return fmt.Sprintf("did not get a majority in term %d within %d ms", n.previousTerm, waited)
	case becauseTimeout:
		return fmt.Sprintf("times out after %d ms", waited)
	case becauseTimeoutDespiteLeader:
		return fmt.Sprintf("times out after %d ms, although it has heard from a leader in that time,", waited)
	case BecauseNoLeader:
		return fmt.Sprintf("has not heard from a leader for %d ms", waited)
	}
	return ""
}

func voteText(n *Note) string {
	if n.nonBinding {
		return fmt.Sprintf("%s would vote for %s in term %d", n.peer(), n.server(), n.Term+1)
	}
	return fmt.Sprintf("%s receives %s's vote in term %d", n.server(), n.peer(), n.Term)
}

func voteRefusedText(n *Note) string {
	if n.Because == becauseLaterTerm {
		return fmt.Sprintf("%s has refused %s's late request of term %d: it was already in term %d", n.peer(), n.server(), n.Term, n.voter.term)
	}
	why := refusalClause(n.Because, n.voter)
	if n.nonBinding {
		return fmt.Sprintf("%s would not vote for %s in term %d%s", n.peer(), n.server(), n.Term+1, why)
	}
	return fmt.Sprintf("%s has refused to vote for %s in term %d%s", n.peer(), n.server(), n.Term, why)
}

// refusalClause returns the reason for a refused vote with a leading colon, or "". Without a reason,
// voter may be nil.
func refusalClause(because Reason, voter *voterState) string {
	switch because {
	case becauseLaterTerm:
		return fmt.Sprintf(": it is in term %d", voter.term)
	case becauseVotedForItself:
		return ": it has voted for itself"
	case becauseVotedForOther:
		return ": it has voted for " + words.Name(voter.vote)
	case becauseSticky:
		return ": it assumes that a leader is active"
	case becauseLongerLog:
		return fmt.Sprintf(": its log is longer and ends at %d, not %d", voter.end.Index, voter.candidateEnd.Index)
	case becauseNewerLog:
		return newerLogReason(voter.end.Index, voter.end.Term, voter.candidateEnd.Index, voter.candidateEnd.Term)
	}
	return ""
}

// newerLogReason explains why a voter's log, which ends at index and term, is more up to date than the candidate's.
func newerLogReason(index raft.Index, term raft.Term, candidateIndex raft.Index, candidateTerm raft.Term) string {
	switch {
	case candidateIndex == 0:
		return ": it has entries, and the candidate has none"
	case term == candidateTerm:
		return fmt.Sprintf(": both logs end in term %d, but its own is longer (%d > %d)", term, index, candidateIndex)
	}
	return fmt.Sprintf(": its log ends in term %d, and the candidate's only in term %d", term, candidateTerm)
}

func voteIgnoredText(n *Note) string {
	request := n.peer() + "'s vote request"
	if n.PreVote {
		request = n.peer() + "'s pre-vote request"
	}
	switch n.Because {
	case BecauseLeading:
		return fmt.Sprintf("%s leads term %d and ignores %s", n.server(), n.Term, request)
	case becauseLeaderHeard:
		return fmt.Sprintf("%s recently heard from a leader, %s, and ignores %s", n.server(), words.Name(n.heardLeader), request)
	}
	return fmt.Sprintf("%s may have heard from a leader recently and ignores %s", n.server(), request)
}

func winBrief(n *Note) string { return n.server() + " wins term " + words.Digits(n.Term) }

func winText(n *Note) string {
	if n.Because != becauseVotesReceived {
		return fmt.Sprintf("%s becomes leader of term %d", n.server(), n.Term)
	}
	text := winBrief(n) + votesText(n.Server, n.servers)
	if n.staleVoter != raft.None {
		text += fmt.Sprintf("; it also counts the vote that %s gave in term %d", words.Name(n.staleVoter), n.messageTerm)
	}
	return text
}

// votesText names the votes with which a server wins, including its own.
func votesText(winner raft.ID, voters []raft.ID) string {
	others := slices.DeleteFunc(slices.Clone(voters), func(id raft.ID) bool { return id == winner })
	switch own := len(others) < len(voters); {
	case len(voters) == 0:
		return ""
	case len(others) == 0:
		return " with its own vote"
	case own:
		voterNames := []string{"itself"}
		for _, id := range others {
			voterNames = append(voterNames, words.Name(id))
		}
		return " with votes from " + words.List(voterNames)
	case len(others) == 1:
		return " with a vote from " + words.Names(others)
	}
	return " with votes from " + words.Names(others)
}

func stepDownText(n *Note) string {
	switch n.Because {
	case BecauseHigherTerm:
		was := "leader"
		if n.Says == SaysCandidateStepsDown {
			was = "candidate"
		}
		return fmt.Sprintf("%s steps down as %s of term %d: it has seen term %d", n.server(), was, n.previousTerm, n.Term)
	case becauseRemoved:
		return n.server() + " steps down because it is no longer a voter"
	case becauseDiskFull:
		return n.server() + " steps down: its disk is full, and the servers that reply are not a majority"
	case BecauseNoQuorum:
		if n.waited == 0 {
			return n.server() + " has not heard from a majority and steps down"
		}
		return fmt.Sprintf("%s has not heard from a majority in the last %d ms and steps down", n.server(), n.waited.Milliseconds())
	case BecauseLeaderFound:
		return fmt.Sprintf("%s steps down and follows %s, the leader of term %d", n.server(), n.peer(), n.messageTerm)
	}
	return fmt.Sprintf("%s steps down and is a follower in term %d", n.server(), n.Term)
}

func termIgnoredText(n *Note) string {
	return fmt.Sprintf("%s sees term %d but does not step down", n.server(), n.Term)
}

func yieldText(n *Note) string {
	return n.server() + " stops its heartbeats: stalled disks keep it from committing, and another leader might do better"
}

func yieldEndsText(n *Note) string { return n.server() + " sends heartbeats again" }

// transferDoneText doesn't say that the leader has stepped down, because a faulty one may not.
func transferDoneText(n *Note) string {
	return fmt.Sprintf("%s considers the transfer done: %s has started an election", n.server(), n.peer())
}

func transferAbortedText(n *Note) string {
	return fmt.Sprintf("%s aborts the transfer to %s and stays leader", n.server(), n.peer())
}

// transferLostText doesn't say that the transfer has failed, because the target may have won, or may still win.
func transferLostText(n *Note) string {
	return fmt.Sprintf("%s is no longer the leader, and does not know the outcome of the transfer to %s", n.server(), n.peer())
}

func transferRefusedText(n *Note) string {
	return fmt.Sprintf("%s refuses the leadership transfer: %s", n.server(), n.outcome)
}

func staleLeaderText(n *Note) string {
	return fmt.Sprintf("%s hears from %s, which still believes it leads term %d", n.server(), n.peer(), n.Term)
}

func lateAppendText(n *Note) string {
	return fmt.Sprintf("%s, in term %d, gets a late AppendEntries that %s sent as leader of term %d", n.server(), n.receiverTerm, n.peer(), n.Term)
}
