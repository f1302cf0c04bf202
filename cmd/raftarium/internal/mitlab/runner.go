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

// spec identifies a run.
type spec struct {
	test     string
	course   bool // test is a test function of the course, and not one of ours
	service  bool // the test runs the key-value service
	sharded  bool // that service is the sharded one
	config   script.Config
	keep     []int         // the numbers of the steps to perform, from 1; nil for all
	inferred []job.Mapping // meanings of fields, in addition to those of --field
}

// plannedSteps returns the steps that the run performs. A test of the course has none.
func (s spec) plannedSteps() (kept []job.Step) {
	if s.course {
		return nil
	}
	for i, step := range steps(s.test, s.config) {
		if s.keep == nil || slices.Contains(s.keep, i+1) {
			kept = append(kept, step)
		}
	}
	return kept
}

// runner makes runs of one test program. Each run is a process that writes its observations to a file, the tape,
// which the runner then passes to package judge. Several goroutines may make runs at once.
type runner struct {
	// These fields do not change after the first run.
	Options
	target          target
	program         *build.Program
	temp            string // each run gets a folder in this one
	changedHandlers bool   // see job.Job

	alone     sync.RWMutex // each run holds it for reading, and one that needs all memory for writing
	inference inference
	used      atomic.Int64 // the processor time of all runs, in nanoseconds
}

// setTarget selects the tested code. Without Raft, there is only one server.
func (r *runner) setTarget(t target) {
	r.target = t
	if t.withoutRaft() {
		r.Config.Servers = 1
	}
}

// The next four methods return helpers, each with the settings that it needs.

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
	return outputFolder{dir: r.Out, warn: r.Warn, withoutRaft: r.target.withoutRaft(), clean: scrubberFor(r.Tree)}
}

// runWithinMemory makes a run with its share of the memory. If that is too little, it repeats the
// run alone.
func (r *runner) runWithinMemory(ctx context.Context, s spec) (*outcome, error) {
	r.alone.RLock()
	o, err := r.runOnce(ctx, s, r.Memory/uint64(r.Jobs))
	r.alone.RUnlock()
	if err != nil || o.rule() != job.MemoryLimit || r.Jobs == 1 {
		return o, err
	}
	r.alone.Lock()
	defer r.alone.Unlock()
	return r.runOnce(ctx, s, r.Memory)
}

// job returns the input of the test program.
func (r *runner) job(s spec, memory uint64) job.Job {
	serviceSnapshots := s.service && slices.Contains([]string{restoreTest, faultsTest, randomTest}, s.test)
	return job.Job{
		Test: s.test, Course: s.course, Seed: s.config.Seed, Servers: s.config.Servers, Steps: s.plannedSteps(),
		Service: s.service, Sharded: s.sharded, Single: r.target.withoutRaft(), Lock: r.target.runsLock(s.test),
		Snapshots: s.test == snapshotTest || serviceSnapshots,
		Time:      r.Time, Memory: memory,
		Tree: jobTree(r.Tree), Fields: slices.Concat(r.Fields, s.inferred), ChangedHandlers: r.changedHandlers,
	}
}

// jobTree returns the form of a tree that the probe knows.
func jobTree(t *build.Tree) job.Tree { return job.Tree{Root: filepath.ToSlash(t.Root)} }

// runOnce makes a run with a limit of memory in bytes, and judges it.
func (r *runner) runOnce(ctx context.Context, s spec, memory uint64) (*outcome, error) {
	dir, err := os.MkdirTemp(r.temp, "run")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)

	p, err := runProcess(ctx, r.program, r.job(s, memory), dir)
	if err != nil {
		return nil, err
	}
	used := time.Duration(r.used.Add(int64(p.cpu)))
	if r.Total > 0 && used > r.Total {
		return nil, fmt.Errorf("the tests take more than %v of processor time: see --time", r.Total)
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
		spec: s, Verdict: verdict, events: shown.events, groups: len(groups),
		reported: whole.reported, virtual: whole.length, cpu: p.cpu,
		addedLatency: addedLatency(whole.events), stepsBegun: stepsBegun(whole.events),
	}
	if o.Failure != nil && (s.course || r.SavePrints) {
		o.transcript, err = readTranscript(dir, p.output, whole.events)
		o.transcript.prints = reader.readPrints(o, p.output, whole.events, shown.countOnWholeTape(o.EventsUntilFailure))
	}
	shortenPrints(o.events)
	return o, err
}
