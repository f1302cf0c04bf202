package core

import "raftarium/raft"

// CorruptProgress overwrites a leader's matchIndex and nextIndex for a follower. It simulates a
// fault of memory, which Raft does not tolerate, and is only for simulations. It limits both
// indices to the leader's log, and has no effect on a server that does not lead.
func (n *Node) CorruptProgress(follower raft.ID, match, next raft.Index) {
	at, member := n.place(follower)
	if n.role != raft.Leader || !member || at == n.self {
		return
	}
	p := &n.peers[at]
	p.become(raft.PeerProbe)
	p.match, p.next = min(match, n.log.last()), min(max(next, 1), n.log.last()+1)
}
