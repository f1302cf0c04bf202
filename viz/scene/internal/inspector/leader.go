package inspector

import (
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
)

// This file covers a leader's followers, uncommitted entries and reads.

// addFollowersSection adds leader s's matchIndex, nextIndex and replication state for each follower. A follower that is
// receiving a snapshot gets a second row.
func addFollowersSection(rows *table, v *cluster.View, s *cluster.ServerView) {
	var cuts facts.CutTable
	cuts.Fill(v)

	t := rows.texts
	rows.addHeading(t.Begin().Str("FOLLOWERS AS ").Server(s.ID).Str(" SEES THEM").End())
	for i := range s.Raft.Peers {
		p := &s.Raft.Peers[i]
		name := t.Begin().Server(p.ID).End()
		follower := v.Server(p.ID)

		// The switch finishes this string with the first state that applies.
		t.Begin().Str("matchIndex ").Num(uint64(p.Match)).Str(" · nextIndex ").Num(uint64(p.Next))
		switch {
		case follower != nil && !follower.Up:
			rows.addColored(name, t.Str(" · down").End(), dim)
		case cuts.CutBothWays(s.ID, p.ID):
			since := cuts.Since(v, s.ID, p.ID)
			t.Str(" · cut for ").Duration(v.Now.Sub(since))
			rows.addLink(name, t.End(), danger, check.Moment{At: since})
		case p.State == raft.PeerProbe:
			rows.addColored(name, t.Str(" · probing, one at a time").End(), warning)
		case p.InFlight > 0:
			rows.add(name, t.Str(" · ").Num(uint64(p.InFlight)).Str(" of ").Num(uint64(s.Raft.Window)).Str(" in flight").End())
		default:
			rows.add(name, t.End())
		}

		if p.State == raft.PeerSnapshot {
			t.Begin().Str("snapshot ≤ ").Num(uint64(p.Snapshot.Index)).Str(" · ").Percent(p.Sent, p.Snapshot.Size)
			rows.addColored("sending", t.End(), warning)
		}
	}
}

// addUncommittedRow adds the size of a leader's uncommitted entries, if it is at least an eighth of
// the limit.
func addUncommittedRow(rows *table, s *cluster.ServerView) {
	n, limit := s.Raft.Uncommitted, s.Raft.UncommittedLimit
	// Both numbers are in bytes. A limit of 0 means that there is none.
	if limit == 0 || n < limit/8 {
		return
	}
	color := normal
	if n >= limit/4*3 {
		color = warning
	}
	rows.addColored("uncommitted", rows.texts.Begin().Num(uint64(n)).Str(" of ").Num(uint64(limit)).Str(" bytes").End(), color)
}

// addReadRows describes a leader's lease and any reads waiting for it to confirm its leadership (section 8).
func addReadRows(rows *table, v *cluster.View, s *cluster.ServerView) {
	t := rows.texts
	if !s.Leads() {
		return
	}
	switch {
	case s.Lease.Running:
		rows.addTimer("lease", s.Lease)
	case v.Reads == kv.ReadsByLease:
		rows.addColored("lease", "none, so a Get needs a majority", dim)
	}
	if n := s.Raft.Reads; n > 0 {
		rows.addColored("reads", t.Begin().Plural(n, "waits", "wait").Str(" for a majority").End(), warning)
	}
}
