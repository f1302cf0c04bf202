package promise

import (
	"strings"
	"testing"

	"raftarium/internal/testutil/slow"
)

// designs are the switches of [node] that leave it safe.
var designs = []string{
	"pre-vote",
	"ignores candidates while it has a leader",
	"records the leader as its vote",
	"has no no-op",
	"pipelines",
	"sends one entry at a time",
	"begins with its first entry",
	"sends while it writes",
	"collects its replies",
	"acknowledges its commit index first",
	"acknowledges all that it knows to match",
	"removes a conflict when it refuses",
	"installs the snapshots of old leaders",
	"shows no first index",
}

func expectSafe(t *testing.T, design string) {
	t.Helper()
	code := nodeWith(design)
	for level := Elections; level <= Snapshots; level++ {
		if got := check(code, level); got != nil {
			t.Errorf("safe design %q, level %s: the checks report %+v, want no broken promise", design, levelNames[level], got)
		}
	}
	for seed := range uint64(slow.Count(20, 200)) {
		if harm := randomRun(seed)(code); harm != "" {
			t.Errorf("safe design %q, seed %d: a random run shows the harm %q, want none", design, seed, harm)
		}
	}
}

func TestAllSafeDesignsTogetherKeepThePromises(t *testing.T) {
	expectSafe(t, strings.Join(designs, ", "))
}

func TestEachSafeDesignKeepsThePromises(t *testing.T) {
	slow.Test(t, "plays all tables for each design")
	for _, design := range designs {
		expectSafe(t, design)
	}
}

// A combination is left out if the server doesn't reach its state, so a mistake in a table could disarm it silently.
func TestEachLevelReachesAllItsCombinations(t *testing.T) {
	for level, want := range [...][2]int{
		Elections: {1258, 58},
		Logs:      {8366, 106},
		Disks:     {11374, 202},
		Snapshots: {14030, 266},
	} {
		code := nodeWith("")
		got := [2]int{CheckRequests(code, Level(level)), CheckReplies(code, Level(level))}
		if got != want {
			t.Errorf("level %s: got %v combinations with requests and with replies, want %v", levelNames[level], got, want)
		}
	}
}
