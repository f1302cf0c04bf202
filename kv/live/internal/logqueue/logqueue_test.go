package logqueue

import (
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"raftarium/internal/testutil/expect"
)

// terminal collects lines. Its writes block until resume is closed.
type terminal struct {
	resume chan struct{}
	lines  []string
}

func (o *terminal) Write(b []byte) (int, error) {
	<-o.resume
	_, withoutTime, _ := strings.Cut(strings.TrimSpace(string(b)), " ")
	o.lines = append(o.lines, withoutTime)
	return len(b), nil
}

// startBlocked returns a log whose output is blocked in its first line.
func startBlocked() (log *slog.Logger, out *terminal, stop func()) {
	out = &terminal{resume: make(chan struct{})}
	h, stop := Start(slog.NewTextHandler(out, nil))
	log = slog.New(h)
	log.Info("first")
	synctest.Wait()
	return log, out, stop
}

func TestEachLineIsWrittenInOrderOrCounted(t *testing.T) {
	for _, count := range []int{0, capacity, capacity + 1, 2 * capacity} {
		t.Run(fmt.Sprintf("%d lines for a queue of %d", count, capacity), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				log, out, stop := startBlocked()
				want := []string{"level=INFO msg=first"}
				for i := range count {
					log.With("server", "s1").WithGroup("g").Info("waits", "n", i)
					log.Debug("is not enabled")
					if i < capacity {
						want = append(want, fmt.Sprint("level=INFO msg=waits server=s1 g.n=", i))
					}
				}
				if count > capacity {
					want = append(want, fmt.Sprint(`level=WARN msg="dropped lines of this log, because its output was blocked" lines=`, count-capacity))
				}
				close(out.resume)
				synctest.Wait()
				log.Info("last")
				stop()
				want = append(want, "level=INFO msg=last")
				expect.Equal(t, "lines written once the output resumed", len(out.lines), len(want))
				for i := range min(len(out.lines), len(want)) {
					if out.lines[i] != want[i] {
						t.Fatalf("output line %d: got %q, want %q", i+1, out.lines[i], want[i])
					}
				}
			})
		})
	}
}

func TestStopGivesUpOnABlockedOutput(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		log, out, stop := startBlocked()
		log.Info("waits")
		begun := time.Now()
		stop()
		waited := time.Since(begun)
		close(out.resume)
		synctest.Wait()
		expect.Equal(t, "time that stop took", waited, flushTimeout)
		expect.Len(t, "lines written after stop gave up (only the blocked first line may finish)", out.lines, 1)
	})
}
