package core

import (
	"encoding/binary"
	"math/bits"
	"slices"

	"raftarium/raft"
)

// Clone returns an independent copy of the server. It's cheap, because the two share their
// immutable log entries.
func (n *Node) Clone() raft.Machine {
	c := *n
	c.log = n.log.clone()
	c.disk.pending = n.disk.pending.clone()
	c.peers = slices.Clone(n.peers)
	c.proposals = n.proposals.clone()
	c.configs = slices.Clip(n.configs)
	c.incoming.data = slices.Clip(n.incoming.data)
	c.incoming.early = slices.Clone(n.incoming.early)
	c.reads.waiting = n.reads.waiting.clone()
	return &c
}

// AppendState appends an encoding of the server's state to b, using varints and
// length-prefixed lists.
func (n *Node) AppendState(b []byte) []byte {
	num := func(v uint64) { b = binary.AppendUvarint(b, v) }
	flag := func(v bool) {
		if v {
			num(1)
		} else {
			num(0)
		}
	}
	num(uint64(n.id))
	// Slots and voter sets are derived from the configurations.
	num(uint64(len(n.configs)))
	for i := range n.configs {
		num(uint64(n.configs[i].index))
		b = n.configs[i].config.AppendTo(b)
	}
	num(uint64(n.timing.Heartbeat))
	num(uint64(n.timing.ElectionMin))
	num(uint64(n.timing.ElectionMax))
	num(uint64(n.timing.Lease))
	num(uint64(n.limits.Batch))
	num(uint64(n.limits.Uncommitted))
	num(uint64(n.limits.Chunk))
	b = n.rulesOff.AppendState(b)

	num(uint64(n.term))
	num(uint64(n.vote))
	b = appendSnapshot(b, n.snapshot)
	num(uint64(n.log.base))
	num(uint64(n.log.baseTerm))
	num(uint64(n.log.last()))
	num(uint64(n.log.compactedUpTo))
	num(uint64(n.log.compactedTerm))
	for part := range n.log.after(n.log.compactedUpTo) {
		for i := range part {
			b = part[i].AppendTo(b)
		}
	}

	num(uint64(n.disk.state.Term))
	num(uint64(n.disk.state.Vote))
	num(uint64(n.disk.stateSeq))
	flag(n.disk.snapshotDirty)
	flag(n.disk.logDirty)
	flag(n.disk.logDeferred)
	num(uint64(n.disk.requestedUpTo))
	num(uint64(n.disk.durableUpTo))
	num(uint64(n.disk.lastSeq))
	num(uint64(n.disk.durableSeq))
	num(uint64(n.disk.writeAge))
	num(uint64(len(n.disk.pending.all())))
	for _, w := range n.disk.pending.all() {
		num(uint64(w.seq))
		num(uint64(w.upTo))
		flag(w.quiet)
	}

	num(uint64(n.role))
	num(uint64(n.leader))
	num(uint64(n.commit))
	num(uint64(n.applied))
	num(uint64(n.incoming.senderTerm))
	num(uint64(n.incoming.index))
	num(uint64(n.incoming.term))
	b = n.incoming.config.AppendTo(b)
	num(n.incoming.size)
	num(uint64(len(n.incoming.data)))
	b = append(b, n.incoming.data...)
	num(uint64(len(n.incoming.early)))
	for _, c := range n.incoming.early {
		num(c.offset)
		num(uint64(len(c.data)))
		b = append(b, c.data...)
	}
	num(uint64(n.votes))
	num(uint64(n.preVotes))
	flag(n.heardLeader)
	flag(n.repliedEarly)
	for i := range n.peers {
		p := &n.peers[i]
		num(uint64(p.match))
		num(uint64(p.next))
		num(uint64(p.state))
		flag(p.active)
		flag(p.activeLastInterval)
		flag(p.firstInterval)
		flag(p.reachedLastGoal)
		num(uint64(p.catchUpGoal))
		num(p.round)
		num(uint64(p.writeAge))
		num(uint64(p.inFlight))
		for _, last := range p.inFlightEnds[:p.inFlight] {
			num(uint64(last))
		}
		flag(p.snapshot == n.snapshot)
		if p.snapshot != n.snapshot {
			b = appendSnapshot(b, p.snapshot)
		}
		num(p.ackedBytes)
		num(p.sentBytes)
		num(p.overdueBytes)
		num(p.chunkRound)
	}
	num(uint64(n.sentEntries))
	num(uint64(n.uncommitted))
	num(uint64(n.yieldsLeft))
	flag(n.change.inProgress)
	num(uint64(n.change.handle))
	num(uint64(n.transfer.to))
	num(uint64(n.transfer.handle))
	flag(n.transfer.sentTimeoutNow)
	num(uint64(n.reads.lastAtElection))
	num(n.reads.round)
	num(n.reads.confirmed)
	flag(n.reads.tracksLeases)
	flag(n.reads.leasesRevoked)
	for _, round := range n.reads.leaseRounds {
		num(round)
	}
	num(uint64(len(n.reads.waiting.all())))
	for _, r := range n.reads.waiting.all() {
		num(uint64(r.handle))
		num(uint64(r.index))
		num(r.round)
	}
	num(uint64(len(n.proposals.all())))
	for _, p := range n.proposals.all() {
		num(uint64(p.index))
		num(uint64(p.handle))
	}
	return b
}

func appendSnapshot(b []byte, s *raft.Snapshot) []byte {
	if s == nil {
		return append(b, 0)
	}
	b = binary.AppendUvarint(append(b, 1), uint64(s.Index))
	b = binary.AppendUvarint(b, uint64(s.Term))
	b = s.Config.AppendTo(b)
	b = binary.AppendUvarint(b, uint64(len(s.Data)))
	return append(b, s.Data...)
}

func inspectSnapshot(st *raft.SnapshotStatus, s *raft.Snapshot) {
	if s == nil {
		*st = raft.SnapshotStatus{}
		return
	}
	*st = raft.SnapshotStatus{Index: s.Index, Term: s.Term, Size: len(s.Data)}
}

// Inspect overwrites *st with the server's status. The checkers call it after every step,
// so it writes fields in place and skips rarely used state when it's empty.
func (n *Node) Inspect(st *raft.Status) {
	st.ID = n.id
	st.Role = n.role
	st.Term = n.term
	st.Vote = n.vote
	st.Leader = n.leader
	st.Sticky = n.ignoresVoteRequests()

	st.Commit = n.commit
	st.Applied = n.applied
	st.First = n.log.base + 1
	st.Log = nil
	if !st.NoLog {
		st.Log = n.log.whole()
	}
	st.LastSave = n.disk.lastSeq
	st.DurableSave = n.disk.durableSeq

	st.Uncommitted = n.uncommitted
	st.UncommittedLimit = n.limits.Uncommitted
	st.Window = maxInFlight
	st.Transferee = n.transfer.to
	st.Yielding = n.isYielding()

	at := n.configInForce()
	st.ConfigIndex = at.index
	st.Quorum = raft.Quorum(bits.OnesCount32(n.voters))
	st.Config.Voters = at.config.Voters
	st.Config.Outgoing = at.config.Outgoing
	st.Config.Learners = at.config.Learners

	st.Peers = st.Peers[:0]
	st.Reads = 0
	st.Lease, st.LeaseEnds = false, 0
	if n.role == raft.Leader {
		n.inspectLeader(st)
	}

	st.Snapshot = raft.SnapshotStatus{}
	st.Incoming = raft.SnapshotStatus{}
	st.Have = 0
	st.Votes = st.Votes[:0]
	st.PreVotes = st.PreVotes[:0]
	st.Without = st.Without[:0]
	hasVotes := n.votes|n.preVotes != 0
	hasSnapshot := n.snapshot != nil || n.incoming.index != 0
	if hasVotes || hasSnapshot || !n.rulesOff.AllOn() || n.id == raft.None {
		n.inspectOptional(st)
	}
}

func (n *Node) inspectLeader(st *raft.Status) {
	n.inspectPeers(st)
	st.Reads = len(n.reads.waiting.all())
	st.LeaseEnds, st.Lease = n.lease()
}

// inspectOptional fills in the fields that are usually empty.
func (n *Node) inspectOptional(st *raft.Status) {
	if n.id == raft.None {
		st.Quorum = 0
	}
	inspectSnapshot(&st.Snapshot, n.snapshot)
	if in := &n.incoming; in.index != 0 {
		st.Incoming = raft.SnapshotStatus{Index: in.index, Term: in.term, Size: int(in.size)}
		st.Have = len(in.data)
	}
	n.inspectVotes(st)
	st.Without = append(st.Without, n.namesOff...)
}

// configInForce returns an empty configuration if the server hasn't started.
func (n *Node) configInForce() *configAt {
	if k := len(n.configs) - 1; k >= 0 && n.configs[k].index == n.configIndex {
		return &n.configs[k]
	}
	return n.earlierConfigInForce()
}

func (n *Node) earlierConfigInForce() *configAt {
	for i := range n.configs {
		if n.configs[i].index == n.configIndex {
			return &n.configs[i]
		}
	}
	return new(configAt)
}

func (n *Node) inspectVotes(st *raft.Status) {
	for i, id := range n.servers {
		if n.votes&(1<<i) != 0 {
			st.Votes = append(st.Votes, id)
		}
		if n.preVotes&(1<<i) != 0 {
			st.PreVotes = append(st.PreVotes, id)
		}
	}
}

func (n *Node) inspectPeers(st *raft.Status) {
	peers := n.peers
	servers := n.servers[:len(peers)] // avoids a bounds check
	list, k := slices.Grow(st.Peers, len(peers))[:len(peers)], 0
	for i := range peers {
		if i == n.self {
			continue
		}
		p, to := &peers[i], &list[k]
		k++
		to.ID = servers[i]
		to.Match = p.match
		to.Next = p.next
		to.InFlight = p.inFlight
		to.Active = p.active
		to.State = p.state
		to.Sent = int(p.ackedBytes)
		to.Silent, to.CaughtUp = false, true
		if !p.active || !p.reachedLastGoal || p.writeAge > 0 { // rare in a healthy cluster
			to.Silent, to.CaughtUp = p.isSilent(), p.caughtUp()
		}
		inspectSnapshot(&to.Snapshot, p.snapshot)
	}
	st.Peers = list[:k]
}

// AppendLog appends the entries of Status.Log to pieces as a series of slices, without
// copying them. The slices are immutable.
func (n *Node) AppendLog(pieces [][]raft.Entry) [][]raft.Entry {
	for p := range n.log.after(n.log.base) {
		pieces = append(pieces, p)
	}
	return pieces
}
