package conformance

import (
	"cmp"
	"slices"

	"raftarium/internal/conformance/promise"
	"raftarium/internal/words"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
)

// testLevels returns a test that plays a table with plain logs, and then with snapshots if the code has them. In that
// order, a report has a snapshot only if the mistake needs one.
func testLevels(table func(promise.Level) promise.Table) func(*subject) Result {
	return func(s *subject) Result {
		level := levelOf(s.code.Judged)
		if level < promise.Disks || !s.has(raft.NeedsSnapshots) {
			return playTables(s, table(level))
		}

		// Beside a snapshot, the tables would take an omitted log for an empty one.
		if findOmissions(s).first(logField) != nil {
			gap := notChecked("the situations with a snapshot, because Inspect never sets %s", logField)
			return unlessFailed(playTables(s, table(level)), gap)
		}
		return playTables(s, table(level), table(promise.Snapshots))
	}
}

// withWarnings extends test by tables whose failures are only warnings, because they endanger no guarantee. A panic
// still fails the test.
func withWarnings(test func(*subject) Result, tables ...func(promise.Level) promise.Table) func(*subject) Result {
	return func(s *subject) Result {
		result := test(s)
		if result.Outcome == Failed {
			return result
		}

		level := levelOf(s.code.Judged)
		if level == promise.Disks && s.has(raft.NeedsSnapshots) {
			level = promise.Snapshots
		}
		for _, table := range tables {
			switch r := playTables(s, table(level)); {
			case r.interruption != "":
				return r
			case r.Outcome == Failed:
				result.Warnings = append(result.Warnings, r.String())
			}
		}
		return result
	}
}

func testTable(table promise.Table) func(*subject) Result {
	return func(s *subject) Result {
		if levelOf(s.code.Judged) < promise.Disks {
			return notChecked("the test restarts servers, but code.Judged says that they don't save their state yet")
		}
		return playTables(s, table)
	}
}

// levelOf returns the highest level without snapshots that suits the code's [cluster.Code.Judged].
func levelOf(judged []check.Property) promise.Level {
	switch {
	case judged == nil || slices.Contains(judged, check.AckDurable):
		return promise.Disks
	case slices.Contains(judged, check.LogMatching):
		return promise.Logs
	}
	return promise.Elections
}

// playTables plays the tables in order, up to the first that fails.
func playTables(s *subject, tables ...promise.Table) Result {
	done := func() {}
	hooks := promise.Hooks{OnStep: func(raft.ID) func() {
		if s.abandoned.Load() {
			panic("abandoned") // nobody reads the result
		}
		return done
	}}

	var combinations int
	var gap string
	for _, table := range tables {
		r := table.Simplest(s.code.Raft, hooks)
		if r.Failure != nil {
			return brokenPromise(r.Failure)
		}
		combinations += r.Combinations
		gap = cmp.Or(gap, r.Gap)
	}
	if gap != "" {
		return notChecked("%s", gap)
	}
	return passed("%s", words.Count(combinations, "situation"))
}

func brokenPromise(f *promise.Failure) Result {
	if f.Panicked {
		return panicked(f.Found, f.Situation)
	}
	m := mistake{summary: f.Mistake, situation: f.Situation, expected: f.Expected, found: f.Found, why: f.Rule + " " + f.Note}
	if f.StaleRead {
		m.property = check.Linearizability
	}
	return m.result()
}
