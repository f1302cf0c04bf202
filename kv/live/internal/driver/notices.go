//go:build !js

package driver

import (
	"context"
	"errors"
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
	// Commit is the commit index of the leader of Term. Such a notice has no Match.
	Commit raft.Index `json:"commit,omitempty"`
}

// readNotices returns when the connection ends.
func (s *server) readNotices(peer raft.ID, conn *wire.Conn) {
	for {
		var n notice
		switch {
		case conn.ReceiveJSON(&n) != nil:
			return
		case n.Term == 0:
			s.transfers.advanced(peer, traffic{})
		case n.Commit != 0:
			s.announced.Store(&n)
		default:
			s.acknowledged.Store(&n)
		}
	}
}

// announceCommit tells another server the commit index at regular times, while this one leads. The
// index in a message is too old to measure the lag: on a slow link, it waits behind the entries.
func (s *server) announceCommit(ctx context.Context, back *wire.Conn) {
	for tick := time.Tick(s.Timing.ElectionMin); ; {
		select {
		case <-ctx.Done():
			return
		case <-tick:
		}
		if status := s.status.Load(); status.Leader == s.ID && status.Commit > 0 {
			back.Send(wire.JSON(notice{Term: status.Term, Commit: status.Commit}))
		}
	}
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
