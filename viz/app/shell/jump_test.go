package shell

import (
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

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
				r.t.Error(err)
			}
		},
	}
	for name, jump := range jumps {
		r := open(t, wide)
		if err := r.Do("load append 1"); err != nil {
			t.Fatal(err)
		}
		jump(r)
		r.tick(1)
		if _, noted := r.player.World.Notes(0); r.view.Now != end || noted <= 4096 {
			t.Fatalf("%s ended at %v, over %d notes: the test needs more", name, r.view.Now, noted)
		}
		n := r.tree.Find("timeline")
		if n == nil || strings.Contains(n.Value, ", 0 terms") {
			t.Errorf("after %s the timeline says %+v", name, n)
		}
	}
}

func TestMoreThanADayAtOnceIsRefused(t *testing.T) {
	r := open(t, wide)
	err := r.Pass(24*time.Hour + 1)
	if err == nil || !strings.Contains(err.Error(), "24h") || r.player.World.Now() != 0 {
		t.Errorf("a day and more: %v, and it is %v", err, r.player.World.Now())
	}
}

// busy returns a scenario with so many events that a day of it fits no memory.
func busy(t *testing.T) *script.Scenario {
	t.Helper()
	sc, err := script.Parse(strings.NewReader("servers 3\nclients 100\nlatency 100us\ndisk 0\nfor 0\n"), "busy")
	if err != nil {
		t.Fatal(err)
	}
	return sc
}

func TestBusyRunsAdvanceByEvents(t *testing.T) {
	slow.Test(t, "needs a large run")
	r := openWith(t, wide, Options{Scenario: busy(t)})
	const most = 20_000
	ended := r.player.AdvanceTo(netsim.Time(24*time.Hour), most)
	if got := r.player.World.Events(); ended || got < most || got > most+most/2 {
		t.Errorf("%d events later it is %v, and that is the end: %v; want about %d", got, r.player.World.Now().Duration(), ended, most)
	}
	if r.view.Now != r.player.World.Now() {
		t.Errorf("it is %v, and the picture says %v", r.player.World.Now(), r.view.Now)
	}
	// A jump to a given time ends exactly there.
	if at := r.player.World.Now().Add(time.Millisecond + 1); !r.player.AdvanceTo(at, most) || r.player.World.Now() != at {
		t.Errorf("it is %v, want %v", r.player.World.Now(), at)
	}
}

func TestOversizedRunReportsTheTimeReached(t *testing.T) {
	r := openWith(t, wide, Options{Scenario: busy(t)})
	err := r.pass(24*time.Hour, 20_000) // Pass has a higher limit and takes longer
	now := r.player.World.Now().Duration()
	if err == nil || !strings.Contains(err.Error(), now.String()) || now == 0 {
		t.Errorf("at %v, after %d events: %v", now, r.player.World.Events(), err)
	}
}

// A window that opens at a later time responds from the start, and the user can stop the jump.
func TestAGoToCanBeStopped(t *testing.T) {
	slow.Test(t, "needs a large run")
	r := openWith(t, wide, Options{Scenario: busy(t), Budget: 100})
	r.Apply(GoTo{At: netsim.Time(24 * time.Hour), Hold: true})
	if r.player.World.Now() != 0 {
		t.Fatalf("it is %v before the first tick", r.player.World.Now())
	}
	r.tick(60)
	if now := r.player.World.Now(); !r.Arriving() || now == 0 || r.host.run != "" {
		t.Errorf("after 60 ticks it is %v, on the way: %v; the host was told %q", now, r.Arriving(), r.host.run)
	}
	if r.tree.Find("seek/progress") == nil || r.tree.Find("seek/cancel") == nil {
		t.Error("a long jump shows no progress or no Cancel button")
	}
	r.key("Space")
	now := r.player.World.Now()
	r.tick(60)
	if r.Arriving() || r.player.World.Now() != now || r.host.at != now.Duration() {
		t.Errorf("stopped at %v, it is %v, and the host was told %v", now, r.player.World.Now(), r.host.at)
	}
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
		if !strings.Contains(text, tt.found) || !strings.Contains(text, `"1.5s"`) || !strings.Contains(text, "86400000000000") || len(text) > 200 {
			t.Errorf("want %s and what would be right in %.300s", tt.found, text)
		}
	}
	if r.player.World.Now() != 0 {
		t.Errorf("time went on to %v", r.player.World.Now())
	}
	if err := r.AdvanceBy(1.5e9); err != nil || r.player.World.Now() != 1.5e9 {
		t.Errorf("%v, and it is %v", err, r.player.World.Now())
	}
}

// The address of a page may contain a run with an error that the user wants to correct.
func TestTheHostKeepsARunThatWasNotOpenedUntilSomethingIsDone(t *testing.T) {
	for name, act := range map[string]func(*rig){
		"an action":        func(r *rig) { _ = r.Do("crash s1") },
		"another seed":     func(r *rig) { r.Apply(newSeed{7}) },
		"another scenario": func(r *rig) { r.Apply(Open{"x", "servers 3\n"}) },
	} {
		h := new(memory)
		s, err := New(Options{Code: code, Host: h})
		if err != nil {
			t.Fatal(err)
		}
		s.KeepRun()
		r := &rig{Shell: s, model: &s.model, t: t, host: h, size: wide}
		r.tick(120) // time passes
		if h.run != "" {
			t.Fatalf("the host was told\n%s", h.run)
		}
		act(r)
		r.tick(60)
		if h.run == "" {
			t.Errorf("%s, and the host was not told", name)
		}
	}
}

func TestTheHostKeepsARunThatCannotStart(t *testing.T) {
	r := openWith(t, wide, Options{Scenario: fourServers("no-such-rule")})
	r.player.Playing = true
	r.tick(120)
	if r.screen.Dialog() == onscreen.NoDialog || r.host.run != "" {
		t.Errorf("dialog %v, and the host was told\n%s", r.screen.Dialog(), r.host.run)
	}
}
