package exam

import (
	service "raftarium/tests/exercises/06-service/exam"
	"raftarium/tests/exercises/internal/ladder"
	"raftarium/tests/exercises/lab"
)

func earlier() lab.Exercise { return service.Exercise() }

func steps() []lab.Step {
	return []lab.Step{
		{Title: "Recognise a retry", Tests: []string{"lost-answer", "after-a-crash", "repeated-get", "one-server"}},
		{Title: "Recognise a late request", Tests: []string{
			"old-requests", "old-entries", "duplicate", "doubled", "two-leaders", "TestUnreliableOneKey", "TestPersistConcurrentUnreliable",
		}},
		{Title: "Put the table into the snapshots", Tests: []string{"in-snapshots", "churn", "deterministic", "hunt"}},
	}
}

// checks returns parts of graded tests, which give single events to one server.
func checks() []lab.Test {
	return []lab.Test{
		ladder.Check("repeated-get", "a repeated Get has its value", repeatedGet),
		ladder.Check("old-entries", "a server skips each write that is not newer than its client's last operation", oldEntries),
	}
}
