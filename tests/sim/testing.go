package sim

import (
	"context"
	"errors"
	"fmt"
	"os"
	"regexp"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
	"raftarium/tests/internal/driver"
)

// TB is the subset of testing.TB that [Test] needs.
type TB interface {
	Helper()
	Name() string
	Cleanup(func())
	Failed() bool
	Logf(format string, args ...any)
	Errorf(format string, args ...any)
	Fatalf(format string, args ...any)
}

// TestCluster is a cluster whose methods fail the test at the first error. To examine an error instead, call the
// embedded Cluster's method. [TestClient] and [TestCall] work the same way.
type TestCluster struct {
	*Cluster
	t TB

	// reporting guards the fields below, because a test may call the cluster from several goroutines by mistake.
	reporting         sync.Mutex
	fatal             string // the error that ended the test
	endedAfterOverlap bool   // the test has ended, and has failed because calls overlapped
}

// Test starts a cluster like [New] and logs its seed. The RAFTARIUM_SEED environment variable overrides the default
// seed.
//
// All checkers run when the test ends. If it failed or panicked, Test saves the run and logs the command that opens it
// in the visualizer. The file goes into the temporary folder, or with `go test -artifacts` into the test's ArtifactDir.
// A test that sets "faults" fails if none of them happened, and one that asks for a workload fails if it never had a
// client. If the test passed, Test logs what it left untested.
//
// If calls from two goroutines overlap, they run one after the other, and the test fails when it ends.
func Test(t TB, options ...Option) *TestCluster {
	t.Helper()
	if text := os.Getenv("RAFTARIUM_SEED"); text != "" {
		seed, err := strconv.ParseUint(text, 10, 64)
		if err != nil {
			t.Fatalf("RAFTARIUM_SEED is %q: a seed is a whole number, like 42", text)
		}
		options = append([]Option{Seed(seed)}, options...)
	}
	started, err := New(options...)
	c := &TestCluster{Cluster: started, t: t}
	c.must(err)
	c.postponesOverlap = true
	t.Logf("seed %d", c.config.Seed)
	c.logFaults()
	t.Cleanup(c.finish)
	return c
}

// logFaults logs the time at which the random faults end, because the test's own faults are healed then too.
func (c *TestCluster) logFaults() {
	c.t.Helper()
	schedule := cluster.Schedule(c.config)
	if len(schedule) == 0 {
		return
	}
	c.t.Logf("random faults and loss end at %v", schedule[len(schedule)-1].At)
}

// must ends the test if err is not nil. It also ends a goroutine that has outlived a test with overlapping calls,
// because reporting to a completed test would panic.
func (c *TestCluster) must(err error) {
	c.reporting.Lock()
	defer c.reporting.Unlock()
	if c.endedAfterOverlap {
		runtime.Goexit()
	}
	if err != nil {
		c.t.Helper()
		c.fatal = err.Error()
		c.t.Fatalf("%v", err)
	}
}

// unsafeInFileName matches the parts of a test's name that a file name or a shell may not accept.
var unsafeInFileName = regexp.MustCompile(`\W+`)

// finish runs the checkers, and reports a failed test or the gaps in a passed one.
func (c *TestCluster) finish() {
	c.t.Helper()
	c.reporting.Lock()
	defer c.reporting.Unlock()
	defer c.lock()()

	verdict := c.run.Final()
	if c.concurrent.Load() {
		c.endedAfterOverlap = true
		c.t.Errorf("%v", errConcurrent)
	}
	if err := c.finalFailure(&verdict); err != nil && !strings.Contains(c.fatal, err.Error()) {
		c.t.Errorf("%v", err)
	}

	for _, line := range append(undoneActions(c.run.Session), verdict.Caveats()...) {
		c.t.Logf("%s", line)
	}
	if c.t.Failed() || isPanicking() {
		c.t.Logf("%s", c.report(&verdict))
		return
	}
	if err := errors.Join(missingFaults(c.run.Session), missingClients(c.run.Session)); err != nil && !isSkipped(c.t) {
		c.t.Errorf("%v", err)
	}
	for _, line := range untested(c.run.Session, &verdict) {
		c.t.Logf("%s", line)
	}
}

func isSkipped(t TB) bool {
	skipper, ok := t.(interface{ Skipped() bool })
	return ok && skipper.Skipped()
}

// report saves the run of a failed test, and describes the failure.
func (c *TestCluster) report(verdict *check.Verdict) string {
	program, hint := "raftarium", ""
	if c.customCode {
		program, hint = "PROGRAM", "PROGRAM is a main package that passes your machines to command.Main: see docs/own-raft.md"
	}
	name := fmt.Sprintf("%.80s", unsafeInFileName.ReplaceAllString(c.t.Name(), "-"))
	return driver.Report(artifactDir(c.t), program, name, hint, c.code, c.run.Recorded(), check.ByPriority(verdict.Violations))
}

// Do performs an action line. See [Cluster.Do].
func (c *TestCluster) Do(format string, args ...any) {
	c.t.Helper()
	c.must(c.Cluster.Do(format, args...))
}

// Partition separates a group of servers (raft.ID) and clients from the other servers. It replaces
// an earlier partition of the servers. Clients outside the group keep their links as they are, so a
// client that an earlier partition cut off stays cut off.
func (c *TestCluster) Partition(group ...fmt.Stringer) {
	c.t.Helper()
	c.Do("partition %s", formatIDs(group))
}

// Heal restores all links.
func (c *TestCluster) Heal() { c.t.Helper(); c.Do("heal") }

// Crash stops servers. They lose all data that is not on disk.
func (c *TestCluster) Crash(servers ...raft.ID) { c.t.Helper(); c.Do("crash %s", formatIDs(servers)) }

// Restart starts crashed servers from their disks.
func (c *TestCluster) Restart(servers ...raft.ID) {
	c.t.Helper()
	c.Do("restart %s", formatIDs(servers))
}

// Wait lets d of virtual time pass.
func (c *TestCluster) Wait(d time.Duration) {
	c.t.Helper()
	c.must(c.Cluster.Wait(context.Background(), d))
}

// Until lets time pass until done returns true. See [Cluster.Until].
func (c *TestCluster) Until(done func() bool) {
	c.t.Helper()
	c.must(c.Cluster.Until(context.Background(), done))
}

// Leader waits for a leader and returns it. See [Cluster.Leader].
func (c *TestCluster) Leader() raft.ID {
	c.t.Helper()
	id, err := c.Cluster.Leader(context.Background())
	c.must(err)
	return id
}

// Client adds a client. See [Cluster.Client].
func (c *TestCluster) Client() *TestClient {
	c.t.Helper()
	ck, err := c.Cluster.Client()
	c.must(err)
	return &TestClient{ck, c}
}

// TestClient is a client whose methods fail the test at the first error.
type TestClient struct {
	*Client
	c *TestCluster
}

// Put sets the value of key.
func (ck *TestClient) Put(key, value string) { ck.c.t.Helper(); ck.StartPut(key, value).Wait() }

// Append appends value to key's current value.
func (ck *TestClient) Append(key, value string) { ck.c.t.Helper(); ck.StartAppend(key, value).Wait() }

// Get returns the value of key, or "" if there is none.
func (ck *TestClient) Get(key string) string { ck.c.t.Helper(); return ck.StartGet(key).Wait() }

// CompareAndSwap sets the value of key to new if it equals old, and reports whether it did.
func (ck *TestClient) CompareAndSwap(key, old, new string) bool {
	ck.c.t.Helper()
	call := ck.StartCompareAndSwap(key, old, new)
	call.Wait()
	return call.Swapped()
}

// StartPut starts a Put and returns immediately. See [Client.StartPut].
func (ck *TestClient) StartPut(key, value string) *TestCall {
	return &TestCall{ck.Client.StartPut(key, value), ck.c}
}

// StartAppend starts an Append and returns immediately.
func (ck *TestClient) StartAppend(key, value string) *TestCall {
	return &TestCall{ck.Client.StartAppend(key, value), ck.c}
}

// StartGet starts a Get and returns immediately.
func (ck *TestClient) StartGet(key string) *TestCall { return &TestCall{ck.Client.StartGet(key), ck.c} }

// StartCompareAndSwap starts a CompareAndSwap and returns immediately. [Call.Swapped] reports its result.
func (ck *TestClient) StartCompareAndSwap(key, old, new string) *TestCall {
	return &TestCall{ck.Client.StartCompareAndSwap(key, old, new), ck.c}
}

// TestCall is an operation that fails the test on error.
type TestCall struct {
	*Call
	c *TestCluster
}

// Wait lets time pass until the operation is done and, for a Get, returns the value.
func (call *TestCall) Wait() string {
	call.c.t.Helper()
	value, err := call.Call.Wait(context.Background())
	call.c.must(err)
	return value
}
