package suite

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"raftarium/internal/conformance"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/internal/driver"
)

// Test describes one of the course's tests, or one of [ConformanceTests].
type Test struct {
	Name string // the name of the Go test, such as "TestBasic"
	What string // the title that the course prints
	// Servers and Clients are the numbers of servers and clients. A generic test starts Clients new
	// clients in each of its three rounds.
	Servers, Clients int
	Unreliable       bool // messages are delayed, lost and reordered
	Crash            bool // all servers crash at the end of each round
	Partitions       bool // partitions form repeatedly
	Snapshot         int  // log size in bytes that triggers compaction; 0 means never
	// Without lists rules to disable, to see whether the test notices.
	Without []string

	// Least is the test's minimum virtual duration, at least as long as the course's test takes in real time.
	Least time.Duration

	play func(*run)
	// conformance is set instead of play for one of [ConformanceTests].
	conformance *conformance.Test
	// Opened, if set, is called before the test begins. It must not modify the session.
	Opened func(*cluster.Session)
}

// Tests returns the twelve service tests, in the course's order.
func Tests() []Test {
	return []Test{
		Generic(Test{Name: "TestBasic", What: "One client", Clients: 1}),
		Generic(Test{Name: "TestConcurrent", What: "concurrent clients", Clients: 5}),
		Generic(Test{Name: "TestUnreliable", What: "unreliable", Clients: 5, Unreliable: true}),
		OneKey(Test{Name: "TestUnreliableOneKey", What: "Concurrent Append to same key, unreliable", Servers: 3, Clients: 5, Unreliable: true}),
		OnePartition(Test{Name: "TestOnePartition", What: inMajority + " / " + inMinority + " / " + afterHeal}),
		Generic(Test{Name: "TestManyPartitionsOneClient", What: "many partitions", Clients: 1, Partitions: true}),
		Generic(Test{Name: "TestManyPartitionsManyClients", What: "many partitions, many clients", Clients: 5, Partitions: true}),
		Generic(Test{Name: "TestPersistOneClient", What: "persistence with one client", Clients: 1, Crash: true}),
		Generic(Test{Name: "TestPersistConcurrent", What: "persistence with concurrent clients", Clients: 5, Crash: true}),
		Generic(Test{
			Name: "TestPersistConcurrentUnreliable", What: "persistence with concurrent clients, unreliable",
			Clients: 5, Unreliable: true, Crash: true,
		}),
		Generic(Test{
			Name: "TestPersistPartition", What: "persistence with concurrent clients and repartitioning servers...",
			Clients: 5, Crash: true, Partitions: true,
		}),
		Generic(Test{
			Name: "TestPersistPartitionUnreliable", What: "persistence with concurrent clients and repartitioning servers, unreliable...",
			Clients: 5, Unreliable: true, Crash: true, Partitions: true,
		}),
	}
}

// ServiceTests returns the tests that later versions of the course add to the twelve.
func ServiceTests() []Test {
	tests := []Test{
		{Name: "TestSpeed", What: "ops complete fast enough", Servers: 3, play: speed},
		{
			Name: "TestPersistPartitionUnreliableLinearizable",
			What: "unreliable net, restarts, partitions, random keys, many clients", Servers: 7, Clients: 15,
			Unreliable: true, Crash: true, Partitions: true, play: linearizable,
		},
	}
	applyDefaults(tests)
	return tests
}

// SnapshotTests returns the course's service tests with snapshots, using its 1,000-byte log limit. The first five are
// the generic test: without faults, over an unreliable network, with crashes, with partitions, and with all of them.
func SnapshotTests() []Test {
	tests := []Test{
		{Name: "TestSnapshot", What: "snapshots, many clients"},
		{Name: "TestSnapshotUnreliable", What: "unreliable net, snapshots, many clients", Unreliable: true},
		{Name: "TestSnapshotRecover", What: "restarts, snapshots, many clients", Crash: true},
		{Name: "TestSnapshotPartitions", What: "partitions, snapshots, many clients", Partitions: true},
		{
			Name: "TestSnapshotUnreliableRecoverPartitions", What: "unreliable net, restarts, partitions, snapshots, many clients",
			Unreliable: true, Crash: true, Partitions: true,
		},
		{Name: "TestSnapshotRPC", What: "InstallSnapshot RPC", Servers: 3, play: snapshotRPC},
		{Name: "TestSnapshotSize", What: "snapshot size is reasonable", Servers: 3, play: snapshotSize},
		{Name: "TestSnapshotSpeed", What: "ops complete fast enough, with snapshots", Servers: 3, play: speed},
		{Name: "TestSnapshotRecoverManyClients", What: "restarts, snapshots, very many clients", Clients: 20, Crash: true},
		{Name: "TestSnapshotUnreliableRecover", What: "unreliable net, restarts, snapshots, many clients", Unreliable: true, Crash: true},
		{
			Name: "TestSnapshotUnreliableRecoverPartitionsLinearizable",
			What: "unreliable net, restarts, partitions, snapshots, random keys, many clients", Servers: 7, Clients: 15,
			Unreliable: true, Crash: true, Partitions: true, play: linearizable,
		},
	}
	for i := range tests {
		tests[i].Snapshot = snapshotLimit
		tests[i].Clients = cmp.Or(tests[i].Clients, 5)
	}
	applyDefaults(tests)
	return tests
}

// snapshotLimit is the course's log size limit, in bytes.
const snapshotLimit = 1000

// applyDefaults fills in each test's default scenario and server count.
func applyDefaults(tests []Test) {
	for i, t := range tests {
		if t.play == nil {
			tests[i] = Generic(t)
		} else {
			tests[i] = t.withScenario(t.play, t.Least)
		}
	}
}

// withScenario returns t with the given scenario and minimum duration. Servers defaults to five.
func (t Test) withScenario(play func(*run), least time.Duration) Test {
	t.play, t.Least, t.Servers = play, least, cmp.Or(t.Servers, 5)
	return t
}

// faultTime returns the time that faults add to a round: a pause before the first partition, one after healing, and one
// while all servers are down.
func (t *Test) faultTime() time.Duration {
	var d time.Duration
	if t.Partitions {
		d += 2 * electionTimeout
	}
	if t.Crash {
		d += electionTimeout
	}
	return d
}

// Named returns the test with the given name, such as "TestBasic", and reports whether it exists.
func Named(name string) (Test, bool) {
	for _, t := range slices.Concat(Tests(), ServiceTests(), SnapshotTests(), RaftTests(), RaftSnapshotTests()) {
		if t.Name == name {
			return t, true
		}
	}
	return Test{}, false
}

// Result holds the statistics for a test that passed.
type Result struct {
	Virtual    time.Duration // duration in virtual time
	Operations uint64        // completed by all clients
	Messages   uint64        // sent by servers and clients
	Elections  uint64
	Events     uint64
	Digest     uint64 // digest of all events
	// Caveats has a line for each thing that the test couldn't check, or that the code ignored, and any warnings.
	// It's usually "".
	Caveats string
}

// Run runs the test with the given code and seed. Any error is a *Failure, unless the run couldn't be started.
func (t *Test) Run(code cluster.Code, seed uint64) (Result, error) {
	res, _, err := t.run(code, seed)
	return res, err
}

// run is like Run, but also returns the parts that passed, even if a later part failed.
func (t *Test) run(code cluster.Code, seed uint64) (Result, []part, error) {
	if t.conformance != nil {
		return runConformance(t, code, seed)
	}

	cfg := driver.Config(t.Servers, seed)
	cfg.Without = t.Without
	cfg.Latency, cfg.Snapshot = netsim.Exactly(time.Millisecond), t.Snapshot
	if t.Unreliable {
		cfg.Latency = netsim.Range{Min: time.Millisecond, Max: 27 * time.Millisecond}
	}
	r := &run{test: t, atLeastOnce: code.AtLeastOnce}
	s, err := cluster.Open(r.watchPuts(code), &script.Scenario{Config: cfg}, cluster.Options{Trace: -1, Completions: true, Observe: r.traffic.observe})
	if err != nil {
		return Result{}, nil, err
	}
	if t.Opened != nil {
		t.Opened(s)
	}
	r.s = driver.Run{Session: s, Check: r.checkViolations, Completed: r.onCompleted}
	r.dice = dice{seed: s.Config().Seed}
	r.parts = parts{session: s}
	r.inspector = inspector{session: s, off: &r.off}
	if err := driver.Catch(r.play); err != nil {
		return Result{}, r.passed, &Failure{
			Test: t, Seed: seed, Why: r.explain(err), Violations: s.Judge().Violations(), Scenario: r.s.Recorded(), part: r.part,
			Caveats: caveatsOf(s, r.currentView()),
		}
	}
	if r.part == "" {
		r.part = t.What // the test has one part
	}
	r.pass()
	st := s.Stats()
	return Result{
		Virtual: s.Now().Duration(), Operations: operations(&st),
		Messages: st.Messages, Elections: st.Elections, Events: st.Events, Digest: s.Digest(),
		Caveats: strings.Join(caveatsOf(s, r.currentView()), "\n"),
	}, r.passed, nil
}
