package exam

import (
	snapshots "raftarium/tests/exercises/05-snapshots/exam"
	"raftarium/tests/exercises/internal/ladder"
	"raftarium/tests/exercises/lab"
)

func earlier() lab.Exercise { return snapshots.Exercise() }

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
		ladder.Check("clones-reads", "a leader and its clone do not share the confirmations of a read", clonesReads),
		ladder.Check("answers-read", "a leader answers a read once, with its commit index", answersRead),
		ladder.Check("confirms-each-read", "each open read is answered once, when exactly a majority has confirmed it", confirmsEachRead),
		ladder.Check("loses-reads-once", "each open read gets the answer Lost only once", losesReadsOnce),
		ladder.Check("numbers-rounds", "each read begins a new round, and a reply confirms the reads up to its round", numbersRounds),
		ladder.Check("repeats-round", "a follower repeats the Round of a request, even in a refusal", echoesRound),
		ladder.Check("after-no-op", "the commit of its no-op lets a leader answer reads", readsAfterNoOp),
		ladder.Check("state-reads", "Clone and AppendState cover the open reads", readsInState),
		ladder.Check("state-round", "Clone and AppendState cover the counter of rounds", roundInState),

		// These parts of graded tests double as checks, so that the next exercise reruns them.
		ladder.Check("read-lost", "a leader that steps down answers its open reads with Lost", refusesUnlessLeader, cluster...),
		ladder.Check("later-messages", "the reply to an earlier message confirms no read", earlierMessages),
		ladder.Check("no-old-round", "the refusal of an older term does not repeat its Round", oldRound, cluster...),
		ladder.Check("waits-for-commit", "a new leader answers no read before a commit in its term", waitsForCommit),
	}
}
