//go:build !js

package serve

import (
	"context"
	"fmt"
	"sync"
	"time"
)

// maxValueTime is the overall limit for the transfer of one value, unless --timeout is longer.
const maxValueTime = 10 * time.Minute

// progress ends a command that no longer advances. It is safe for concurrent use.
type progress struct {
	mu        sync.Mutex
	advanced  time.Time // of the last part of a value, or of the last complete one
	completed time.Time // of the last complete value
	moved     bool      // there was any progress
	paused    bool
}

// note records that a part of a value has crossed a slow link.
func (p *progress) note() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.advanced = time.Now()
	p.moved = true
}

// complete records that a whole value is transferred. It ends a pause.
func (p *progress) complete() {
	p.note()
	p.restart()
}

// restart starts both limits again.
func (p *progress) restart() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.advanced = time.Now()
	p.completed = p.advanced
	p.paused = false
}

// pause suspends both limits, while the command waits for something other than the servers.
func (p *progress) pause() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.paused = true
}

// watch returns a context that ends after a timeout without progress, or if one value takes too long.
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

// remaining returns the time before which no limit can expire, or the error of a limit that has expired.
func (p *progress) remaining(timeout time.Duration) (time.Duration, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	overall := max(timeout, maxValueTime)
	untilTimeout := timeout - time.Since(p.advanced)
	untilOverall := overall - time.Since(p.completed)
	switch {
	case p.paused:
		return timeout, nil
	case untilTimeout <= 0 && !p.moved:
		return 0, fmt.Errorf("no result within %v", timeout)
	case untilTimeout <= 0:
		return 0, fmt.Errorf("no progress within %v", timeout)
	case untilOverall <= 0:
		return 0, fmt.Errorf("a value takes more than %v on this link, so it needs a longer --timeout", overall)
	}
	return min(untilTimeout, untilOverall), nil
}
