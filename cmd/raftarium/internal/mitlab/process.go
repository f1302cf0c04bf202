package mitlab

import (
	"bytes"
	"cmp"
	"context"
	"encoding/gob"
	"errors"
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

// tail keeps the end of an output.
type tail []byte

func (t *tail) Write(b []byte) (int, error) {
	const kept = 1 << 20
	if *t = append(*t, b...); len(*t) > 2*kept {
		*t = slices.Delete(*t, 0, len(*t)-kept)
	}
	return len(b), nil
}
