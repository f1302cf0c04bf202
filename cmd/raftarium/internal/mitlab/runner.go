package mitlab

import (
	"context"
	"embed"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/build"
	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/script"
)

//go:embed probe/*.go job/*.go turn/*.go
var probeSource embed.FS

// runSpec identifies a run.
type runSpec struct {
	test      string
	course    bool // test is a course test rather than one of ours
	service   bool // the test runs the key-value service
	sharded   bool // that service is the sharded one
	config    script.Config
	keptSteps []int         // 1-based numbers of the steps to perform; nil for all
	inferred  []job.Mapping // used in addition to the --field mappings
}

// plannedSteps returns the steps that the run performs. A course test has none.
func (s runSpec) plannedSteps() (kept []job.Step) {
	if s.course {
		return nil
	}
	for i, step := range testSteps(s.test, s.config) {
		if s.keptSteps == nil || slices.Contains(s.keptSteps, i+1) {
			kept = append(kept, step)
		}
	}
	return kept
}

// runner executes runs of one test program. Each run is a process that writes a tape, which the runner passes to
// package judge. It is safe for concurrent use.
type runner struct {
	// These fields do not change after the first run.
	Options
	target           target
	program          string // the test program's path
	temp             string // parent of each run's folder
	changedHandlers  bool   // see job.Job
	skipsCondInstall bool   // likewise

	memoryLock sync.RWMutex // read-locked by ordinary runs; write-locked by a run that needs all the memory
	inference  inference
	cpuUsed    atomic.Int64 // total for all runs, in nanoseconds
}

// setTarget selects the code under test. Without Raft, there is only one server.
func (r *runner) setTarget(t target) {
	r.target = t
	if t.withoutRaft() {
		r.Config.Servers = 1
	}
}

func (r *runner) tapeReader() tapeReader {
	return tapeReader{
		tree:          r.Tree,
		coursePackage: r.CoursePackage,
		withoutRaft:   r.target.withoutRaft(),
		timeLimit:     r.Time,
		hasWarnFlag:   len(r.Warn) > 0,
	}
}

func (r *runner) commands() commandPrinter {
	return commandPrinter{Options: &r.Options, withoutRaft: r.target.withoutRaft()}
}

func (r *runner) layers() layerFinder {
	return layerFinder{target: r.target, raft: r.Tree.Raft, coursePackage: r.CoursePackage}
}

func (r *runner) folder() outputFolder {
	return outputFolder{
		dir: r.Out, isPrivate: r.PrivateOut, notes: r.OutNotes,
		warn: r.Warn, withoutRaft: r.target.withoutRaft(), scrubber: scrubberFor(r.Tree),
	}
}

// runWithinMemory runs s with its share of the memory. If that isn't enough, it reruns s alone with all of it.
func (r *runner) runWithinMemory(ctx context.Context, s runSpec) (*outcome, error) {
	r.memoryLock.RLock()
	o, err := r.runOnce(ctx, s, r.Memory/uint64(r.Jobs))
	r.memoryLock.RUnlock()
	if err != nil || o.rule() != job.MemoryLimit || r.Jobs == 1 {
		return o, err
	}
	r.memoryLock.Lock()
	defer r.memoryLock.Unlock()
	return r.runOnce(ctx, s, r.Memory)
}

// job returns the test program's input for s.
func (r *runner) job(s runSpec, memory uint64) job.Job {
	serviceSnapshots := s.service && slices.Contains([]string{restoreTest, faultsTest, randomTest}, s.test)
	return job.Job{
		Test: s.test, Course: s.course, Seed: s.config.Seed, Servers: s.config.Servers, Steps: s.plannedSteps(),
		Service: s.service, Sharded: s.sharded, Single: r.target.withoutRaft(), Lock: r.target.runsLock(s.test),
		Snapshots: needsRaftSnapshots(s.test) || serviceSnapshots,
		Time:      r.Time, Memory: memory,
		Tree: jobTree(r.Tree), Fields: slices.Concat(r.Fields, s.inferred),
		ChangedHandlers: r.changedHandlers, SkipsCondInstall: r.skipsCondInstall,
	}
}

// jobTree converts t to the probe's representation.
func jobTree(t *build.Tree) job.Tree { return job.Tree{Root: filepath.ToSlash(t.Root)} }

// runOnce runs s with the given memory limit, in bytes, and checks its tape.
func (r *runner) runOnce(ctx context.Context, s runSpec, memory uint64) (*outcome, error) {
	dir, err := os.MkdirTemp(r.temp, "run")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)

	p, err := runProcess(ctx, r.program, r.job(s, memory), dir)
	if err != nil {
		return nil, err
	}
	used := time.Duration(r.cpuUsed.Add(int64(p.cpu)))
	if r.Total > 0 && used > r.Total {
		return nil, fmt.Errorf("the tests took more than %v of processor time in total: use --time to raise the limit", r.Total)
	}
	reader := r.tapeReader()
	whole, err := reader.readTape(p)
	if err != nil {
		return nil, err
	}

	groups := splitGroups(whole.events, s.sharded)
	verdict, shown := judgeRun(s, whole, groups, r.Warn)
	verdict.Warnings = append(verdict.Warnings, testerWarnings(p.output, whole.events)...)
	o := &outcome{
		runSpec: s, Verdict: verdict, events: shown.events, groups: len(groups),
		reported: whole.reported, virtual: whole.length, cpu: p.cpu,
		addedLatency: addedLatency(whole.events), stepsBegun: stepsBegun(whole.events), calledSkip: calledSkip(whole.events),
	}
	if o.Failure != nil && (s.course || r.SavePrints) {
		o.transcript, err = readTranscript(dir, p.output, whole.events)
		o.transcript.prints = reader.readPrints(o, p.output, whole.events, shown.countOnWholeTape(o.EventsUntilFailure))
	}
	truncatePrints(o.events)
	return o, err
}
