package exam

import (
	"raftarium/tests/exercises/internal/ladder"
	"raftarium/tests/exercises/lab"
)

func steps() []lab.Step {
	return []lab.Step{
		{Title: "Say where your log ends", Tests: []string{"names-end"}},
		{Title: "Name the conflicting term", Tests: []string{"hints", "names-term", "follower-hints"}},
		{Title: "Jump back", Tests: []string{"jumps", "keeps-match", "short-log", "one-long-term", "many-terms"}},
		{Title: "Do not go back too far", Tests: []string{
			"next-index", "continues", "late-refusal", "repeated-refusals", "deterministic", "hunt",
		}},
	}
}

func checks() []lab.Test {
	return []lab.Test{
		ladder.Check("names-end", "if a follower's log is too short, its refusal has its last index plus 1 as ConflictIndex", reportsLogEnd),
		ladder.Check("follower-hints", "a follower refuses, stores and commits as before, and describes each conflict", followerHints),
		ladder.Check("jumps", "a leader with no entries from the conflicting term continues at ConflictIndex", jumpsBack),

		// These graded tests double as checks, so that later exercises rerun them.
		ladder.Check("names-term", "a refusal reports the conflicting term and that term's first index", reportsConflict),
		ladder.Check("continues", "after a refusal, a leader continues at the right index", choosesNextIndex),
		ladder.Check("keeps-match", "a late refusal does not move nextIndex below entries that the follower has", lateRefusal),
	}
}
