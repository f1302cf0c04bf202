package exam

import (
	"raftarium/tests/exercises/internal/ladder"
	"raftarium/tests/exercises/lab"
)

func steps() []lab.Step {
	return []lab.Step{
		{Title: "Replace the beginning of the log", Tests: []string{
			"compacts", "compacts-once", "searches", "after-compact", "jumps-after-compact", "empty-log", "state-snapshot",
		}},
		{Title: "Save the snapshot", Tests: []string{"saves-snapshot", "saves-as-before"}},
		{Title: "Restart from the snapshot", Tests: []string{"restores-snapshot", "after-restart"}},
		{Title: "Accept entries that begin inside the snapshot", Tests: []string{"late-entries", "refuses-as-before"}},
		{Title: "Send the snapshot", Tests: []string{"sends-snapshot", "sends-entries"}},
		{Title: "Install a snapshot", Tests: []string{"installs", "discards-log", "after-install"}},
		{Title: "Treat a snapshot as a message from the leader", Tests: []string{
			"snapshot-terms", "snapshot-of-leader", "refuses-snapshot", "yields-to-snapshot",
		}},
		{Title: "Ignore an old snapshot", Tests: []string{
			"older-state", "ignores-older", "install", "short-logs", "restart", "conflicting-log",
		}},
		{Title: "Keep the entries after a matching snapshot", Tests: []string{
			"matching-log", "keeps-later-entries", "after-match", "terms-as-before",
			"install-and-crash", "old-snapshots", "churn", "deterministic", "hunt",
		}},
	}
}

func checks() []lab.Test {
	return []lab.Test{
		ladder.Check("compacts", "a server removes the beginning of its log, and keeps working with the rest", compacts),
		ladder.Check("saves-snapshot", "a server saves the snapshot that replaces its entries", savesSnapshot),
		ladder.Check("restores-snapshot", "a restarted server applies its snapshot first", restoresSnapshot),
		ladder.Check("late-entries", "a follower handles an AppendEntries whose first entries are already in its snapshot", lateEntries),
		ladder.Check("sends-snapshot", "a leader sends its snapshot instead of entries that it has removed", sendsSnapshot),
		ladder.Check("installs", "a follower saves, applies and acknowledges a snapshot", installsSnapshot),
		ladder.Check("compacts-once", "a server ignores a Compact for an index that is already in its snapshot", compactsOnce),
		ladder.Check("searches", "the searches for a conflicting term stop at the snapshot", searchesStop),
		ladder.Check("sends-entries", "a leader sends entries to a follower that doesn't need its snapshot", sendsEntriesAfterSnapshot),
		ladder.Check("discards-log", "a follower discards a log that conflicts with a snapshot, in memory and on disk", discardsLog),
		ladder.Check("after-compact", "followers and leaders still work after compacting their logs", rulesAfterCompact),
		ladder.Check("jumps-after-compact", "a leader with a snapshot still backs up to its last entry from the conflicting term", jumpsAfterCompact),
		ladder.Check("empty-log", "if a snapshot covers the whole log, elections use the snapshot's index and term", electsWithEmptyLog),
		ladder.Check("saves-as-before", "a server with a snapshot saves each change, and saves nothing more until the next change", savesAroundSnapshot),
		ladder.Check("after-restart", "followers and leaders still work after restarting from a snapshot", rulesAfterRestart),
		ladder.Check("refuses-as-before", "a follower still runs the consistency check for the entries after its snapshot", rulesAfterSkipping),
		ladder.Check("after-install", "followers and leaders still work after installing a snapshot", rulesAfterInstall),
		ladder.Check("refuses-snapshot", "a snapshot from an older term changes nothing", refusesOldSnapshot),
		ladder.Check("yields-to-snapshot", "a candidate becomes a follower when it gets a snapshot from its own term", yieldsToSnapshot),
		ladder.Check("after-match", "followers and leaders still work after keeping the entries that follow a matching snapshot", rulesAfterMatch),
		ladder.Advice("terms-as-before", "an old snapshot doesn't make a server a follower, but a newer term in the reply to a snapshot does", termsAroundSnapshots),
		ladder.Check("state-snapshot", "Clone and AppendState include the snapshot", snapshotInState),

		// These graded tests double as checks, so that later exercises rerun them.
		ladder.Check("snapshot-of-leader", "a server treats InstallSnapshot as a message from the leader, and a snapshot keeps the index and term of its last entry", snapshotTerms),
		ladder.Check("ignores-older", "a server ignores a snapshot that is older than its state", olderState),
		ladder.Check("keeps-later-entries", "a follower keeps the entries after a snapshot that matches its log", matchingLog),
	}
}
