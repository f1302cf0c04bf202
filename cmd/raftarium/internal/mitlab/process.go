package mitlab

import (
	"bytes"
	"cmp"
	"context"
	"encoding/gob"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/build"
	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/internal/cpu"
	"raftarium/netsim/cluster/recording/tape"
)

var errInterrupted = errors.New("interrupted: there is no verdict")

// process describes one execution of the test program, after its end.
type process struct {
	tape     []byte // incomplete or empty if the process has died; output then has the reason
	output   string // the end of its standard output and standard error
	exit     string // such as "exit status 2"
	cpu      time.Duration
	timedOut bool // it has reached the limit by the clock
}

// processEnv makes a run repeatable, and lets a panic or a data race end it with a stack that names the server.
var processEnv = []string{
	"GOMAXPROCS=1", "GODEBUG=asynctimerchan=0,randseednop=0,tracebacklabels=1", "GOTRACEBACK=single",
	"GORACE=halt_on_error=1 atexit_sleep_ms=0",
	"VIS_ENABLE=", "VIS_FILE=", // settings of the course's own visualization
}

// interruptedExits has the ends of a process by Ctrl+C, on Unix and on Windows.
var interruptedExits = []string{"signal: interrupt", "exit status 0xc000013a"}

// runProcess lets a test program perform a job in the empty folder dir. A failed test or a crash is no error.
func runProcess(ctx context.Context, program *build.Program, j job.Job, dir string) (*process, error) {
	var input bytes.Buffer
	if err := gob.NewEncoder(&input).Encode(j); err != nil {
		return nil, err
	}
	if err := os.WriteFile(filepath.Join(dir, job.File), input.Bytes(), 0o600); err != nil {
		return nil, err
	}

	// The program enforces j.Time itself, and can then name the running line. This longer limit is the last resort.
	limited, cancel := context.WithTimeout(ctx, cpu.ClockLimit(j.Time))
	defer cancel()
	var output tail
	cmd := exec.CommandContext(limited, program.Path, "-test.run=^"+build.EntryPoint+"$", "-test.v")
	cmd.Dir = dir
	cmd.Env = slices.Concat(os.Environ(), processEnv, []string{"TMPDIR=" + dir, "TMP=" + dir})
	cmd.Stdout, cmd.Stderr = &output, &output
	cmd.WaitDelay = time.Second

	err := cmd.Run()
	state := cmd.ProcessState // nil if it has not started
	if state == nil || ctx.Err() != nil {
		return nil, cmp.Or(context.Cause(ctx), err)
	}
	if slices.Contains(interruptedExits, state.String()) { // Ctrl+C can reach the child before it cancels ctx
		return nil, errInterrupted
	}

	p := &process{output: string(output), exit: state.String(), cpu: state.UserTime() + state.SystemTime(), timedOut: limited.Err() != nil}
	p.tape, _ = os.ReadFile(filepath.Join(dir, job.TapeFile)) // it may be missing
	return p, nil
}

// events decodes the tape. end is the event that ends the test: Finished, or Found with a failure. It is nil if
// the process has died before that.
//
// After end, the program only waits for leaked goroutines. A clerk that gives up there is no failure, so only the
// warnings of that part are kept.
func (p *process) events() (events []tape.Event, end *tape.Event) {
	events, _ = tape.Decode(p.tape) // an incomplete tape still gives its first events
	last := slices.IndexFunc(events, func(e tape.Event) bool {
		return e.Kind == tape.Finished || (e.Kind == tape.Found && !e.Finding.Warning)
	})
	if last < 0 {
		return events, nil
	}
	warnings := slices.DeleteFunc(events[last+1:], func(e tape.Event) bool { return e.Finding == nil || !e.Finding.Warning })
	return append(events[:last+1], warnings...), &events[last]
}

// wholeTape has the observations of a process, for all its Raft groups.
type wholeTape struct {
	events   []tape.Event
	length   time.Duration // in virtual time
	reported *job.Finding  // nil if the test has passed; otherwise events has a Found for it
}

// readTape gives one form to the three ways in which a process can fail: it dies, the probe ends it, or a test of
// the course fails.
func (r *runner) readTape(p *process) (w wholeTape, err error) {
	events, end := p.events()
	w.events = events
	if end != nil {
		w.length = end.At
	} else if len(events) > 0 {
		w.length = events[len(events)-1].At
	}

	switch {
	case end == nil:
		w.addFailure(r.failureOfProcess(events, p), p.output)
	case end.Kind == tape.Found:
		w.reported, err = r.failureOfProbe(end, p)
	case end.N != 0: // the test has finished, but failed
		w.addFailure(r.failureOfCourseTest(events, p), p.output)
	}
	return w, err
}

// failureOfProcess explains a process that has died before the end of its test.
func (r *runner) failureOfProcess(events []tape.Event, p *process) *job.Finding {
	if p.timedOut {
		const text = "The run has got too little processor time within %v by the clock. The machine may be overloaded or paused."
		return &job.Finding{Rule: job.TimeLimit, Text: fmt.Sprintf(text, cpu.ClockLimit(r.Time))}
	}
	f := r.death(p.output, p.exit)
	f.InUnrecordedStep = !hasStatesOfPanic(events)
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
func hasStatesOfPanic(events []tape.Event) bool {
	return slices.ContainsFunc(events, func(e tape.Event) bool { return e.Kind == tape.Remark && e.Text == job.PanicRemark })
}

// addFailure ends the tape with a failure. A panic belongs to the server of its goroutine.
func (w *wholeTape) addFailure(f *job.Finding, output string) {
	// The event only gives the time and the server. Its Finding is empty, because the judge gets f as an argument.
	e := tape.Event{Kind: tape.Found, At: w.length, Server: tape.None, Finding: new(tape.Finding)}
	w.reported = f

	_, stack := crash(output)
	if globalID, ok := job.Labeled(stack); ok && f.Rule == job.Panic {
		group, server := globalID/tape.MaxServers, globalID%tape.MaxServers
		e.Server = server
		f.Text = job.Name(e.Server) + " panics: " + f.Text
		f.NamesServer = true
		if slices.ContainsFunc(w.events, isGroupRemark) { // the next event belongs to the group that this remark names
			w.events = append(w.events, tape.Event{Kind: tape.Remark, Server: tape.None, N: group, Text: job.GroupRemark})
		}
	}
	w.events = append(w.events, e)
}
