//go:build !js

package driver

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"sync/atomic"
	"time"

	"raftarium/kv/live/internal/identity"
	"raftarium/kv/live/internal/wire"
	"raftarium/raft"
)

// Each pair of servers has one connection per direction. The connection from S1 to S2 starts with this handshake:
//
//	S1 dials (connect)
//	S2 sends its identity as a greeting (acceptPeer)
//	S1 checks it and sends its own identity, which S2 checks
//
// After that, S1 sends Raft messages, and S2 only sends notices back. A server that hasn't joined a cluster just reads
// the greeting and hangs up (join).

const redialInterval = 50 * time.Millisecond

// warnAfter is the grace period before warning about an unreachable peer, since servers rarely start simultaneously.
const warnAfter = time.Second

// message is a Raft message received from a peer.
type message struct {
	from raft.ID
	back *wire.Conn // for sending notices back
	wire.Message
}

// join polls the other servers until this server belongs to a cluster.
func (s *server) join() error {
	defer s.health.joinWait.Store(nil)
	for begun := time.Now(); s.identity.Load().Cluster == ""; {
		peers := map[raft.ID]*identity.Identity{}
		report := time.Since(begun) > warnAfter
		for id, address := range s.Cluster {
			if id == s.ID && s.Listen == "" { // with --listen, another server may be running at this one's address
				continue
			}
			peer := new(identity.Identity)
			if conn, err := s.Security.Dial(s.ctx, address, wire.PeerPath, peer); err == nil {
				conn.Close()
				peers[id] = peer
			} else if s.ctx.Err() != nil {
				return s.ctx.Err()
			} else if report && id != s.ID {
				s.warn("cannot reach a server", err.Error())
			}
		}
		joined, wait, err := s.identity.Load().Join(s.Cluster, peers)
		switch {
		case err != nil:
			return err
		case joined != nil:
			s.Log.Info("joined", "cluster", joined.Cluster)
			return s.setIdentity(joined)
		case report:
			s.warn("waiting", wait)
		}
		s.health.joinWait.Store(&wait)
		if !waitToRedial(s.ctx) {
			return s.ctx.Err()
		}
	}
	return nil
}

const listedPollInterval = time.Second

// watchListed warns for as long as a server in --cluster belongs to another cluster, as happens if both first ran alone.
// Nothing else would notice, because links only go to members.
//
// It returns once the ID is bound in this cluster. A member's link reports its own problems, and a removed member may
// well have moved on to another cluster.
func (s *server) watchListed(id raft.ID, address string) {
	defer s.health.otherClusters.Delete(id)
	for tick := time.Tick(listedPollInterval); wire.Await(tick, s.ctx.Done()); {
		me := s.identity.Load()
		if _, isBound := me.Members[id]; isBound {
			return
		}

		var peer identity.Identity // stays empty for a future member that hasn't started yet
		if conn, err := s.Security.Dial(s.ctx, address, wire.PeerPath, &peer); err == nil {
			conn.Close()
		}
		if peer.Cluster == "" || peer.Cluster == me.Cluster {
			s.health.otherClusters.Delete(id)
			continue
		}
		advice := otherClusterAdvice(id, address, s.ID, s.Cluster[s.ID])
		s.health.otherClusters.Store(id, advice)
		s.warn("--cluster names a server of another cluster", advice)
	}
}

// otherClusterAdvice says how the server at address can leave its cluster, and join this server's as id.
func otherClusterAdvice(id raft.ID, address string, ownID raft.ID, ownAddress string) string {
	return fmt.Sprintf("the server at %[2]s shares no data with this one, so clients that use both get different results. "+
		"Choose one cluster to keep. To keep this one, save the other's data with `raftarium kv export --cluster %[2]s > other.jsonl`, "+
		"restart that server with `--id %[1]d --cluster %[3]d=%[4]s,%[1]d=%[2]s` and an empty data folder, "+
		"and run `raftarium kv member add %[2]s --cluster %[4]s`. `raftarium kv import` can then add the saved data. "+
		"If the clusters should stay separate, remove %[2]s from --cluster", id, address, ownID, ownAddress)
}

// waitToRedial sleeps for redialInterval. It returns false if ctx is done first.
func waitToRedial(ctx context.Context) bool {
	return wire.Await(time.After(redialInterval), ctx.Done())
}

// acceptPeer handles an incoming peer connection until it ends.
func (s *server) acceptPeer(w http.ResponseWriter, r *http.Request) {
	me := s.identity.Load()
	conn := wire.Accept(w, r, me)
	if conn == nil {
		return
	}
	defer conn.Close()
	defer context.AfterFunc(s.ctx, conn.Close)()
	var peer identity.Identity
	if me.Cluster == "" || conn.ReceiveJSON(&peer) != nil {
		return
	}
	if err := me.Check(&peer); err != nil {
		s.warn("refused a server", err.Error())
		return
	}
	s.learnBindings(peer.Members)

	conn.OnProgress(s.reportProgress(peer.Server, conn))
	ctx, cancel := context.WithCancel(s.ctx)
	defer cancel()
	s.running.Go(func() { s.announceCommit(ctx, conn) })
	if err := s.receiveMessages(peer.Server, conn); err != nil {
		s.warn("refused a message", fmt.Sprintf("%v: %v", peer.Server, err))
	}
}

// receiveMessages queues a peer's messages for the loop. It returns an error on invalid data, or nil when the
// connection closes or the server stops.
func (s *server) receiveMessages(from raft.ID, conn *wire.Conn) error {
	for {
		frame, err := conn.Receive(wire.MaxPeerFrame)
		if errors.Is(err, wire.ErrFrame) {
			return err
		}
		if err != nil {
			return nil
		}
		m, err := wire.DecodeMessage(frame)
		if err != nil {
			return err
		}

		select {
		case s.messages <- message{from: from, back: conn, Message: m}:
		case <-s.ctx.Done():
			return nil
		}
	}
}

// openLink creates a link and starts its goroutine.
func (s *server) openLink(to raft.ID) *link {
	ctx, cancel := context.WithCancel(s.ctx)
	l := &link{close: cancel}
	s.running.Go(func() { s.keepConnected(ctx, to, l) })
	return l
}

// keepConnected redials whenever the connection fails or closes, until ctx is done.
func (s *server) keepConnected(ctx context.Context, to raft.ID, l *link) {
	downSince := time.Now()
	for {
		err := s.connect(ctx, to, l)
		if err != nil {
			l.dialErr.Store(&err)
		} else {
			l.dialErr.Store(nil)
		}
		if !waitToRedial(ctx) {
			return
		}

		if err == nil {
			downSince = time.Now()
		} else if time.Since(downSince) > warnAfter {
			s.warn("no connection to a server", fmt.Sprintf("%v: %v", to, err))
		}
	}
}

// connect dials the peer, installs the connection in l, and blocks until it closes. It returns an error only if the
// dial or handshake fails.
func (s *server) connect(ctx context.Context, to raft.ID, l *link) error {
	var peer identity.Identity
	conn, err := s.Security.Dial(ctx, s.address(to), wire.PeerPath, &peer)
	if errors.Is(err, wire.ErrVersion) {
		s.health.versionMismatch.Store(new(fmt.Errorf("%v: %w", to, err)))
	}
	if err != nil {
		return err
	}
	s.health.versionMismatch.Store(nil)
	defer conn.Close()
	defer context.AfterFunc(ctx, conn.Close)()
	me := s.identity.Load()
	if err := me.Check(&peer); err != nil {
		return err
	}
	if peer.Server != to {
		return fmt.Errorf("the server at %s is %v", s.address(to), peer.Server)
	}

	conn.Send(wire.JSON(me))
	l.conn.Store(conn)
	defer l.conn.Store(nil)
	s.readNotices(to, conn)
	return nil
}

// readNotices stores a peer's notices for the loop until the connection ends.
func (s *server) readNotices(peer raft.ID, conn *wire.Conn) {
	for {
		var n notice
		if err := conn.ReceiveJSON(&n); err != nil {
			return
		}
		switch {
		case n.isProgress():
			s.transfers.noteProgress(peer, traffic{})
		case n.isAnnouncement():
			s.lastAnnouncement.Store(&n)
		default: // a reminder
			s.lastReminder.Store(&n)
		}
	}
}

// announceCommit periodically sends a peer the commit index while this server is leader. The index in an AppendEntries
// is too stale for measuring lag, because on a slow link it queues behind the entries.
func (s *server) announceCommit(ctx context.Context, back *wire.Conn) {
	for tick := time.Tick(s.Timing.ElectionMin); wire.Await(tick, ctx.Done()); {
		if status := s.status.Load(); status.Leader == s.ID && status.Commit > 0 {
			back.Send(wire.JSON(notice{Term: status.Term, Commit: status.Commit}))
		}
	}
}

// reportProgress returns a Conn.OnProgress callback, which runs on the goroutine that receives from peer.
func (s *server) reportProgress(peer raft.ID, back *wire.Conn) func(bytes int) {
	meter := trafficMeter{timing: s.Timing}
	return func(bytes int) {
		sample, complete := meter.add(bytes, time.Now())
		if !complete {
			return
		}
		s.transfers.noteProgress(peer, sample)
		if peer == s.status.Load().Leader {
			s.health.catchUp.end() // a follower that is receiving data isn't stuck
		}
		back.Send(wire.JSON(notice{})) // the sender must postpone its timers too
	}
}

// A follower uses the probes below when its leader is slow. See takeover.go.

// startProbes probes the other voters in the background. It sets replace once enough have passed to form a majority
// without the leader.
func (s *server) startProbes(leader raft.ID, voters []raft.ID, leaderRate int, replace *atomic.Bool) {
	needed := int32(raft.Quorum(len(voters)) - 1) // not counting this server
	var passed atomic.Int32
	for _, id := range without(without(voters, leader), s.ID) {
		s.running.Go(func() {
			if s.probe(id, max(speedup*leaderRate, slowRate)) && passed.Add(1) == needed {
				s.Log.Warn("the leader is too slow; a majority has faster links", "leader", leader.String(), "kbit/s", 8*leaderRate/1000)
				replace.Store(true)
			}
		})
	}
}

// probe reports whether a peer is also waiting for the leader, and whether the link to it can sustain the given rate,
// in bytes per second. It uses a separate connection to avoid delaying votes.
func (s *server) probe(id raft.ID, rate int) bool {
	ctx, cancel := context.WithTimeout(s.ctx, firstInterval)
	defer cancel()
	var peer probeGreeting
	conn, err := s.Security.Dial(ctx, s.address(id), wire.ProbePath, &peer)
	if err != nil {
		return false
	}
	defer conn.Close()
	if peer != (probeGreeting{Server: id, Cluster: s.identity.Load().Cluster, Waits: true}) {
		return false
	}
	// Allow one second per frame. Start small, so that a slow link fails before the large frame clogs it.
	for _, size := range []int{rate / 16, rate / 4, rate} {
		timeout := time.AfterFunc(time.Second, conn.Close)
		conn.Send(make(wire.Bytes, size))
		_, err := conn.Receive(wire.MaxClientFrame)
		timeout.Stop()
		if err != nil {
			return false
		}
	}
	return true
}

// acceptProbe acknowledges each frame of a probe.
func (s *server) acceptProbe(w http.ResponseWriter, r *http.Request) {
	status := s.status.Load()
	waits := status.Leader == raft.None || s.transfers.waitedRecently()
	conn := wire.Accept(w, r, probeGreeting{Server: s.ID, Cluster: status.Cluster, Waits: waits})
	if conn == nil {
		return
	}
	defer conn.Close()
	defer context.AfterFunc(s.ctx, conn.Close)()
	for {
		if _, err := conn.Receive(speedup * slowRate); err != nil {
			return
		}
		conn.Send(wire.Bytes("received"))
	}
}
