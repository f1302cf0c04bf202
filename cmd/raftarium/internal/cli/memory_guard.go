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

// memoryLimit is the memory that this process can use, in bytes, and the cause of the limit.
type memoryLimit struct {
	bytes uint64
	cause string
}

// lowestLimit returns the lowest known memory limit. GOMEMLIMIT counts too if the user has set it.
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

// memoryGuard detects that a run must end because it uses nearly all memory. Otherwise Go would
// crash or the system would kill the process, and the findings would be lost.
type memoryGuard struct {
	limit memoryLimit
	used  func() uint64 // bytes that stay in use after a garbage collection
	// addressesLeft returns the bytes by which the heap can still grow. It is nil without `ulimit -v`.
	addressesLeft func() uint64
}

// memoryGuardKey is the key of a context's own memoryGuard, for tests.
type memoryGuardKey struct{}

// guardMemory returns the guard of this process. It also sets a memory limit for the garbage
// collector, which then works harder as the process approaches the limit.
func guardMemory(ctx context.Context) *memoryGuard {
	if g, ok := ctx.Value(memoryGuardKey{}).(*memoryGuard); ok {
		return g
	}
	return processGuard()
}

// processGuard reads the limits once: later, they would not include the memory of the run itself.
var processGuard = sync.OnceValue(func() *memoryGuard {
	g := &memoryGuard{limit: lowestLimit()}
	if _, _, limited := addressSpace(); limited {
		g.addressesLeft = func() uint64 {
			left, _, _ := addressSpace()
			return left
		}
	}
	unused := uint64(ballast)
	if g.limit.bytes < littleMemory || runtime.GOOS == "js" {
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

// full returns an error that names the limit if seven tenths of it are in use. The rest is
// for the report and for the garbage collector.
func (g *memoryGuard) full() error { return g.room(0) }

// largeBlocks is the size from which an allocation may not fit into the gaps between the small objects of a run.
const largeBlocks = 32 << 20

// room is like full, after an allocation of so many bytes in a few blocks.
func (g *memoryGuard) room(bytes uint64) error {
	isLarge := bytes >= largeBlocks
	if isLarge {
		runtime.GC() // the last collection may be from when the run was a quarter of its size
	}
	if needed := g.used() + bytes; needed > g.limit.bytes/10*7 {
		return g.refusal(needed)
	}
	if !isLarge || g.addressesLeft == nil {
		return nil
	}

	// Large blocks need new addresses, because Go neither moves objects nor returns the addresses of its garbage.
	// So the temporary copies that are made along the way count too.
	withCopies := 2 * bytes
	if left := g.addressesLeft(); withCopies > left {
		taken := g.limit.bytes - min(left, g.limit.bytes)
		return g.refusal(taken + withCopies)
	}
	return nil
}

// The approximate memory that planned faults need for each second of virtual time, in bytes.
const (
	runFaultBytes    = 300    // for each kind of fault in --faults, which adds about one step a second
	serverFaultBytes = 20     // added to runFaultBytes for each server, because a fault can list every server
	huntFaultBytes   = 13_000 // for each concurrent seed; the densest ones have 130 steps a second
)

// checkFaultPlan returns an error if the random faults for a run of the given length won't fit in memory. They are all
// planned before the first event, in blocks so large that Go would crash before the periodic check noticed.
func (g *memoryGuard) checkFaultPlan(length time.Duration, bytesPerSecond uint64) error {
	bytes := uint64(length/time.Second) * bytesPerSecond
	if bytes < largeBlocks {
		return nil
	}
	if err := g.room(bytes); err != nil {
		return fmt.Errorf("random faults are planned in advance for all %s, so %w", length, err)
	}
	return nil
}

// refusal returns the error for a run that needs so many bytes.
func (g *memoryGuard) refusal(bytes uint64) error {
	return memoryError{fmt.Errorf("the run takes %s of memory, and %s allows %s: give it more memory, or end it earlier with --for",
		megabytes(bytes), g.limit.cause, megabytes(g.limit.bytes))}
}

// memoryError is the error of a memoryGuard.
type memoryError struct{ error }

// outOfMemory reports whether the memory limit of the process or of a run caused an error.
func outOfMemory(err error) bool {
	_, guard := errors.AsType[memoryError](err)
	return guard || errors.Is(err, cluster.ErrFull)
}

// guarded is await for work that plays a run. When the memory is nearly full, it cancels the
// context of the work and returns the guard's error at once.
func guarded[T any](ctx context.Context, work func(context.Context) (T, error)) (T, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	return awaitUnless(ctx, guardMemory(ctx).watch(ctx), func() (T, error) { return work(ctx) })
}

func megabytes(n uint64) string { return fmt.Sprintf("%d MB", (n+1<<19)>>20) }

// memoryPace is the time between two checks in watch.
const memoryPace = 50 * time.Millisecond

// watch checks the memory until ctx ends, and sends the error of full once.
func (g *memoryGuard) watch(ctx context.Context) <-chan error {
	full := make(chan error, 1)
	go func() {
		tick := time.NewTicker(memoryPace)
		defer tick.Stop()
		for {
			if err := g.full(); err != nil {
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
