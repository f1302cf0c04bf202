package inspector

import (
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
)

// This file has the rows about a leader: its followers, its uncommitted entries and its reads.

// addFollowersSection adds a leader's knowledge of each follower.
func (ins *inspector) addFollowersSection(s *cluster.ServerView) {
	ins.addHeading(ins.Texts.Begin().Str("FOLLOWERS AS ").Server(s.ID).Str(" SEES THEM").End())
	for i := range s.Raft.Peers {
		ins.addFollowerRow(s, &s.Raft.Peers[i])
	}
}

// addFollowerRow adds the matchIndex and nextIndex that the leader s has for a follower, and the state of the
// replication. A follower that receives a snapshot gets a second row.
func (ins *inspector) addFollowerRow(s *cluster.ServerView, p *raft.PeerStatus) {
	t, th := &ins.Texts, ins.Theme
	name := t.Begin().Server(p.ID).End()
	follower := ins.View.Server(p.ID)

	// Each case ends this text with the first state that applies. describeServer has filled ins.cuts, the table of the
	// cut links.
	t.Begin().Str("matchIndex ").Num(uint64(p.Match)).Str(" · nextIndex ").Num(uint64(p.Next))
	switch {
	case follower != nil && !follower.Up:
		ins.addColored(name, t.Str(" · down").End(), th.Dim)
	case ins.cuts.CutBothWays(s.ID, p.ID):
		since := ins.cuts.Since(ins.View, s.ID, p.ID)
		ins.addColored(name, t.Str(" · cut for ").Duration(ins.View.Now.Sub(since)).End(), th.Danger)
		ins.linkLastRowToTime(since)
	case p.State == raft.PeerProbe:
		ins.addColored(name, t.Str(" · probing, one at a time").End(), th.Warning)
	case p.InFlight > 0:
		ins.addRow(name, t.Str(" · ").Num(uint64(p.InFlight)).Str(" of ").Num(uint64(s.Raft.Window)).Str(" in flight").End())
	default:
		ins.addRow(name, t.End())
	}

	if p.State == raft.PeerSnapshot {
		t.Begin().Str("snapshot ≤ ").Num(uint64(p.Snapshot.Index)).Str(" · ").Percent(p.Sent, p.Snapshot.Size)
		ins.addColored("sending", t.End(), th.Warning)
	}
}

// addUncommittedRow adds the size of a leader's uncommitted entries, if it is at least an eighth of
// the limit.
func (ins *inspector) addUncommittedRow(s *cluster.ServerView) {
	n, limit := s.Raft.Uncommitted, s.Raft.UncommittedLimit
	// Both numbers are in bytes. A limit of 0 means that there is none.
	if limit == 0 || n < limit/8 {
		return
	}
	color := draw.Color(0)
	if n >= limit/4*3 {
		color = ins.Theme.Warning
	}
	ins.addColored("uncommitted", ins.Texts.Begin().Num(uint64(n)).Str(" of ").Num(uint64(limit)).Str(" bytes").End(), color)
}

// addReadRows adds the rows about a leader's lease, and about the reads that wait until it has confirmed its
// leadership (section 8).
func (ins *inspector) addReadRows(s *cluster.ServerView) {
	t, th := &ins.Texts, ins.Theme
	if !facts.Leads(s) {
		return
	}
	switch {
	case s.Lease.Running:
		ins.addTimerRow("lease", s.Lease)
	case ins.View.Reads == kv.ReadsByLease:
		ins.addColored("lease", "none: a Get asks a majority", th.Dim)
	}
	if n := s.Raft.Reads; n > 0 {
		ins.addColored("reads", t.Begin().Plural(n, "waits", "wait").Str(" for a majority").End(), th.Warning)
	}
}
