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
		{Title: "Try another server", Tests: []string{"client-retries", "same-number"}},
		{Title: "Finish each operation once", Tests: []string{"client-stops", "late-reply", "who-leads", "one-server"}},
		{Title: "Propose the command", Tests: []string{"proposes"}},
		{Title: "Apply the log", Tests: []string{"applies", "clones-values"}},
		{Title: "Reply when the entry is applied", Tests: []string{"replies", "clones-requests", "put-append-get", "not-before-commit", "own-result", "many-clients"}},
		{Title: "Report what you have performed", Tests: []string{"reports-commands", "performed"}},
		{Title: "Pass refusals on", Tests: []string{"refuses"}},
		{Title: "Check that the entry is yours", Tests: []string{"lost", "other-entry", "another-entry", "TestBasic", "TestOnePartition"}},
		{Title: "Take part in snapshots", Tests: []string{"offers", "no-limit", "restores", "equal-bytes", "snapshots", "log-limit", "deterministic", "hunt"}},
	}
}

func checks() []lab.Test {
	return []lab.Test{
		ladder.Check("client-asks", "a client sends its operation to one server, and reports the result", clientAsks),
		ladder.Check("client-retries", "a client tries other servers after timeouts and refusals", clientRetries),
		ladder.Check("same-number", "all tries of an operation have the same sequence number", keepsNumber),
		ladder.Check("client-stops", "a client sends and reports nothing more for a finished operation", clientStops),
		ladder.Check("proposes", "a server proposes the command of a request", proposes),
		ladder.Check("applies", "a server applies Put and Append, and skips other entries", applies),
		ladder.Check("replies", "a server replies with the result when it has applied the entry", replies),
		ladder.Check("reports-commands", "a server reports each command that it applies, and no empty entry", reportsCommands),
		ladder.Check("refuses", "a server tells the client if its node refuses the proposal", refuses),
		ladder.Check("clones-values", "a server and its clone do not share their values", servicetest.ExpectIndependentState),
		ladder.Check("clones-requests", "a server and its clone do not share their waiting requests", clonesRequests),
		ladder.Check("offers", "a server offers its state when the applied entries reach the limit", offersState),
		ladder.Check("no-limit", "a server never offers its state if the limit is 0", noLimit),
		ladder.Check("restores", "a server takes its values from a restored state", restoresState),

		// These are parts of graded tests. They stand here again, so that the next exercise repeats them.
		ladder.Check("other-entry", "a server replies with a result only for the entry that it has proposed", similarEntry),
		ladder.Check("equal-bytes", "equal states have equal bytes", servicetest.ExpectEqualBytes),
	}
}
