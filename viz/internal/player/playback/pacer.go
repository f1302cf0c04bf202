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
	// catchUpDivisor limits the time spent on extra ticks to a quarter of the previous frame's duration. That's stricter
	// than FrameIsFull, because a frame that needs extra ticks is already very slow.
	catchUpDivisor = 4
)

// Pacer decides how many ticks a frame gets. Each tick does the same work as on a fast machine.
//
// After a slow frame, Ebitengine runs up to five ticks to catch up with real time. That's too few if drawing is slow, so
// a Pacer adds more. It's too many if the ticks themselves are slow, because they lengthen the next frame, which then
// gets five ticks again. So a Pacer also tells the platform when to skip the rest.
type Pacer struct {
	clock func() time.Duration

	running    bool          // a frame has begun since the start or the last Suspend
	inFrame    bool          // the current frame has had a tick
	frameStart time.Duration // when the latest frame's first tick ran
	frame      time.Duration // the previous frame's duration, or 0 after a suspension
	lag        time.Duration // real time not yet covered by ticks
}

// NewPacer returns a pacer. clock returns the real time since any fixed point.
func NewPacer(clock func() time.Duration) *Pacer { return &Pacer{clock: clock} }

// FrameIsFull reports whether to skip the frame's remaining ticks, which slows playback down but keeps the screen
// responsive. A frame's ticks may take tickTime, or half of the previous frame's duration if that's longer. The first
// tick always runs.
func (p *Pacer) FrameIsFull() bool {
	return p.inFrame && p.clock()-p.frameStart >= max(tickTime, p.frame/2)
}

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
	deadline := p.clock() + p.frame/catchUpDivisor
	for p.lag >= jitter+tickTime && p.clock() < deadline && !p.FrameIsFull() {
		tick()
		p.lag -= tickTime
	}
	if p.lag >= jitter+tickTime {
		p.lag = jitter
	}
	p.inFrame = false
}
