package exam

import (
	"raftarium/tests/exercises/internal/ladder"
	"raftarium/tests/exercises/internal/servicetest"
	"raftarium/tests/exercises/lab"
)

func steps() []lab.Step {
	return []lab.Step{
		{Title: "Send a request, and report its result", Tests: []string{"client-asks", "waits-for-ok", "state-number"}},
		{Title: "Try another server", Tests: []string{"client-retries", "same-number", "client-tries", "state-retry"}},
		{Title: "Finish each operation once", Tests: []string{"client-stops", "state-outstanding", "late-reply", "who-leads", "one-server"}},
		{Title: "Propose the command", Tests: []string{"proposes", "state-handle"}},
		{Title: "Apply the log", Tests: []string{"applies", "performs-each-kind", "clones-values", "state-values"}},
		{Title: "Reply when the entry is applied", Tests: []string{
			"replies", "replies-in-order", "removes-replied", "clones-requests", "state-requests",
			"put-append-get", "not-before-commit", "own-result", "many-clients",
		}},
		{Title: "Report what you have performed", Tests: []string{"reports-commands", "performed"}},
		{Title: "Pass refusals on", Tests: []string{"refuses", "refuses-one", "removes-refused"}},
		{Title: "Check that the entry is yours", Tests: []string{
			"loses-replaced", "lost", "other-entry", "another-entry", "TestBasic", "TestOnePartition",
		}},
		{Title: "Take part in snapshots", Tests: []string{
			"offers", "no-limit", "counts-bytes", "restores", "offer-index", "state-size",
			"equal-bytes", "snapshots", "log-limit", "deterministic", "hunt",
		}},
	}
}

func checks() []lab.Test {
	return []lab.Test{
		ladder.Check("client-asks", "a client sends its operation to one server, and reports the result", clientAsks),
		ladder.Check("client-retries", "a client tries other servers after timeouts and refusals", clientRetries),
		ladder.Check("same-number", "all tries of an operation have the same sequence number", keepsSeq),
		ladder.Check("client-stops", "a client stops sending and reporting an operation once it has finished", clientStops),
		ladder.Check("proposes", "a server proposes each request's command", proposesRequests),
		ladder.Check("applies", "a server applies Put and Append, and skips other entries", appliesEntries),
		ladder.Check("replies", "a server replies with the result when it has applied the entry", repliesWhenApplied),
		ladder.Check("reports-commands", "a server reports each command that it applies, but not no-ops", reportsCommands),
		ladder.Check("refuses", "a server tells the client if its node refuses the proposal", forwardsRefusal),
		ladder.Check("clones-values", "a server and its clone do not share their values", servicetest.ExpectIndependentState),
		ladder.Check("clones-requests", "a server and its clone do not share their waiting requests", clonesRequests),
		ladder.Check("offers", "a server offers its state when the total size of the applied entries reaches LogLimit", offersState),
		ladder.Check("no-limit", "a server never offers its state if LogLimit is 0", noLimit),
		ladder.Check("restores", "a server replaces its values with those in a restored state", restoresState),
		ladder.Check("waits-for-ok", "a client doesn't report a result when it gets a refusal", waitsForOK),
		ladder.Check("client-tries", "a client sends the same command and sets a timer for each try; if it counts its tries, Try goes up by 1 each time", repeatsRequest),
		ladder.Check("performs-each-kind", "a Put replaces a value, an Append extends it, and a Get changes nothing", performsEachKind),
		ladder.Check("replies-in-order", "each of several waiting requests gets its own result", repliesInOrder),
		ladder.Check("removes-replied", "a server forgets a request once it has replied", removesReplied),
		ladder.Check("refuses-one", "a refusal goes only to the right client, and says which server is the leader", refusesOneOfMany),
		ladder.Check("removes-refused", "a server forgets a request that its node has refused", removesRefused),
		ladder.Check("loses-replaced", "a request whose entry is replaced gets the reply Lost", losesReplaced),
		ladder.Check("counts-bytes", "a server offers its state as soon as the applied bytes reach LogLimit, and then counts from 0 again", countsBytes),
		ladder.Check("offer-index", "an offered state matches its Index, even if one Applied event has several entries", offersAtItsIndex),
		ladder.Check("state-number", "Clone and AppendState include a client's sequence number", seqInState),
		ladder.Check("state-retry", "Clone and AppendState include a client's operation, and the server that the client is asking", retryInState),
		ladder.Check("state-outstanding", "Clone and AppendState include the record of whether an operation is outstanding", outstandingInState),
		ladder.Check("state-handle", "Clone and AppendState include the handle counter", handleInState),
		ladder.Check("state-values", "Clone and AppendState include the values", valuesInState),
		ladder.Check("state-requests", "Clone and AppendState include the waiting requests", requestsInState),
		ladder.Check("state-size", "Clone and AppendState include the size of the applied entries", sizeInState),

		// These parts of graded tests double as checks, so that the next exercise reruns them.
		ladder.Check("other-entry", "a server replies with a result only for the entry that it proposed", similarEntry),
		ladder.Check("equal-bytes", "equal states are encoded as equal bytes", servicetest.ExpectEqualBytes),
	}
}
