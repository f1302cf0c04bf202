package spy

import (
	"slices"

	"raftarium/raft"
)

// Peers simulates the rest of a probe's cluster for one term. Like real servers, the peers reply only to messages that
// have left the node, and remember the entries they have acknowledged.
type Peers struct {
	probe   *Probe
	handled int // how many of the node's messages were delivered or lost
	// A peer's log matches the node's up to max(shared, received[id]).
	shared   raft.Index
	received map[raft.ID]raft.Index
}

// Vote makes the servers in group grant their votes, each delivered twice. All servers grant pre-votes.
func (s *Peers) Vote(group ...raft.ID) {
	p := s.probe
	for _, send := range p.total.Sends[s.handled:] {
		if m, ok := send.Msg.(*raft.PreVote); ok {
			p.Deliver(send.To, &raft.PreVoteReply{Term: m.Term, Asked: m.Term, Granted: true})
		}
	}
	sends := p.total.Sends[s.handled:]
	for _, send := range slices.Concat(sends, sends) {
		if m, ok := send.Msg.(*raft.RequestVote); ok && slices.Contains(group, send.To) {
			p.Deliver(send.To, &raft.RequestVoteReply{Term: m.Term, Granted: true})
		}
	}
}

// Follow makes the servers in group reply to the leader for a few heartbeats, then delivers the replies again and
// returns them. Messages to other servers are lost, as are those still waiting for the disk.
func (s *Peers) Follow(group ...raft.ID) (replies []raft.Event) {
	const heartbeats = 3
	p := s.probe
	for range heartbeats {
		if p.Runs(raft.TimerHeartbeat) {
			p.Step(&raft.TimerFired{Key: raft.TimerHeartbeat})
		}
		sends := p.total.Sends[s.handled:]
		s.handled = len(p.total.Sends)
		for _, send := range sends {
			if m, ok := send.Msg.(*raft.AppendEntries); ok && slices.Contains(group, send.To) && !p.Waits(send) {
				reply := s.reply(send.To, m)
				replies = append(replies, reply)
				p.Step(reply)
			}
		}
	}
	for _, reply := range replies {
		p.Step(reply)
	}
	return replies
}

func (s *Peers) reply(id raft.ID, request *raft.AppendEntries) raft.Event {
	reply := Reply(request, max(s.shared, s.received[id]))
	if reply.Success {
		s.received[id] = max(s.received[id], reply.Index)
	}
	return From(id, reply)
}
