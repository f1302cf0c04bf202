package playback

import "time"

const (
	// tickTime is the real time of a tick.
	tickTime = time.Second / TicksPerSecond
	// jitter is the lag that needs no extra tick. The platform rounds the time of a frame to whole
	// ticks, and corrects the difference in a later frame.
	jitter = tickTime
	// longestFrame is the longest interval between two frames that counts as a slow frame. After a
	// longer one, the program was suspended, and the user has seen nothing.
	longestFrame = 1500 * time.Millisecond
	// catchUpShare limits the extra ticks of a frame to a quarter of the previous frame's time. If
	// the ticks themselves are slow, more ticks would make the next frame longer, which would then
	// need even more ticks. With the limit, a frame grows by at most a third and one tick.
	catchUpShare = 4
)

// Pacer keeps the ticks in step with real time when frames are slow. Ebitengine runs at most five
// ticks in a frame, so it drops ticks below 12 frames a second. A Pacer runs those ticks.
//
// It only decides how many ticks a frame gets. Each tick does the same work as on a fast machine.
type Pacer struct {
	clock func() time.Duration

	running bool          // a frame has begun since the start or the last Suspend
	inFrame bool          // the present frame has had a tick
	begun   time.Duration // the time of the first tick of the latest frame
	frame   time.Duration // the interval before that frame, or 0 after a suspension
	lag     time.Duration // the real time for which no tick has run
}

// NewPacer returns a pacer. clock returns the real time since any fixed instant.
func NewPacer(clock func() time.Duration) *Pacer { return &Pacer{clock: clock} }

// Tick counts a tick that the platform runs. Call it before the work of the tick.
func (p *Pacer) Tick() {
	if !p.inFrame {
		p.beginFrame()
	}
	// A tick that comes early gives credit, but at most jitter.
	p.lag = max(p.lag-tickTime, -jitter)
}

// beginFrame adds the real time since the last frame to the lag, unless the program was suspended.
func (p *Pacer) beginFrame() {
	now := p.clock()
	p.frame = now - p.begun
	if !p.running || p.frame > longestFrame {
		p.frame = 0
	}
	p.lag += p.frame
	p.begun = now
	p.running = true
	p.inFrame = true
}

// Suspend reports that the user may not have seen the time since the last frame, as in a background
// tab. That time gets no extra ticks. Call it before Tick.
func (p *Pacer) Suspend() { p.running = false }

// CatchUp ends a frame, and calls tick for each tick that the platform has dropped. It forgets the
// ticks for which the frame has no time, so that time passes more slowly and never jumps later.
func (p *Pacer) CatchUp(tick func()) {
	p.inFrame = false
	deadline := p.clock() + p.frame/catchUpShare
	for p.lag >= jitter+tickTime && p.clock() < deadline {
		tick()
		p.lag -= tickTime
	}
	if p.lag >= jitter+tickTime {
		p.lag = jitter
	}
}
