//go:build !js

package driver

import (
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

func (n *notice) isProgress() bool     { return n.Term == 0 }   // a leader's term is at least 1
func (n *notice) isAnnouncement() bool { return n.Commit != 0 } // none is sent before the first commit

// remind tells a follower which entries it has acknowledged, if it refuses one of them. The
// refusal may be late, so it proves nothing to the leader.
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

// provesLoss reports whether a reminder, a later request and its reply show that this follower lacks an
// entry which it has acknowledged. Within a term, a log never loses an entry that matches the leader's.
//
// For example, the reminder has Match 10, and the follower then refuses a request with PrevIndex 8, because
// its folder was restored from a backup. The order matters: a refusal from before the reminder may
// also be from before the follower got entry 8.
func (n *notice) provesLoss(request *raft.AppendEntries, reply *raft.AppendEntriesReply) bool {
	sameTerm := request.Term == n.Term && reply.Term == n.Term
	acknowledged := request.PrevIndex <= n.Match
	// ConflictTerm is the term of the own entry at PrevIndex, or 0 without one. If it matches, that entry is still there.
	missing := !reply.Success && reply.ConflictTerm != request.PrevTerm
	return sameTerm && acknowledged && missing
}
