package node

import (
	"encoding/binary"
	"slices"

	etcd "go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"raftarium/raft"
)

// This file handles leader-only requests: proposals, reads, leadership transfers and membership changes.

// leadership tracks a leader's pending requests, because a RawNode doesn't report when they fail.
type leadership struct {
	first   raft.Index      // index of this term's no-op entry
	ticks   int             // heartbeats in this term
	replied map[raft.ID]int // tick of each follower's last reply

	proposals  []proposal // accepted but not yet applied, in log order
	reads      []raft.Handle
	change     *raft.Handle
	transferee raft.ID
	transfer   raft.Handle
}

type proposal struct {
	handle raft.Handle
	index  raft.Index
}

func answer(handle raft.Handle, outcome raft.Outcome, leader raft.ID, out *raft.Effects) {
	out.Answers = append(out.Answers, raft.Answer{Handle: handle, Outcome: outcome, Leader: leader})
}

// roleChanged handles becoming leader or stepping down, which fails all pending requests.
func (n *node) roleChanged(st *etcd.SoftState, out *raft.Effects) {
	switch l, leader := n.lead, raft.ID(st.Lead); {
	case l == nil && st.RaftState == etcd.StateLeader:
		n.lead = &leadership{first: n.store.last(), replied: map[raft.ID]int{}}
		out.Timers = append(out.Timers, raft.Timer{Key: raft.TimerElection, Cancel: true})
		n.resetHeartbeat(out)
	case l != nil && st.RaftState != etcd.StateLeader:
		n.lead = nil
		out.Timers = append(out.Timers, raft.Timer{Key: raft.TimerHeartbeat, Cancel: true})
		n.resetElection(out)
		for _, p := range l.proposals {
			answer(p.handle, raft.Lost, leader, out)
		}
		for _, handle := range l.reads {
			answer(handle, raft.Lost, leader, out)
		}
		if l.change != nil {
			answer(*l.change, raft.Lost, leader, out)
		}
		if l.transferee != raft.None {
			l.endTransfer(raft.Lost, leader, out)
		}
	}
}

// leads reports whether this server is the leader. If not, it rejects the request.
func (n *node) leads(handle raft.Handle, out *raft.Effects) bool {
	if n.lead == nil {
		answer(handle, raft.NotLeader, raft.ID(n.raw.BasicStatus().Lead), out)
	}
	return n.lead != nil
}

func (n *node) propose(proposals []raft.Proposal, out *raft.Effects) {
	var entries []*pb.Entry
	for _, p := range proposals {
		switch {
		case !n.leads(p.Handle, out):
		case n.lead.transferee != raft.None:
			answer(p.Handle, raft.Busy, n.lead.transferee, out)
		case n.isLeaving() && !n.proposesWhileLeaving:
			answer(p.Handle, raft.Busy, raft.None, out)
		default:
			entries = append(entries, toEntry(&raft.Entry{Data: p.Data}))
			index := n.store.last() + raft.Index(len(entries))
			n.lead.proposals = append(n.lead.proposals, proposal{p.Handle, index})
			out.Answers = append(out.Answers, raft.Answer{Handle: p.Handle, Outcome: raft.Accepted, Index: index, Term: n.store.state.Term})
		}
	}
	if len(entries) > 0 {
		n.step(&pb.Message{Type: pb.MsgProp.Enum(), From: new(uint64(n.id)), Entries: entries})
	}
}

// read starts a ReadIndex request, even if the service allows a lease.
func (n *node) read(handle raft.Handle, out *raft.Effects) {
	if n.leads(handle, out) {
		n.lead.reads = append(n.lead.reads, handle)
		n.askReadIndex(handle)
	}
}

func (n *node) askReadIndex(handle raft.Handle) {
	n.raw.ReadIndex(binary.LittleEndian.AppendUint64(nil, uint64(handle)))
}

// repeatReads resubmits pending reads if the leader has become the only voter. etcd confirms a read when a follower
// replies, and there may be no followers left.
func (n *node) repeatReads() {
	if n.lead != nil && n.hasSingleVoter() {
		for _, handle := range n.lead.reads {
			n.askReadIndex(handle)
		}
	}
}

func (n *node) hasSingleVoter() bool {
	c := n.store.configAt(n.applied)
	return len(c.Voters) == 1 && len(c.Outgoing) == 0
}

func (n *node) confirmReads(states []etcd.ReadState, out *raft.Effects) {
	l := n.lead
	if l == nil {
		return
	}
	for _, st := range states {
		handle := raft.Handle(binary.LittleEndian.Uint64(st.RequestCtx))
		if i := slices.Index(l.reads, handle); i >= 0 {
			l.reads = slices.Delete(l.reads, i, i+1)
			out.Answers = append(out.Answers, raft.Answer{Handle: handle, Outcome: raft.Done, Index: n.readIndex(st), Leader: n.id})
		}
	}
}

// readIndex returns the index that a read must wait for. A lone etcd voter returns its commit index even before
// committing an entry from its own term, and after a restart that's too low.
func (n *node) readIndex(st etcd.ReadState) raft.Index {
	if n.hasSingleVoter() {
		return max(raft.Index(st.Index), n.lead.first)
	}
	return raft.Index(st.Index)
}

func (n *node) transfer(ev *raft.TransferLeadership, out *raft.Effects) {
	if !n.leads(ev.Handle, out) {
		return
	}
	var best raft.PeerStatus
	for _, p := range n.appendPeers(nil) {
		wanted := p.ID == ev.To || ev.To == raft.None && (best.ID == raft.None || !p.Silent && (best.Silent || p.Match > best.Match))
		if wanted && n.store.configAt(n.applied).IsVoter(p.ID) {
			best = p
		}
	}
	switch {
	case n.lead.transferee != raft.None:
		answer(ev.Handle, raft.Busy, n.lead.transferee, out)
	case best.ID == raft.None:
		answer(ev.Handle, raft.Invalid, n.id, out)
	default:
		n.lead.transferee, n.lead.transfer = best.ID, ev.Handle
		n.raw.TransferLeader(uint64(best.ID))
	}
}

// checkTransfer fails a transfer that the RawNode has abandoned.
func (n *node) checkTransfer(out *raft.Effects) {
	if n.lead.transferee != raft.None && n.raw.BasicStatus().LeadTransferee == etcd.None {
		n.lead.endTransfer(raft.Aborted, n.id, out)
	}
}

func (l *leadership) endTransfer(outcome raft.Outcome, leader raft.ID, out *raft.Effects) {
	answer(l.transfer, outcome, leader, out)
	l.transferee = raft.None
}

// A raftarium entry holds a whole configuration, whereas an etcd entry holds a delta. The wrapper stores the whole
// configuration and computes the delta when applying it.

// ConfigOnApply implements [raft.ConfigOnApply].
func (*node) ConfigOnApply() {}

func (n *node) changeMembership(ev *raft.ChangeMembership, out *raft.Effects) {
	if !n.leads(ev.Handle, out) {
		return
	}
	now, next := &n.store.configAt(n.applied).Config, &raft.Config{Voters: ev.Voters, Learners: ev.Learners}
	if outcome := n.admit(now, next, ev.Force); outcome != raft.Accepted {
		answer(ev.Handle, outcome, n.id, out)
		return
	}
	if ev.Joint || len(difference(now, next).Changes) > 1 {
		next.Outgoing = now.Voters
	}
	must(n.raw.ProposeConfChange(difference(now, next)))
	n.lead.change = new(ev.Handle)
	out.Answers = append(out.Answers, raft.Answer{Handle: ev.Handle, Outcome: raft.Accepted, Index: n.store.last() + 1, Term: n.store.state.Term})
}

// admit checks the preconditions of [raft.ChangeMembership], which etcd leaves to the application.
func (n *node) admit(now, next *raft.Config, force bool) raft.Outcome {
	members := now.Members()
	switch {
	case next.Check() != nil:
		return raft.Invalid
	case !n.mayChange() || len(now.Outgoing) > 0:
		return raft.Busy
	case next.Equal(now):
		return raft.Done
	case slices.ContainsFunc(next.Voters, func(id raft.ID) bool { return !slices.Contains(members, id) }):
		return raft.Invalid
	case force || slices.Equal(now.Voters, next.Voters):
		return raft.Accepted
	}
	replies := len(next.Voters)
	for _, p := range n.appendPeers(nil) {
		switch {
		case !next.IsVoter(p.ID):
		case !now.IsVoter(p.ID) && !p.CaughtUp:
			return raft.Busy
		case p.Silent:
			replies--
		}
	}
	if replies < raft.Quorum(len(next.Voters)) {
		return raft.NoQuorum
	}
	return raft.Accepted
}

// mayChange reports whether the RawNode would accept a membership change, rather than drop it or replace it with an
// empty entry.
func (n *node) mayChange() bool {
	return n.lead.transferee == raft.None && n.applied >= max(n.lead.first, n.store.configAt(n.store.last()).index)
}

// isLeaving reports whether the leader isn't a voter in its latest configuration. Such a leader must reject proposals,
// or it could step down with the longest log and deny its vote to servers that still need it; see
// TestRemovingOneOfTwoVotersCanStall.
func (n *node) isLeaving() bool { return !n.store.configAt(n.store.last()).IsVoter(n.id) }

// leaveJoint proposes the entry that ends joint consensus. etcd's automatic entry is empty, so the checkers couldn't
// read the configuration from it.
func (n *node) leaveJoint(out *raft.Effects) {
	if now := n.store.configAt(n.applied); len(now.Outgoing) > 0 && n.mayChange() {
		must(n.raw.ProposeConfChange(difference(&now.Config, &raft.Config{Voters: now.Voters, Learners: now.Learners})))
		n.drain(out)
	}
}

// applyConfig activates the configuration in the last applied entry.
func (n *node) applyConfig(out *raft.Effects) {
	next := n.store.configAt(n.applied)
	n.raw.ApplyConfChange(difference(&n.store.configAt(n.applied-1).Config, &next.Config))
	n.repeatReads()
	if l := n.lead; l != nil && l.change != nil && len(next.Outgoing) == 0 {
		answer(*l.change, raft.Done, n.id, out)
		l.change = nil
	}
}
