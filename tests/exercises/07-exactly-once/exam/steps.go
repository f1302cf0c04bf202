package exam

import (
	"raftarium/tests/exercises/internal/ladder"
	"raftarium/tests/exercises/internal/servicetest"
	"raftarium/tests/exercises/lab"
)

func steps() []lab.Step {
	return []lab.Step{
		{Title: "Recognise a retry", Tests: []string{
			"new-commands", "lost-answer", "skips-repetition", "repeated-get", "clones-table", "state-table", "after-a-crash", "one-server",
		}},
		{Title: "Recognise a late request", Tests: []string{
			"old-requests", "old-entries", "duplicate", "doubled", "two-leaders", "TestUnreliableOneKey", "TestPersistConcurrentUnreliable",
		}},
		{Title: "Put the table into the snapshots", Tests: []string{"restores-table", "in-snapshots", "churn", "deterministic", "hunt"}},
	}
}

func checks() []lab.Test {
	return []lab.Test{
		ladder.Check("clones-table", "a server and its clone do not share their session table", servicetest.ExpectIndependentState),
		ladder.Check("restores-table", "a server that starts from a snapshot skips a retry", restoresTable),
		ladder.Check("new-commands", "a server performs each new command from each client", performsNewCommands),
		ladder.Check("skips-repetition", "a server skips a repeated write, reports it in Performed, and still replies to the client", skipsDuplicate),
		ladder.Check("state-table", "Clone and AppendState include the session table", tableInState),

		// These are parts of graded tests.
		ladder.Check("repeated-get", "the reply to a repeated Get carries the value", repeatedGet),
		ladder.Check("old-entries", "a server skips each write that is not newer than its client's last operation", oldEntries),
	}
}
