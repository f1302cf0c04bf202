package shell

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"raftarium/internal/searchwork"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/player/playback"
)

// denseRun returns a run in which many overlapping operations use a key that may be read stale. The checkers then
// search for an order after most reads.
func denseRun(seed uint64) string {
	const format = "servers 3\nclients %d\nkeys %d\nseed %d\nfor 2s\nwindow %d\nfaults crash,partition\nwithout reads-through-log"
	if seed == 0 {
		return fmt.Sprintf(format, 5, 1, 7, 3)
	}
	random := rand.New(rand.NewPCG(seed, 0))
	return fmt.Sprintf(format, 4+random.IntN(3), 1+random.IntN(2), seed, 2+random.IntN(3))
}

// This test must not be parallel, because searchwork.Events also counts the searches of other tests.
func TestNoFrameSearchesForLongerThanItsBudget(t *testing.T) {
	const budget = 1200
	// A search during the run can't pause, so a replay's last event may exceed the budget by this much.
	const longestSearch = 2500
	// The playhead and the timeline each have a budget, and a chart has nearly twice as much.
	const limit = 2*budget + longestSearch
	const end = netsim.Time(400 * time.Millisecond)

	for seed := range uint64(slow.Count(1, 2)) {
		sc, err := script.Parse(strings.NewReader(denseRun(seed)), "dense")
		if err != nil {
			t.Fatalf("parsing the run: %v", err)
		}
		r := openWith(t, wide, Options{Scenario: sc, Budget: budget})
		total := 0
		frame := func(activity string, work func()) {
			searched := searchwork.Events(work)
			total += searched
			if searched > limit {
				t.Errorf("run %d: while %s, a frame searched for as long as %d events, want at most %d", seed, activity, searched, limit)
			}
		}
		perform := func(activity string, input func()) {
			frame(activity, input)
			for i := 0; i < 10 || r.Arriving(); i++ {
				frame(activity, func() { r.do(Tick{}) })
			}
		}

		r.settings.Speed = playback.Fastest
		for r.view.Now < end {
			r.player.Playing = true // also after a violation
			frame("playing", func() { r.do(Tick{}) })
		}
		perform("rewinding", func() { r.Apply(GoTo{At: end / 10, Hold: true}) })
		perform("seeking", func() { r.player.JumpToTime(end/2, playback.Arrival{}) })
		for range 10 {
			perform("stepping back", func() { r.key("ArrowLeft") })
		}
		for range 20 {
			perform("stepping", func() { r.key("ArrowRight") })
		}
		perform("drawing space-time", func() { r.key("#") })
		perform("drawing histories", func() { r.key("$") })
		r.mustDo("crash s1")
		perform("comparing futures", func() { r.key("%") })

		if seed == 0 && total < 5*limit {
			t.Errorf("setup: run 0 searched for as long as %d events in all, want at least %d", total, 5*limit)
		}
	}
}
