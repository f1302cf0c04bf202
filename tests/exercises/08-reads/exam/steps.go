package exam

import (
	snapshots "raftarium/tests/exercises/05-snapshots/exam"
	"raftarium/tests/exercises/internal/ladder"
	"raftarium/tests/exercises/lab"
)

func earlier() lab.Exercise { return snapshots.Exercise() }

func steps() []lab.Step {
	return []lab.Step{
		{Title: "Answer a read", Tests: []string{"no-entry", "refuses-read"}},
		{Title: "Ask a majority first", Tests: []string{"confirms-once", "old-leader", "clones-reads", "confirmed", "alone"}},
		{Title: "Give up your reads when you step down", Tests: []string{"answers", "lost", "read-lost"}},
		{Title: "Count only replies to later messages", Tests: []string{"later-messages", "old-round", "no-old-round", "confirms-again"}},
		{Title: "Wait for a commit in your own term", Tests: []string{"own-term", "waits-for-commit", "new-leader", "churn", "deterministic", "hunt"}},
	}
}

func checks() []lab.Test {
	cluster := []string{"clients 3", "reads index", "latency 10ms"}
	return []lab.Test{
		ladder.Check("refuses-read", "a follower refuses a read", refusesRead),
		ladder.Check("confirms-once", "each server confirms a read only once", confirmsOnce),
		ladder.Check("clones-reads", "a leader and its clone do not share the confirmations of a read", clonesReads),

		// These are parts of graded tests. They stand here again, so that the next exercise repeats them.
		ladder.Check("read-lost", "a leader that steps down answers its open reads with Lost", answers, cluster...),
		ladder.Check("later-messages", "the reply to an earlier message confirms no read", earlierMessages),
		ladder.Check("no-old-round", "the refusal of an older term does not repeat its Round", oldRound, cluster...),
		ladder.Check("waits-for-commit", "a new leader answers no read before a commit in its term", waitsForCommit),
	}
}
