//go:build !js

package driver

import (
	"errors"
	"slices"
	"sync"
	"time"

	"raftarium/kv/live/internal/wire"
	"raftarium/raft"
)

// notice is a fact for the driver of another server. It travels against the direction of the
// messages on their connection. An empty notice means that a message is still arriving.
type notice struct {
	// The receiver has acknowledged the entries up to Match to the leader of Term.
	Term  raft.Term  `json:"term,omitempty"`
	Match raft.Index `json:"match,omitempty"`
}

// transfers has the last time at which each server was in the middle of a message with this one.
//
// On a slow link, a large message delays the heartbeats behind it, and so their replies. They
// must not overtake it: the follower would refuse them, and the leader would send the entries
// again. Instead, each arriving part counts as a sign of life, and postpones the timers that
// detect a silent server. A late timer is always safe.
type transfers struct {
	mu   sync.Mutex
	last map[raft.ID]time.Time
}

func (t *transfers) advanced(peer raft.ID) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.last == nil {
		t.last = map[raft.ID]time.Time{}
	}
	t.last[peer] = time.Now()
}

func (t *transfers) advancedAfter(peer raft.ID, since time.Time) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.last[peer].After(since)
}

// reportProgress returns the function for Conn.OnProgress.
func (s *server) reportProgress(peer raft.ID, back *wire.Conn) func() {
	var last time.Time
	return func() {
		if time.Since(last) < s.Timing.Heartbeat {
			return
		}
		last = time.Now()
		s.transfers.advanced(peer)
		if peer == s.status.Load().Leader {
			s.health.catchUp.end()
		}
		back.Send(wire.JSON(notice{}))
	}
}

// readNotices returns when the connection ends.
func (s *server) readNotices(peer raft.ID, conn *wire.Conn) {
	for {
		var n notice
		switch {
		case conn.ReceiveJSON(&n) != nil:
			return
		case n.Term == 0:
			s.transfers.advanced(peer)
		default:
			s.acknowledged.Store(&n)
		}
	}
}

// awaitsTransfer reports whether a timer would mistake a large message for silence.
func (l *loop) awaitsTransfer(key raft.TimerKey) bool {
	switch since := l.now.Add(-l.Timing.ElectionMin); key {
	case raft.TimerElection, raft.TimerStickiness:
		return l.transfers.advancedAfter(l.state.Leader, since)
	case raft.TimerQuorum:
		l.node.Inspect(&l.state)
		return slices.ContainsFunc(l.state.Peers, func(p raft.PeerStatus) bool { return !p.Active && l.transfers.advancedAfter(p.ID, since) })
	}
	return false
}

// remind tells a follower which entries it has acknowledged, if it refuses one of them. The
// refusal may be late, so it proves nothing to the leader.
func (l *loop) remind(m *message, reply *raft.AppendEntriesReply) {
	if reply.Success || reply.Term != l.state.Term {
		return
	}
	for _, p := range l.state.Peers {
		if p.ID == m.from && reply.Index <= p.Match {
			m.back.Send(wire.JSON(notice{Term: l.state.Term, Match: p.Match}))
		}
	}
}

// provesLoss reports whether a request and its reply show that the follower lacks an entry which
// it has acknowledged. Within a term, a log never loses an entry that matches the leader's. The
// notice must have arrived before the request was handled.
func (n *notice) provesLoss(request *raft.AppendEntries, reply *raft.AppendEntriesReply) bool {
	return request.Term == n.Term && reply.Term == n.Term && request.PrevIndex <= n.Match &&
		!reply.Success && reply.ConflictTerm != request.PrevTerm
}

// retire stops the server, also at each later start: a new leader would not know of the loss.
func (s *server) retire() {
	s.identityMu.Lock()
	defer s.identityMu.Unlock()
	me := *s.identity.Load()
	me.Outdated = true
	s.stop(errors.Join(me.CheckFolder(), s.setIdentity(&me)))
}
