//go:build !js

package serve

import (
	"context"
	"fmt"
	"sync"
	"time"
)

// maxValueTime limits one value's total transfer time, unless --timeout is longer.
const maxValueTime = 10 * time.Minute

// progress is a watchdog that cancels a stalled command. It is safe for concurrent use.
type progress struct {
	mu          sync.Mutex
	advancedAt  time.Time // when data was last transferred
	completedAt time.Time // when a value was last completed
	moved       bool      // some progress has been made
	paused      bool
}

// advance records that part of a value has crossed a slow link.
func (p *progress) advance() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.advancedAt = time.Now()
	p.moved = true
}

// complete records that a whole value was transferred, and ends any pause.
func (p *progress) complete() {
	p.advance()
	p.restart()
}

// restart resets both timeouts.
func (p *progress) restart() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.advancedAt = time.Now()
	p.completedAt = p.advancedAt
	p.paused = false
}

// pause suspends both timeouts while the command waits for something other than the servers.
func (p *progress) pause() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.paused = true
}

// watch returns a context that is cancelled after timeout without progress, or if one value takes too long.
func (p *progress) watch(parent context.Context, timeout time.Duration) (context.Context, context.CancelCauseFunc) {
	ctx, cancel := context.WithCancelCause(parent)
	p.restart()
	go func() {
		for {
			wait, err := p.remaining(timeout)
			if err != nil {
				cancel(err)
				return
			}
			select {
			case <-ctx.Done():
				return
			case <-time.After(wait):
			}
		}
	}()
	return ctx, cancel
}

// remaining returns how long to wait before checking again, or an error if a timeout has expired.
func (p *progress) remaining(timeout time.Duration) (time.Duration, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	overall := max(timeout, maxValueTime)
	untilTimeout := timeout - time.Since(p.advancedAt)
	untilOverall := overall - time.Since(p.completedAt)
	switch {
	case p.paused:
		return timeout, nil
	case untilTimeout <= 0 && !p.moved:
		return 0, fmt.Errorf("no result within %v", timeout)
	case untilTimeout <= 0:
		return 0, fmt.Errorf("no progress within %v", timeout)
	case untilOverall <= 0:
		return 0, fmt.Errorf("transferring a value takes more than %v on this link: use a longer --timeout", overall)
	}
	return min(untilTimeout, untilOverall), nil
}
