//go:build !js

package driver

import (
	"raftarium/kv/live/internal/wire"
	"raftarium/raft"
)

// notice is a control message between drivers. It travels back along a peer connection, opposite to the Raft messages.
// The fields that are set distinguish three kinds:
//
//	{}                        progress: your large message is still arriving
//	{"term":5,"commit":12}    announcement: I lead term 5, and have committed index 12
//	{"term":5,"match":10}     reminder: I lead term 5, and you have acknowledged the entries up to 10
type notice struct {
	Term   raft.Term  `json:"term,omitempty"`
	Match  raft.Index `json:"match,omitempty"`
	Commit raft.Index `json:"commit,omitempty"`
}

func (n *notice) isProgress() bool     { return n.Term == 0 }   // a leader's term is at least 1
func (n *notice) isAnnouncement() bool { return n.Commit != 0 } // none is sent before the first commit

// remind sends a follower its match index if it rejects an entry that it has already acknowledged. The leader can't
// conclude anything itself, because the rejection may be stale.
func remind(m *message, reply *raft.AppendEntriesReply, leader *raft.Status) {
	if reply.Success || reply.Term != leader.Term {
		return
	}
	for _, p := range leader.Peers {
		if p.ID == m.from && reply.Index <= p.Match {
			m.back.Send(wire.JSON(notice{Term: leader.Term, Match: p.Match}))
		}
	}
}

// provesLoss reports whether reminder n, a later request and its reply prove that this follower has lost an entry that
// it acknowledged. Within a term, a log never loses an entry that matches the leader's.
//
// For example, the reminder says Match 10, and the follower then rejects a request with PrevIndex 8 because its folder
// was restored from a backup. The order matters: a rejection that predates the reminder might also predate entry 8's
// arrival.
func (n *notice) provesLoss(request *raft.AppendEntries, reply *raft.AppendEntriesReply) bool {
	sameTerm := request.Term == n.Term && reply.Term == n.Term
	acknowledged := request.PrevIndex <= n.Match
	// ConflictTerm is the term of our entry at PrevIndex, or 0 if there is none. A match means that the entry is still
	// there.
	missing := !reply.Success && reply.ConflictTerm != request.PrevTerm
	return sameTerm && acknowledged && missing
}
