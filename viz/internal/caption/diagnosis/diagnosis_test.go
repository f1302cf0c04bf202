package diagnosis

import (
	"testing"
	"time"

	"raftarium/tests/builtin"
	"raftarium/viz/internal/widget/widgettest"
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
			t.Errorf("%s: got %+v, want the kind %d and the remedy %d", c.scenario, got, c.kind, c.remedy)
		}
		if run.IsBlocked() != c.blocked {
			t.Errorf("%s: got blocked = %t, want %t", c.scenario, run.IsBlocked(), c.blocked)
		}
	}
}
