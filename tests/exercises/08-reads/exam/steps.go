package exam

import (
	"raftarium/tests/exercises/internal/ladder"
	"raftarium/tests/exercises/lab"
)

func steps() []lab.Step {
	return []lab.Step{
		{Title: "Answer a read", Tests: []string{"refuses-read", "answers-read", "no-entry"}},
		{Title: "Ask a majority first", Tests: []string{
			"confirms-once", "old-leader", "confirms-each-read", "clones-reads", "state-reads", "confirmed", "alone",
		}},
		{Title: "Give up your reads when you step down", Tests: []string{"answers", "lost", "read-lost", "loses-reads-once"}},
		{Title: "Count only replies to later messages", Tests: []string{
			"later-messages", "numbers-rounds", "repeats-round", "state-round", "old-round", "no-old-round", "confirms-again",
		}},
		{Title: "Wait for a commit in your own term", Tests: []string{
			"own-term", "waits-for-commit", "after-no-op", "new-leader", "churn", "deterministic", "hunt",
		}},
	}
}

func checks() []lab.Test {
	cluster := []string{"clients 3", "reads index", "latency 10ms"}
	return []lab.Test{
		ladder.Check("refuses-read", "a follower refuses a read", refusesRead),
		ladder.Check("confirms-once", "each server confirms a read only once", confirmsOnce),
		ladder.Check("clones-reads", "a leader and its clone do not share a read's confirmations", clonesReads),
		ladder.Check("answers-read", "a leader answers a read once, with its commit index", answersRead),
		ladder.Check("confirms-each-read", "each pending read is answered once, as soon as a majority has confirmed it", confirmsEachRead),
		ladder.Check("loses-reads-once", "each pending read gets the answer Lost only once", losesReadsOnce),
		ladder.Check("numbers-rounds", "each read begins a new round, and a reply confirms only the reads of its own round and earlier rounds", numbersRounds),
		ladder.Check("repeats-round", "a follower copies a request's Round, even if the consistency check fails", echoesRound),
		ladder.Check("after-no-op", "a leader answers reads once its no-op is committed", readsAfterNoOp),
		ladder.Check("state-reads", "Clone and AppendState include the pending reads", readsInState),
		ladder.Check("state-round", "Clone and AppendState include the round counter", roundInState),

		// These parts of graded tests double as checks, so that the next exercise reruns them.
		ladder.Check("read-lost", "a leader that steps down answers its pending reads with Lost", refusesUnlessLeader, cluster...),
		ladder.Check("later-messages", "a reply to a message sent before a read doesn't confirm that read", earlierMessages),
		ladder.Check("no-old-round", "a follower doesn't copy Round when it refuses a request from an earlier term", oldRound, cluster...),
		ladder.Check("waits-for-commit", "a new leader doesn't answer reads until it has committed an entry from its own term", waitsForCommit),
	}
}
