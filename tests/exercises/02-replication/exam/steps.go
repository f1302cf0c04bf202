package exam

import (
	"fmt"

	election "raftarium/tests/exercises/01-election/exam"
	"raftarium/tests/exercises/internal/ladder"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

func earlier() lab.Exercise { return election.Exercise() }

func steps() []lab.Step {
	return []lab.Step{
		{Title: "Begin a term with an empty entry", Tests: []string{"first-entry"}},
		{Title: "Accept commands", Tests: []string{"accepts"}},
		{Title: "Commit and apply", Tests: []string{"applies", "alone"}},
		{Title: "Send the entries", Tests: []string{"sends"}},
		{Title: "Store the entries", Tests: []string{"stores"}},
		{Title: "Count the copies", Tests: []string{"counts-copies", "learns-commit", "agreement", "together", "economy", "half"}},
		{Title: "Find the place where two logs agree", Tests: []string{"refuses-gap", "refusal-restarts-timer", "goes-back"}},
		{Title: "Ignore late refusals", Tests: []string{"late-refusals"}},
		{Title: "Remove conflicting entries", Tests: []string{"replaces", "removes-tail"}},
		{Title: "Do not elect a server that is behind", Tests: []string{"one-cut-off", "only-one", "far-behind", "refusal-keeps-timer"}},
		{Title: "Compare the last terms first", Tests: []string{"old-tail", "restriction", "compares-logs", "no-majority", "next-leader"}},
		{Title: "Say when a command may be lost", Tests: []string{"answers", "lost", "second-answer"}},
		{Title: "Commit only what the leader has confirmed", Tests: []string{"last-new-entry", "limits-commit"}},
		{Title: "Count copies only in your own term", Tests: []string{"old-entries", "no-old-commit"}},
		{Title: "Ignore replies of earlier terms", Tests: []string{"rejoin", "forgets-match", "ignores-old-replies", "rough", "deterministic", "hunt"}},
	}
}

func checks() []lab.Test {
	noOldCommit := func(r *lab.T) { spy.ExpectNoOldCommit(r.Code.Raft) }
	return []lab.Test{
		ladder.Check("first-entry", "a new leader appends an empty entry of its term", firstEntry),
		ladder.Check("accepts", "a leader appends a proposed command, and a follower refuses it", acceptsCommands),
		ladder.Check("applies", "a single server applies each of its entries once, in order", appliesAlone),
		ladder.Check("sends", "a leader sends its entries, with the index and the term before them", sendsEntries),
		ladder.Check("stores", "a follower stores each entry once, and acknowledges it", storesEntries),
		ladder.Check("counts-copies", "a leader commits an entry that a majority has acknowledged", countsCopies),
		ladder.Check("learns-commit", "a follower takes the commit index from its leader", learnsCommit),
		ladder.Check("goes-back", "a leader tries earlier entries after a refusal", goesBack),
		ladder.Check("late-refusals", "repeated refusals do not keep a leader from repairing a log", lateRefusals),
		ladder.Check("replaces", "a follower replaces an entry that conflicts with the leader's, and no other", replacesConflicts),

		// These are parts of graded tests. They stand here again, so that a step can have them earlier,
		// and so that later exercises repeat them.
		ladder.Check("refuses-gap", "a follower refuses entries that do not continue its log", consistencyCheck),
		ladder.Check("refusal-restarts-timer", "a follower restarts its timer even if it refuses entries", refusalRestartsTimer),
		ladder.Check("removes-tail", "a follower removes all entries from a conflict on", removesTail),
		ladder.Check("refusal-keeps-timer", "a voter that refuses a candidate keeps its timer", refusalKeepsTimer),
		ladder.Check("compares-logs", "a voter compares the last terms, and then the lengths", comparesLogs),
		ladder.Check("second-answer", "a leader that steps down answers its open proposals with Lost", answers, "clients 1"),
		ladder.Check("limits-commit", "a follower commits at most the last entry of a message", lastNewEntry, fmt.Sprint("clients ", stranded), "latency 10ms"),
		ladder.Check("no-old-commit", "a leader commits no entry of an earlier term by counting", noOldCommit),
		ladder.Check("forgets-match", "a new leader resets nextIndex and matchIndex", forgetsMatch),
		ladder.Check("ignores-old-replies", "a leader ignores replies of earlier terms", ignoresOldReplies),
	}
}
