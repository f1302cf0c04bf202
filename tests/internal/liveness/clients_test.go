package liveness

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	exam6 "raftarium/tests/exercises/06-service/exam"
	exam7 "raftarium/tests/exercises/07-exactly-once/exam"
	"raftarium/tests/exercises/lab"
)

// No way of counting time may cost a correct client a point. These tests generate such clients from seeds.
// For a larger search: go test -tags slow ./tests/internal/liveness -run Generated -clients 200

var clientCount = flag.Int("clients", 0, "the number of generated clients in each test, or 0 for a few")

// timerStyle is a way to count time.
type timerStyle string

const (
	oneTimer     timerStyle = "one timer"
	twoTimers    timerStyle = "two timers"    // one for the timeout, and one for the pause
	ticks        timerStyle = "ticks"         // they start again with each timeout and each pause
	endlessTicks timerStyle = "endless ticks" // they run from the start, also while the client is idle
)

var timerStyles = []timerStyle{ticks, oneTimer, endlessTicks, twoTimers}

// clientDesign says how a client counts its timeout and its pause.
type clientDesign struct {
	style timerStyle
	tick  time.Duration
	// timeout and pause are the longest ones. With backoff, an operation begins with shorter ones.
	timeout, pause     time.Duration
	backoff, jitter    bool
	pausesAfterTimeout bool

	// A broken client never retries. Its timers end with its first wait, unless it keepsTimers.
	broken, keepsTimers bool
}

func (d clientDesign) String() string {
	return fmt.Sprintf("%s, tick %v, timeout %v, pause %v, backoff %t, jitter %t, pauses after a timeout %t, keeps its timers if broken %t",
		d.style, d.tick, d.timeout, d.pause, d.backoff, d.jitter, d.pausesAfterTimeout, d.keepsTimers)
}

// drawDesign returns a correct design. A third of them reach the limit of 20 s, or come within two ticks of it.
func drawDesign(seed uint64) clientDesign {
	random := rand.New(rand.NewPCG(seed, 0))
	// between draws short and long times equally often.
	between := func(least, most time.Duration) time.Duration {
		return least + (time.Duration(random.Int64N(int64(most-least)+1)) >> random.IntN(9)).Truncate(time.Millisecond)
	}
	d := clientDesign{
		style:              timerStyles[seed%uint64(len(timerStyles))],
		backoff:            random.IntN(2) == 0,
		jitter:             random.IntN(2) == 0,
		pausesAfterTimeout: random.IntN(2) == 0,
	}

	longestTimeout, budget := check.MaxPause, check.MaxSilence
	if d.style == ticks || d.style == endlessTicks {
		d.tick = between(10*time.Millisecond, 3*time.Second)
		budget -= 4 * d.tick // the timeout and the pause are rounded up, and an endless tick may be under way
		longestTimeout = budget - time.Second
	}
	d.timeout = between(kv.DefaultClientTiming.Timeout, longestTimeout)
	d.pause = between(time.Millisecond, min(check.MaxPause, budget-d.timeout))
	if random.IntN(3) == 0 {
		d.timeout = longestTimeout
		d.pause = budget - d.timeout
	}
	return d
}

// change gives the reference client this design.
func (d clientDesign) change(code cluster.Code) cluster.Code {
	inner := code.Client.New
	code.Client = kv.ClientImplementation{Name: "generated", New: func() kv.Client { return &generatedClient{Client: inner(), design: d} }}
	return code
}

// generatedClient is the reference client with other timers.
type generatedClient struct {
	kv.Client
	design clientDesign
	wait   clientWait
}

// clientWait is the present wait of a generatedClient.
type clientWait struct {
	active, isPause bool
	tries           int // of the operation
	ticksLeft       int
	draws           uint64
}

func (c *generatedClient) Step(ev kv.ClientEvent, out *kv.ClientEffects) {
	switch ev := ev.(type) {
	case *kv.ClientStart:
		c.wait.draws = uint64(ev.ID) << 32
		if c.design.style == endlessTicks {
			out.Timers = append(out.Timers, timer(0, c.design.tick))
		}
	case *kv.Invoke:
		c.wait.tries = 0
	case *kv.ClientDeliver:
		if c.wait.isPause && ev.Reply.Status != kv.OK {
			return // a late refusal would start a second pause
		}
	case *kv.ClientTimerFired:
		c.timerFired(out)
		return
	}
	c.stepReference(ev, out)
}

func (c *generatedClient) timerFired(out *kv.ClientEffects) {
	d, w := &c.design, &c.wait
	w.ticksLeft = max(w.ticksLeft-1, 0)
	if d.style == endlessTicks || w.ticksLeft > 0 {
		out.Timers = append(out.Timers, timer(0, d.tick))
	}
	switch {
	case !w.active || w.ticksLeft > 0:
	case d.broken && d.keepsTimers:
		c.beginWait(false, out)
	case d.broken:
		w.active = false
	case d.pausesAfterTimeout && !w.isPause:
		c.beginWait(true, out)
	default:
		c.stepReference(&kv.ClientTimerFired{}, out)
	}
}

// stepReference passes an event to the reference client, and replaces the timer that it sets.
func (c *generatedClient) stepReference(ev kv.ClientEvent, out *kv.ClientEffects) {
	earlier := len(out.Timers)
	c.Client.Step(ev, out)
	if len(out.Timers) == earlier {
		return
	}
	cancels := out.Timers[earlier].Cancel
	out.Timers = out.Timers[:earlier]

	switch {
	case cancels:
		c.endWait(out)
	case len(out.Sends) > 0:
		c.wait.tries++
		c.beginWait(false, out)
	default:
		c.beginWait(true, out)
	}
}

func (c *generatedClient) endWait(out *kv.ClientEffects) {
	if c.design.style != endlessTicks {
		out.Timers = append(out.Timers, kv.ClientTimer{Key: c.timerKey(), Cancel: true})
	}
	c.wait.active = false
	c.wait.isPause = false
	c.wait.ticksLeft = 0
}

func (c *generatedClient) timerKey() int {
	if c.design.style == twoTimers && c.wait.isPause {
		return 1
	}
	return 0
}

// beginWait starts a timeout or a pause.
func (c *generatedClient) beginWait(isPause bool, out *kv.ClientEffects) {
	c.endWait(out)
	c.wait.active = true
	c.wait.isPause = isPause
	length := c.drawLength()

	switch d := &c.design; d.style {
	case ticks:
		c.wait.ticksLeft = int((length + d.tick - 1) / d.tick)
		out.Timers = append(out.Timers, timer(0, d.tick))
	case endlessTicks:
		c.wait.ticksLeft = int((length+d.tick-1)/d.tick) + 1 // the first tick may come at once
	default:
		out.Timers = append(out.Timers, timer(c.timerKey(), length))
	}
}

// drawLength returns the length of the present wait.
func (c *generatedClient) drawLength() time.Duration {
	d, w := &c.design, &c.wait
	least, length := kv.DefaultClientTiming.Timeout, d.timeout
	if w.isPause {
		least, length = time.Millisecond, d.pause
	}
	if d.backoff {
		length = min(length, least<<min(w.tries, 20))
	}
	if d.jitter {
		w.draws++
		length -= time.Duration(netsim.Below(netsim.Mix(w.draws, 1), uint64(length/2)))
	}
	return max(length, least)
}

func (c *generatedClient) Clone() kv.Client {
	clone := *c
	clone.Client = c.Client.Clone()
	return &clone
}

func (c *generatedClient) AppendState(b []byte) []byte {
	return fmt.Append(c.Client.AppendState(b), c.wait)
}

// eachDesign runs a test for the designs of the first seeds. count is their number without the flag -clients.
func eachDesign(t *testing.T, count int, test func(t *testing.T, d clientDesign)) {
	if *clientCount > 0 {
		count = *clientCount
	}
	for seed := range uint64(count) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) { test(t, drawDesign(seed)) })
	}
}

// breaks returns the two ways in which a design can stop retrying.
func (d clientDesign) breaks() []clientDesign {
	d.broken = true
	keeping := d
	keeping.keepsTimers = true
	return []clientDesign{d, keeping}
}

func TestGeneratedClientStallsOnlyIfItStopsRetrying(t *testing.T) {
	eachDesign(t, slow.Count(8, 40), func(t *testing.T, d clientDesign) {
		// The first two servers that the client tries are down.
		const steps = "servers 5\nclients 1\nworkload none\nat 0s timeout s5\nat 0s crash s2 s3\nat 1s put c1 x last\n"
		s := play(t, d.change(reference()), parse(t, "for 62s\n"+steps))
		if v := s.Final(); !v.OK() {
			t.Errorf("a correct client got %s, want no violation\nclient: %v", summary(v), d)
		}
		if s.Busy(1) {
			t.Errorf("a correct client still waits at 62s, want its Put completed despite two dead servers\nclient: %v", d)
		}
		for _, broken := range d.breaks() {
			if v := play(t, broken.change(reference()), parse(t, "for 22s\n"+steps)).Final(); v.Progress != check.No {
				t.Errorf("a client that never retries got %s, want a violation of progress\nclient: %v", summary(v), broken)
			}
		}
	})
}

func TestGeneratedClientLosesPointsOnlyIfItStopsRetrying(t *testing.T) {
	slow.Test(t, "takes two exams with several clients")
	eachDesign(t, len(timerStyles), func(t *testing.T, d clientDesign) {
		for _, exercise := range []lab.Exercise{exam6.Exercise(), exam7.Exercise()} {
			if failed := firstFailure(&exercise, d); failed != nil {
				t.Errorf("a correct client fails the test %q of %s, want all points: %s\nclient: %v", failed.Name, exercise.Name, failed.Reason, d)
			}
			for _, broken := range d.breaks() {
				if firstFailure(&exercise, broken) == nil {
					t.Errorf("a client that never retries gets all points of %s, want fewer\nclient: %v", exercise.Name, broken)
				}
			}
		}
	})
}

// firstFailure returns the first test of an exercise that costs a design points, or nil.
func firstFailure(e *lab.Exercise, d clientDesign) *lab.Result {
	for _, test := range e.Tests {
		result := e.Run(d.change(reference()), lab.Options{Whole: true, Only: []string{test.Name}}, nil, nil)[0]
		if result.Points < result.Of {
			return &result
		}
	}
	return nil
}
