package stepsolution

import (
	"fmt"
	"maps"
	"slices"

	"raftarium/raft"
)

// node is a Raft server. Its methods are grouped into files by topic.
type node struct {
	at      stage
	id      raft.ID
	servers []raft.ID
	timing  raft.Timing

	role   raft.Role
	term   raft.Term
	vote   raft.ID
	leader raft.ID
	voters []raft.ID // may contain duplicates before countEachVoteOnce

	log      []raft.Entry
	commit   raft.Index
	applied  raft.Index
	next     map[raft.ID]raft.Index
	match    map[raft.ID]raft.Index
	proposed []pendingRequest

	saves       raft.SaveSeq
	savedState  raft.HardState
	changedFrom raft.Index     // first index changed by the current event, or 0
	writing     []pendingWrite // the leader's saves that are not durable yet
	ownMatch    raft.Index     // the leader's last durable index

	snapshot    raft.Snapshot
	newSnapshot bool // the current event changed the snapshot

	round uint64
	heard map[raft.ID]uint64 // the latest round that each follower has confirmed
	reads []pendingRead

	config      raft.Config
	configIndex raft.Index
	changes     []pendingRequest
}

// pendingRequest is an accepted request that is waiting for its entry to commit.
type pendingRequest struct {
	handle raft.Handle
	index  raft.Index
}

// Step handles one event.
func (n *node) Step(ev raft.Event, out *raft.Effects) {
	switch ev := ev.(type) {
	case *raft.Start:
		n.start(ev, out)
	case *raft.TimerFired:
		n.timerFired(ev.Key, out)
	case *raft.Deliver:
		n.deliver(ev.From, ev.Msg, out)
	case *raft.Propose:
		n.propose(ev.Proposals, out)
	case *raft.Saved:
		n.saved(ev.Seq, out)
	case *raft.Compact:
		n.compact(ev)
	case *raft.Read:
		n.read(ev.Handle, out)
	case *raft.ChangeMembership:
		n.changeMembership(ev, out)
	}

	n.advanceCommit()
	n.apply(out)
	n.answerReads(out)
	n.finishChange(out)
	n.save(out)
}

func (n *node) start(ev *raft.Start, out *raft.Effects) {
	*n = node{
		at: n.at, id: ev.ID, servers: slices.Clone(ev.Servers), timing: ev.Timing,
		next: map[raft.ID]raft.Index{}, match: map[raft.ID]raft.Index{}, heard: map[raft.ID]uint64{},
	}
	if n.at.has(setElectionTimer) {
		n.setElectionTimer(out)
	}
	n.restore(ev)
	n.restoreSnapshot(ev.Snapshot, out)
	n.readConfig()
}

func (n *node) deliver(from raft.ID, m raft.Message, out *raft.Effects) {
	if !n.at.has(voteOncePerTerm) {
		return
	}
	if m.MessageTerm() > n.term {
		n.enterTerm(m.MessageTerm())
		n.becomeFollower(out)
	}
	switch m := m.(type) {
	case *raft.RequestVote:
		n.requestVote(from, m, out)
	case *raft.RequestVoteReply:
		n.requestVoteReply(from, m, out)
	case *raft.AppendEntries:
		n.appendEntries(from, m, out)
	case *raft.AppendEntriesReply:
		n.appendEntriesReply(from, m, out)
	case *raft.InstallSnapshot:
		n.installSnapshot(from, m, out)
	}
}

// Clone returns an independent copy of the node.
func (n *node) Clone() raft.Machine {
	c := *n
	c.voters = slices.Clone(n.voters)
	c.log = slices.Clip(n.log)
	c.next = maps.Clone(n.next)
	c.match = maps.Clone(n.match)
	c.proposed = slices.Clone(n.proposed)
	c.writing = slices.Clone(n.writing)
	c.heard = maps.Clone(n.heard)
	c.reads = slices.Clone(n.reads)
	c.changes = slices.Clone(n.changes)
	return &c
}

// AppendState appends all fields. The node has no pointers, and fmt sorts map keys.
func (n *node) AppendState(b []byte) []byte {
	withoutLog := *n
	withoutLog.log = nil
	b = fmt.Appendf(b, "%v", withoutLog)
	for i := range n.log {
		b = n.log[i].AppendTo(b)
	}
	return b
}

// Inspect reports the node's state.
func (n *node) Inspect(st *raft.Status) {
	st.Reset()
	st.ID = n.id
	st.Quorum = raft.Quorum(len(n.servers))
	st.Role = n.role
	st.Term = n.term
	st.Vote = n.vote
	st.Leader = n.leader
	if n.role == raft.Candidate && n.at.has(countEachVoteOnce) {
		st.Votes = append(st.Votes, n.voters...)
	}
	st.Log = n.log
	st.Commit = n.commit
	st.Applied = n.applied
	st.Reads = len(n.reads)
	if n.role == raft.Leader && n.at.has(countCopies) {
		for _, id := range n.others() {
			st.Peers = append(st.Peers, raft.PeerStatus{ID: id, Next: n.next[id], Match: n.match[id]})
		}
	}
	if n.at.has(compactLog) {
		st.First = n.snapshot.Index + 1
		st.Snapshot = raft.SnapshotStatus{Index: n.snapshot.Index, Term: n.snapshot.Term, Size: len(n.snapshot.Data)}
	}
	if n.at.has(readConfigFromLog) {
		st.Config = n.config
		st.ConfigIndex = n.configIndex
		st.Quorum = raft.Quorum(len(n.config.Voters))
	}
}
