package diagnosis

import (
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/tests/builtin"
	"raftarium/viz/internal/widget/widgettest"
)

// The names of the kinds and the remedies, for failure messages.
var (
	kindNames = map[Kind]string{
		None: "None", Loss: "Loss", FullDisks: "FullDisks", PausedLeader: "PausedLeader", MinorityLeader: "MinorityLeader",
		SlowHeartbeats: "SlowHeartbeats", LaterTerm: "LaterTerm", AllDown: "AllDown", NoMajority: "NoMajority",
		NoJointMajority: "NoJointMajority", RisingTerms: "RisingTerms", SlowVotes: "SlowVotes", EqualTimeouts: "EqualTimeouts",
	}
	remedyNames = map[Remedy]string{
		NoRemedy: "NoRemedy", Restart: "Restart", Resume: "Resume", Heal: "Heal", RepairNetwork: "RepairNetwork", FreeDisks: "FreeDisks",
	}
)

func TestBlockerNamesTheFaultAndItsRemedy(t *testing.T) {
	const led = widgettest.LeaderScenario + "at 500ms "
	for _, c := range []struct {
		name     string
		scenario string
		kind     Kind
		remedy   Remedy
		blocked  bool
	}{
		{"two followers down", led + "crash s4 s5", None, NoRemedy, false},
		{"leader down", led + "crash s1", None, NoRemedy, false},
		{"leader in a minority", led + "partition s1 s2 | s3 s4 s5", MinorityLeader, Heal, false},
		{"three followers down", led + "crash s3 s4 s5", MinorityLeader, Restart, true},
		{"leader and two followers down", led + "crash s1 s2 s3", NoMajority, Restart, true},
		{"all down", led + "crash all", AllDown, Restart, true},
		{"leader paused", led + "pause s1", PausedLeader, Resume, false},
		{"all messages lost", led + "loss 100%", Loss, RepairNetwork, true},
		{"three-way partition", "at 0s partition s1 s2 | s3 s4 | s5", NoMajority, Heal, true},
		{"all disks full", "at 0s fill all", FullDisks, FreeDisks, true},
		{"slow network", "latency 2s", SlowVotes, RepairNetwork, true},
	} {
		t.Run(c.name, func(t *testing.T) {
			_, view := widgettest.Run(t, builtin.Code(), c.scenario, time.Second)
			run := Run{View: view}
			got := run.Blocker()
			t.Logf("1s into the scenario:\n%s", c.scenario)
			expect.Equal(t, "the blocker's kind", kindNames[got.Kind], kindNames[c.kind])
			expect.Equal(t, "the blocker's remedy", remedyNames[got.Remedy], remedyNames[c.remedy])
			expect.Equal(t, "IsBlocked()", run.IsBlocked(), c.blocked)
		})
	}
}
