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
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/internal/cpu"
	"raftarium/netsim/cluster/recording/tape"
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

// outcome is the result of a run.
type outcome struct {
	spec
	judge.Verdict
	events       []tape.Event  // of the Raft group that the report shows
	reported     *job.Finding  // the failure that ends the tape, or nil; the judge may find an earlier one
	virtual      time.Duration // the simulated length of the run
	cpu          time.Duration
	addedLatency time.Duration // the longest delay that the probe has added to a client's request
	stepsBegun   int           // in one of our tests
	groups       int           // number of Raft groups
	transcript   transcript    // of a failed run
}

// rule returns the rule of the failure, or "".
func (o *outcome) rule() string {
	if o.Failure == nil {
		return ""
	}
	return o.Failure.Finding.Rule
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

func (r *runner) files() job.Tree { return job.Tree{Root: filepath.ToSlash(r.Tree.Root)} }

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
		Tree: r.files(), Fields: slices.Concat(r.Fields, s.inferred), ChangedHandlers: r.changedHandlers,
	}
}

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
	o, err := r.readOutcome(s, p)
	if err != nil {
		return nil, err
	}

	whole := o.events
	groups := splitGroups(whole, s.sharded)
	verdict, shown := o.judgeGroups(groups, r.Warn)
	o.Verdict = verdict
	o.events = shown.events
	o.groups = len(groups)
	o.Warnings = append(o.Warnings, testerWarnings(p.output, whole)...)

	if o.Failure != nil && (s.course || r.SavePrints) {
		o.transcript, err = readTranscript(dir, p.output, whole)
		o.transcript.prints = r.readPrints(o, p.output, whole, shown.countOnWholeTape(o.EventsUntilFailure))
	}
	shortenPrints(o.events)
	return o, err
}

// readOutcome returns an outcome with the events of all groups, and no verdict yet. If the process has failed in any
// way, reported describes that, and the events have a Found for it.
func (r *runner) readOutcome(s spec, p *process) (o *outcome, err error) {
	events, end := p.events()
	o = &outcome{spec: s, events: events, cpu: p.cpu, addedLatency: addedLatency(events), stepsBegun: stepsBegun(events)}
	if end == nil {
		if len(events) > 0 {
			o.virtual = events[len(events)-1].At
		}
		o.addFailure(r.failureOfProcess(o, p), p.output)
		return o, nil
	}

	o.virtual = end.At
	if end.Kind == tape.Found {
		o.reported, err = r.failureOfProbe(end, p)
	} else if testFailed := end.N != 0; testFailed {
		o.addFailure(r.failureOfCourseTest(events, p), p.output)
	}
	return o, err
}

// failureOfProcess explains a process that has died before the end of its test.
func (r *runner) failureOfProcess(o *outcome, p *process) *job.Finding {
	if p.timedOut {
		const text = "The run has got too little processor time within %v by the clock. The machine may be overloaded or paused."
		return &job.Finding{Rule: job.TimeLimit, Text: fmt.Sprintf(text, cpu.ClockLimit(r.Time))}
	}
	f := r.death(p.output, p.exit)
	f.InUnrecordedStep = !o.hasStatesOfPanic()
	return f
}

// failureOfProbe decodes the failure with which the probe has ended a run. The probe reports an endless loop whenever
// virtual time stands still, but a real loop would have used the processor.
func (r *runner) failureOfProbe(found *tape.Event, p *process) (*job.Finding, error) {
	f, err := job.DecodeFinding(found)
	nearlyIdle := p.cpu < r.Time/30 // less than a second, with the default limit
	if err == nil && f.Rule == job.EndlessLoop && nearlyIdle {
		f = &job.Finding{Rule: job.Unsupported, Text: "Virtual time has stood still, but not because of a loop: your code waits for something in real time."}
	}
	return f, err
}

// failureOfCourseTest quotes a failed test of the course. A report shows it only if the judge finds no earlier failure.
func (r *runner) failureOfCourseTest(events []tape.Event, p *process) *job.Finding {
	text := "The test fails. Our checks have found no violation."
	if len(r.Warn) > 0 {
		text = "The test fails. Our checks have found no violation that --warn does not name."
	}
	return &job.Finding{Rule: job.CourseTest, Text: text, FromTest: true, Lines: job.ReadLines(testerMessages(p.output, events))}
}

// hasStatesOfPanic reports whether the probe has recorded the states of the servers at a panic.
func (o *outcome) hasStatesOfPanic() bool {
	return slices.ContainsFunc(o.events, func(e tape.Event) bool { return e.Kind == tape.Remark && e.Text == job.PanicRemark })
}

// maxRecordedLine limits a line of output in a recording, in bytes.
const maxRecordedLine = 300

// shortenPrints prepares the prints among some events for a recording.
func shortenPrints(events []tape.Event) {
	for i := range events {
		if e := &events[i]; e.Kind == tape.Print {
			e.Text = e.Text[:min(len(e.Text), maxRecordedLine)]
			e.N = 0 // a recording does not have the author
		}
	}
}

// addFailure ends the tape with a failure. A panic belongs to the server of its goroutine.
func (o *outcome) addFailure(f *job.Finding, output string) {
	e := tape.Event{Kind: tape.Found, At: o.virtual, Server: tape.None, Finding: new(tape.Finding)}
	o.reported = f

	_, stack := crash(output)
	if globalID, ok := job.Labeled(stack); ok && f.Rule == job.Panic {
		group, server := globalID/tape.MaxServers, globalID%tape.MaxServers
		e.Server = server
		f.Text = job.Name(e.Server) + " panics: " + f.Text
		f.NamesServer = true
		if slices.ContainsFunc(o.events, isGroupRemark) { // the next event belongs to the group that this remark names
			o.events = append(o.events, tape.Event{Kind: tape.Remark, Server: tape.None, N: group, Text: job.GroupRemark})
		}
	}
	o.events = append(o.events, e)
}
