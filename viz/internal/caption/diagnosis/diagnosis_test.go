package diagnosis

import (
	"testing"
	"time"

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

func TestObstacleNamesTheFaultAndItsRemedy(t *testing.T) {
	const led = widgettest.LeaderScenario + "at 500ms "
	for _, c := range []struct {
		scenario string
		kind     Kind
		remedy   Remedy
		blocked  bool
	}{
		{led + "crash s4 s5", None, NoRemedy, false},
		{led + "crash s1", None, NoRemedy, false},
		{led + "partition s1 s2 | s3 s4 s5", MinorityLeader, Heal, false},
		{led + "crash s3 s4 s5", MinorityLeader, Restart, true},
		{led + "crash s1 s2 s3", NoMajority, Restart, true},
		{led + "crash all", AllDown, Restart, true},
		{led + "pause s1", PausedLeader, Resume, false},
		{led + "loss 100%", Loss, RepairNetwork, true},
		{"at 0s partition s1 s2 | s3 s4 | s5", NoMajority, Heal, true},
		{"at 0s fill all", FullDisks, FreeDisks, true},
		{"latency 2s", SlowVotes, RepairNetwork, true},
	} {
		_, view := widgettest.Run(t, builtin.Code(), c.scenario, time.Second)
		run := Run{View: view}
		got := run.Blocker()
		if got.Kind != c.kind || got.Remedy != c.remedy {
			t.Errorf("%q: got the blocker %s with the remedy %s, want %s with %s",
				c.scenario, kindNames[got.Kind], remedyNames[got.Remedy], kindNames[c.kind], remedyNames[c.remedy])
		}
		if run.IsBlocked() != c.blocked {
			t.Errorf("%q: IsBlocked() = %t, want %t", c.scenario, run.IsBlocked(), c.blocked)
		}
	}
}
