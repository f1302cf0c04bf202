package probe

import (
	"encoding/gob"
	"fmt"
	"log"
	"math/rand"
	"os"
	"slices"
	"sync"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// This file handles a run's startup and shutdown.

// mu is the probe's main lock. The package comment lists the state that it guards.
var mu sync.Mutex

// thisJob describes the run, and tapeFile receives its events. The student's packages import the probe,
// so both are ready before the student's code can print or read the clock.
var thisJob, tapeFile = openJob()

// epoch is the virtual time at the start of the run. It depends on the seed, because programs seed
// their random numbers with the time.
var epoch = time.Date(2001, 1, 1, 0, 0, 0, 0, time.UTC).Add(time.Duration(splitMix(thisJob.Seed)%(1<<29)) * time.Second)

// now returns the virtual time since the start of the run.
func now() time.Duration { return exactNow().Sub(epoch) }

// openJob reads the job from the working directory and creates the tape there. In this package's unit tests there is no
// job file, so it returns an empty job and a nil tape.
func openJob() (j job.Job, out *os.File) {
	in, err := os.Open(job.File)
	if err != nil {
		return j, nil
	}
	defer in.Close()

	if err := gob.NewDecoder(in).Decode(&j); err != nil {
		log.Fatal(err)
	}
	out, err = os.Create(job.TapeFile)
	if err != nil {
		log.Fatal(err)
	}
	return j, out
}

func init() {
	if tapeFile == nil {
		return
	}
	//lint:ignore SA1019 the student's code uses the global source
	rand.Seed(int64(thisJob.Seed))
	log.SetFlags(0)
	log.SetOutput(Output)
	go runWatchdog()
	go workInRealTime()
}

// finish exits the process once the test has returned.
func finish(failed bool) {
	time.Sleep(time.Microsecond) // lets the scheduler record the last step
	if thisJob.Course && !failed {
		checkForDeadlocks()
	}

	mu.Lock()
	end := tape.Event{Kind: tape.Finished, Server: tape.None}
	if failed {
		end.N = 1
		warnOfBlockedCalls()
	}
	emit(end)
	flush()
	recorder.finished = true

	// Nearly every service leaves a goroutine blocked on applyCh, which is harmless, so our service tests skip the leak
	// check. Course tests don't.
	ourServiceTest := thisJob.Service && !thisJob.Course
	if !failed && servers.killable && !ourServiceTest {
		mu.Unlock()
		time.Sleep(killGracePeriod + 2*time.Second)
		mu.Lock()
		warnOfLeaks()
	}
	quit()
}

// warnOfLeaks warns about student goroutines that survive after the test has killed all servers. The caller holds mu.
func warnOfLeaks() {
	leaked := listGoroutines(blockedGoroutines, tape.None)
	serverRuns := slices.ContainsFunc(servers.incarnations, func(inc *incarnation) bool { return !inc.crashed.Load() })
	if len(leaked) > 0 && !serverRuns {
		warn(job.Leak, fmt.Sprintf("These goroutines still hadn't ended %v after Kill.", killGracePeriod), job.Texts(leaked)...)
	}
}

// failNow records a failure and ends the process. server is the global ID of the server at fault, or
// None. The caller holds mu.
func failNow(server int, f job.Finding) {
	e, err := f.Encode(server)
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	if f.Rule != job.EventLimit { // after an EventLimit, the tape is full
		recordLockedStates()
	}
	emit(e)
	quit()
}

// failAfterStep is like failNow, but first lets the scheduler record the current step, so that the tape shows the
// states leading to the failure. It blames the calling goroutine's server, and never returns.
func failAfterStep(f job.Finding) {
	server := tape.None
	if inc := currentServer(); inc.isRecorded() {
		server = inc.globalID
	}

	mu.Lock()
	if !scheduler.started.Load() { // the student's packages are still being initialized
		failNow(server, f)
	}
	afterStep(func() { failNow(server, f) })
	mu.Unlock()
	select {}
}

// Refuse ends the run as not judged, giving the student a reason. It never returns.
func Refuse(reason string) { failAfterStep(job.Finding{Rule: job.Unsupported, Text: reason}) }

// quit completes the tape and ends the process. The status is 0 even after a failure, because the tape carries the
// result. The caller holds mu.
func quit() {
	warnOfLongHolds()
	flush()
	os.Exit(0)
}
