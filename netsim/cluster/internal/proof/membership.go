package proof

import (
	"slices"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// This file finds out which configurations the servers use, or may come to use (§6). The proofs of this package
// count majorities of fixed voters, and the predicates here tell them when that is not sound. So in doubt, a
// predicate must return true: that only costs a proof, while a wrong false could prove something untrue.

// hasReconfigured reports whether the membership may have changed in this run.
func (c *Cluster) hasReconfigured() bool { return c.Judge.Reconfigured() > 0 }

// configOf returns the configuration of a server, and whether it is committed. A server uses the newest one that
// it has, committed or not (§6). If it is down or reports none, its disk shows the one that a restart would find.
func (c *Cluster) configOf(s *Server) (config raft.Config, committed bool) {
	if s.Up && len(s.Status.Config.Voters) > 0 {
		i := s.Status.ConfigIndex // 0 for the initial configuration
		return s.Status.Config, i == 0 || c.Log(s.ID).TermAt(i) == c.Judge.CommittedTerm(i)
	}

	if c.hasReconfigured() { // otherwise the log has no configuration, and needs no search
		for i := s.Stored; i > s.snapshotIndex(); i-- {
			e := s.Disk.Entry(i)
			if config, ok := configIn(e); ok {
				return config, e.Term == c.Judge.CommittedTerm(i)
			}
		}
	}
	if snap := s.Snapshot; snap != nil && len(snap.Config.Voters) > 0 {
		return snap.Config, true
	}
	return raft.Config{Voters: script.FirstServers(c.Founders)}, true
}

// snapshotIndex returns the last index of the snapshot, or 0. s.Disk has the entries after it, up to s.Stored.
func (s *Server) snapshotIndex() raft.Index {
	if s.Snapshot == nil {
		return 0
	}
	return s.Snapshot.Index
}

func configIn(e *raft.Entry) (config raft.Config, ok bool) {
	if e.Kind != raft.EntryConfig {
		return raft.Config{}, false
	}
	config, err := raft.DecodeConfig(e.Data)
	return config, err == nil
}

// wasVoter reports whether an earlier configuration of a server may list it as a voter. It then campaigns until it
// knows that its removal is committed, and again after a restart. For example, S1 leads S2, appends its own removal
// and restarts. S2 lacks that entry and needs the vote of S1, which refuses it. So only S1 can win.
func (c *Cluster) wasVoter(s *Server) bool {
	listsAsVoter := func(e raft.Entry) bool {
		config, ok := configIn(&e)
		return ok && config.IsVoter(s.ID)
	}
	for i := s.snapshotIndex() + 1; i <= s.Stored; i++ {
		if listsAsVoter(*s.Disk.Entry(i)) {
			return true
		}
	}

	inInitialConfig := int(s.ID) <= c.Founders
	inSnapshot := s.Snapshot != nil && s.Snapshot.Config.IsVoter(s.ID)
	mayList := func(sv raft.Save) bool { return sv.Snapshot != nil || slices.ContainsFunc(sv.Entries, listsAsVoter) }
	inUnfinishedWrite := slices.ContainsFunc(s.Saves, mayList)
	return inInitialConfig || inSnapshot || inUnfinishedWrite
}

// mayReconfigureWithout reports whether a log that lacks an entry may get an uncommitted configuration.
//
// This matters for an entry on exactly half of the voters. If S1 and S2 of four servers have it, each majority
// includes one of them. But with a configuration that removes S1, the servers S3 and S4 are a majority.
func (c *Cluster) mayReconfigureWithout(entry Position) bool {
	leadsEarlierTerm := func(id raft.ID) bool {
		s := c.server(id)
		return s.leading() && s.Status.Term < entry.Term
	}
	// Such a configuration may already be in a message or on a disk, or an old leader may still append one.
	return c.hasReconfigured() || slices.ContainsFunc(c.onNetwork(), leadsEarlierTerm)
}

// configsApplyLate reports whether a configuration can change while all logs stay as they are. It can if a
// server adopts a configuration only when it applies the entry, and not when it appends it.
func (c *Cluster) configsApplyLate() bool {
	adoptsOnApply := func(id raft.ID) bool { return c.server(id).ConfigOnApply }
	return c.hasReconfigured() && slices.ContainsFunc(c.everJoined(), adoptsOnApply)
}

// membershipIsChanging reports whether servers may count majorities in different ways.
func (c *Cluster) membershipIsChanging() bool {
	return c.hasReconfigured() && slices.ContainsFunc(c.everJoined(), func(id raft.ID) bool {
		s := c.server(id)
		config, committed := c.configOf(s)
		inJointConsensus := !s.Away && len(config.Outgoing) > 0
		return s.ConfigOnApply || !committed || inJointConsensus
	})
}
