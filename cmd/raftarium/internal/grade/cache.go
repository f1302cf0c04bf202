package grade

import (
	"context"
	"sync"
	"time"
)

// fillTime is the time limit for the packages that all submissions share. It only ends a go command
// that hangs.
const fillTime = 30 * time.Minute

// buildCache compiles the packages that all submissions share, before the time limit of the first
// submission starts. With an empty cache of the go command, they take a hundred times as long as a
// student's files. A nil buildCache does nothing.
type buildCache struct {
	mu     sync.Mutex
	filled map[string]bool // by the kind of program
}

// fill calls compile once for each kind of program. Other callers wait for it. It drops the error,
// because the build of a submission then fails too, and reports the cause.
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
	ctx, cancel := context.WithTimeout(ctx, fillTime)
	defer cancel()
	_ = compile(ctx)
}
