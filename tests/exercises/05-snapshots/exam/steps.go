package exam

import (
	backup "raftarium/tests/exercises/04-backup/exam"
	"raftarium/tests/exercises/internal/ladder"
	"raftarium/tests/exercises/lab"
)

func earlier() lab.Exercise { return backup.Exercise() }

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
			"matching-log", "keeps-later-entries", "after-match", "install-and-crash", "old-snapshots", "churn", "deterministic", "hunt",
		}},
	}
}

func checks() []lab.Test {
	return []lab.Test{
		ladder.Check("compacts", "a server removes the beginning of its log, and goes on with the rest", compacts),
		ladder.Check("saves-snapshot", "a server saves the snapshot that replaces its entries", savesSnapshot),
		ladder.Check("restores-snapshot", "a restarted server applies its snapshot first", restoresSnapshot),
		ladder.Check("late-entries", "a follower survives entries that begin inside its snapshot", lateEntries),
		ladder.Check("sends-snapshot", "a leader sends its snapshot in place of removed entries", sendsSnapshot),
		ladder.Check("installs", "a follower saves, applies and acknowledges a snapshot", installsSnapshot),
		ladder.Check("compacts-once", "a server ignores a Compact that its snapshot covers", compactsOnce),
		ladder.Check("searches", "the searches for a conflicting term stop at the snapshot", searchesStop),
		ladder.Check("sends-entries", "a leader sends entries to a follower that needs nothing of its snapshot", sendsEntriesAfterSnapshot),
		ladder.Check("discards-log", "a follower discards a log that conflicts with a snapshot, also on its disk", discardsLog),
		ladder.Check("after-compact", "a follower and a leader work as before when they have compacted their log", rulesAfterCompact),
		ladder.Check("jumps-after-compact", "a leader with a snapshot continues after its last entry of a conflicting term", jumpsAfterCompact),
		ladder.Check("empty-log", "a snapshot of all entries stands for the end of the log in elections", electsWithEmptyLog),
		ladder.Check("saves-as-before", "a server with a snapshot saves each change, and then stops saving", savesAroundSnapshot),
		ladder.Check("after-restart", "a follower and a leader work as before when they have restarted from a snapshot", rulesAfterRestart),
		ladder.Check("refuses-as-before", "the consistency check still applies after the snapshot", rulesAfterSkipping),
		ladder.Check("after-install", "a follower and a leader work as before when they have installed a snapshot", rulesAfterInstall),
		ladder.Check("refuses-snapshot", "the snapshot of an older term changes nothing", refusesOldSnapshot),
		ladder.Check("yields-to-snapshot", "a candidate follows the sender of a snapshot of its term", yieldsToSnapshot),
		ladder.Check("after-match", "a follower and a leader work as before with the entries after a matching snapshot", rulesAfterMatch),
		ladder.Check("state-snapshot", "Clone and AppendState cover the snapshot", snapshotInState),

		// These graded tests double as checks, so that later exercises rerun them.
		ladder.Check("snapshot-of-leader", "a snapshot is a message from the leader, and stands for its last entry", snapshotTerms),
		ladder.Check("ignores-older", "a server ignores a snapshot that is older than its state", olderState),
		ladder.Check("keeps-later-entries", "a follower keeps the entries after a snapshot that matches its log", matchingLog),
	}
}
