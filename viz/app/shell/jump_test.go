package shell

import (
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/frame/onscreen"
)

// The world keeps only the newest notes, but the timeline shows all notes of a jump.
func TestTimelineShowsSkippedEvents(t *testing.T) {
	slow.Test(t, "needs a large run")
	const end = netsim.Time(20 * time.Second)
	jumps := map[string]func(r *rig){
		"GoTo": func(r *rig) { r.goTo(end) },
		"Pass": func(r *rig) {
			if err := r.Pass(end.Duration()); err != nil {
				r.t.Errorf("passing %v: %v", end, err)
			}
		},
	}
	for name, jump := range jumps {
		t.Run(name, func(t *testing.T) {
			r := open(t, wide)
			r.mustDo("load append 1")
			jump(r)
			r.tick(1)
			if r.view.Now != end {
				t.Fatalf("the jump ends at %v, want %v", r.view.Now, end)
			}
			if _, noted := r.player.World.Notes(0); noted <= 4096 {
				t.Fatalf("the run has %d notes, want more than 4096, so that the world drops the oldest", noted)
			}
			if got := r.node("timeline").Value; strings.Contains(got, ", 0 terms") {
				t.Errorf("the timeline says %q, want it to count the terms that the jump skipped", got)
			}
		})
	}
}

func TestMoreThanADayAtOnceIsRefused(t *testing.T) {
	r := open(t, wide)
	err := r.Pass(24*time.Hour + 1)
	if err == nil || !strings.Contains(err.Error(), "24h") {
		t.Errorf("passing more than a day gives the error %v, want one that names 24h", err)
	}
	expect.Equal(t, "the time after the refusal", r.player.World.Now(), 0)
}

// busyScenario returns a scenario with so many events that a day of it fits no memory.
func busyScenario(t *testing.T) *script.Scenario {
	t.Helper()
	sc, err := script.Parse(strings.NewReader("servers 3\nclients 100\nlatency 100us\ndisk 0\nfor 0\n"), "busy")
	if err != nil {
		t.Fatalf("parsing the busy scenario: %v", err)
	}
	return sc
}

func TestAdvancingABusyRunStopsAtTheEventLimit(t *testing.T) {
	slow.Test(t, "needs a large run")
	r := openWith(t, wide, Options{Scenario: busyScenario(t)})
	const most = 20_000
	ended := r.player.AdvanceTo(netsim.Time(24*time.Hour), most)
	got := r.player.World.Events()
	expect.Equal(t, "the run reached 24h despite the limit of 20,000 events", ended, false)
	if got < most || got > most+most/2 {
		t.Errorf("the run played %v events, want %v to %v", got, most, most+most/2)
	}
	expect.Equal(t, "the displayed time, which should be the simulation's", r.view.Now, r.player.World.Now())
	// A jump to a given time ends exactly there.
	at := r.player.World.Now().Add(time.Millisecond + 1)
	expect.Equal(t, "a further 1ms jump arrived", r.player.AdvanceTo(at, most), true)
	expect.Equal(t, "the time after a further 1ms jump", r.player.World.Now(), at)
}

func TestOversizedRunReportsTheTimeReached(t *testing.T) {
	r := openWith(t, wide, Options{Scenario: busyScenario(t)})
	err := r.pass(24*time.Hour, 20_000) // Pass has a higher limit and takes longer
	now := r.player.World.Now().Duration()
	if err == nil || !strings.Contains(err.Error(), now.String()) {
		t.Errorf("got the error %v, want one that names the time reached, %v", err, now)
	}
	if now == 0 {
		t.Error("the time is still 0, want the run to advance until its event limit")
	}
}

// A window that opens at a later time responds from the start, and the user can stop the jump.
func TestAGoToCanBeStopped(t *testing.T) {
	slow.Test(t, "needs a large run")
	r := openWith(t, wide, Options{Scenario: busyScenario(t), Budget: 100})
	r.Apply(GoTo{At: netsim.Time(24 * time.Hour), Hold: true})
	if r.player.World.Now() != 0 {
		t.Fatalf("the run is at %v before the first tick, want 0", r.player.World.Now())
	}
	r.tick(60)
	expect.Equal(t, "60 ticks into a jump to 24h: the jump is under way", r.Arriving(), true)
	expect.Equal(t, "60 ticks into a jump to 24h: the run in the address", r.host.run, "")
	if r.player.World.Now() == 0 {
		t.Error("60 ticks into a jump to 24h: the time is still 0, want it to advance")
	}
	expect.Equal(t, "during a long jump: seek/progress is on screen", r.tree.Find("seek/progress") != nil, true)
	expect.Equal(t, "during a long jump: seek/cancel is on screen", r.tree.Find("seek/cancel") != nil, true)
	r.key("Space")
	now := r.player.World.Now()
	r.tick(60)
	expect.Equal(t, "after Space: a jump is under way", r.Arriving(), false)
	expect.Equal(t, "after Space: the time", r.player.World.Now(), now)
	expect.Equal(t, "after Space: the time in the address", r.host.at, now.Duration())
}

func TestInvalidDurationShowsAnExample(t *testing.T) {
	r := open(t, wide)
	for _, tt := range []struct {
		err   error
		found string
	}{
		{r.Advance("soon"), `"soon"`}, {r.Advance("-1s"), `"-1s"`}, {r.Advance(""), `""`},
		{r.Advance(strings.Repeat("x", 1e6)), `xx…"`}, {r.AdvanceBy(math.NaN()), "NaN"}, {r.AdvanceBy(-1), "-1"},
		{r.AdvanceBy(math.Inf(1)), "+Inf"}, {r.AdvanceBy(1e18), "1e+18"},
	} {
		text := fmt.Sprint(tt.err)
		expect.Contains(t, "the input "+tt.found+": the error", text, tt.found)
		expect.Contains(t, "the input "+tt.found+": the error's example", text, `"1.5s"`)
		expect.Contains(t, "the input "+tt.found+": the error's limit of 24h in ns", text, "86400000000000")
		if len(text) > 200 {
			t.Errorf("the input %s: the error has %d bytes, want at most 200: %.250s", tt.found, len(text), text)
		}
	}
	expect.Equal(t, "after invalid durations: the time", r.player.World.Now(), 0)
	err := r.AdvanceBy(1.5e9)
	r.must(err)
	expect.Equal(t, "after 1.5e9 ns: the time", r.player.World.Now(), 1.5e9)
}

// The address of a page may contain a run with an error that the user wants to correct.
func TestTheAddressOfAnUnopenedRunStaysUntilTheUserActs(t *testing.T) {
	for name, act := range map[string]func(*rig){
		"an action":        func(r *rig) { r.mustDo("crash s1") },
		"another seed":     func(r *rig) { r.Apply(newSeed{7}) },
		"another scenario": func(r *rig) { r.Apply(Open{"x", "servers 3\n"}) },
	} {
		h := new(memory)
		s, err := New(Options{Code: code, Host: h})
		if err != nil {
			t.Fatalf("creating the shell: %v", err)
		}
		s.KeepRun()
		r := &rig{Shell: s, model: &s.model, t: t, host: h, size: wide}
		r.tick(120) // time passes
		if h.run != "" {
			t.Fatalf("before any action, the address changed to %q, want no change", h.run)
		}
		act(r)
		r.tick(60)
		if h.run == "" {
			t.Errorf("after %s, the address is unchanged, want the new run in it", name)
		}
	}
}

func TestTheAddressOfARunThatCannotStartStays(t *testing.T) {
	r := openWith(t, wide, Options{Scenario: fourServers("no-such-rule")})
	r.player.Playing = true
	r.tick(120)
	if r.screen.Dialog() == onscreen.NoDialog {
		t.Error("no dialog is open, want an error about the unknown rule")
	}
	expect.Equal(t, "the run written to the address", r.host.run, "")
}
