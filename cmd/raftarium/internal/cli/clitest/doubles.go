package clitest

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/kv"
)

// FullDisk is a writer that fails like a full disk.
type FullDisk struct{}

// Write always fails.
func (FullDisk) Write([]byte) (int, error) { return 0, errors.New("no room") }

// StartingClient is a client that reports the start of a run with a rule off. Its twins have all rules.
type StartingClient struct {
	kv.Client
	Report func()
}

// Step calls Report for the start of client 1, if a rule is off, and then passes the event on.
func (c StartingClient) Step(ev kv.ClientEvent, out *kv.ClientEffects) {
	if start, ok := ev.(*kv.ClientStart); ok && start.ID == 1 && len(start.Without) > 0 {
		c.Report()
	}
	c.Client.Step(ev, out)
}

// WithGrowingMemory returns a context in which each check of the memory finds 100 MB more in use. The limit
// is 1,000 MB.
func WithGrowingMemory(t *testing.T) context.Context {
	var looks atomic.Uint64
	return cli.WithMemoryLimit(t.Context(), 1000<<20, func() uint64 { return looks.Add(1) * 100 << 20 })
}
