//go:build slow

package browser

import (
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/performance"
	"github.com/chromedp/chromedp"

	"raftarium/internal/format/link"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/builtin"
)

// quiet is a run without any activity except that of the test.
const quiet = "servers 5\nclients 3\nseed 7\nlatency 4ms..8ms\nworkload none\nfor 0\n"

func start(scenario string) string { return "#" + link.Start{Scenario: scenario}.Encode() }

// Tests with the same screen share a page, because starting the program takes longer than the tests
// themselves.

func TestAWideScreenRespondsToMouseScriptsAndDrops(t *testing.T) {
	t.Parallel()
	r := open(t, wide, start(quiet))
	r.part("mouse", mouse)
	r.part("scripts and screen readers", scriptsAndScreenReaders)
	r.part("a scenario file is opened by drop", drop)
}

func TestASmallScreenRespondsToKeys(t *testing.T) {
	t.Parallel()
	r := open(t, desk, start(quiet))
	r.part("the keyboard types on the canvas", deskKeyboard)
	r.part("keys", keys) // last, because Tab has moved the focus from the canvas to a control
}

func TestAPhoneRespondsToTouchAndItsKeyboard(t *testing.T) {
	t.Parallel()
	r := open(t, phone, start(quiet))
	r.part("touch", touch)
	r.part("its keyboard", phoneKeyboard)
}

func mouse(t *testing.T, r *rig) {
	leader := r.leader()

	t.Run("a line dragged across links cuts them", func(t *testing.T) {
		r := r.of(t)
		// Server 1 is at the top. Draw a line from side to side just below it.
		n := r.node("server/1")
		x, _ := n.center()
		r.ok(r.Drag(x-n.W, n.Y+n.H+4, x+n.W, n.Y+n.H+4))
		s := r.state("the line below S1 cuts links", func(s State) bool { return len(s.Cuts) > 0 })
		for _, c := range s.Cuts {
			if c.From != "s1" && c.To != "s1" {
				t.Errorf("the line cut %s to %s, want only links of s1 cut", c.From, c.To)
			}
		}
		if len(s.Cuts) != 8 {
			t.Errorf("%d directions are cut, want 8, between S1 and each other server: %v", len(s.Cuts), s.Cuts)
		}
	})
	t.Run("a button heals", func(t *testing.T) {
		r := r.of(t)
		r.click("button/heal")
		r.state("Heal removes all cuts", func(s State) bool { return len(s.Cuts) == 0 })
	})
	t.Run("a server dragged out of the ring is isolated", func(t *testing.T) {
		r := r.of(t)
		n := r.node("server/1")
		x, y := n.center()
		r.ok(r.Drag(x, y, x+n.W*1.5, y))
		r.state("S1 is cut from four servers", func(s State) bool { return len(s.Cuts) == 8 })
		r.click("button/heal")
		r.state("Heal reconnects S1", func(s State) bool { return len(s.Cuts) == 0 })
	})
	t.Run("a button crashes the leader, and its own button restarts it", func(t *testing.T) {
		r := r.of(t)
		r.click("button/crash")
		r.state("the leader is down", func(s State) bool { return !s.Servers[leader-1].Up })
		r.click(fmt.Sprintf("restart/%d", leader))
		r.state("the crashed leader is up again", func(s State) bool { return s.Servers[leader-1].Up })
	})

	t.Run("a slider follows the mouse", func(t *testing.T) {
		r := r.of(t)
		r.click("button/more")
		defer r.click("button/more")
		n := r.node("slider/clients")
		// The track is in the middle of the row.
		r.ok(r.Drag(n.X+n.W*0.5, n.Y+n.H/2, n.X+n.W*0.99, n.Y+n.H/2))
		s := r.state("more than 3 clients", func(s State) bool { return len(s.Clients) > 3 })
		if len(s.Clients) != 9 {
			t.Errorf("dragging the clients slider to its right end gives %d clients, want 9", len(s.Clients))
		}
	})
	t.Run("a button fires Appends", func(t *testing.T) {
		r := r.of(t)
		r.click("button/fire")
		r.state("C1 and C2 are busy", func(s State) bool { return s.Clients[0].Busy && s.Clients[1].Busy })
		r.ok(r.Call("advance", "3s"))
		s, err := r.State()
		r.ok(err)
		expect.Equal(t, "C1's completed operations after 3 s", s.Clients[0].Completed, 1)
		if s.Servers[0].Commit == 0 {
			t.Error("S1's commit index is 0 three seconds after Fire, want at least 1")
		}
	})
	t.Run("the button of a card pauses its server", func(t *testing.T) {
		r := r.of(t)
		x, y := r.node("server/2").center()
		r.ok(r.RightClick(x, y))
		r.click("card/pause")
		r.state("server 2 is paused", func(s State) bool { return s.Servers[1].Paused })
	})
}

func keys(t *testing.T, r *rig) {
	leader := r.leader() // this has paused the run

	r.ok(r.Key(" "))
	r.state("Space resumes the run", func(s State) bool { return s.Playing })
	r.ok(r.Key(" "))
	before := r.state("a second Space pauses the run", func(s State) bool { return !s.Playing })
	r.ok(r.Frames(5))
	after, err := r.State()
	r.ok(err)
	expect.Equal(t, "the run's digest, which five paused frames must not change", after.Digest, before.Digest)
	expect.Equal(t, "the run's time in seconds after five paused frames", after.Time, before.Time)

	for digit := 1; digit <= 5; digit++ {
		if digit == leader {
			continue
		}
		r.ok(r.Key(fmt.Sprint(digit)))
		r.ok(r.Key("c"))
		r.state(fmt.Sprintf("the key c crashes the selected S%d", digit), func(s State) bool { return !s.Servers[digit-1].Up })
		r.ok(r.Key("C"))
		r.state(fmt.Sprintf("the key C restarts the selected S%d", digit), func(s State) bool { return s.Servers[digit-1].Up })
		break
	}
	r.ok(r.Key("i"))
	r.state("the key I cuts links", func(s State) bool { return len(s.Cuts) > 0 })
	r.ok(r.Key("h"))
	r.state("the key H removes all cuts", func(s State) bool { return len(s.Cuts) == 0 })
	r.ok(r.Key("a"))
	r.state("the key A makes all clients busy", func(s State) bool { return s.Clients[0].Busy && s.Clients[1].Busy && s.Clients[2].Busy })
	r.ok(r.Key("?"))
	r.labelled("dialog", "")
	r.ok(r.Key("\x1b"))
	r.until("Escape closes the help dialog", func() bool {
		list, err := r.Nodes()
		r.ok(err)
		for _, n := range list {
			if n.Role == "dialog" {
				return false
			}
		}
		return true
	})
	// With large type, a click still reaches the control under the pointer.
	small := r.node("button/play")
	r.ok(r.Key("w"))
	r.until("the key W enlarges the controls", func() bool { return r.node("button/play").H > small.H*1.2 })
	r.click("button/play")
	r.state("a click on the enlarged Play resumes the run", func(s State) bool { return s.Playing })
	r.click("button/play")
	r.state("a click on the enlarged Pause pauses the run", func(s State) bool { return !s.Playing })
	r.ok(r.Key("w"))
	r.until("a second W restores the controls' size", func() bool { return r.node("button/play").H < small.H*1.05 })

	r.ok(r.Key("\t"))
	r.until("Tab reaches the controls", func() bool {
		list, err := r.Nodes()
		r.ok(err)
		for _, n := range list {
			if n.Focused {
				return true
			}
		}
		return false
	})
}

func touch(t *testing.T, r *rig) {
	leader := r.leader()

	r.tap("button/play")
	r.state("a tap on Play resumes the run", func(s State) bool { return s.Playing })
	r.tap("button/play")
	r.state("a second tap pauses the run", func(s State) bool { return !s.Playing })
	px, py := r.node("button/play").center()
	r.ok(r.QuickTap(px, py))
	r.state("a tap between two frames resumes the run", func(s State) bool { return s.Playing })
	r.ok(r.QuickTap(px, py))
	r.state("a second tap between two frames pauses the run", func(s State) bool { return !s.Playing })

	r.tap("button/partition")
	r.state("a tap on Partition cuts links", func(s State) bool { return len(s.Cuts) > 0 })
	r.tap("button/heal")
	r.state("a tap on Heal removes all cuts", func(s State) bool { return len(s.Cuts) == 0 })

	x, y := r.node(fmt.Sprintf("server/%d", leader)).center()
	r.ok(r.Touch("touchStart", x, y))
	r.node("card/crash") // the card opens while the finger is still down
	r.ok(r.Touch("touchEnd"))
	r.tap("card/crash")
	r.state("a tap on the card's Crash crashes the leader", func(s State) bool { return !s.Servers[leader-1].Up })

	// The finger starts on empty ground beside S1, and passes below it.
	one := r.node("server/1")
	x, y = one.center()
	r.ok(r.Touch("touchStart", x-one.W*1.3, y))
	r.ok(r.Touch("touchMove", x-one.W*0.7, y+one.H))
	r.ok(r.Touch("touchMove", x, y+one.H))
	r.ok(r.Touch("touchEnd"))
	r.state("a swipe past S1 cuts links", func(s State) bool { return len(s.Cuts) > 0 })
}

func scriptsAndScreenReaders(t *testing.T, r *rig) {
	r.leader()

	// Use window.raftarium as other tests and teachers' pages do.
	for line, want := range map[string]string{
		"do partition s1 s2 | s3 s4 s5": "",
		"do crash s9":                   "s9",
		"do explode":                    "no action has that name",
		"advance 1.5s":                  "",
		"advance soon":                  "is not a duration",
	} {
		function, argument, _ := strings.Cut(line, " ")
		err := r.Call(function, argument)
		if want == "" {
			expect.Equal(t, fmt.Sprintf("the error of raftarium.%s(%q)", function, argument), err, nil)
		} else {
			expect.Contains(t, fmt.Sprintf("the error of raftarium.%s(%q)", function, argument), fmt.Sprint(err), want)
		}
	}
	before, err := r.State()
	r.ok(err)
	expect.Len(t, "one-way cuts after partition s1 s2 | s3 s4 s5", before.Cuts, 12)
	expect.Equal(t, "the seed in raftarium.state()", before.Seed, 7)
	expect.Equal(t, "servers in raftarium.state()", len(before.Servers), 5)
	if !before.Verdict.Safety {
		t.Errorf("raftarium.state() reports an unsafe run, want a safe one; the violations: %+v", before.Verdict.Violations)
	}
	if both, err := Eval[bool](r.Page, `raftarium.ready.then((api) => api === raftarium)`); err != nil || !both {
		t.Errorf("raftarium.ready doesn't resolve to raftarium (error %v)", err)
	}
	r.ok(r.Call("do", "heal"))

	// Any argument from a script gets an answer, and the program continues.
	for call, want := range map[string]string{
		`do(1n)`: "takes an action line", `do()`: "takes an action line", `press(1n)`: "false", `press({})`: "false",
		`advance(1n)`: `"1" is not a duration`, `advance(NaN)`: "NaN is not a duration", `advance(-1)`: "-1 is not a duration",
		`advance(null)`: `"null" is not a duration`, `advance(Symbol())`: `"Symbol()" is not a duration`,
		`advance(Infinity)`: "86400000000000", `advance('x'.repeat(1e6))`: `x…" is not a duration`,
		`advance({toString() { throw 1 }})`: "is not a duration", `advance()`: "is not a duration",
	} {
		got, err := Eval[string](r.Page, `String(raftarium.`+call+`)`)
		expect.Equal(t, "the exception from raftarium."+call, err, nil)
		if !strings.Contains(got, want) {
			t.Errorf("raftarium.%s returns %.300q, want %q in it", call, got, want)
		}
		if len(got) > 200 {
			t.Errorf("raftarium.%s returns %d bytes, want at most 200: %.300q", call, len(got), got)
		}
	}
	if after, err := r.State(); err != nil || after.Time != before.Time {
		t.Errorf("after the invalid calls, the time is %v s, want %v s as before (error %v)", after.Time, before.Time, err)
	}

	// Use the mirror as assistive technology does.
	r.press("button/fire")
	r.state("a screen reader's press on Fire makes C1 busy", func(s State) bool { return s.Clients[0].Busy })
	r.press("button/partition")
	r.state("a screen reader's press on Partition cuts links", func(s State) bool { return len(s.Cuts) > 0 })
	r.press("button/heal")
	r.state("a screen reader's press on Heal removes all cuts", func(s State) bool { return len(s.Cuts) == 0 })
	r.until("the status for screen readers mentions the heal", func() bool {
		text, err := Eval[string](r.Page, `document.getElementById('status').textContent`)
		r.ok(err)
		return strings.Contains(strings.ToLower(text), "heal")
	})
}

// ourCode returns the code that the command runs.
func ourCode() cluster.Code { return builtin.Code() }

// replay repeats a run natively, up to an event.
func replay(t *testing.T, text string, events uint64) string {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(text), "the run")
	if err != nil {
		t.Fatalf("parsing the page's scenario %q: %v", text, err)
	}
	s, err := cluster.Open(ourCode(), sc, cluster.Options{})
	if err != nil {
		t.Fatalf("opening the page's scenario %q: %v", text, err)
	}
	for uint64(s.Events()) < events && s.Step() {
	}
	return fmt.Sprintf("%016x", s.Digest())
}

func TestTheRunIsTheSameAsNativeAndOutlivesAReload(t *testing.T) {
	t.Parallel()
	// The browser with normal settings optimises the code, which must not change the result.
	r := openPlain(t, desk, start("servers 5\nclients 4\nseed 11\nloss 3%\nworkload mixed\nfor 0\nat 900ms crash s2\nat 1.5s restart s2\n"))
	r.leader()
	r.ok(r.Call("advance", "1.2s"))
	r.ok(r.Call("do", "partition s1 s2 | s3 s4 s5"))
	r.ok(r.Call("advance", "700ms"))
	r.ok(r.Call("do", "heal"))
	r.ok(r.Call("advance", "300ms"))
	before, err := r.State()
	r.ok(err)

	// The address contains the run after the page has received it.
	var at link.Start
	r.until(fmt.Sprintf("the address holds the heal and the time %v s", before.Time), func() bool {
		hash, err := Eval[string](r.Page, `location.hash`)
		r.ok(err)
		at, err = link.Parse(hash)
		r.ok(err)
		return strings.Contains(at.Scenario, "heal") && at.At.Seconds() == before.Time
	})
	if got := replay(t, at.Scenario, before.Events); got != before.Digest {
		t.Errorf("the page has digest %s, want %s as in the native replay of\n%s", before.Digest, got, at.Scenario)
	}

	r.ok(r.Reload())
	after, err := r.State()
	r.ok(err)
	expect.Equal(t, "the paused run is playing after the reload", after.Playing, false)
	expect.Equal(t, "the run's digest, which a reload must not change", after.Digest, before.Digest)
	expect.Equal(t, "the run's time in seconds after the reload", after.Time, before.Time)
}

func TestAnInvalidOrIncompleteAddressOpensItsValidPart(t *testing.T) {
	t.Parallel()
	const wrong = "#s=servers%203%0Aseed%2012&at=abc"
	r := open(t, desk, wrong)
	r.labelled("dialog", "")
	s := r.state("the run plays past 0.1 s despite at=abc", func(s State) bool { return s.Time > 0.1 }) // the address is updated twice a second
	expect.Equal(t, "servers at "+wrong, len(s.Servers), 3)
	expect.Equal(t, "the seed at "+wrong, s.Seed, 12)
	// The page writes the address with a short delay.
	if got, err := Eval[string](r.Page, `new Promise((done) => setTimeout(() => done(location.hash), 500))`); err != nil || got != wrong {
		t.Errorf("the address became %s (error %v), want it to stay %s", got, err, wrong)
	}
	r.ok(r.Call("do", "crash s1"))
	r.until("a valid address with crash s1 replaces the invalid one", func() bool {
		text, err := Eval[string](r.Page, `location.hash`)
		r.ok(err)
		at, err := link.Parse(text)
		return err == nil && strings.Contains(at.Scenario, "crash s1")
	})

	r.ok(r.Go(r.base + "?#at=1.5s"))
	s, err := r.State()
	r.ok(err)
	if s.Time < 1.5 {
		t.Errorf("#at=1.5s opens at %v s, want at least 1.5 s", s.Time)
	}
	expect.Equal(t, "servers at #at=1.5s", len(s.Servers), 5)
}

// firstFrameGoal is the goal on an idle machine. Tests run on a busy one, so firstFrameLimit applies to the
// processor time of the page's thread.
const (
	firstFrameGoal  = 1500 * time.Millisecond
	firstFrameLimit = 8 * firstFrameGoal
	// programLimit is the maximum size of the compressed WebAssembly, in bytes.
	programLimit = 6_700_000
)

func TestThePageIsSmallAndLoadsQuicklyWithoutExternalRequests(t *testing.T) {
	t.Parallel()
	r := openPlain(t, View{Width: 640, Height: 480, Settings: Visited}, "")
	base, err := url.Parse(r.base)
	r.ok(err)
	list := r.Requests()
	if len(list) < 3 {
		t.Fatalf("the test saw only the requests %q, want at least 3", list)
	}
	for _, one := range list {
		u, err := url.Parse(one)
		r.ok(err)
		if u.Host != base.Host && u.Scheme != "data" && u.Scheme != "blob" && u.Scheme != "about" {
			t.Errorf("the page requests %s, want only requests to %s", one, base.Host)
		}
	}

	program := slices.IndexFunc(list, func(u string) bool { return strings.Contains(u, ".wasm") })
	if program < 0 {
		t.Fatalf("the page requests %q, want a .wasm file among them", list)
	}
	req, err := http.NewRequestWithContext(t.Context(), http.MethodHead, list[program], nil)
	r.ok(err)
	req.Header.Set("Accept-Encoding", "br")
	res, err := http.DefaultClient.Do(req)
	r.ok(err)
	r.ok(res.Body.Close())
	expect.Equal(t, "the .wasm file's Content-Encoding", res.Header.Get("Content-Encoding"), "br")
	if n := res.ContentLength; n < 1 || n > programLimit {
		t.Errorf("the compressed .wasm file has %d bytes, want 1 to %d", n, programLimit)
	}

	best, err := r.FirstFrame()
	r.ok(err)
	emulate(r, performance.Enable, performance.EnableParams{})
	before := r.threadTime()
	r.ok(r.Reload())
	work := r.threadTime() - before
	again, err := r.FirstFrame()
	r.ok(err)
	best = min(best, again)
	t.Logf("the first frame is there after %s (goal: %s on an idle machine)", best.Round(time.Millisecond), firstFrameGoal)
	if work > firstFrameLimit {
		t.Errorf("the first frame took %s of processor time, want at most %s", work, firstFrameLimit)
	}
}

// threadTime returns the processor time that the page's main thread has used. The performance metrics must be enabled.
func (r *rig) threadTime() time.Duration {
	r.t.Helper()
	ctx, stop := r.stepContext()
	defer stop()
	all, err := chromedp.Call(ctx, performance.GetMetrics, cdp.Empty{})
	r.ok(err)
	i := slices.IndexFunc(all.Metrics, func(m *performance.Metric) bool { return m.Name == "ThreadTime" })
	return time.Duration(all.Metrics[i].Value * float64(time.Second))
}
