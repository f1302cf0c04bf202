package playback

import "time"

const (
	// tickTime is the length of a tick in real time.
	tickTime = time.Second / TicksPerSecond
	// jitter is how much lag to tolerate without adding a tick. The platform rounds each frame's duration to whole
	// ticks, and makes up the difference later.
	jitter = tickTime
	// maxFrameGap is the longest gap that still counts as a slow frame. Anything longer means that the program was
	// suspended and the user saw nothing.
	maxFrameGap = 1500 * time.Millisecond
	// catchUpDivisor limits the time spent on extra ticks to a quarter of the previous frame's duration. If the ticks
	// themselves are slow, adding more would lengthen the frame, which would then need even more ticks. With this
	// limit, a frame grows by at most a third, plus one tick.
	catchUpDivisor = 4
)

// Pacer keeps ticks in step with real time when frames are slow. Ebitengine runs at most five ticks per frame, so it
// drops ticks below 12 frames per second. A Pacer makes up for them.
//
// It only decides how many ticks a frame gets. Each tick does the same work as on a fast machine.
type Pacer struct {
	clock func() time.Duration

	running    bool          // a frame has begun since the start or the last Suspend
	inFrame    bool          // the current frame has had a tick
	frameStart time.Duration // when the latest frame's first tick ran
	frame      time.Duration // the interval before that frame, or 0 after a suspension
	lag        time.Duration // real time not yet covered by ticks
}

// NewPacer returns a pacer. clock returns the real time since any fixed point.
func NewPacer(clock func() time.Duration) *Pacer { return &Pacer{clock: clock} }

// Tick records a tick run by the platform. Call it before doing the tick's work.
func (p *Pacer) Tick() {
	if !p.inFrame {
		p.beginFrame()
	}
	// An early tick earns credit, capped at jitter.
	p.lag = max(p.lag-tickTime, -jitter)
}

// beginFrame adds the real time since the last frame to the lag, unless the program was suspended.
func (p *Pacer) beginFrame() {
	now := p.clock()
	p.frame = now - p.frameStart
	if !p.running || p.frame > maxFrameGap {
		p.frame = 0
	}
	p.lag += p.frame
	p.frameStart = now
	p.running = true
	p.inFrame = true
}

// Suspend tells the pacer not to catch up on the time since the last frame, because the user may not have been
// watching, as with a background tab. Call it before Tick.
func (p *Pacer) Suspend() { p.running = false }

// CatchUp ends a frame by calling tick once for each tick that the platform dropped. Any that don't fit in the frame
// are discarded, so that playback slows down instead of jumping later.
func (p *Pacer) CatchUp(tick func()) {
	p.inFrame = false
	deadline := p.clock() + p.frame/catchUpDivisor
	for p.lag >= jitter+tickTime && p.clock() < deadline {
		tick()
		p.lag -= tickTime
	}
	if p.lag >= jitter+tickTime {
		p.lag = jitter
	}
}
