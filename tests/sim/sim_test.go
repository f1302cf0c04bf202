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

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
	"raftarium/tests/exercises/reference/service"
	"raftarium/tests/internal/driver"
	"raftarium/tests/secondnode"
)

func contains(t *testing.T, got any, want ...string) {
	t.Helper()
	for _, w := range want {
		if !strings.Contains(fmt.Sprint(got), w) {
			t.Errorf("%q is missing in: %v", w, got)
		}
	}
}

func TestConcurrentAppendsApplyOnceAndRepeat(t *testing.T) {
	for i, options := range [][]Option{
		{Set("loss", "10%"), Set("duplicate", "20%")},
		{Set("window", "3"), Set("sessions", "registered")},
		{Set("clients", "2"), Set("workload", "mixed"), Set("faults", "crash"), Set("for", "4s")},
		{Raft(secondnode.Implementation()), Service(service.Server(), service.Client())},
	} {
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
			if got := a.Get("my key"); len(got) != 15 || strings.Count(got, "a\n") != 5 {
				t.Errorf("options %d, seed %d: the value is %q", i, seed, got)
			}
			return c.View().Digest
		}
		if first := run(1); first != run(1) || first == run(2) {
			t.Errorf("options %d: the run is not a function of its seed", i)
		}
	}
}

func TestErrorsTellWhetherAnOperationMayTakeEffect(t *testing.T) {
	c := Test(t, Timeout(time.Second), Set("sessions", "registered"))
	ck, ctx := c.Client(), t.Context()
	canceled, cancel := context.WithCancel(ctx)
	cancel()
	expect := func(err, cause error, maybe bool, text string) {
		t.Helper()
		if cause != nil && !errors.Is(err, cause) || errors.Is(err, kv.ErrMaybe) != maybe {
			t.Errorf("got %v, want cause %v and ErrMaybe %v", err, cause, maybe)
		}
		contains(t, err, text)
	}
	expect(ck.Client.Append(canceled, "x", "canceled"), context.Canceled, false, "canceled")
	_, err := ck.Client.StartAppend("x", "a").Wait(canceled)
	expect(err, context.Canceled, true, "may have taken effect")
	c.Wait(time.Second)
	reader := c.Client()
	c.Partition(ck, reader)
	expect(ck.Client.Append(ctx, "x", "b"), ErrTimeout, true, "c1 is cut off from s1 s2 s3")
	expect(ck.Client.Append(ctx, "x", "queued"), ErrTimeout, false, `queued behind "append x b"`)
	_, err = reader.Client.Get(ctx, "x")
	expect(err, ErrTimeout, false, "no effect")
	if c.Now() != 4*time.Second {
		t.Errorf("four waits of 1s took %v", c.Now())
	}
	c.Heal()
	if got := ck.Get("x"); got != "ab" {
		t.Errorf("x is %q, want ab", got)
	}
	c.Do("cut %v -> %v", c.Leader(), ck)
	call := ck.Client.StartAppend("x", "c")
	c.Wait(50 * time.Millisecond)
	c.Do("expire %v", ck)
	c.Heal()
	_, err = call.Wait(ctx)
	expect(err, nil, true, "session expired")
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
		t.Errorf("the test passed: %v", r)
	}
	return r.String()
}

func TestFailuresNameTheirCause(t *testing.T) {
	for want, option := range map[string]Option{
		"1 to 25": Servers(0), "latency": Set("latenzy", "1ms"), "above 0": Timeout(0),
		"need a duration": Set("faults", "crash"), "needs a Raft": Raft(raft.Implementation{}),
	} {
		contains(t, failure(t, func(*TestCluster) {}, option), want)
	}
	for want, steps := range map[string]func(*TestCluster){
		`action "restart s9"`:      func(c *TestCluster) { c.Restart(9) },
		"cannot wait for -1s":      func(c *TestCluster) { c.Wait(-time.Second) },
		"the condition timed out":  func(c *TestCluster) { c.Until(driver.Never) },
		"a leader timed out":       func(c *TestCluster) { c.Crash(1, 2); c.Leader() },
		"`expect s1 leads` failed": func(c *TestCluster) { c.Do("expect s1 leads") },
	} {
		contains(t, failure(t, steps), want, "\n  open     raftarium ", "\nthe test has failed, at ")
	}
	broken := Raft(raft.Implementation{New: func() raft.Machine { panic("my bug") }})
	contains(t, failure(t, func(*TestCluster) {}, broken), "machine contract is violated", "my bug", "PROGRAM")
	out := failure(t, func(c *TestCluster) { c.Client().Put("x", "a") }, Set("without", "majority-to-commit"))
	if contains(t, out, "--at violation", "\nviolation of acknowledged means durable at 0.", "^^^ only 1 of 3", "^ majority-to-commit is off"); strings.Count(out, "is violated") != 1 {
		t.Errorf("the violation must appear once: %s", out)
	}
}

func TestLogNamesTheEndOfRandomFaults(t *testing.T) {
	for length, want := range map[string]string{"2s": "too short for random faults", "2.2s": "too short", "20s": "end at 16s"} {
		r := &recorder{}
		Test(r, Set("faults", "crash"), Set("for", length))
		contains(t, r.String(), want)
	}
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
	contains(t, out, "seed 7\n", "TestMine-a-case-seed7")
	text, _ := os.ReadFile(regexp.MustCompile(`raftarium "?(.*\.raft)`).FindStringSubmatch(out)[1])
	sc, err := script.Parse(strings.NewReader(string(text)), "saved")
	if err != nil {
		t.Fatal(err)
	}
	s, err := cluster.Open(builtin.Code(), sc, cluster.Options{})
	if err != nil || !s.Advance(sc.Config.For) || fmt.Sprint(s.Stats().Messages, s.AppendState(nil)) != state {
		t.Errorf("the file has another run (error: %v):\n%s", err, text)
	}
}

func TestReportFitsTheIndentationAndHasNoControlCodes(t *testing.T) {
	const key, value = "k\x1b[2J\u009b", "v\a\r\x9b"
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
		contains(t, out, want)
		if !utf8.ValidString(out) || strings.ContainsFunc(out, func(r rune) bool { return r != '\n' && unicode.IsControl(r) }) {
			t.Errorf("%q", out)
		}
		for line := range strings.Lines(out) {
			if strings.HasPrefix(line, "  ") && !strings.Contains(line, ".raft") && len(line) > 72+len("\n") {
				t.Errorf("too wide: %s", line)
			}
		}
	}
}
