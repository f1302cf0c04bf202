package sim

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/secondnode"
)

// idle is a Raft that ignores every event.
type idle struct{ raft.Machine }

func (idle) Step(raft.Event, *raft.Effects) {}
func (m idle) Clone() raft.Machine          { return m }

const (
	noProgress  = "progress not judged: "
	noOperation = "no operation completed"
)

// finalLog returns the lines that a passing test logs at its end.
func finalLog(t *testing.T, steps func(*TestCluster), options ...Option) string {
	t.Helper()
	log := new(recorder)
	steps(Test(log, options...))
	log.Reset()
	log.cleanup()
	if log.failed {
		t.Fatalf("the inner test failed, want a pass; its output: %v", log)
	}
	return log.String()
}

func TestLogNamesAnEmptyPass(t *testing.T) {
	idleRaft := Raft(raft.Implementation{Name: "idle", New: func() raft.Machine { return idle{secondnode.Implementation().New()} }})
	put := func(c *TestCluster) { c.Client().Put("x", "a") }
	for _, c := range []struct {
		name    string
		options []Option
		steps   func(*TestCluster)
		want    []string
	}{
		{"a completed Put", nil, put, nil},
		{"loss without faults", []Option{Set("loss", "1%"), Set("for", "60s")}, put, []string{noProgress + "1% of messages are lost"}},
		{"no steps", nil, func(*TestCluster) {}, []string{noProgress}},
		{"an operation without a wait", nil, func(c *TestCluster) { c.Client().StartGet("x") }, []string{noProgress, noOperation}},
		{"an operation without a majority", nil, func(c *TestCluster) {
			c.Crash(1, 2)
			c.Client().StartPut("x", "a")
			c.Wait(5 * time.Second)
		}, []string{noProgress, noOperation}},
		{"one operation of two", nil, func(c *TestCluster) {
			put(c)
			c.Client().StartGet("x")
		}, nil},
		{
			"a workload on an idle Raft", []Option{idleRaft, Set("loss", "1%"), Set("workload", "mixed"), Set("clients", "2")},
			func(c *TestCluster) { c.Wait(5 * time.Second) }, []string{noProgress, noOperation},
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			log := finalLog(t, c.steps, c.options...)
			expect.Contains(t, "the log", log, c.want...)
			expect.Equal(t, fmt.Sprintf("the number of lines in the log %q", log), strings.Count(log, "\n"), len(c.want))
		})
	}
}

func TestLogNamesIgnoredRequests(t *testing.T) {
	steps := func(c *TestCluster) {
		ck := c.Client()
		for range 50 {
			ck.Append("x", "a")
		}
		c.Do("transfer %v", c.Leader()%3+1)
		c.Wait(3 * time.Second)
	}
	log := finalLog(t, steps, Raft(secondnode.Implementation()), Set("snapshot", "100"))
	expect.Contains(t, "the log with a Raft that has only Figure 2", log, `ignored: the "snapshot" setting`, `ignored: the "transfer" action`)
	expect.Equal(t, "the log with our own Raft", finalLog(t, steps, Set("snapshot", "100")), "")
}

// finish runs a test with the given steps, and returns its outcome.
func finish(steps func(*TestCluster), options ...Option) *recorder {
	log := new(recorder)
	steps(Test(log, options...))
	log.cleanup()
	return log
}

func TestATestFailsExactlyIfNoFaultHappened(t *testing.T) {
	seen := map[bool]int{}
	for seed := range uint64(60) {
		var faults []script.Step
		log := finish(func(c *TestCluster) {
			c.Wait(800 * time.Millisecond)
			faults = slices.DeleteFunc(c.Scenario().Steps, func(s script.Step) bool { return !injectsFault(s.Action) })
		}, Seed(seed), Set("faults", "crash,partition,pause"), Set("for", "60s"), Set("election", "600ms..900ms"))

		seen[log.failed]++
		what := fmt.Sprintf("seed %d, after the faults %v, with the log %q", seed, faults, log)
		expect.Equal(t, what+": failed", log.failed, len(faults) == 0)
		expect.Equal(t, what+": says to wait", strings.Contains(log.String(), "call `Wait`"), len(faults) == 0)
	}
	expect.Len(t, "the outcomes among all seeds", slices.Collect(maps.Keys(seen)), 2)
}

func TestATestWithoutRoomForItsFaultsFails(t *testing.T) {
	for _, c := range []struct {
		options []Option
		want    string
	}{
		{[]Option{Set("faults", "crash"), Set("for", "2s")}, "lengthen `for`"},
		{[]Option{Set("faults", "clock,disk"), Set("for", "2.4s")}, "lengthen `for`"},
		{[]Option{Set("loss", "10%"), Set("for", "2s")}, "lengthen `for`"},
		{[]Option{Set("faults", "partition"), Set("for", "10s"), Servers(1)}, "sim.Servers(3)"},
	} {
		log := finish(func(c *TestCluster) { c.Wait(3 * time.Second) }, c.options...)

		expect.Equal(t, fmt.Sprintf("the test with the log %q failed", log), log.failed, true)
		expect.Contains(t, "the log", log.String(), c.want)
	}
}

func TestAWorkloadFailsExactlyIfItNeverHadAClient(t *testing.T) {
	workload := Set("workload", "append")
	for _, c := range []struct {
		name    string
		options []Option
		actions []string
		fails   bool
	}{
		{"the setting", []Option{workload}, nil, true},
		{"the action", nil, []string{"load append"}, true},
		{"a workload that has ended", nil, []string{"load append", "load none"}, true},
		{"a triggered workload", nil, []string{"when leaders 1 load append"}, true},
		{"zero clients", []Option{workload}, []string{"clients 0"}, true},
		{"no workload", nil, []string{"load none"}, false},
		{"clients from the start", []Option{workload, Set("clients", "2")}, nil, false},
		{"later clients", nil, []string{"load append", "clients 2"}, false},
		{"clients that have left", []Option{workload}, []string{"clients 2", "clients 0"}, false},
		{"triggered clients", []Option{workload}, []string{"when leaders 1 clients 2"}, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			log := finish(func(tc *TestCluster) {
				for _, action := range c.actions {
					tc.Do("%s", action)
				}
				tc.Wait(time.Second)
			}, c.options...)

			expect.Equal(t, fmt.Sprintf("the test with the log %q failed", log), log.failed, c.fails)
			expect.Equal(t, fmt.Sprintf("the log %q has the missing line", log), strings.Contains(log.String(), `sim.Set("clients", "3")`), c.fails)
		})
	}
}

func TestASkippedTestNeedsNoFaults(t *testing.T) {
	log := skippedRecorder{new(recorder)}
	Test(log, Set("faults", "crash"), Set("for", "10s"))
	log.cleanup()
	expect.Equal(t, "the skipped test failed", log.failed, false)
}

type skippedRecorder struct{ *recorder }

func (skippedRecorder) Skipped() bool { return true }
