package exam

import (
	"raftarium/tests/exercises/internal/ladder"
	"raftarium/tests/exercises/lab"
)

func steps() []lab.Step {
	return []lab.Step{
		{Title: "Set the election timer", Tests: []string{"sets-timer", "timer-limits"}},
		{Title: "Become a candidate", Tests: []string{"candidate", "state-term"}},
		{Title: "Ask for votes", Tests: []string{"asks"}},
		{Title: "Give one vote in each term", Tests: []string{"grants", "adopts-terms", "state-vote"}},
		{Title: "Count the votes", Tests: []string{
			"wins", "wins-alone", "exact-majority", "only-candidates", "state-count", "no-majority", "two-halves", "many-elections",
		}},
		{Title: "Wait after you vote", Tests: []string{"timer-at-votes", "timer", "keeps-timer"}},
		{Title: "Announce the victory", Tests: []string{
			"announces", "follows", "yields", "follows-winner", "votes-once", "state-leader", "one-leader", "split-votes",
		}},
		{Title: "Keep sending heartbeats", Tests: []string{"repeats-heartbeats", "only-leaders-beat", "stays", "quiet"}},
		{Title: "Refuse older terms", Tests: []string{"keeps-role", "old-terms", "next-leader", "compares-terms"}},
		{Title: "Let a former leader try again", Tests: []string{"steps-down"}},
		{Title: "Forget the leader of an old term", Tests: []string{"knows-leader"}},
		{Title: "Count each vote once", Tests: []string{
			"repeated-vote", "counts-own-term", "lists-voters", "clones-votes", "state-voters",
			"counts-once", "late-words", "deterministic", "hunt",
		}},
	}
}

func checks() []lab.Test {
	return []lab.Test{
		ladder.Check("sets-timer", "a new server sets its election timer", setsTimer),
		ladder.Check("candidate", "a server whose election timer fires becomes a candidate in the next term", becomesCandidate),
		ladder.Check("asks", "a candidate asks each other server for its vote", asksForVotes),
		ladder.Check("grants", "a server adopts a newer term, and grants only one vote in that term", grantsOneVote),
		ladder.Check("wins", "a candidate with the votes of a majority becomes leader", winsWithMajority),
		ladder.Check("wins-alone", "a single server elects itself", winsAlone),
		ladder.Check("announces", "a new leader sends heartbeats at once, and records itself as the leader", announcesVictory),
		ladder.Check("follows", "a heartbeat restarts a follower's timer, and tells it who the leader is", followsHeartbeat),
		ladder.Advice("follows-winner", "a server follows its term's leader, even if it voted for another candidate", followsWinner),
		ladder.Check("repeated-vote", "a candidate counts a repeated reply once", repeatedVote),
		ladder.Check("clones-votes", "a candidate and its clone do not share their list of votes", clonesVotes),
		ladder.Check("timer-limits", "the election timer runs for a random time within its limits", timerLimits),
		ladder.Check("adopts-terms", "any message with a newer term makes a candidate become a follower and clear its vote", adoptsTerms),
		ladder.Check("exact-majority", "a candidate wins as soon as a majority has voted for it in the same election", exactMajority),
		ladder.Check("only-candidates", "a follower does not count votes", onlyCandidatesCount),
		ladder.Check("timer-at-votes", "a server restarts its timer when it grants a vote, and not when it refuses", timerAtVotes),
		ladder.Check("repeats-heartbeats", "a leader sends heartbeats whenever its heartbeat timer fires", repeatsHeartbeats),
		ladder.Check("only-leaders-beat", "a former leader does not send heartbeats", onlyLeadersSendHeartbeats),
		ladder.Check("keeps-role", "a request from an older term changes nothing, whatever the server's role", oldRequestsKeepRole),
		ladder.Check("lists-voters", "a candidate lists its voters, starting with itself, and wins as soon as they are a majority", exactMajority),
		ladder.Check("state-term", "Clone and AppendState include the term", termInState),
		ladder.Check("state-vote", "Clone and AppendState include the vote", voteInState),
		ladder.Check("state-count", "Clone and AppendState include the number of votes", countInState),
		ladder.Check("state-leader", "Clone and AppendState include the leader", leaderInState),
		ladder.Check("state-voters", "Clone and AppendState include the voters", votersInState),

		// These parts of graded tests double as checks, so that later exercises rerun them.
		ladder.Check("keeps-timer", "a refusal or a newer term does not restart a follower's timer", keepsTimer),
		ladder.Check("yields", "a candidate follows the leader of its term", yieldsToLeader),
		ladder.Check("compares-terms", "an older term changes nothing, and a newer term turns any server into a follower", oldTerms),
		ladder.Check("votes-once", "a server keeps its vote for the whole term", votesOnce),
		ladder.Check("counts-own-term", "a candidate counts only votes granted in its current term", countsOwnTerm),
	}
}
