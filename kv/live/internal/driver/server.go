//go:build !js

// Package driver runs the machines of raft/core and kv/server with a clock, a disk and
// sockets. One goroutine owns the machines (loop.go). All others only move bytes.
package driver

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"raftarium/kv/live/internal/disk"
	"raftarium/kv/live/internal/identity"
	"raftarium/kv/live/internal/remote"
	"raftarium/kv/live/internal/wire"
	"raftarium/raft"
)

const (
	maxSessions    = 4096
	maxConnections = 2048
	maxClients     = 1024 // connections; the rest stays free for servers and HTTP
	maxHTTP        = 256  // concurrent operations
	maxRequests    = 4096 // in the queue, and again in progress
	maxMessages    = 256  // in the queue

	// In bytes:
	maxQueued  = 64 << 20  // requests in the queue
	maxUnsaved = 256 << 20 // entries that wait for the disk
	maxStore   = 1 << 30   // snapshot at which the store stops growing
	minLog     = 8 << 20   // log at which a snapshot begins
)

// Config configures a server. See live.ServerConfig.
type Config struct {
	ID       raft.ID
	Cluster  map[raft.ID]string
	Data     string
	Timing   raft.Timing
	Security wire.Security
	Record   bool
	Log      *slog.Logger

	// Tests use smaller limits, and inject faults.
	sessions, minLog, maxStore int
	httpTimeout                time.Duration
	beforeWrite                func() error
	changeEffects              func(*raft.Effects)
}

// server is the state that the goroutines of a server share.
type server struct {
	Config
	ctx     context.Context
	stop    context.CancelCauseFunc
	running sync.WaitGroup
	disk    *disk.Disk

	identity   atomic.Pointer[identity.Identity] // always durable
	identityMu sync.Mutex                        // serializes its changes
	status     atomic.Pointer[wire.Status]
	gateway    atomic.Pointer[remote.Client] // nil until the server has joined its cluster
	metrics    metrics

	messages chan message
	requests chan request
	queued   atomic.Int64 // bytes in requests

	warnedMu sync.Mutex
	warned   map[string]time.Time
}

// Run runs a server until ctx ends, or until it must stop with an error.
func Run(ctx context.Context, c Config) error {
	c.sessions, c.minLog, c.maxStore = cmp.Or(c.sessions, maxSessions), cmp.Or(c.minLog, minLog), cmp.Or(c.maxStore, maxStore)
	s := &server{Config: c, messages: make(chan message, maxMessages), requests: make(chan request, maxRequests), warned: map[string]time.Time{}}
	d, contents, err := disk.Open(c.Data)
	if err != nil {
		return err
	}
	defer d.Close()
	s.disk = d
	s.ctx, s.stop = context.WithCancelCause(ctx)
	s.stop(s.run(contents))
	s.running.Wait()
	if err := context.Cause(s.ctx); !errors.Is(err, context.Cause(ctx)) {
		return err
	}
	return nil
}

func (s *server) run(contents *disk.Contents) error {
	if err := s.adopt(contents.Identity); err != nil {
		return err
	}
	me, address := s.identity.Load(), s.Cluster[s.ID]
	s.status.Store(&wire.Status{ID: s.ID, Disk: me.Disk, Cluster: me.Cluster, Role: "waiting"})
	listener, err := net.Listen("tcp", address)
	if err != nil {
		return err
	}
	defer s.serveHTTP(listener).Close()
	s.Log.Info("listening", "address", address, "data", s.Data)
	if err := s.join(); err != nil {
		return err
	}
	gateway, err := remote.New(s.identity.Load().Cluster, []string{address}, s.Security)
	if err != nil {
		return err
	}
	defer gateway.Abort()
	s.gateway.Store(gateway)
	return newLoop(s).run(contents)
}

// adopt checks the stored identity against the configuration, or creates one.
func (s *server) adopt(stored *identity.Identity) error {
	settings := identity.Settings{Sessions: s.sessions}
	switch {
	case stored == nil || stored.Cluster == "":
		me := *cmp.Or(stored, identity.New(settings))
		me.Server, me.Settings, me.Founders = s.ID, settings, slices.Sorted(maps.Keys(s.Cluster))
		return s.setIdentity(&me)
	case stored.Server != s.ID:
		return fmt.Errorf("the data folder %s belongs to %v, not to %v", s.Data, stored.Server, s.ID)
	}
	s.identity.Store(stored) // a cluster keeps the settings of its first start
	return nil
}

func (s *server) setIdentity(me *identity.Identity) error {
	err := s.disk.SetIdentity(me)
	if err == nil {
		s.identity.Store(me)
	}
	return err
}

// learn stores committed bindings of servers to data folders.
func (s *server) learn(members map[raft.ID]identity.Member) {
	s.identityMu.Lock()
	defer s.identityMu.Unlock()
	me := s.identity.Load()
	if next := me.With(members); next != me {
		if err := s.setIdentity(next); err != nil {
			s.stop(err)
		}
	}
}

// address returns a server's address, or "". The configuration overrides the stored one.
func (s *server) address(id raft.ID) string {
	return cmp.Or(s.Cluster[id], s.identity.Load().Members[id].Address)
}

// warn logs a recurring problem at most once a minute.
func (s *server) warn(message, reason string) {
	s.warnedMu.Lock()
	defer s.warnedMu.Unlock()
	maps.DeleteFunc(s.warned, func(_ string, t time.Time) bool { return time.Since(t) > time.Minute })
	if _, ok := s.warned[reason]; !ok && len(s.warned) < 100 {
		s.warned[reason] = time.Now()
		s.Log.Warn(message, "reason", reason)
	}
}
