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
// messages on their connection. There are three kinds, which differ in the fields that they have:
//
//	{}                        progress: your large message is still arriving
//	{"term":5,"commit":12}    announcement: I lead term 5, and have committed index 12
//	{"term":5,"match":10}     reminder: I lead term 5, and you have acknowledged the entries up to 10
type notice struct {
	Term   raft.Term  `json:"term,omitempty"`
	Match  raft.Index `json:"match,omitempty"`
	Commit raft.Index `json:"commit,omitempty"`
}

func (n *notice) isProgress() bool     { return n.Term == 0 }
func (n *notice) isAnnouncement() bool { return n.Commit != 0 }

// readNotices stores the notices of a peer for the loop, until the connection ends.
func (s *server) readNotices(peer raft.ID, conn *wire.Conn) {
	for {
		var n notice
		if err := conn.ReceiveJSON(&n); err != nil {
			return
		}
		switch {
		case n.isProgress():
			s.transfers.advanced(peer, traffic{})
		case n.isAnnouncement():
			s.announced.Store(&n)
		default: // a reminder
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

// provesLoss reports whether a reminder, a later request and its reply show that this follower lacks an
// entry which it has acknowledged. Within a term, a log never loses an entry that matches the leader's.
//
// For example, the reminder has Match 10, and the follower then refuses a request with PrevIndex 8, because
// its folder was restored from a backup. The order matters: a refusal from before the reminder may
// also be from before the follower got entry 8.
func (n *notice) provesLoss(request *raft.AppendEntries, reply *raft.AppendEntriesReply) bool {
	sameTerm := request.Term == n.Term && reply.Term == n.Term
	acknowledged := request.PrevIndex <= n.Match
	missing := !reply.Success && reply.ConflictTerm != request.PrevTerm
	return sameTerm && acknowledged && missing
}

// retire stops the server, also at each later start: a new leader would not know of the loss.
func (s *server) retire() {
	s.identityMu.Lock()
	defer s.identityMu.Unlock()
	me := *s.identity.Load()
	me.Outdated = true
	s.stop(errors.Join(me.CheckFolder(), s.setIdentity(&me)))
}
