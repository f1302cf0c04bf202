package exam

import (
	"raftarium/tests/exercises/internal/ladder"
	"raftarium/tests/exercises/lab"
)

func steps() []lab.Step {
	return []lab.Step{
		{Title: "Set the election timer", Tests: []string{"sets-timer"}},
		{Title: "Become a candidate", Tests: []string{"candidate"}},
		{Title: "Ask for votes", Tests: []string{"asks"}},
		{Title: "Give one vote in each term", Tests: []string{"grants"}},
		{Title: "Count the votes", Tests: []string{"wins", "wins-alone", "no-majority", "two-halves", "many-elections"}},
		{Title: "Wait after you vote", Tests: []string{"timer", "keeps-timer"}},
		{Title: "Announce the victory", Tests: []string{"announces", "follows", "yields", "votes-once", "one-leader", "split-votes"}},
		{Title: "Keep sending heartbeats", Tests: []string{"stays", "quiet"}},
		{Title: "Refuse older terms", Tests: []string{"old-terms", "next-leader", "compares-terms"}},
		{Title: "Let a former leader try again", Tests: []string{"steps-down"}},
		{Title: "Forget the leader of an old term", Tests: []string{"knows-leader"}},
		{Title: "Count each vote once", Tests: []string{
			"repeated-vote", "counts-own-term", "clones-votes", "counts-once", "late-words", "deterministic", "hunt",
		}},
	}
}

func checks() []lab.Test {
	return []lab.Test{
		ladder.Check("sets-timer", "a new server sets its election timer", setsTimer),
		ladder.Check("candidate", "a server whose election timer fires becomes a candidate in the next term", becomesCandidate),
		ladder.Check("asks", "a candidate asks each other server for its vote", asksForVotes),
		ladder.Check("grants", "a server adopts a newer term, and grants one vote in it", grantsOneVote),
		ladder.Check("wins", "a candidate with the votes of a majority becomes leader", wins),
		ladder.Check("wins-alone", "a single server elects itself", winsAlone),
		ladder.Check("announces", "a new leader sends heartbeats at once, and names itself as the leader", announces),
		ladder.Check("follows", "a heartbeat restarts the timer of a follower, and tells it the leader", follows),
		ladder.Check("repeated-vote", "a candidate counts a repeated reply once", repeatedVote),
		ladder.Check("clones-votes", "a candidate and its clone do not share their list of votes", clonesVotes),

		// These are parts of graded tests. They stand here again, so that later exercises repeat them.
		ladder.Check("keeps-timer", "a refusal or a newer term does not restart a follower's timer", keepsTimer),
		ladder.Check("yields", "a candidate follows the leader of its term", yieldsToLeader),
		ladder.Check("compares-terms", "an older term changes nothing, and a newer one makes a follower", oldTerms),
		ladder.Check("votes-once", "a server keeps its vote for the whole term", votesOnce),
		ladder.Check("counts-own-term", "a candidate counts only the granted votes of its term", countsOwnTerm),
	}
}
