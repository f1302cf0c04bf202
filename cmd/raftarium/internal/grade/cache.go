package grade

import (
	"context"
	"sync"
	"time"
)

// fillTimeout limits the build of the shared packages. It's only there to stop a hung go command.
const fillTimeout = 30 * time.Minute

// buildCache precompiles the packages that all submissions share, so that they don't count against the first
// submission's time limit. With a cold Go build cache, they take a hundred times as long as a student's files. A nil
// buildCache does nothing.
type buildCache struct {
	mu     sync.Mutex
	filled map[string]bool // keyed by kind of program
}

// fill calls compile once per kind, blocking other callers meanwhile. It ignores errors, because the submission's own
// build will then fail too and report the cause.
func (c *buildCache) fill(ctx context.Context, kind string, compile func(context.Context) error) {
	if c == nil {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.filled[kind] {
		return
	}
	c.filled[kind] = true
	ctx, cancel := context.WithTimeout(ctx, fillTimeout)
	defer cancel()
	_ = compile(ctx)
}
