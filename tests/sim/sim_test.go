package sim

import (
	"context"
	"errors"
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"
	"unicode"
	"unicode/utf8"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
	"raftarium/tests/exercises/reference/service"
	"raftarium/tests/internal/driver"
	"raftarium/tests/secondnode"
)

func contains(t *testing.T, what string, got any, want ...string) {
	t.Helper()
	expect.Contains(t, what, fmt.Sprint(got), want...)
}

func TestConcurrentAppendsApplyOnceAndRepeat(t *testing.T) {
	for name, options := range map[string][]Option{
		"lossy network":       {Set("loss", "10%"), Set("duplicate", "20%")},
		"window and sessions": {Set("window", "3"), Set("sessions", "registered")},
		"load and crashes":    {Set("clients", "2"), Set("workload", "mixed"), Set("faults", "crash"), Set("for", "4s")},
		"other code":          {Raft(secondnode.Implementation()), Service(service.Server(), service.Client())},
	} {
		t.Run(name, func(t *testing.T) {
			run := func(seed uint64) uint64 {
				c := Test(t, append(options, Seed(seed))...)
				a, b, old := c.Client(), c.Client(), c.Leader()
				var calls []*TestCall
				for range 5 {
					calls = append(calls, a.StartAppend("my key", "a\n"), b.StartAppend("my key", "\xff"))
				}
				c.Until(calls[2].Done)
				c.Partition(old)
				c.Wait(time.Second)
				c.Heal()
				for _, call := range calls {
					call.Wait()
				}
				c.Wait(time.Second) // for a random fault
				got := a.Get("my key")
				what := fmt.Sprintf("seed %d: the value %q after five Appends per client", seed, got)
				expect.Equal(t, what+": bytes", len(got), 15)
				expect.Equal(t, what+`: copies of "a\n"`, strings.Count(got, "a\n"), 5)
				return c.View().Digest
			}
			first := run(1)
			expect.Equal(t, "the digest of a second run with seed 1, which must equal the first run's", run(1), first)
			expect.Equal(t, "seeds 1 and 2 give the same digest", run(2) == first, false)
		})
	}
}

func TestErrorsTellWhetherAnOperationMayTakeEffect(t *testing.T) {
	c := Test(t, Timeout(time.Second), Set("sessions", "registered"))
	ck, ctx := c.Client(), t.Context()
	canceled, cancel := context.WithCancel(ctx)
	cancel()
	wantError := func(step string, err, cause error, maybe bool, text string) {
		t.Helper()
		if cause != nil && !errors.Is(err, cause) {
			t.Errorf("%s: got the error %v, want it to wrap %q", step, err, cause)
		}
		expect.Equal(t, fmt.Sprintf("%s: the error `%v` wraps kv.ErrMaybe", step, err), errors.Is(err, kv.ErrMaybe), maybe)
		contains(t, step+": the error", err, text)
	}
	wantError("an Append with a canceled context", ck.Client.Append(canceled, "x", "canceled"), context.Canceled, false, "canceled")
	_, err := ck.Client.StartAppend("x", "a").Wait(canceled)
	wantError("a canceled wait for an Append", err, context.Canceled, true, "may have taken effect")
	c.Wait(time.Second)
	reader := c.Client()
	c.Partition(ck, reader)
	wantError("an Append while cut off", ck.Client.Append(ctx, "x", "b"), ErrTimeout, true, "c1 is cut off from s1 s2 s3")
	wantError("a queued Append", ck.Client.Append(ctx, "x", "queued"), ErrTimeout, false, `queued behind "append x b"`)
	_, err = reader.Client.Get(ctx, "x")
	wantError("a Get while cut off", err, ErrTimeout, false, "no effect")
	expect.Equal(t, "the time after four waits of 1s", c.Now(), 4*time.Second)
	c.Heal()
	expect.Equal(t, "x after the heal, without the canceled and the queued Append", ck.Get("x"), "ab")
	c.Do("cut %v -> %v", c.Leader(), ck)
	call := ck.Client.StartAppend("x", "c")
	c.Wait(50 * time.Millisecond)
	c.Do("expire %v", ck)
	c.Heal()
	_, err = call.Wait(ctx)
	wantError("an Append whose session expires", err, nil, true, "session expired")
}

// recorder is a TB that collects the output of a test.
type recorder struct {
	strings.Builder
	failed  bool
	cleanup func()
}

func (*recorder) Helper()                     {}
func (*recorder) Name() string                { return "TestMine/a $case" }
func (r *recorder) Cleanup(f func())          { r.cleanup = f }
func (r *recorder) Failed() bool              { return r.failed }
func (r *recorder) Logf(f string, a ...any)   { fmt.Fprintf(r, f+"\n", a...) }
func (r *recorder) Errorf(f string, a ...any) { r.failed = true; r.Logf(f, a...) }
func (r *recorder) Fatalf(f string, a ...any) { r.Errorf(f, a...); driver.Must(errors.New("fatal")) }

// failure returns the output of a test that must fail.
func failure(t *testing.T, steps func(*TestCluster), options ...Option) string {
	t.Setenv("TMPDIR", t.TempDir())
	t.Setenv("TMP", t.TempDir()) // for Windows
	r := &recorder{cleanup: func() {}}
	_ = driver.Catch(func() { steps(Test(r, options...)) })
	if r.cleanup(); !r.failed {
		t.Errorf("the inner test passed, want a failure; its output: %v", r)
	}
	return r.String()
}

func TestFailuresNameTheirCause(t *testing.T) {
	for want, option := range map[string]Option{
		"1 to 25": Servers(0), "latency": Set("latenzy", "1ms"), "above 0": Timeout(0),
		"need a duration": Set("faults", "crash"), "needs a Raft": Raft(raft.Implementation{}),
	} {
		contains(t, "the report on an invalid option", failure(t, func(*TestCluster) {}, option), want)
	}
	for want, steps := range map[string]func(*TestCluster){
		`action "restart s9"`:      func(c *TestCluster) { c.Restart(9) },
		"cannot wait for -1s":      func(c *TestCluster) { c.Wait(-time.Second) },
		"the condition timed out":  func(c *TestCluster) { c.Until(driver.Never) },
		"a leader timed out":       func(c *TestCluster) { c.Crash(1, 2); c.Leader() },
		"`expect s1 leads` failed": func(c *TestCluster) { c.Do("expect s1 leads") },
	} {
		contains(t, "the report on a failed step", failure(t, steps), want, "\n  open     raftarium ", "\nthe test has failed, at ")
	}
	broken := Raft(raft.Implementation{New: func() raft.Machine { panic("my bug") }})
	contains(t, "the report on a Raft that panics", failure(t, func(*TestCluster) {}, broken), "machine contract is violated", "my bug", "PROGRAM")
	out := failure(t, func(c *TestCluster) { c.Client().Put("x", "a") }, Set("without", "majority-to-commit"))
	contains(t, "the report on a violation", out, "--at violation", "\nviolation of acknowledged means durable at 0.", "^^^ only 1 of 3", "^ majority-to-commit is off")
	if n := strings.Count(out, "is violated"); n != 1 {
		t.Errorf("the report says \"is violated\" %d times, want once:\n%s", n, out)
	}
}

func TestLogNamesTheEndOfRandomFaults(t *testing.T) {
	r := &recorder{}
	Test(r, Set("faults", "crash"), Set("for", "20s"))
	contains(t, "the log of a run of 20s", r.String(), "end at 16s")
}

func TestFailedTestSavesItsRun(t *testing.T) {
	t.Setenv("RAFTARIUM_SEED", "7")
	var state string
	out := failure(t, func(c *TestCluster) {
		c.Client().Put("a key", "\"#\n\xff")
		c.Wait(3 * time.Second)
		state = fmt.Sprint(c.run.Stats().Messages, c.run.AppendState(nil))
		c.t.Errorf("an assertion of the user")
	}, Set("faults", "crash"), Set("for", "10s"), Set("loss", "5%"))
	contains(t, "the report", out, "seed 7\n", "TestMine-a-case-seed7")
	path := regexp.MustCompile(`raftarium "?(.*\.raft)`).FindStringSubmatch(out)
	if path == nil {
		t.Fatalf("want the path of a .raft file in the report, got:\n%s", out)
	}
	text, err := os.ReadFile(path[1])
	if err != nil {
		t.Fatalf("reading the file that the report names: %v", err)
	}
	sc, err := script.Parse(strings.NewReader(string(text)), "saved")
	if err != nil {
		t.Fatalf("parsing the saved file %q: %v", text, err)
	}
	s, err := cluster.Open(builtin.Code(), sc, cluster.Options{})
	if err != nil {
		t.Fatalf("cannot open the saved file: %v\n%s", err, text)
	}
	expect.Equal(t, "the saved run reaches its end", s.Advance(sc.Config.For), true)
	if fmt.Sprint(s.Stats().Messages, s.AppendState(nil)) != state {
		t.Errorf("the saved run ends in another state than the test did:\n%s", text)
	}
}

func TestReportFitsTheIndentationAndHasNoControlCodes(t *testing.T) {
	for name, special := range map[string]string{"ESC": "\x1b[2J", "CSI": "\u009b", "bell": "\a", "CR": "\r", "invalid UTF-8": "\x9b"} {
		t.Run(name, func(t *testing.T) { wantPrintableReports(t, "k"+special, "v"+special) })
	}
	t.Run("all together", func(t *testing.T) { wantPrintableReports(t, "k\x1b[2J\u009b", "v\a\r\x9b") })
}

func wantPrintableReports(t *testing.T, key, value string) {
	for want, steps := range map[string]func(*TestCluster){
		"^^^ a retry of entry": func(c *TestCluster) {
			ck := c.Client()
			ck.Put(key, value)
			c.Do("lose reply %v", ck)
			ck.Append(key, value)
		},
		"down, term": func(c *TestCluster) { c.Crash(1, 2); c.Client().Put(key, value) },
	} {
		out := failure(t, steps, Set("without", "session-table"))
		contains(t, "the report", out, want)
		if !utf8.ValidString(out) {
			t.Errorf("got the report %q, want valid UTF-8", out)
		}
		if i := strings.IndexFunc(out, func(r rune) bool { return r != '\n' && unicode.IsControl(r) }); i >= 0 {
			t.Errorf("the report has the control code %.1q, want none: %q", out[i:], out)
		}
		for line := range strings.Lines(out) {
			if strings.HasPrefix(line, "  ") && !strings.Contains(line, ".raft") && len(line) > 72+len("\n") {
				t.Errorf("got a line of %d bytes, want at most 72: %s", len(line)-1, line)
			}
		}
	}
}
