package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"slices"
	"sync"
	"time"

	"raftarium/netsim/cluster"
)

// memoryLimit says how much memory the process may use, and what imposes the limit.
type memoryLimit struct {
	bytes uint64
	cause string
}

// lowestLimit returns the lowest known memory limit, including GOMEMLIMIT if the user set it.
func lowestLimit() memoryLimit {
	limits := systemLimits()
	if n := debug.SetMemoryLimit(-1); n < math.MaxInt64 && os.Getenv("GOMEMLIMIT") != "" {
		limits = append(limits, memoryLimit{uint64(n), "GOMEMLIMIT"})
	}
	if len(limits) == 0 {
		return memoryLimit{math.MaxInt64, ""}
	}
	return slices.MinFunc(limits, func(a, b memoryLimit) int { return cmp.Compare(a.bytes, b.bytes) })
}

// MemoryGuard detects when memory is nearly exhausted, so that a run can stop and report its findings before Go crashes
// or the system kills the process.
type MemoryGuard struct {
	limit memoryLimit
	used  func() uint64 // live heap bytes, excluding the ballast
	// addressesLeft returns the remaining address space, in bytes. It is nil unless `ulimit -v` is set.
	addressesLeft func() uint64
}

// memoryGuardKey is the context key for a guard from [WithMemoryLimit].
type memoryGuardKey struct{}

// WithMemoryLimit returns a context in which commands obey a limit of the given bytes, in place of the system's. used
// reports the bytes in use. It's for tests.
func WithMemoryLimit(ctx context.Context, bytes uint64, used func() uint64) context.Context {
	return context.WithValue(ctx, memoryGuardKey{}, &MemoryGuard{limit: memoryLimit{bytes, "the test"}, used: used})
}

// GuardMemory returns the process's memory guard. The first call also sets the runtime's soft memory limit, so the
// garbage collector works harder as memory runs low.
func GuardMemory(ctx context.Context) *MemoryGuard {
	if g, ok := ctx.Value(memoryGuardKey{}).(*MemoryGuard); ok {
		return g
	}
	return processGuard()
}

// processGuard reads the limits only once, because a later reading would count the run's own memory as unavailable.
var processGuard = sync.OnceValue(func() *MemoryGuard {
	g := &MemoryGuard{limit: lowestLimit()}
	if _, _, limited := addressSpace(); limited {
		g.addressesLeft = func() uint64 {
			left, _, _ := addressSpace()
			return left
		}
	}
	unused := uint64(ballastBytes)
	if g.limit.bytes < minMemoryForBallast || runtime.GOOS == "js" {
		unused = 0
	}
	g.used = func() uint64 {
		live := liveBytes()
		return live - min(unused, live)
	}
	if g.limit.cause != "" && g.limit.cause != "GOMEMLIMIT" {
		debug.SetMemoryLimit(int64(g.limit.bytes / 10 * 9))
	}
	return g
})

// liveBytes returns the memory that was in use after the last garbage collection.
func liveBytes() uint64 {
	s := [...]metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(s[:])
	return s[0].Value.Uint64()
}

// Check returns an error if more than 70% of the limit is in use. The rest is reserved for the report and the garbage
// collector.
func (g *MemoryGuard) Check() error { return g.CheckAlloc(0) }

// largeAllocBytes is the size at which an allocation may no longer fit in the gaps between a run's small objects.
const largeAllocBytes = 32 << 20

// CheckAlloc is like check, but also counts bytes that the caller is about to allocate in a few blocks.
func (g *MemoryGuard) CheckAlloc(bytes uint64) error {
	isLarge := bytes >= largeAllocBytes
	if isLarge {
		runtime.GC() // the run may have quadrupled in size since the last collection
	}
	if needed := g.used() + bytes; needed > g.limit.bytes/10*7 {
		return g.limitError(needed)
	}
	if !isLarge || g.addressesLeft == nil {
		return nil
	}

	// Large blocks need fresh address space, because Go neither compacts the heap nor releases addresses. That means
	// temporary copies count too.
	withCopies := 2 * bytes
	if left := g.addressesLeft(); withCopies > left {
		taken := g.limit.bytes - min(left, g.limit.bytes)
		return g.limitError(taken + withCopies)
	}
	return nil
}

// CheckFaultPlan returns an error if the random faults for a run of the given length won't fit in memory. They are all
// planned before the first event, in blocks so large that Go would crash before the periodic check noticed.
func (g *MemoryGuard) CheckFaultPlan(length time.Duration, bytesPerSecond uint64) error {
	bytes := uint64(length/time.Second) * bytesPerSecond
	if bytes < largeAllocBytes || g.CheckAlloc(bytes) == nil {
		return nil
	}
	return fmt.Errorf("random faults are planned in advance, and the faults for %s need too much memory (%s allows %s): "+
		"shorten the run, like `for 10m` or --for 10m", length, g.limit.cause, megabytes(g.limit.bytes))
}

func (g *MemoryGuard) limitError(bytes uint64) error {
	return memoryError{fmt.Errorf("the run needs %s of memory, which leaves too little to spare (%s allows %s): make more memory available, or end the run earlier with --for",
		megabytes(bytes), g.limit.cause, megabytes(g.limit.bytes))}
}

// memoryError marks an error as coming from a MemoryGuard.
type memoryError struct{ error }

// OutOfMemory reports whether err was caused by the process's or a run's memory limit.
func OutOfMemory(err error) bool {
	_, guard := errors.AsType[memoryError](err)
	return guard || errors.Is(err, cluster.ErrFull)
}

// AwaitGuarded is like await, but also watches memory, for work that plays a run. If memory runs low, it cancels work's
// context and returns the guard's error immediately.
func AwaitGuarded[T any](ctx context.Context, work func(context.Context) (T, error)) (T, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	return awaitUnless(ctx, GuardMemory(ctx).Watch(ctx), func() (T, error) { return work(ctx) })
}

func megabytes(n uint64) string { return fmt.Sprintf("%d MB", (n+1<<19)>>20) }

const memoryPollInterval = 50 * time.Millisecond

// Watch calls check periodically until ctx is cancelled, and sends the first error on the returned channel.
func (g *MemoryGuard) Watch(ctx context.Context) <-chan error {
	full := make(chan error, 1)
	go func() {
		tick := time.NewTicker(memoryPollInterval)
		defer tick.Stop()
		for {
			if err := g.Check(); err != nil {
				full <- err
				return
			}
			select {
			case <-ctx.Done():
				return
			case <-tick.C:
			}
		}
	}()
	return full
}
