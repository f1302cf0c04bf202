//go:build !js

// Package driver runs the machines of raft/core and kv/server with a clock, a disk and sockets.
//
// The driver adds the checks that a simulation does not need: identities, signed sessions and checksums. A
// leader turns a conditional HTTP write into one compare-and-swap (writes.go), because its log
// determines the value that the entry will meet.
//
// # Goroutines
//
// One goroutine runs the loop, and owns the machines. All others only move bytes. Methods of server start
// them, and server has no pointer to the loop or its parts, so they can't reach that state. These ones feed the loop:
//
//	goroutine               method of server   gives the loop
//	one for each client     serveClient        requests
//	one from each server    acceptPeer         messages
//	one to each server      openLink           a connection, and notices
//	the writer              startWriter        the last durable save
//	one for each snapshot   startSnapshot      the stored snapshot
//	one for each probe      startProbes        a flag that ends the wait for a slow leader
//
// # The loop's parts
//
// Start with loop.round and loop.release, which fix the order of saving, sending and replying.
// Each of these layers calls only later ones:
//
//	loop             runs the rounds, with the help of links, publisher, followerHealth and transferWait
//	requestHandler   refuses or serves requests, with writeHandler and memberHandler
//	machines         steps the node and the service
//	queues           hold the effects: saves, messages, timers, and the responses to clients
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
	maxSessions    = 4096
	maxConnections = 2048 // half of them stay free for servers and HTTP
	ownFiles       = 128  // for the data folder and outgoing connections
	maxHTTP        = 256  // concurrent operations
	maxRequests    = 4096 // in the queue, and again in progress
	maxMessages    = 256  // in the queue

	// In bytes:
	maxQueued  = 64 << 20  // requests in the queue
	maxUnsaved = 256 << 20 // entries that wait for the disk
	maxStore   = 1 << 30   // keys and values
	minLog     = 8 << 20   // log at which a snapshot begins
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
	Log      *slog.Logger // it must not block

	// Tests use smaller limits, and inject faults.
	sessions, minLog, maxStore int
	httpTimeout, stallLimit    time.Duration
	beforeWrite                func() error
	changeEffects              func(*raft.Effects)
}

// server is the state that the goroutines of a server share. The goroutines of its clients run the methods in
// http.go, and those of the other servers run the ones in peers.go.
type server struct {
	// These fields do not change after the first goroutine has started.
	Config
	ctx         context.Context         // ends when the server stops
	stop        context.CancelCauseFunc // any goroutine may call it; Run returns the first cause
	disk        *disk.Disk
	connections int // the limit of incoming ones

	running    sync.WaitGroup                    // Run waits for it before it closes the disk
	identity   atomic.Pointer[identity.Identity] // always durable
	identityMu sync.Mutex                        // serializes its changes
	gateway    httpGateway

	// From the goroutines of connections to the loop.
	messages    chan message
	requests    chan request
	queued      atomic.Int64           // bytes in requests
	reminded    atomic.Pointer[notice] // the last reminder of a leader, or nil
	announced   atomic.Pointer[notice] // the last announcement of a leader, or nil
	clientConns sync.Map               // its keys are the *wire.Conn of all clients

	// From the loop to the other goroutines.
	status atomic.Pointer[wire.Status]

	// Any goroutine updates these.
	transfers transfers
	metrics   metrics
	health    health
	warnedMu  sync.Mutex
	warned    map[string]time.Time // the warnings of the last minute, by their reason
}

// newServer fills in the default limits. It opens nothing.
func newServer(c Config) *server {
	c.sessions = cmp.Or(c.sessions, maxSessions)
	c.minLog = cmp.Or(c.minLog, minLog)
	c.maxStore = cmp.Or(c.maxStore, maxStore)
	c.stallLimit = cmp.Or(c.stallLimit, max(5*time.Second, 10*c.Timing.ElectionMin))
	return &server{
		Config:      c,
		connections: connectionLimit(openFilesLimit()),
		messages:    make(chan message, maxMessages),
		requests:    make(chan request, maxRequests),
		transfers:   transfers{electionMin: c.Timing.ElectionMin, peers: map[raft.ID]transfer{}},
		gateway:     httpGateway{timeout: cmp.Or(c.httpTimeout, operationTimeout)},
		warned:      map[string]time.Time{},
	}
}

// Run runs a server until ctx ends, or until it must stop with an error.
func Run(ctx context.Context, c Config) error {
	s := newServer(c)

	// Open rewrites the folder, and migrates it. So all reasons to refuse the start come first.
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
	s.stop(err) // no effect if the server has stopped already
	s.running.Wait()

	cause := context.Cause(s.ctx)
	if stoppedByCaller := errors.Is(cause, context.Cause(ctx)); stoppedByCaller {
		return nil
	}
	return cause
}

// connectionLimit leaves room for the server's own files, without which a write would fail.
func connectionLimit(files int) int { return min(maxConnections, max(files-ownFiles, files/4)) }

// run joins the cluster, and then runs the loop. It serves HTTP first, because new servers need each other's greetings to join.
func (s *server) run(contents *disk.Contents, listener net.Listener) error {
	if err := s.adopt(contents.Identity); err != nil {
		return err
	}
	me, address := s.identity.Load(), s.Cluster[s.ID]
	s.status.Store(&wire.Status{ID: s.ID, Disk: me.Disk, Cluster: me.Cluster, Role: "waiting"})
	httpServer := s.serveHTTP(listener)
	defer httpServer.Close()
	s.running.Go(s.watchHealth)

	if err := s.join(); err != nil {
		return err
	}

	gateway, err := remote.New(s.identity.Load().Cluster, []string{address}, s.Security)
	if err != nil {
		return err
	}
	defer gateway.Abort()
	gateway.Local = s.connectLocally
	s.gateway.client.Store(gateway)
	s.running.Go(func() { s.watchRemoval(gateway) })

	var recordFile *record.Writer
	if s.Record {
		header := record.Header{Cluster: s.identity.Load().Cluster, Server: s.ID}
		if recordFile, err = record.Create(s.Data, header, record.FileLimit); err != nil {
			return fmt.Errorf("cannot start the record: %w", err)
		}
		defer recordFile.Close() // a record without its last mark is readable too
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

	host, port, _ := net.SplitHostPort(address) // Listen has accepted it
	resolvesToLoopback := !wire.Loopback(host) && listener.Addr().(*net.TCPAddr).IP.IsLoopback()
	if resolvesToLoopback {
		s.Log.Warn("other computers cannot reach this server", "reason", fmt.Sprintf("%s means %v here: add --listen :%s", address, listener.Addr(), port))
	}
	if s.connections < maxConnections {
		s.Log.Warn("the limit of open files is low", "connections", s.connections)
	}
	return listener, nil
}

// startWriter starts the goroutine that stores batches of saves, until batches is closed. See saveQueue.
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

// snapshotPerStall is the number of bytes for which a snapshot may take one more stallLimit.
const snapshotPerStall = 32 << 20

// startSnapshot starts a goroutine that encodes and stores the state of a clone of the service. That goroutine owns the clone.
func (s *server) startSnapshot(clone kv.Server, done chan<- raft.Compact) {
	s.running.Go(func() {
		c := kvserver.Snapshot(clone)
		s.health.snapshot.begin(time.Now(), s.stallLimit*time.Duration(1+len(c.State)/snapshotPerStall))
		defer s.health.snapshot.end()
		if err := s.disk.Prepare(c.State); err != nil {
			s.stop(err)
			return
		}
		s.Log.Info("wrote a snapshot", "index", c.Index, "bytes", len(c.State))
		done <- c
	})
}

// problem returns the reason why a running server cannot do its work, or "".
func (s *server) problem() string {
	switch h := &s.health; {
	case h.write.passed(), h.snapshot.passed():
		return fmt.Sprintf("a write to the data folder hangs for more than %v", s.stallLimit)
	case h.round.passed():
		return fmt.Sprintf("the server has handled no event for more than %v", s.stallLimit)
	case h.reply.passed():
		return fmt.Sprintf("the server cannot reply to its leader at %s", s.address(s.status.Load().Leader))
	case h.catchUp.passed():
		return "the server is behind its leader, and does not catch up"
	case h.lagGrows.Load():
		return fmt.Sprintf("the server falls ever further behind its leader: its lag has grown over the last %v", s.stallLimit)
	}
	if err := s.health.otherVersion.Load(); err != nil && s.status.Load().Leader == raft.None {
		return "no leader; " + (*err).Error()
	}
	return ""
}

// watchHealth logs the start and the end of each problem.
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

// removalInterval is the time between two questions of watchRemoval.
const removalInterval = time.Second

// watchRemoval asks the other servers for the members while this one knows no leader. A leader
// does not tell a follower that it is removed: it only stops sending to it.
func (s *server) watchRemoval(gateway *remote.Client) {
	for tick := time.Tick(removalInterval); wire.Await(tick, s.ctx.Done()); {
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

// The identity says which server of which cluster owns the data folder. Each value of server.identity
// is immutable and durable: a change stores a new one on the disk first.

// checkOwner returns an error unless this server may use the folder with an identity.
func (s *server) checkOwner(stored *identity.Identity) error {
	if stored == nil || stored.Cluster == "" {
		return nil
	}
	if stored.Server != s.ID {
		return fmt.Errorf("the data folder %s belongs to %v, not to %v", s.Data, stored.Server, s.ID)
	}
	return stored.CheckFolder()
}

// adopt takes over the stored identity, or creates one.
func (s *server) adopt(stored *identity.Identity) error {
	if err := s.checkOwner(stored); err != nil { // Run has checked it too, but without the lock of the folder
		return err
	}
	address := s.Cluster[s.ID]
	if stored == nil || stored.Cluster == "" {
		// Until the server has joined a cluster, each start may change its configuration. It keeps the name of its disk.
		settings := identity.Settings{Sessions: s.sessions}
		me := *cmp.Or(stored, identity.New(settings))
		me.Server = s.ID
		me.Settings = settings
		me.Founders = slices.Sorted(maps.Keys(s.Cluster))
		me.Address = address
		return s.setIdentity(&me)
	}

	s.identity.Store(stored) // a cluster keeps the settings of its first start
	if stored.Address == address {
		return nil
	}
	return s.setIdentity(stored.StartedAt(address))
}

// setIdentity stores and publishes an identity. The caller must hold identityMu, except in adopt and join.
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

// retire stops the server, also at each later start: a new leader would not know of the loss.
func (s *server) retire() {
	s.identityMu.Lock()
	defer s.identityMu.Unlock()
	me := *s.identity.Load()
	me.Outdated = true
	reason := me.CheckFolder() // the error with which each later start refuses an Outdated folder
	s.stop(errors.Join(reason, s.setIdentity(&me)))
}
