package shell

import (
	"fmt"
	"testing"
	"time"

	"raftarium/internal/testutil/slow"
)

func TestAddressChangesAtActionsAndPausesOnly(t *testing.T) {
	for seed := range slow.Count(1, 4) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := open(t, wide)
			r.Apply(Open{"busy.txt", fmt.Sprintf("servers 3\nclients 2\nseed %d\nworkload mixed\nfor 0\n", seed)})
			r.goTo(1_000_000_000)
			// In odd rounds the run plays in the past, and the action starts a future.
			if seed%2 == 1 {
				r.goTo(600_000_000)
			}
			writes := func(want int, cause string, ticks int) {
				t.Helper()
				before := r.host.writes
				told := r.host.at
				r.tick(ticks)
				if got := r.host.writes - before; got != want {
					t.Errorf("%s changed the address %d times, want %d", cause, got, want)
				}
				if r.player.Playing && r.host.at <= told {
					t.Errorf("after %s, a reload would open at %v, want later than %v, because the run is playing", cause, r.host.at, told)
				}
			}
			r.player.Playing = true
			writes(1, "Play", addressInterval)
			writes(0, "playing on", 4*addressInterval)
			r.mustDo("latency 2ms")
			writes(1, "an action", addressInterval)
			writes(0, "playing on after an action", 4*addressInterval)
			r.player.Playing = false
			writes(1, "a pause", 2*addressInterval)
			r.must(r.Pass(time.Millisecond))
			writes(1, "a 1ms step while paused", 2*addressInterval)
		})
	}
}
