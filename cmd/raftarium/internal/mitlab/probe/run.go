// Package probe runs inside a student's test program, in the place of the course's package
// labrpc. It has the network, locks that work in virtual time, the hooks that package build
// inserts, and the driver of our own tests. It writes its observations to a tape; package judge
// checks them.
//
// A process makes one run, in a bubble of testing/synctest. So the state is in package variables,
// and goroutines that never end do not affect the next run. raftarium itself does not link this
// package.
package probe

import (
	"encoding/gob"
	"fmt"
	"log"
	"math/rand"
	"os"
	"slices"
	"sort"
	"sync"
	"sync/atomic"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/turn"
	"raftarium/netsim/cluster/recording/tape"
)

// thisJob is read before the student's packages are initialized.
var thisJob, tapeFile = openJob()

// epoch is the start of the run. It depends on the seed, because programs seed their random
// numbers with the time.
var epoch = time.Date(2001, 1, 1, 0, 0, 0, 0, time.UTC).Add(time.Duration(splitMix(thisJob.Seed)%(1<<29)) * time.Second)

var (
	started atomic.Bool  // the bubble has reached the epoch
	clock   atomic.Int64 // virtual time of the last step, for the guard
)

// mu guards the variables below, all networks and all lives. No goroutine blocks while it holds mu.
var (
	mu       sync.Mutex
	timers   []timer // by time, and then in the order of their creation
	due      []func()
	kick     chan struct{}
	encoder  tape.Encoder
	unsaved  []byte
	events   int
	finished bool
)

type timer struct {
	at   time.Duration
	fire func()
}

func openJob() (j job.Job, out *os.File) {
	in, err := os.Open(job.File)
	if err != nil {
		return j, nil // a unit test of this package
	}
	defer in.Close()
	if err = gob.NewDecoder(in).Decode(&j); err == nil {
		out, err = os.Create(job.TapeFile)
	}
	if err != nil {
		log.Fatal(err)
	}
	return j, out
}

func init() {
	if tapeFile != nil {
		//lint:ignore SA1019 the student's code uses the global source
		rand.Seed(int64(thisJob.Seed))
		log.SetFlags(0)
		log.SetOutput(Output)
		go runWatchdog()
		go workInRealTime()
	}
}

func locked() (unlock func()) {
	mu.Lock()
	return unlockMu
}

func unlockMu() { mu.Unlock() }

func now() time.Duration { return Now().Sub(epoch) }

// finish ends a run whose test has returned.
func finish(failed bool) {
	time.Sleep(time.Microsecond) // the scheduler records the last step
	mu.Lock()
	end := tape.Event{Kind: tape.Finished, Server: tape.None}
	if failed {
		end.N = 1
		warnOfBlockedCalls()
	}
	emit(end)
	flush()
	finished = true
	// Nearly every service leaves a goroutine at its applyCh, which is harmless.
	if !failed && killable && (thisJob.Course || !thisJob.Service) {
		mu.Unlock()
		time.Sleep(killGracePeriod + 2*time.Second)
		mu.Lock()
		if lines := listGoroutines(false, tape.None); len(lines) > 0 && !slices.ContainsFunc(incarnations, func(l *incarnation) bool { return !l.crashed.Load() }) {
			warn(job.Leak, fmt.Sprintf("These goroutines still exist %v after Kill.", killGracePeriod), job.Texts(lines)...)
		}
	}
	quit()
}

// failNow reports a failure and ends the process. The caller holds mu.
func failNow(server int, f job.Finding) {
	e, err := f.Encode(server)
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	emit(e)
	quit()
}

var warned = map[string]bool{}

// warn reports a warning once. The caller holds mu.
func warn(rule, text string, lines ...string) {
	if key := fmt.Sprint(rule, text, lines); !warned[key] {
		warned[key] = true
		emit(tape.Event{Kind: tape.Found, Server: tape.None, Finding: &tape.Finding{Rule: rule, Text: text, Lines: lines, Warning: true}})
	}
}

func quit() {
	warnOfLongHolds()
	flush()
	os.Exit(0)
}

// emit adds an event to the tape. The caller holds mu.
func emit(e tape.Event) {
	if finished && e.Kind != tape.Found {
		return
	}
	e.At = time.Duration(clock.Load())
	if !watchdogStops {
		e.At = now()
	}
	e.Server = selectGroup(e.Server)
	unsaved = encoder.Append(unsaved, &e)
	events++
	if events == tape.MaxEvents/2 {
		failNow(tape.None, job.Finding{Rule: job.EventLimit, Text: fmt.Sprintf("The run has more than %d events.", events)})
	}
}

func flush() {
	if len(unsaved) == 0 {
		return
	}
	if _, err := tapeFile.Write(unsaved); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	unsaved = unsaved[:0]
}

// afterDelay lets the scheduler call do, with mu held. The caller holds mu.
func afterDelay(d time.Duration, do func()) {
	at := now() + d
	timers = slices.Insert(timers, sort.Search(len(timers), func(i int) bool { return timers[i].at > at }), timer{at, do})
}

// afterStep lets the scheduler call do at this instant, after it has recorded the servers' states.
// The caller holds mu.
func afterStep(do func()) {
	due = append(due, do)
	wakeScheduler()
}

// recordStep records the effects of the last step.
func recordStep() {
	if reason := turn.Doubted(); reason != "" {
		warn(job.Unrepeatable, "Runs with one seed can differ, because the seed does not control "+reason+".")
	}
	recordLinks()
	for _, l := range current {
		if l != nil {
			l.recordState()
		}
	}
	for i := 0; i < len(due); i++ {
		due[i]()
	}
	clear(due)
	due = due[:0]
}

// courseLimit is the limit of a course test in virtual time, as go test has it in real time.
const courseLimit = 10 * time.Minute

// failWithDeadlock reports a call that has not returned. A lock that is held for long proves nothing: it
// may only serialize the retries to one peer. The caller holds mu.
func failWithDeadlock(server int, call string) {
	var calls []job.Line
	if server < len(current) && current[server] != nil {
		calls = current[server].longCalls()
	}
	failNow(server, job.Finding{
		Rule: job.Deadlock, Text: fmt.Sprintf("%s on %s has not returned for %v.", call, job.Name(server%tape.MaxServers), stuckAfter),
		Lines: slices.Concat(heldLocks(time.Second, server), calls, listGoroutines(false, server)), NamesServer: true,
	})
}

// checkForHangs looks for a hanging test of the course, once in a virtual second.
func checkForHangs() {
	afterDelay(time.Second, checkForHangs)
	if thisJob.Single && !finished && oneServiceRuns() {
		checkSingleForHangs()
	}
	if finished || !thisJob.Course {
		return
	}
	for _, l := range current {
		if l != nil && l.serviceCalls > 0 && now()-l.lastProgress > stuckAfter {
			failWithDeadlock(l.globalID, "A call of GetState, Start or Snapshot")
		}
	}
	noteBlockedCalls()
	checkClerksForHangs()
	if now() > courseLimit {
		failNow(tape.None, job.Finding{Rule: job.CourseTest, Text: "The test has not ended after 10 minutes of virtual time.", Lines: append(heldLocks(stuckAfter, tape.None), listGoroutines(false, tape.None)...)})
	}
}
