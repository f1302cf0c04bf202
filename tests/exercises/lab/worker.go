package lab

import (
	"bufio"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"os"
	"regexp"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"time"

	"raftarium/internal/host/cpu"
	"raftarium/netsim/cluster"
	"raftarium/tests/exercises/internal/worker"
)

// reportLine is one line of JSON in a worker's report file. It announces the start of a test on a seed, a test's
// result, or the worker's exit.
type reportLine struct {
	Token string  `json:"token"`
	Begin string  `json:"begin,omitempty"`
	Seed  uint64  `json:"seed,omitempty"`
	Dies  string  `json:"dies,omitempty"`  // why the worker is exiting
	Limit string  `json:"limit,omitempty"` // accompanies Dies; see Result.Limit
	Done  *Result `json:"done,omitempty"`
	// Printing accompanies Dies. See Result.SlowPrints.
	Printing bool `json:"printing,omitempty"`
	// Used is the time charged against the worker's limits so far.
	Used time.Duration `json:"used,omitempty"`
	// Report accompanies Done. It's separate because Result's JSON is also the output of check --json.
	Report *details `json:"report,omitempty"`
}

// Worker configures the process that runs a student's code. See [Supervise].
type Worker struct {
	// Report is the report file's path. Token tags every line, so that lines written by the student's code are ignored.
	Report, Token string
	// Memory is the memory limit in bytes. 0 means no limit.
	Memory uint64
	// Patience is the timeout for one test on one seed, measured as described in [Limits]. 0 means no limit.
	Patience time.Duration
}

// Run runs the exercise and writes the report. It exits the process if a test takes too long, uses too much memory or
// calls runtime.Goexit. Any seeds that were passed to [Supervise] replace o.Seeds.
func (w *Worker) Run(e *Exercise, code cluster.Code, o Options) error {
	total := worker.Begin()
	seeds, err := readSeeds(w.Report)
	if err != nil {
		return fmt.Errorf("cannot read the seeds: %w", err)
	}
	if len(seeds) > 0 {
		o.Seeds = seeds
	}

	// If an init function closed os.Stdout or os.Stderr, the report could reuse its descriptor, and println would write
	// into the report. So occupy two descriptors first.
	for range 2 {
		if null, err := os.Open(os.DevNull); err == nil {
			defer null.Close()
		}
	}
	f, err := os.OpenFile(w.Report, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	if err != nil {
		return fmt.Errorf("cannot write the test report: %w", err)
	}
	defer f.Close()
	if w.Memory > 0 { // uncollected garbage must not affect the grade
		debug.SetMemoryLimit(int64(w.Memory / 2))
	}
	r := reporter{enc: json.NewEncoder(f), token: w.Token}
	stop := make(chan struct{})
	defer close(stop)
	go w.enforceLimits(&r, total, stop)
	defer cluster.NoticeGoexit(func(err error) {
		r.mu.Lock()
		die(&r, reportLine{Dies: err.Error()})
	})
	log.SetFlags(0) // a reason may quote log output, so leave out timestamps
	e.Run(code, o, r.begin, r.done)
	return r.err
}

type reporter struct {
	mu    sync.Mutex
	enc   *json.Encoder
	token string
	runs  int           // runs started so far, one per test and seed
	busy  bool          // a run is in progress
	used  time.Duration // latest stopwatch reading
	err   error
}

func (r *reporter) write(l reportLine) {
	l.Token = r.token
	l.Used = r.used
	if err := r.enc.Encode(&l); r.err == nil {
		r.err = err
	}
}

func (r *reporter) begin(t *Test, seed uint64) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.runs++
	r.busy = true
	r.write(reportLine{Begin: t.Name, Seed: seed})
}

func (r *reporter) done(res Result) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.busy = false
	r.write(reportLine{Done: &res, Report: res.report})
}

// enforceLimits exits the process if it exceeds a limit. total is the time limit for all tests together, or 0 for none.
func (w *Worker) enforceLimits(r *reporter, total time.Duration, stop <-chan struct{}) {
	gauge := worker.NewMemoryGauge()
	stopwatch := cpu.NewStopwatch()
	tick := time.NewTicker(worker.Interval)
	defer tick.Stop()

	runs := 0
	var runBegan time.Duration // stopwatch reading
	for {
		select {
		case <-stop:
			return
		case <-tick.C:
		}
		used := stopwatch.Read() // read before locking, or a test waiting for the lock would count as blocked

		r.mu.Lock()
		r.used = used
		if r.runs != runs {
			runs = r.runs
			runBegan = used
		}
		switch {
		case w.Memory > 0 && gauge.Read() > w.Memory:
			worker.PrintDeepStack()
			die(r, reportLine{Dies: tooMuchMemory(w.Memory), Limit: memoryLimit})
		case w.Patience > 0 && r.busy && used-runBegan > w.Patience:
			die(r, tooSlow(w.Patience, sampleStacks()))
		case total > 0 && used > total:
			die(r, reportLine{}) // the supervisor supplies the message, as it knows the exercise's overall limit
		}
		r.mu.Unlock()
	}
}

func tooMuchMemory(limit uint64) string {
	return fmt.Sprintf("the test used more than %d MB of memory", limit>>20)
}

// printingInStep matches a goroutine's stack trace if it shows Step calling into fmt, log, slog or os.
var printingInStep = regexp.MustCompile(`(?m)^(fmt|log|log/slog|os)\..*\n(.+\n)*?.*\.Step\(`)

// tooSlow returns the report line for a test that timed out. It blames printing if most stack samples show it.
func tooSlow(limit time.Duration, samples []string) reportLine {
	reason := fmt.Sprintf("the test did not finish within %v", limit)
	printing := slices.DeleteFunc(slices.Clone(samples), func(s string) bool { return !printingInStep.MatchString(s) })
	if 2*len(printing) <= len(samples) {
		return reportLine{Limit: timeLimit, Dies: reason + "." + cmp.Or(lastSeen(samples), " None of your functions was running when the time ran out")}
	}
	reason += ", and spent most of its time printing or formatting text. Remove those calls, or check for an endless loop around them."
	return reportLine{Limit: timeLimit, Printing: true, Dies: reason + lastSeen(printing[:1])} // a single sample locates the print statement
}

// cutLast is strings.Cut at the last occurrence of sep.
func cutLast(s, sep string) (before, after string, found bool) {
	if i := strings.LastIndex(s, sep); i >= 0 {
		return s[:i], s[i+len(sep):], true
	}
	return s, "", false
}

// die writes a final report line and exits.
func die(r *reporter, last reportLine) {
	r.write(last)
	os.Exit(3)
}

// readReport calls visit for each valid line of a worker's report that carries token. The report may be incomplete.
func readReport(name, token string, visit func(*reportLine)) error {
	f, err := os.Open(name)
	if err != nil {
		return err
	}
	defer f.Close()
	b := bufio.NewReader(io.LimitReader(f, 64<<20))
	for {
		text, err := b.ReadBytes('\n')
		var l reportLine
		if len(text) > 0 && json.Unmarshal(text, &l) == nil && l.Token == token {
			visit(&l)
		}
		if err == io.EOF {
			return nil
		}
		if err != nil {
			return err
		}
	}
}
