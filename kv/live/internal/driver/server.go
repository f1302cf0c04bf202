//go:build !js

// Package driver runs the raft/core and kv/server machines against a real clock, disk and sockets. These two state
// machines, called the node and the service, do no I/O. Each step takes an event and returns effects, such as messages
// to send and saves (disk writes). [Run] is the entry point.
//
// The driver adds safeguards that a simulation doesn't need: identities, signed sessions and checksums. It also lets a
// leader turn a conditional HTTP write into a single compare-and-swap (see writes.go).
//
// # Goroutines
//
// One goroutine runs the event loop and owns the machines. The others handle I/O and background work. They are started
// by methods of server, which has no pointer to the loop or its parts, so they can't reach that state. These goroutines
// feed the loop:
//
//	goroutine               server method   gives the loop
//	one per client          serveClient     requests
//	one from each peer      acceptPeer      messages
//	one to each peer        openLink        a connection, and notices
//	the disk writer         startWriter     the last durable save
//	one per snapshot        startSnapshot   the stored snapshot
//	one per probe           startProbes     a signal to stop waiting for a slow leader
//
// # The loop's parts
//
// Start with loop.round and loop.release, which define the order of saving, sending and replying. Each layer calls only
// the layers below it:
//
//	loop             runs the rounds, using links, publisher, followerHealth and transferWait
//	requestHandler   rejects or serves requests, using writeHandler and memberHandler
//	machines         steps the node and the service
//	queues           buffer the effects: saves, messages, timers and client responses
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

	"raftarium/kv"
	"raftarium/kv/live/internal/disk"
	"raftarium/kv/live/internal/identity"
	"raftarium/kv/live/internal/record"
	"raftarium/kv/live/internal/remote"
	"raftarium/kv/live/internal/wire"
	kvserver "raftarium/kv/server"
	"raftarium/raft"
)

const (
	maxSessions       = 4096
	maxConnections    = 2048 // half are reserved for peers and HTTP
	reservedFiles     = 128  // file descriptors for the data folder and outgoing connections
	maxHTTPOperations = 256  // concurrent HTTP operations
	maxRequests       = 4096 // applies separately to queued and in-progress requests
	maxMessages       = 256  // message queue capacity; also limits the queued requests handled per round

	// In bytes:
	maxQueuedBytes  = 64 << 20  // queued requests
	maxUnsavedBytes = 256 << 20 // entries waiting for the disk
	maxStore        = 1 << 30   // keys and values
	minLog          = 8 << 20   // minimum for compaction.logLimit
)

// Config configures a server. See live.ServerConfig.
type Config struct {
	ID       raft.ID
	Cluster  map[raft.ID]string
	Listen   string
	Data     string
	Timing   raft.Timing
	Security wire.Security
	Record   bool
	Log      *slog.Logger // must not block

	// Tests set these to lower the limits and inject faults.
	sessions, minLog, maxStore int
	httpTimeout, stallLimit    time.Duration
	beforeWrite                func() error
	changeEffects              func(*raft.Effects)
}

// server holds the state shared by a server's goroutines. Its methods for client connections are in http.go, and those
// for peer connections are in peers.go.
type server struct {
	// These fields are read-only once the first goroutine has started.
	Config
	ctx       context.Context         // cancelled when the server stops
	stop      context.CancelCauseFunc // any goroutine may call it; Run returns the first cause
	disk      *disk.Disk
	connLimit int // limit on incoming connections

	running    sync.WaitGroup                    // Run waits on this before closing the disk
	identity   atomic.Pointer[identity.Identity] // only ever holds a value that is on disk
	identityMu sync.Mutex                        // serializes updates to identity
	gateway    httpGateway

	// Written by the connection goroutines and read by the loop.
	messages         chan message
	requests         chan request
	queuedBytes      atomic.Int64           // total size of the queued requests
	lastReminder     atomic.Pointer[notice] // nil until a leader sends one; see notice
	lastAnnouncement atomic.Pointer[notice] // likewise
	clientConns      sync.Map               // the set of client connections, keyed by *wire.Conn

	// Published by the loop.
	status atomic.Pointer[wire.Status]

	// Any goroutine may update these.
	transfers transfers
	metrics   metrics
	health    health
	warnedMu  sync.Mutex
	warned    map[string]time.Time // when each recent warning was logged, keyed by reason
}

// newServer applies the default limits. It doesn't open any files or sockets.
func newServer(c Config) *server {
	c.sessions = cmp.Or(c.sessions, maxSessions)
	c.minLog = cmp.Or(c.minLog, minLog)
	c.maxStore = cmp.Or(c.maxStore, maxStore)
	c.stallLimit = cmp.Or(c.stallLimit, max(5*time.Second, 10*c.Timing.ElectionMin))
	return &server{
		Config:    c,
		connLimit: connectionLimit(openFilesLimit()),
		messages:  make(chan message, maxMessages),
		requests:  make(chan request, maxRequests),
		transfers: transfers{electionMin: c.Timing.ElectionMin, peers: map[raft.ID]transfer{}},
		gateway:   httpGateway{timeout: cmp.Or(c.httpTimeout, operationTimeout)},
		warned:    map[string]time.Time{},
	}
}

// Run runs a server until ctx is done or a fatal error occurs.
func Run(ctx context.Context, c Config) error {
	s := newServer(c)

	// disk.Open rewrites and migrates the folder, so first check for any reason not to start.
	stored, err := disk.Peek(c.Data)
	if err != nil {
		return err
	}
	if err := s.checkOwner(stored.Identity); err != nil {
		return err
	}
	listener, err := s.listen()
	if err != nil {
		return err
	}
	defer listener.Close()

	d, contents, err := disk.Open(c.Data)
	if err != nil {
		return err
	}
	defer d.Close()
	s.disk = d
	if d.Migrated {
		s.Log.Info("upgraded the data folder; older versions of raftarium refuse it", "data", c.Data)
	}

	s.ctx, s.stop = context.WithCancelCause(ctx)
	err = s.run(contents, listener)
	s.stop(err) // a no-op if already stopped
	s.running.Wait()

	cause := context.Cause(s.ctx)
	if stoppedByCaller := errors.Is(cause, context.Cause(ctx)); stoppedByCaller {
		return nil
	}
	return cause
}

// connectionLimit caps connections so that disk writes don't fail for lack of file descriptors.
func connectionLimit(files int) int { return min(maxConnections, max(files-reservedFiles, files/4)) }

// run joins the cluster and then runs the loop. It starts serving HTTP first, because new servers need each other's
// greetings to join.
func (s *server) run(contents *disk.Contents, listener net.Listener) error {
	if err := s.initIdentity(contents.Identity); err != nil {
		return err
	}
	me, address := s.identity.Load(), s.Cluster[s.ID]
	s.status.Store(&wire.Status{ID: s.ID, Disk: me.Disk, Cluster: me.Cluster, Role: "waiting"})
	httpServer := s.serveHTTP(listener)
	defer httpServer.Close()

	if err := s.join(); err != nil {
		return err
	}
	s.running.Go(s.watchHealth) // join logs its own problems

	gateway, err := remote.New(s.identity.Load().Cluster, []string{address}, s.Security)
	if err != nil {
		return err
	}
	defer gateway.Abort()
	gateway.Local = s.connectLocally
	s.gateway.client.Store(gateway)
	s.running.Go(func() { s.watchRemoval(gateway) })
	for id, listed := range s.Cluster {
		s.running.Go(func() { s.watchListed(id, listed) })
	}

	var recordFile *record.Writer
	if s.Record {
		header := record.Header{Cluster: s.identity.Load().Cluster, Server: s.ID}
		if recordFile, err = record.Create(s.Data, header, record.FileLimit); err != nil {
			return fmt.Errorf("cannot start the record: %w", err)
		}
		defer recordFile.Close() // the record is readable even if this fails
	}
	newLoop(s, recordFile).run(contents)
	return nil
}

func (s *server) listen() (net.Listener, error) {
	address := cmp.Or(s.Listen, s.Cluster[s.ID])
	listener, err := s.Security.Listen(address)
	if err != nil {
		return nil, err
	}
	s.Log.Info("listening", "address", address, "data", s.Data)

	host, port, _ := net.SplitHostPort(address) // already validated by Listen
	resolvesToLoopback := !wire.Loopback(host) && listener.Addr().(*net.TCPAddr).IP.IsLoopback()
	if resolvesToLoopback {
		s.Log.Warn("other computers cannot reach this server", "reason", fmt.Sprintf("%s means %v here: add --listen :%s", address, listener.Addr(), port))
	}
	if s.connLimit < maxConnections {
		s.Log.Warn("the limit of open files is low", "connections", s.connLimit)
	}
	return listener, nil
}

// startWriter starts a goroutine that writes each batch of saves to disk, until batches is closed. See saveQueue.
func (s *server) startWriter(batches <-chan []raft.Save, written chan<- raft.SaveSeq) {
	s.running.Go(func() {
		for saves := range batches {
			var err error
			begun := time.Now()
			s.health.write.begin(begun, s.stallLimit)
			if s.beforeWrite != nil {
				err = s.beforeWrite()
			}
			if err == nil {
				err = s.disk.Write(saves)
			}
			if err != nil {
				s.stop(err)
				return
			}
			s.health.write.end()
			s.metrics.writes.Add(1)
			s.metrics.writeTime.Add(int64(time.Since(begun)))
			written <- saves[len(saves)-1].Seq
		}
	})
}

// A snapshot is allowed one extra stallLimit for every snapshotBytesPerStall bytes.
const snapshotBytesPerStall = 32 << 20

// startSnapshot encodes and stores a snapshot in the background. It takes ownership of clone, a copy of the service.
func (s *server) startSnapshot(clone kv.Server, done chan<- raft.Compact) {
	s.running.Go(func() {
		c := kvserver.Snapshot(clone)
		s.health.snapshot.begin(time.Now(), s.stallLimit*time.Duration(1+len(c.State)/snapshotBytesPerStall))
		defer s.health.snapshot.end()
		if err := s.disk.Prepare(c.State); err != nil {
			s.stop(err)
			return
		}
		s.Log.Info("wrote a snapshot", "index", c.Index, "bytes", len(c.State))
		done <- c
	})
}

// problem says why the server is unhealthy, or returns "" if it isn't.
func (s *server) problem() string {
	if wait := s.health.joinWait.Load(); wait != nil {
		return *wait
	}
	switch h := &s.health; {
	case h.write.expired(), h.snapshot.expired():
		return fmt.Sprintf("a write to the data folder hangs for more than %v", s.stallLimit)
	case h.round.expired():
		return fmt.Sprintf("the server has handled no event for more than %v", s.stallLimit)
	case h.reply.expired():
		return fmt.Sprintf("the server cannot reply to its leader at %s", s.address(s.status.Load().Leader))
	case h.catchUp.expired():
		return "the server is behind its leader, and does not catch up"
	case h.lagGrows.Load():
		return fmt.Sprintf("the server falls ever further behind its leader: its lag has grown over the last %v", s.stallLimit)
	}
	if err := s.health.versionMismatch.Load(); err != nil && s.status.Load().Leader == raft.None {
		return "no leader; " + (*err).Error()
	}
	return ""
}

// watchHealth logs when each problem starts and ends.
func (s *server) watchHealth() {
	for last, tick := "", time.Tick(s.Timing.ElectionMin); wire.Await(tick, s.ctx.Done()); {
		problem := s.problem()
		switch problem {
		case last:
		case "":
			s.Log.Info("recovered", "from", last)
		default:
			s.Log.Warn("not healthy", "reason", problem)
		}
		last = problem
	}
}

const removalPollInterval = time.Second

// watchRemoval polls the other servers for the membership whenever this server has no leader. A leader doesn't tell a
// follower that it was removed; it just stops sending to it.
func (s *server) watchRemoval(gateway *remote.Client) {
	for tick := time.Tick(removalPollInterval); wire.Await(tick, s.ctx.Done()); {
		if s.status.Load().Leader != raft.None {
			s.health.removed.Store(false)
			continue
		}
		if _, leader := remote.BestInformed(gateway.Status(s.ctx)); leader.ID != raft.None {
			_, isMember := leader.Members[s.ID]
			s.health.removed.Store(!isMember)
		}
	}
}

// warn logs a recurring problem at most once a minute. It drops warnings beyond 100 distinct reasons a minute.
func (s *server) warn(message, reason string) {
	s.warnedMu.Lock()
	defer s.warnedMu.Unlock()
	maps.DeleteFunc(s.warned, func(_ string, t time.Time) bool { return time.Since(t) > time.Minute })
	if _, ok := s.warned[reason]; !ok && len(s.warned) < 100 {
		s.warned[reason] = time.Now()
		s.Log.Warn(message, "reason", reason)
	}
}

// The identity records which server and cluster own the data folder. Each value of server.identity is immutable, and is
// written to disk before it is published.

// checkOwner returns an error if the folder belongs to another server or is outdated.
func (s *server) checkOwner(stored *identity.Identity) error {
	if stored == nil || stored.Cluster == "" {
		return nil
	}
	if stored.Server != s.ID {
		return fmt.Errorf("the data folder %s belongs to %v, not to %v: check --id and --data", s.Data, stored.Server, s.ID)
	}
	return stored.CheckFolder()
}

// initIdentity adopts the stored identity or creates a new one.
func (s *server) initIdentity(stored *identity.Identity) error {
	if err := s.checkOwner(stored); err != nil { // Run already checked this, but without locking the folder
		return err
	}
	address := s.Cluster[s.ID]
	if stored == nil || stored.Cluster == "" {
		// Until the server joins a cluster, its configuration may change on each start. Its disk ID stays the same.
		settings := identity.Settings{Sessions: s.sessions}
		me := *cmp.Or(stored, identity.New(settings))
		me.Server = s.ID
		me.Settings = settings
		me.Founders = slices.Sorted(maps.Keys(s.Cluster))
		me.Address = address
		return s.setIdentity(&me)
	}

	s.identity.Store(stored) // a cluster keeps its original settings
	if stored.Address == address {
		return nil
	}
	return s.setIdentity(stored.StartedAt(address))
}

// setIdentity persists and publishes me. Callers other than initIdentity and join must hold identityMu.
func (s *server) setIdentity(me *identity.Identity) error {
	err := s.disk.SetIdentity(me)
	if err == nil {
		s.identity.Store(me)
	}
	return err
}

// learnBindings persists committed bindings between server IDs and data folders.
func (s *server) learnBindings(members map[raft.ID]identity.Member) {
	s.identityMu.Lock()
	defer s.identityMu.Unlock()
	me := s.identity.Load()
	if next := me.WithMembers(members); next != me {
		if err := s.setIdentity(next); err != nil {
			s.stop(err)
		}
	}
}

// address returns a server's configured address, falling back to its stored address, or "".
func (s *server) address(id raft.ID) string {
	return cmp.Or(s.Cluster[id], s.identity.Load().Members[id].Address)
}

// retire stops a server that has lost acknowledged entries. It also blocks restarts, because a new leader wouldn't know
// about the loss.
func (s *server) retire() {
	s.identityMu.Lock()
	defer s.identityMu.Unlock()
	me := *s.identity.Load()
	me.Outdated = true
	reason := me.CheckFolder() // the same error that later starts will report
	s.stop(errors.Join(reason, s.setIdentity(&me)))
}
