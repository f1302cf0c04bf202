// Package logqueue writes a log in the background, so that a blocked output cannot stop a server.
package logqueue

import (
	"context"
	"log/slog"
	"sync/atomic"
	"time"
)

const (
	// capacity is the number of records that can wait. Further ones are dropped.
	capacity = 1024
	// flushTimeout is the time for which the end of a log waits for its output.
	flushTimeout = time.Second
)

// Start returns a handler that never blocks, and passes its records to output. If output falls too far
// behind, the handler drops records, and logs their number when output has caught up.
//
// stop writes the waiting records, for a second at most. output gets no further record after it returns.
func Start(output slog.Handler) (h slog.Handler, stop func()) {
	q := &queue{output: output, entries: make(chan entry, capacity), stopping: make(chan struct{})}
	done := make(chan struct{})
	go func() {
		defer close(done)
		q.run()
	}()
	return handler{output, q}, func() {
		close(q.stopping)
		select {
		case <-done:
		case <-time.After(flushTimeout):
			q.abandoned.Store(true)
		}
	}
}

// queue is the state that all handlers of a log share.
type queue struct {
	output    slog.Handler
	entries   chan entry
	dropped   atomic.Int64 // since the last report
	stopping  chan struct{}
	abandoned atomic.Bool // stop has given up
}

// entry is a record with the handler that has its attributes and groups.
type entry struct {
	output slog.Handler
	record slog.Record
}

func (q *queue) run() {
	for {
		select {
		case e := <-q.entries:
			q.write(e)
		case <-q.stopping:
			for len(q.entries) > 0 {
				q.write(<-q.entries)
			}
			return
		}
	}
}

// write passes an entry on. After the last waiting one, it reports the gap that follows it.
func (q *queue) write(e entry) {
	q.pass(e)
	if len(q.entries) > 0 {
		return
	}
	dropped := q.dropped.Swap(0)
	if dropped > 0 && q.output.Enabled(context.Background(), slog.LevelWarn) {
		report := slog.NewRecord(time.Now(), slog.LevelWarn, "dropped lines of this log, because its output was blocked", 0)
		report.AddAttrs(slog.Int64("lines", dropped))
		q.pass(entry{q.output, report})
	}
}

func (q *queue) pass(e entry) {
	if !q.abandoned.Load() {
		_ = e.output.Handle(context.Background(), e.record) // a failure of the log has no place to go
	}
}

// handler implements slog.Handler.
type handler struct {
	slog.Handler // the output, which answers Enabled
	queue        *queue
}

// Handle queues a record, or drops it. The values of its attributes must not change afterwards.
func (h handler) Handle(_ context.Context, r slog.Record) error {
	select {
	case h.queue.entries <- entry{h.Handler, r.Clone()}:
	default:
		h.queue.dropped.Add(1)
	}
	return nil
}

// WithAttrs returns a handler with further attributes and the same queue.
func (h handler) WithAttrs(attrs []slog.Attr) slog.Handler {
	return handler{h.Handler.WithAttrs(attrs), h.queue}
}

// WithGroup returns a handler with a further group and the same queue.
func (h handler) WithGroup(name string) slog.Handler {
	return handler{h.Handler.WithGroup(name), h.queue}
}
