package mitlab

import (
	"bytes"
	"cmp"
	"context"
	"encoding/gob"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/build"
	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/internal/host/cpu"
	"raftarium/internal/host/studentcode"
	"raftarium/netsim/cluster/recording/tape"
)

var errInterrupted = errors.New("interrupted before the tests finished")

// process describes a finished execution of the test program.
type process struct {
	tape     []byte // truncated or empty if the process died; output then says why
	output   string // the tail of stdout and stderr
	exit     string // such as "exit status 2"
	cpu      time.Duration
	timedOut bool // it hit the wall-clock limit
}

// processEnv makes a run repeatable, and lets a panic or a data race end it with a stack that names the server.
var processEnv = []string{
	"GOMAXPROCS=1", "GODEBUG=asynctimerchan=0,randseednop=0,tracebacklabels=1", "GOTRACEBACK=single",
	"GORACE=halt_on_error=1 atexit_sleep_ms=0",
	"VIS_ENABLE=", "VIS_FILE=", // settings for the course's own visualizer
}

// interruptedExits lists the exit states that Ctrl+C causes on Unix and Windows.
var interruptedExits = []string{"signal: interrupt", "exit status 0xc000013a"}

// runProcess runs j in the empty folder dir. A failed test or a crash isn't an error.
func runProcess(ctx context.Context, program string, j job.Job, dir string) (*process, error) {
	var input bytes.Buffer
	if err := gob.NewEncoder(&input).Encode(j); err != nil {
		return nil, err
	}
	if err := os.WriteFile(filepath.Join(dir, job.File), input.Bytes(), 0o600); err != nil {
		return nil, err
	}

	// The program enforces j.Time itself, so that it can report which line was running. This longer limit is a
	// backstop.
	limited, cancel := context.WithTimeout(ctx, cpu.ClockLimit(j.Time))
	defer cancel()
	var output tailBuffer
	settings := slices.Concat(processEnv, []string{"TMPDIR=" + dir, "TMP=" + dir})
	cmd := studentcode.Command(limited, settings, program, "-test.run=^"+build.EntryPoint+"$", "-test.v")
	cmd.Dir = dir
	cmd.Stdout, cmd.Stderr = &output, &output
	cmd.WaitDelay = time.Second

	err := cmd.Run()
	state := cmd.ProcessState // nil if it never started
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

// events decodes the tape. end is the event that ended the test, either Finished or a Found failure. It's nil if the
// process died first.
//
// After end, the program only waits for leaked goroutines. A clerk giving up at that point isn't a failure, so only
// warnings are kept from there on.
func (p *process) events() (events []tape.Event, end *tape.Event) {
	events, _ = tape.Decode(p.tape) // a truncated tape still yields its first events
	last := slices.IndexFunc(events, func(e tape.Event) bool {
		return e.Kind == tape.Finished || (e.Kind == tape.Found && !e.Finding.Warning)
	})
	if last < 0 {
		return events, nil
	}
	warnings := slices.DeleteFunc(events[last+1:], func(e tape.Event) bool { return e.Finding == nil || !e.Finding.Warning })
	return append(events[:last+1], warnings...), &events[last]
}

// tailBuffer is a writer that keeps only the most recent output.
type tailBuffer []byte

func (t *tailBuffer) Write(b []byte) (int, error) {
	const kept = 1 << 20
	if *t = append(*t, b...); len(*t) > 2*kept {
		*t = slices.Delete(*t, 0, len(*t)-kept)
	}
	return len(b), nil
}
