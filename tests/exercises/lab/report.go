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

	"raftarium/internal/cpu"
	"raftarium/netsim/cluster"
	"raftarium/tests/exercises/internal/worker"
)

// line is one line in the report of a worker, a JSON object. It reports the start of a test on a
// seed, or the result of a test.
type line struct {
	Token string  `json:"token"`
	Begin string  `json:"begin,omitempty"`
	Seed  uint64  `json:"seed,omitempty"`
	Dies  string  `json:"dies,omitempty"`  // the reason why the worker ends itself
	Limit string  `json:"limit,omitempty"` // belongs to Dies
	Done  *Result `json:"done,omitempty"`
	// Printing belongs to Dies. See Result.SlowPrints.
	Printing bool `json:"printing,omitempty"`
	// Used is the time that has counted against the limits of the worker so far.
	Used time.Duration `json:"used,omitempty"`
	// Report belongs to Done, whose own JSON is the output of check --json.
	Report *details `json:"report,omitempty"`
}

// Worker describes a process that runs a student's code. See [Supervise].
type Worker struct {
	// Report is the name of the report file. Token is part of each line, so that lines of the
	// student's code do not count.
	Report, Token string
	// Memory is the memory limit in bytes. 0 means no limit.
	Memory uint64
	// Patience is the time limit of a test on one seed, which counts as in [Limits]. 0 means no limit.
	Patience time.Duration
}

// Run runs the exercise and writes the report. It ends the process if a test takes too long or uses
// too much memory.
func (w *Worker) Run(e *Exercise, code cluster.Code, o Options) error {
	total := worker.Begin()
	f, err := os.OpenFile(w.Report, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	if err != nil {
		return fmt.Errorf("the report of the tests: %w", err)
	}
	defer f.Close()
	if w.Memory > 0 { // garbage must not decide a grade
		debug.SetMemoryLimit(int64(w.Memory / 2))
	}
	r := reporter{enc: json.NewEncoder(f), token: w.Token}
	stop := make(chan struct{})
	defer close(stop)
	go w.watch(&r, total, stop)
	log.SetFlags(0) // a reason may quote a line, and must not depend on the clock
	e.Run(code, o, r.begin, r.done)
	return r.err
}

type reporter struct {
	mu    sync.Mutex
	enc   *json.Encoder
	token string
	runs  int           // the number of runs that have begun; a run is one test on one seed
	busy  bool          // the last of them is in progress
	used  time.Duration // the last reading of the stopwatch
	err   error
}

func (r *reporter) write(l line) {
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
	r.write(line{Begin: t.Name, Seed: seed})
}

func (r *reporter) done(res Result) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.busy = false
	r.write(line{Done: &res, Report: res.report})
}

// watch ends the process if it exceeds its limits. total is the time limit of all its tests, or 0.
func (w *Worker) watch(r *reporter, total time.Duration, stop <-chan struct{}) {
	gauge := worker.NewMemoryGauge()
	stopwatch := cpu.NewStopwatch()
	tick := time.NewTicker(worker.Interval)
	defer tick.Stop()

	runs := 0
	var runBegan time.Duration // on the stopwatch
	for {
		select {
		case <-stop:
			return
		case <-tick.C:
		}
		used := stopwatch.Read() // without the lock, because a test that waits for it would count as blocked

		r.mu.Lock()
		r.used = used
		if r.runs != runs {
			runs = r.runs
			runBegan = used
		}
		switch {
		case w.Memory > 0 && gauge.Read() > w.Memory:
			die(r, line{Dies: tooMuchMemory(w.Memory), Limit: memoryLimit})
		case w.Patience > 0 && r.busy && used-runBegan > w.Patience:
			die(r, tooSlow(w.Patience, sampleStacks()))
		case total > 0 && used > total:
			die(r, line{}) // the supervisor knows the limit of the whole exercise, and describes it
		}
		r.mu.Unlock()
	}
}

func tooMuchMemory(limit uint64) string {
	return fmt.Sprintf("it took more than %d MB of memory", limit>>20)
}

// printingInStep matches the stack trace of one goroutine if a Step has called package fmt, log or slog.
var printingInStep = regexp.MustCompile(`(?m)^(fmt|log|log/slog)\..*\n(.+\n)*?.*\.Step\(`)

// tooSlow returns the report of a test at its time limit. It blames prints if most samples show them.
func tooSlow(limit time.Duration, samples []string) line {
	reason := fmt.Sprintf("it did not come to an end within %v", limit)
	printing := slices.DeleteFunc(slices.Clone(samples), func(s string) bool { return !printingInStep.MatchString(s) })
	if 2*len(printing) <= len(samples) {
		return line{Limit: timeLimit, Dies: reason + "." + cmp.Or(lastSeen(samples), " None of your functions was running when the time ran out")}
	}
	reason += ", and was busy with prints or the formatting of text: remove them, or end the loop around them."
	return line{Limit: timeLimit, Printing: true, Dies: reason + lastSeen(printing[:1])} // one sample gives the line of the print
}

// cutLast is strings.Cut at the last occurrence of sep.
func cutLast(s, sep string) (before, after string, found bool) {
	if i := strings.LastIndex(s, sep); i >= 0 {
		return s[:i], s[i+len(sep):], true
	}
	return s, "", false
}

// die ends the process with a last line in its report.
func die(r *reporter, last line) {
	r.write(last)
	os.Exit(3)
}

// readReport reads the report of a worker. The report may be incomplete.
func readReport(name, token string, each func(*line)) error {
	f, err := os.Open(name)
	if err != nil {
		return err
	}
	defer f.Close()
	b := bufio.NewReader(io.LimitReader(f, 64<<20))
	for {
		text, err := b.ReadBytes('\n')
		var l line
		if len(text) > 0 && json.Unmarshal(text, &l) == nil && l.Token == token {
			each(&l)
		}
		if err == io.EOF {
			return nil
		}
		if err != nil {
			return err
		}
	}
}
