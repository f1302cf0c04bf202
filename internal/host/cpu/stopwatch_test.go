package cpu

import (
	"runtime"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"pgregory.net/rapid"

	"raftarium/internal/testutil/expect"
)

// process is a simulated process, with the Stopwatch that measures it.
type process struct {
	now   time.Time
	used  time.Duration
	state activity
	watch Stopwatch
}

func newProcess() *process {
	p := new(process)
	p.watch = Stopwatch{
		clock:     func() time.Time { return p.now },
		processor: func() time.Duration { return p.used },
		activity:  func() activity { return p.state },
	}
	return p
}

// pass lets real time pass, of which the process uses a part. It then reads the stopwatch.
func (p *process) pass(elapsed, used time.Duration) time.Duration {
	p.now = p.now.Add(elapsed)
	p.used += used
	return p.watch.Read()
}

func TestWorkCountsItsProcessorTimeUnderAnyLoadAndPauses(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		p := newProcess()
		for range rapid.IntRange(1, 50).Draw(t, "reads") {
			used := time.Duration(rapid.IntRange(0, 100).Draw(t, "used")) * time.Millisecond
			delay := time.Duration(rapid.IntRange(0, 60_000).Draw(t, "delay")) * time.Millisecond
			if got := p.pass(used+delay, used); got != p.used {
				t.Fatalf("after another %v of work and %v of delay, the stopwatch reads %v, want the total processor time, %v", used, delay, got, p.used)
			}
		}
	})
}

func TestBlockedCodeCountsRealTimeWithoutPauses(t *testing.T) {
	p := newProcess()
	p.state = blocked
	for range 2000 {
		p.pass(10*time.Millisecond, 50*time.Microsecond)
	}
	expect.Equal(t, "the reading after 20 s in a blocked state", p.watch.Read(), 20*time.Second)
	if got := p.pass(time.Hour, 0); got > 21*time.Second {
		t.Errorf("after the process was suspended for an hour, the stopwatch reads %v, want at most 21s (it read 20s before)", got)
	}
}

func TestAWaitForTheSystemDoesNotCount(t *testing.T) {
	p := newProcess()
	p.state = inSystemCall
	for range 2000 {
		p.pass(10*time.Millisecond, 50*time.Microsecond)
	}
	expect.Equal(t, "the reading after 20 s in a system call", p.watch.Read(), 0)
}

func TestAnEndlessSeriesOfSystemCallsCounts(t *testing.T) {
	p := newProcess()
	p.state = inSystemCall
	expect.Equal(t, "the reading after 1 s of busy system calls", p.pass(time.Second, time.Second), time.Second)
}

var activityNames = map[activity]string{working: "working", inSystemCall: "in a system call", blocked: "blocked"}

func TestOnlyKnownStatesCountAsBlocked(t *testing.T) {
	const others = "goroutine 9 [running]:\nmain.watch()\n\ngoroutine 3 [syscall]:\nos/signal.signal_recv()\n\n"
	for state, want := range map[string]activity{
		"select (no cases)":                         blocked,
		"chan receive, 2 minutes, locked to thread": blocked,
		"sleep (durable), synctest bubble 1":        blocked,
		"synctest.Run (durable), synctest bubble 1": blocked,
		"syscall":                         inSystemCall,
		"runnable":                        working,
		"GC assist wait":                  working,
		"semacquire":                      working,
		`runnable labels:{"a": "[sleep"}`: working,
	} {
		if got := activityOf(others + "goroutine 1 [" + state + "]:\nmain.main()\n"); got != want {
			t.Errorf("goroutine state %q counts as %v, want %v", state, activityNames[got], activityNames[want])
		}
	}
}

// This test notices a version of Go that gives the states other names.
func TestRealGoroutinesCountAsBlockedOrWorking(t *testing.T) {
	var lock sync.Mutex
	lock.Lock()
	defer lock.Unlock()
	var group sync.WaitGroup
	group.Go(func() { <-t.Context().Done() })
	go group.Wait()
	go func() {
		lock.Lock()
		defer lock.Unlock()
	}()
	for tries := 0; currentActivity() != blocked; tries++ {
		if tries == 100_000 {
			t.Fatalf("goroutines that wait for a channel and for locks count as %v, want blocked", activityNames[currentActivity()])
		}
		runtime.Gosched()
	}

	var stop atomic.Bool
	defer stop.Store(true)
	go func() {
		for !stop.Load() {
			runtime.Gosched()
		}
	}()
	for range 20 {
		if got := currentActivity(); got != working {
			t.Fatalf("a busy loop counts as %v, want working", activityNames[got])
		}
	}
}

func TestClockLimitIsAtLeastTenTimesTheProcessorLimitAndAMinute(t *testing.T) {
	for _, limit := range []time.Duration{1, time.Minute, 2 * time.Hour} {
		if got, least := ClockLimit(limit), max(10*limit, time.Minute); got < least {
			t.Errorf("ClockLimit(%v) = %v, want at least %v", limit, got, least)
		}
	}
	if got := ClockLimit(1<<63 - 1); got <= 0 {
		t.Errorf("ClockLimit(MaxInt64) = %v, want a positive time, without an overflow", got)
	}
}
