package promise

import (
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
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
	"asks while it writes",
	"sends bare heartbeats",
	"commits the previous term's entries",
	"erases its vote, refuses everybody after a leader or a restart",
	"checksums its snapshots",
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
			t.Errorf("level %s: for a safe node, the checks report %+v, want no broken promise", levelNames[level], got)
		}
	}
	for seed := range uint64(slow.Count(20, 60)) {
		if harm := randomRun(seed)(code); harm != "" {
			t.Errorf("seed %d: a random run of safe nodes shows the harm %q, want none", seed, harm)
		}
	}
}

func TestAllSafeDesignsTogetherKeepThePromises(t *testing.T) {
	expectSafe(t, strings.Join(designs, ", "))
}

func TestEachSafeDesignKeepsThePromises(t *testing.T) {
	slow.Test(t, "plays all tables for each design")
	for _, design := range designs {
		t.Run(design, func(t *testing.T) { expectSafe(t, design) })
	}
}

func TestOnlyThePreviousTermsEntriesMayBeCommittedByCounting(t *testing.T) {
	const design = "sends one entry at a time, begins with its first entry, "
	if got := check(nodeWith(design+"commits the previous term's entries"), Logs); got != nil {
		t.Errorf("for a leader that commits the previous term's entries, the checks report %+v, want no broken promise", got)
	}
	got := check(nodeWith(design+"commits any term's entries"), Logs)
	if got == nil || got.Mistake != commitsWithMajority.mistake {
		t.Errorf("for a leader that commits any term's entries, the checks report %+v, want %q", got, commitsWithMajority.mistake)
	}
}

func TestAnErasedVoteIsJudgedByAskingAgainAfterACrash(t *testing.T) {
	if got := check(nodeWith("erases its vote, refuses everybody after a leader or a restart"), Disks); got != nil {
		t.Errorf("for a server that refuses everybody afterwards, the checks report %+v, want no broken promise", got)
	}
	got := check(nodeWith("erases its vote, ignores candidates while it has a leader"), Disks)
	if got == nil || got.Mistake != savesVotes.mistake {
		t.Errorf("for a server that refuses everybody only until it crashes, the checks report %+v, want %q", got, savesVotes.mistake)
	}
}

func TestAFollowerGetsTheSnapshotsThatItsOwnCodeSends(t *testing.T) {
	for switches, want := range map[string]string{
		"checksums its snapshots":                           "",
		"checksums its snapshots, installs older snapshots": keepsState.mistake,
		"expects a checksum":                                "a server panicked",
	} {
		got := ""
		if f := check(nodeWith(switches), Snapshots); f != nil {
			got = f.Mistake
		}
		expect.Equal(t, "the mistake of a node that "+switches, got, want)
	}
}

// A combination is left out if the server doesn't reach its state, so a mistake in a table could disarm it silently.
func TestEachLevelReachesAllItsCombinations(t *testing.T) {
	for level, want := range [...]struct{ requests, replies int }{
		Elections: {1258, 58},
		Logs:      {8119, 106},
		Disks:     {11037, 202},
		Snapshots: {13695, 266},
	} {
		t.Run(levelNames[level], func(t *testing.T) {
			code := nodeWith("")
			expect.Equal(t, "combinations that Requests reaches with a correct node", Requests(Level(level)).First(code, Hooks{}).Combinations, want.requests)
			expect.Equal(t, "combinations that Replies reaches with a correct node", Replies(Level(level)).First(code, Hooks{}).Combinations, want.replies)
		})
	}
}
