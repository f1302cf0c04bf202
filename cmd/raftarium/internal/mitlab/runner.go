package mitlab

import (
	"bytes"
	"cmp"
	"context"
	"embed"
	"encoding/gob"
	"errors"
	"fmt"
	"os"
	"os/exec"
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

var errInterrupted = errors.New("interrupted: there is no verdict")

// spec identifies a run.
type spec struct {
	test     string
	course   bool
	service  bool // the test runs the key-value service
	sharded  bool // that service is the sharded one
	config   script.Config
	keep     []int // the numbers of the steps to perform, from 1; nil for all
	inferred []job.Mapping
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
	events       []tape.Event
	reported     *job.Finding // the failure that ends the tape, or nil; the judge may find an earlier one
	virtual      time.Duration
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
	o, err := r.start(ctx, s, r.Memory/uint64(r.Jobs))
	r.alone.RUnlock()
	if err != nil || o.rule() != job.MemoryLimit || r.Jobs == 1 {
		return o, err
	}
	r.alone.Lock()
	defer r.alone.Unlock()
	return r.start(ctx, s, r.Memory)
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

func (r *runner) start(ctx context.Context, s spec, memory uint64) (*outcome, error) {
	dir, err := os.MkdirTemp(r.temp, "run")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	var input bytes.Buffer
	if err := cmp.Or(gob.NewEncoder(&input).Encode(r.job(s, memory)), os.WriteFile(filepath.Join(dir, job.File), input.Bytes(), 0o600)); err != nil {
		return nil, err
	}
	// The program enforces r.Time itself, and can then name the running line.
	limited, cancel := context.WithTimeout(ctx, cpu.ClockLimit(r.Time))
	defer cancel()
	cmd := exec.CommandContext(limited, r.program.Path, "-test.run=^"+build.EntryPoint+"$", "-test.v")
	var output tail
	cmd.Dir, cmd.Stdout, cmd.Stderr, cmd.WaitDelay = dir, &output, &output, time.Second
	cmd.Env = append(os.Environ(), "GOMAXPROCS=1", "GODEBUG=asynctimerchan=0,randseednop=0,tracebacklabels=1", "GOTRACEBACK=single",
		"GORACE=halt_on_error=1 atexit_sleep_ms=0", "TMPDIR="+dir, "TMP="+dir, "VIS_ENABLE=", "VIS_FILE=")
	if err := cmd.Run(); cmd.ProcessState == nil || ctx.Err() != nil {
		return nil, cmp.Or(context.Cause(ctx), err)
	}
	// Ctrl+C can reach it before this process. The second form is that of Windows.
	if end := cmd.ProcessState.String(); end == "signal: interrupt" || end == "exit status 0xc000013a" {
		return nil, errInterrupted
	}
	// A process that dies leaves an incomplete tape, or none. Its output then has the reason.
	data, _ := os.ReadFile(filepath.Join(dir, job.TapeFile))
	o := &outcome{spec: s, cpu: cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()}
	if used := r.used.Add(int64(o.cpu)); r.Total > 0 && time.Duration(used) > r.Total {
		return nil, fmt.Errorf("the tests take more than %v of processor time: see --time", r.Total)
	}
	o.events, _ = tape.Decode(data)
	end := slices.IndexFunc(o.events, func(e tape.Event) bool {
		return e.Kind == tape.Finished || e.Kind == tape.Found && !e.Finding.Warning
	})
	if end >= 0 {
		// The program then only waits for leaked goroutines. A clerk that gives up there is no failure.
		o.events = append(o.events[:end+1], slices.DeleteFunc(o.events[end+1:], func(e tape.Event) bool { return e.Finding == nil || !e.Finding.Warning })...)
		o.virtual = o.events[end].At
	} else if n := len(o.events); n > 0 {
		o.virtual = o.events[n-1].At
	}
	if end >= 0 && o.events[end].Kind == tape.Found {
		o.reported, err = job.DecodeFinding(&o.events[end])
		if err != nil {
			return nil, err
		}
	}
	var f *job.Finding
	switch {
	case end < 0 && limited.Err() != nil:
		f = &job.Finding{Rule: job.TimeLimit, Text: fmt.Sprintf(
			"The run has got too little processor time within %v by the clock. The machine may be overloaded or paused.", cpu.ClockLimit(r.Time))}
	case end < 0:
		f = r.death(string(output), cmd.ProcessState.String())
		f.InUnrecordedStep = !o.hasStatesOfPanic()
	case o.reported != nil && o.reported.Rule == job.EndlessLoop && o.cpu < r.Time/30:
		o.reported = &job.Finding{Rule: job.Unsupported, Text: "Virtual time has stood still, but not because of a loop: your code waits for something in real time."}
	case o.events[end].N != 0:
		f = &job.Finding{Rule: job.CourseTest, Text: "The test fails. Our checks have found no violation.", FromTest: true}
		if len(r.Warn) > 0 {
			f.Text = "The test fails. Our checks have found no violation that --warn does not name."
		}
		f.Lines = job.ReadLines(testerMessages(string(output), o.events))
	}
	if f != nil {
		o.addFailure(f, string(output))
	}
	all := o.events
	o.addedLatency = addedLatency(all)
	o.stepsBegun = stepsBegun(all)
	groups := splitGroups(all, s.sharded)
	verdict, shown := o.judgeGroups(groups, r.Warn)
	o.Verdict = verdict
	o.events = shown.events
	o.groups = len(groups)
	o.Warnings = append(o.Warnings, testerWarnings(string(output), all)...)
	if o.Failure != nil && (s.course || r.SavePrints) {
		o.transcript, err = readTranscript(dir, string(output), all)
		o.transcript.prints = r.readPrints(o, string(output), all, shown.countOnWholeTape(o.EventsUntilFailure))
	}
	for i := range o.events {
		if e := &o.events[i]; e.Kind == tape.Print {
			e.Text = e.Text[:min(len(e.Text), maxRecordedLine)]
			e.N = 0 // a recording does not have the author
		}
	}
	return o, err
}

// hasStatesOfPanic reports whether the probe has recorded the states of the servers at a panic.
func (o *outcome) hasStatesOfPanic() bool {
	return slices.ContainsFunc(o.events, func(e tape.Event) bool { return e.Kind == tape.Remark && e.Text == job.PanicRemark })
}

// maxRecordedLine limits a line of output in a recording, in bytes.
const maxRecordedLine = 300

// addFailure ends the tape with a failure. A panic belongs to the server of its goroutine.
func (o *outcome) addFailure(f *job.Finding, output string) {
	e := tape.Event{Kind: tape.Found, At: o.virtual, Server: tape.None, Finding: new(tape.Finding)}
	o.reported = f
	_, stack := crash(output)
	if member, ok := job.Labeled(stack); ok && f.Rule == job.Panic {
		e.Server = member % tape.MaxServers
		f.Text = job.Name(e.Server) + " panics: " + f.Text
		f.NamesServer = true
		if slices.ContainsFunc(o.events, isGroupRemark) {
			o.events = append(o.events, tape.Event{Kind: tape.Remark, Server: tape.None, N: member / tape.MaxServers, Text: job.GroupRemark})
		}
	}
	o.events = append(o.events, e)
}
