package exam

import (
	"fmt"

	"raftarium/tests/exercises/internal/ladder"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

func steps() []lab.Step {
	return []lab.Step{
		{Title: "Begin a term with an empty entry", Tests: []string{"first-entry", "state-log"}},
		{Title: "Accept commands", Tests: []string{"accepts", "refuses-commands"}},
		{Title: "Commit and apply", Tests: []string{"applies", "commits-no-op", "clones-match", "alone"}},
		{Title: "Send the entries", Tests: []string{"fills-requests", "sends", "clones-next"}},
		{Title: "Store the entries", Tests: []string{"stores", "follower-stores"}},
		{Title: "Count the copies", Tests: []string{
			"counts-copies", "match-from-reply", "counts-longer-logs", "match-anew", "only-leaders-count",
			"sends-progress", "learns-commit", "clones-progress",
			"follower-commits", "repeated-reply", "keeps-progress", "lists-followers", "state-progress",
			"agreement", "together", "economy", "half",
		}},
		{Title: "Find the place where two logs agree", Tests: []string{
			"refuses-gap", "replies-to-gap", "refusal-restarts-timer", "follower-refuses",
			"goes-back", "only-leaders-retry", "repairs-and-commits", "state-next",
		}},
		{Title: "Ignore late refusals", Tests: []string{"late-refusals", "repeated-refusal", "stops-at-start"}},
		{Title: "Remove conflicting entries", Tests: []string{"replaces", "removes-tail", "follower-replaces", "clips-log"}},
		{Title: "Do not elect a server that is behind", Tests: []string{
			"claims-own-log", "short-log-wins", "equal-logs", "describes-log", "refusal-keeps-timer", "one-cut-off", "only-one", "far-behind",
		}},
		{Title: "Compare the last terms first", Tests: []string{
			"long-log-wins", "compares-logs", "old-tail", "restriction", "no-majority", "next-leader",
		}},
		{Title: "Say when a command may be lost", Tests: []string{
			"answers", "keeps-open-proposals", "loses-once", "state-proposals", "lost", "second-answer",
		}},
		{Title: "Commit only what the leader has confirmed", Tests: []string{"last-new-entry", "limits-commit", "follower-confirms"}},
		{Title: "Count copies only in your own term", Tests: []string{"old-entries", "no-old-commit"}},
		{Title: "Ignore replies of earlier terms", Tests: []string{
			"late-reply", "ignores-old-replies", "forgets-match", "rejoin", "rough", "deterministic", "hunt",
		}},
	}
}

func checks() []lab.Test {
	noOldCommit := func(r *lab.T) { spy.ExpectNoOldCommit(r.Code.Raft) }
	return []lab.Test{
		ladder.Check("first-entry", "a new leader appends an empty entry of its term", firstEntry),
		ladder.Check("accepts", "a leader appends a proposed command, and a follower refuses it", acceptsCommands),
		ladder.Check("applies", "a single server applies each of its entries once, in order", appliesAlone),
		ladder.Check("sends", "a leader sends its entries, with the index and term of the entry before them", sendsEntries),
		ladder.Check("stores", "a follower stores each entry once, and acknowledges it", storesEntries),
		ladder.Check("counts-copies", "a leader commits an entry that a majority has acknowledged", countsCopies),
		ladder.Check("learns-commit", "a follower takes the commit index from its leader", learnsCommit),
		ladder.Check("goes-back", "a leader tries earlier entries after a refusal", backsUp),
		ladder.Check("late-refusals", "repeated refusals do not keep a leader from repairing a log", afterRepair(lateRefusals)),
		ladder.Check("replaces", "a follower replaces entries only if they conflict with the leader's log", replacesConflicts),
		ladder.Check("counts-longer-logs", "when a follower acknowledges an entry, the leader counts that follower for all earlier entries too", countsLongerLogs),
		ladder.Check("only-leaders-count", "a former leader does not count a late acknowledgement", onlyLeadersCount),
		ladder.Check("sends-progress", "a leader sends its commit index, and does not resend entries that the follower has acknowledged", sendsProgress),
		ladder.Check("replies-to-gap", "a follower replies even if PrevIndex is beyond the end of its log", repliesToGap),
		ladder.Check("stops-at-start", "a refusal does not take nextIndex below 1", afterRepair(stopsAtStart)),
		ladder.Check("only-leaders-retry", "a former leader sends nothing after a refusal", onlyLeadersRetry),
		ladder.Check("clones-progress", "a leader and its clone share nothing that a step changes", clonesProgress),
		ladder.Check("clips-log", "a follower that replaces entries does not change messages in flight", clipsLog),
		ladder.Check("keeps-open-proposals", "a leader remembers a proposal while it applies earlier entries", keepsPendingProposals),
		ladder.Check("equal-logs", "a server votes for a candidate whose log equals its own", equalLogs),

		scripted("short-log-wins", "a server that has missed a confirmed write does not overwrite it", writeSurvivesShortLog, 3, 1),
		scripted("long-log-wins", "an old leader with a long log does not overwrite a confirmed write", writeSurvivesLongLog, 3, 4),
		scripted("late-reply", "a leader does not commit an entry because of a reply from an earlier term", afterRepair(lateReplyCommitsNothing), 5, 3),
		ladder.Check("refuses-commands", "a server that isn't the leader answers each command with one NotLeader", refusesCommands),
		ladder.Check("commits-no-op", "a single server commits its entries, including its no-op, but any other leader waits for replies", commitsNoOp),
		ladder.Check("fills-requests", "each field of an AppendEntries agrees with the leader's state", fillsRequests),
		ladder.Check("repeated-reply", "a repeated reply does not raise matchIndex again", countsRepliesOnce),
		ladder.Check("keeps-progress", "a late reply does not lower matchIndex or nextIndex", keepsProgress),
		ladder.Check("lists-followers", "if a leader lists its followers, it reports their nextIndex and matchIndex correctly", listsFollowers),
		ladder.Check("repairs-and-commits", "a new leader commits a command with a follower that is behind", repairsAndCommits),
		ladder.Check("repeated-refusal", "a leader ignores the second copy of a refusal", afterRepair(ignoresRepeatedRefusal)),
		ladder.Check("describes-log", "a candidate sends its last index, and a voter refuses a shorter log", describesLog),
		ladder.Check("loses-once", "only a pending proposal gets the answer Lost, and only once", losesOnce),
		ladder.Check("follower-stores", "a follower stores and acknowledges the entries of each request", followerUpTo(spy.Storing)),
		ladder.Check("follower-commits", "a follower commits and applies what each request allows", followerUpTo(spy.Commits)),
		ladder.Check("follower-refuses", "a refused request changes neither the log nor the commit index", followerUpTo(spy.Refusals)),
		ladder.Check("follower-replaces", "a follower resolves a conflict at any index in its log", followerUpTo(spy.Conflicts)),
		ladder.Check("follower-confirms", "a follower commits exactly the entries that each request confirms as committed", followerUpTo(spy.Confirmed)),
		ladder.Check("clones-match", "a leader and its clone do not share the matchIndex map", clonesMaps),
		ladder.Check("clones-next", "a leader and its clone do not share the nextIndex map", clonesMaps),
		ladder.Check("match-from-reply", "a leader counts only the entries that a reply acknowledges", matchFromReply),
		ladder.Check("match-anew", "a leader begins each term with a matchIndex of 0", matchStartsAtZero),
		ladder.Check("claims-own-log", "a RequestVote describes the candidate's last entry", claimsOwnLog),
		ladder.Check("state-log", "Clone and AppendState include the log", logInState),
		ladder.Check("state-progress", "Clone and AppendState include matchIndex and the commit index", progressInState),
		ladder.Check("state-next", "Clone and AppendState include nextIndex", nextIndexInState),
		ladder.Check("state-proposals", "Clone and AppendState include the pending proposals", proposalsInState),

		// These parts of graded tests double as checks, so that earlier steps can use them and later exercises rerun
		// them.
		ladder.Check("refuses-gap", "a follower refuses entries that fail the consistency check", consistencyCheck),
		ladder.Check("refusal-restarts-timer", "a follower restarts its timer even if it refuses entries", refusalRestartsTimer),
		ladder.Check("removes-tail", "a follower removes a conflicting entry and all later ones", removesTail),
		ladder.Check("refusal-keeps-timer", "a voter that refuses a candidate does not restart its timer", refusalKeepsTimer),
		ladder.Check("compares-logs", "a voter compares two logs by the terms of their last entries, and then by their lengths", comparesLogs),
		ladder.Check("second-answer", "a leader that steps down answers its pending proposals with Lost", answersProposals, "clients 1"),
		ladder.Check("limits-commit", "a follower commits no further than the last entry in a message", lastNewEntry, fmt.Sprint("clients ", stranded), "latency 10ms"),
		ladder.Check("no-old-commit", "a leader never commits an entry from an earlier term by counting its copies", afterRepair(noOldCommit)),
		ladder.Check("forgets-match", "a new leader resets nextIndex and matchIndex", afterRepair(repairsAfterReelection)),
		ladder.Check("ignores-old-replies", "a leader ignores replies from earlier terms", afterRepair(ignoresOldReplies)),
	}
}
