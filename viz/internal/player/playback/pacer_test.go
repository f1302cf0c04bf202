package playback

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"
)

// platform runs frames as Ebitengine does, with a virtual clock.
type platform struct {
	pacer    *Pacer
	now      time.Duration
	tickCost time.Duration

	lastFrame  time.Duration
	unconsumed time.Duration
	own, extra int // the ticks of the platform and of the pacer
}

func newPlatform() *platform {
	p := new(platform)
	p.pacer = NewPacer(func() time.Duration { return p.now })
	p.frame(tickTime)
	p.own = 0
	return p
}

// frame waits for the display and runs a frame. It returns the time that both took.
func (p *platform) frame(wait time.Duration) time.Duration {
	const mostTicks = 5
	begun := p.now
	p.now += wait
	p.unconsumed = min(p.unconsumed+p.now-p.lastFrame, mostTicks*tickTime)
	p.lastFrame = p.now
	for p.unconsumed >= tickTime/2 {
		p.unconsumed -= tickTime
		if p.pacer.FrameIsFull() {
			continue
		}
		p.pacer.Tick()
		p.own++
		p.now += p.tickCost
	}
	p.pacer.CatchUp(func() {
		p.extra++
		p.now += p.tickCost
	})
	return p.now - begun
}

// play runs frames for a minute. Their waits differ from that of the rate by up to a half.
func (p *platform) play(framesPerSecond int, seed uint64) {
	random := rand.New(rand.NewPCG(seed, 0))
	mean := time.Second / time.Duration(framesPerSecond)
	for p.now < time.Minute {
		p.frame(mean/2 + time.Duration(random.Int64N(int64(mean))))
	}
}

func TestTicksFollowRealTimeAtEachFrameRate(t *testing.T) {
	for _, rate := range []int{240, 144, 60, 30, 13, 12, 10, 5, 2} {
		for seed := range uint64(10) {
			t.Run(fmt.Sprintf("%d frames a second, seed %d", rate, seed), func(t *testing.T) {
				p := newPlatform()
				p.tickCost = 200 * time.Microsecond
				p.play(rate, seed)
				want := int(p.lastFrame / tickTime)
				if got := p.own + p.extra; got < want-want/50 || got > want+2 {
					t.Errorf("%d ticks ran in a minute (%d of them to catch up), want %d to %d", got, p.extra, want-want/50, want+2)
				}
				if rate >= 30 && p.extra > 0 {
					t.Errorf("the pacer added %d catch-up ticks, want 0, because the platform keeps up at this rate", p.extra)
				}
			})
		}
	}
}

func TestASuspensionGetsNoExtraTicks(t *testing.T) {
	for _, c := range []struct {
		name     string
		away     time.Duration
		reported bool
	}{
		{"a glance at another tab", 700 * time.Millisecond, true},
		{"a background tab", time.Minute, true},
		{"a short sleep", 2 * time.Second, false},
		{"a night", 8 * time.Hour, false},
	} {
		for _, wait := range []time.Duration{tickTime, time.Second / 2} {
			t.Run(fmt.Sprint(c.name, " after a frame of ", wait), func(t *testing.T) {
				p := newPlatform()
				p.frame(wait)
				p.extra = 0
				if c.reported {
					p.pacer.Suspend()
				}
				p.frame(c.away)
				p.frame(tickTime)
				if p.extra > 0 {
					t.Errorf("the pacer added %d catch-up ticks for a suspension of %v, want 0", p.extra, c.away)
				}
				p.frame(time.Second / 2)
				if p.extra < 20 {
					t.Errorf("a 500 ms frame after the suspension gets %d catch-up ticks, want at least 20", p.extra)
				}
			})
		}
	}
}

func TestSlowTicksDoNotPileUpInOneFrame(t *testing.T) {
	for _, cost := range []time.Duration{10 * time.Millisecond, tickTime, 40 * time.Millisecond, 150 * time.Millisecond} {
		for _, wait := range []time.Duration{time.Millisecond, 100 * time.Millisecond, 500 * time.Millisecond} {
			t.Run(fmt.Sprintf("a tick takes %v, the display %v", cost, wait), func(t *testing.T) {
				p := newPlatform()
				p.tickCost = cost
				catchUpLimit := (wait + 6*cost) * 4 / 3
				fullFrameLimit := max(2*(wait+cost), wait+cost+tickTime)
				limit := min(catchUpLimit, fullFrameLimit)
				for range 200 {
					if took := p.frame(wait); took > limit {
						t.Fatalf("a frame takes %v, want at most %v", took, limit)
					}
				}
				p.tickCost = 0
				p.frame(tickTime)
				p.extra = 0
				p.frame(tickTime)
				if p.extra > 0 {
					t.Errorf("the pacer adds %d catch-up ticks once ticks are fast again, want 0: no backlog", p.extra)
				}
			})
		}
	}
}

func TestAFrameGetsATickHoweverSlowItIs(t *testing.T) {
	p := newPlatform()
	p.tickCost = 2 * maxFrameGap
	const frames = 10
	for range frames {
		p.frame(tickTime)
	}
	if got := p.own + p.extra; got != frames {
		t.Errorf("%d frames ran %d very slow ticks, want one each", frames, got)
	}
}

func TestTicksFollowRealTimeIfTheyTakeAThirdOfIt(t *testing.T) {
	for _, rate := range []int{60, 30, 12, 5} {
		for seed := range uint64(10) {
			p := newPlatform()
			p.tickCost = tickTime / 3
			p.play(rate, seed)
			want := int(p.lastFrame/tickTime) * 97 / 100
			if got := p.own + p.extra; got < want {
				t.Errorf("%d frames a second, seed %d: %d ticks ran in a minute, want at least %d", rate, seed, got, want)
			}
		}
	}
}
