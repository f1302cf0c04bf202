// Package logqueue writes log records in the background, so that blocked output can't stall a server.
package logqueue

import (
	"context"
	"log/slog"
	"sync/atomic"
	"time"
)

const (
	// capacity is the queue length. Records that don't fit are dropped.
	capacity = 1024
	// flushTimeout is how long stop waits for the queue to drain.
	flushTimeout = time.Second
)

// Start returns a non-blocking handler that forwards records to output. If output falls too far behind, the handler
// drops records, and logs how many once output catches up.
//
// stop flushes the queue, waiting up to a second. After it returns, no more records are passed to output.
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

// queue is shared by all handlers derived from one Start call.
type queue struct {
	output    slog.Handler
	entries   chan entry
	dropped   atomic.Int64 // since the last report
	stopping  chan struct{}
	abandoned atomic.Bool // stop timed out
}

// entry pairs a record with the handler that holds its attributes and groups.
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

// write outputs e. If the queue is now empty, it also reports any dropped records.
func (q *queue) write(e entry) {
	q.forward(e)
	if len(q.entries) > 0 {
		return
	}
	dropped := q.dropped.Swap(0)
	if dropped > 0 && q.output.Enabled(context.Background(), slog.LevelWarn) {
		report := slog.NewRecord(time.Now(), slog.LevelWarn, "dropped lines of this log, because its output was blocked", 0)
		report.AddAttrs(slog.Int64("lines", dropped))
		q.forward(entry{q.output, report})
	}
}

func (q *queue) forward(e entry) {
	if !q.abandoned.Load() {
		_ = e.output.Handle(context.Background(), e.record) // there's nowhere to report a logging failure
	}
}

// handler implements slog.Handler.
type handler struct {
	slog.Handler // the output, which provides Enabled
	queue        *queue
}

// Handle queues r, or drops it if the queue is full. Its attribute values must not change afterwards.
func (h handler) Handle(_ context.Context, r slog.Record) error {
	select {
	case h.queue.entries <- entry{h.Handler, r.Clone()}:
	default:
		h.queue.dropped.Add(1)
	}
	return nil
}

// WithAttrs returns a handler with additional attributes and the same queue.
func (h handler) WithAttrs(attrs []slog.Attr) slog.Handler {
	return handler{h.Handler.WithAttrs(attrs), h.queue}
}

// WithGroup returns a handler with an additional group and the same queue.
func (h handler) WithGroup(name string) slog.Handler {
	return handler{h.Handler.WithGroup(name), h.queue}
}
