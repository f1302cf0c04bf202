package exam

import (
	"raftarium/tests/exercises/internal/ladder"
	"raftarium/tests/exercises/lab"
)

func steps() []lab.Step {
	return []lab.Step{
		{Title: "Save the term and the vote", Tests: []string{"rests", "saves-vote", "saves-each-vote", "state-saves"}},
		{Title: "Let messages wait for the disk", Tests: []string{"vote-waits", "names-last-save"}},
		{Title: "Save the log", Tests: []string{"saves-log", "saves-each-change", "before-the-answer", "waits-for-disk"}},
		{Title: "Start from the disk", Tests: []string{
			"restores-log", "restores-vote", "starts-from-disk", "all-crash", "one-vote", "one-after-another", "torn",
		}},
		{Title: "Save a term that you have only heard of", Tests: []string{"saves-each-term", "term-heard"}},
		{Title: "Count your own copy only when it is durable", Tests: []string{
			"applies-durable", "leads-durable", "counts-all-saved", "sends-all-saved", "own-match-anew", "state-writes",
			"alone", "own-copy", "figure-8", "churn", "deterministic", "hunt",
		}},
	}
}

func checks() []lab.Test {
	return []lab.Test{
		ladder.Check("saves-vote", "a server saves its vote, even a vote for itself", savesOwnAndGrantedVote),
		ladder.Check("vote-waits", "a server sends a vote only when it is durable", voteWaits),
		ladder.Check("saves-log", "a server saves every change to its log", savesLog),
		ladder.Check("restores-log", "a confirmed write survives a crash of all servers", restoresLog, "clients 1"),
		ladder.Check("applies-durable", "a single server applies an entry only when it is durable", appliesWhenDurable),
		ladder.Check("leads-durable", "a single server leads only when its vote is durable", leadsWhenDurable),
		ladder.Check("counts-all-saved", "a single server treats all saves up to a Saved event's Seq as durable", countsAllSaved),
		ladder.Check("sends-all-saved", "after a Saved, messages and commits no longer wait for earlier saves either", sendsAllSaved),
		ladder.Check("rests", "a server does not save again after a Saved event that changes nothing", stopsSavingAfterVote),
		ladder.Check("names-last-save", "each message waits for exactly the last Save", namesLastSave),
		ladder.Check("saves-each-change", "after each event, a follower's or leader's log on disk matches its log in memory", savesLogInEachRole),
		ladder.Check("starts-from-disk", "a restarted server begins with its term, its vote and its log, and can lead", startsFromDisk),
		ladder.Check("saves-each-term", "a server saves a newer term that it sees in any kind of message", savesEachTerm),
		ladder.Check("own-match-anew", "a leader counts only its durable entries, even when it is re-elected", countsOnlyDurable),
		ladder.Check("state-saves", "Clone and AppendState include the number of saves", savesInState),
		ladder.Check("state-writes", "Clone and AppendState include the saves in progress", writesInState),

		// These parts of graded tests double as checks, so that earlier steps can use them and later exercises rerun
		// them.
		ladder.Check("saves-each-vote", "a server saves a vote even if its term stays the same", savesVoteInSameTerm),
		ladder.Check("waits-for-disk", "a reply also waits for saves from earlier calls to Step", waitsForTheDisk),
		ladder.Check("restores-vote", "a restarted server knows its vote", restoresVote),
	}
}
