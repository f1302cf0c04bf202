package exam

import (
	compaction "raftarium/tests/exercises/05-snapshots/exam"
	"raftarium/tests/exercises/internal/ladder"
	"raftarium/tests/exercises/internal/servicetest"
	"raftarium/tests/exercises/lab"
)

func earlier() lab.Exercise { return compaction.Exercise() }

func steps() []lab.Step {
	return []lab.Step{
		{Title: "Send a request, and report its result", Tests: []string{"client-asks"}},
		{Title: "Try another server", Tests: []string{"client-retries"}},
		{Title: "Finish each operation once", Tests: []string{"client-stops", "late-reply", "who-leads", "one-server"}},
		{Title: "Propose the command", Tests: []string{"proposes"}},
		{Title: "Apply the log", Tests: []string{"applies"}},
		{Title: "Reply when the entry is applied", Tests: []string{"replies", "put-append-get", "not-before-commit", "own-result", "many-clients"}},
		{Title: "Report what you have performed", Tests: []string{"reports-commands", "performed"}},
		{Title: "Pass refusals on", Tests: []string{"refuses"}},
		{Title: "Check that the entry is yours", Tests: []string{"lost", "other-entry", "another-entry", "TestBasic", "TestOnePartition"}},
		{Title: "Take part in snapshots", Tests: []string{"snapshots", "log-limit", "equal-bytes", "deterministic", "hunt"}},
	}
}

func checks() []lab.Test {
	return []lab.Test{
		ladder.Check("client-asks", "a client sends its operation to one server, and reports the result", clientAsks),
		ladder.Check("client-retries", "a client tries other servers after timeouts and refusals", clientRetries),
		ladder.Check("client-stops", "a client sends and reports nothing more for a finished operation", clientStops),
		ladder.Check("proposes", "a server proposes the command of a request", proposes),
		ladder.Check("applies", "a server applies Put and Append, and skips other entries", applies),
		ladder.Check("replies", "a server replies with the result when it has applied the entry", replies),
		ladder.Check("reports-commands", "a server reports each command that it applies, and no empty entry", reportsCommands),
		ladder.Check("refuses", "a server tells the client if its node refuses the proposal", refuses),

		// These are parts of graded tests. They stand here again, so that the next exercise repeats them.
		ladder.Check("other-entry", "a server replies with a result only for the entry that it has proposed", similarEntry),
		ladder.Check("equal-bytes", "equal states have equal bytes", servicetest.ExpectEqualBytes),
	}
}
