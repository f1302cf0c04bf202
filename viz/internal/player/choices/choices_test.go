package choices_test

import (
	"fmt"
	"testing"
	"time"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
	"raftarium/viz/internal/player/choices"
	"raftarium/viz/internal/widget/widgettest"
	"raftarium/viz/scene"
)

func TestACommandPrefersTheSelectionToThePointerAndTheLeader(t *testing.T) {
	_, v := widgettest.Run(t, builtin.Code(), widgettest.LeaderScenario, 500*time.Millisecond)
	for want, in := range map[raft.ID]choices.In{
		1: {View: v},
		2: {View: v, Hover: scene.ThingServer(2), Selected: scene.ThingClient(1)},
		3: {View: v, Hover: scene.ThingServer(2), Selected: scene.ThingCell(3, 1)},
	} {
		if got := in.Server(); got != want {
			t.Errorf("with S1 leading, %q selected and the pointer on %q: the command targets S%d, want S%d", in.Selected.ID(), in.Hover.ID(), got, want)
		}
	}
}

func TestThePartitionLeavesTheLeaderInAMinorityWithAClient(t *testing.T) {
	_, v := widgettest.Run(t, builtin.Code(), widgettest.LeaderScenario, 500*time.Millisecond)
	if got, want := fmt.Sprint(choices.In{View: v}.Partition()), "partition s1 s5 c1 | s2 s3 s4 c2"; got != want {
		t.Errorf("with S1 as the leader, Partition() = %q, want %q", got, want)
	}
}

func TestTheClusterAcceptsEveryActionOfAMenu(t *testing.T) {
	run, v := widgettest.Run(t, builtin.Code(), widgettest.LeaderScenario+"at 300ms crash s5\nat 300ms pause s4\n", 500*time.Millisecond)
	link := scene.ThingLink(script.Endpoint{Server: 1}, script.Endpoint{Server: 2})
	for _, thing := range []scene.Thing{scene.ThingServer(1), scene.ThingServer(4), scene.ThingServer(5), scene.ThingClient(1), scene.ThingCell(2, 2), link} {
		t.Run(thing.ID(), func(t *testing.T) {
			actions := 0
			for _, item := range (choices.In{View: v}).Menu(thing, nil) {
				action, ok := item.Intent.(script.Action)
				if !ok {
					continue
				}
				actions++
				if _, err := run.Session().Clone().Act(action); err != nil {
					t.Errorf("with S4 paused and S5 down, the menu item %q (%v) fails with %q, want it accepted", item.Label, action, err)
				}
			}
			if actions == 0 {
				t.Errorf("the menu of %s has no action, want at least one", thing.ID())
			}
		})
	}
}
