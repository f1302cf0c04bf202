package spy

import (
	"slices"

	"raftarium/raft"
)

// Peers plays all other servers of a probe, for one term of the node. Like real servers, they reply only to messages
// that have left the node, and they keep the entries that they have acknowledged.
type Peers struct {
	probe   *Probe
	handled int // the number of the node's messages that have arrived, or are lost
	// The log of a server is the node's up to the higher of these indices.
	shared   raft.Index
	received map[raft.ID]raft.Index
}

// Vote lets a group of servers grant their votes, and the network repeat them. All servers grant a pre-vote.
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

// Follow lets a group of servers reply to the leader for a few heartbeats. The network then repeats all these replies,
// which Follow returns. Messages to other servers are lost, and so are those that still wait for the disk.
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
