package proof

import (
	"slices"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// This file finds out which configurations the servers use, or may come to use (§6).

// configOf returns the configuration of a server, and whether it is committed. For a server that is down
// or reports none, it is the last one on the disk: in the log, in the snapshot, or else the initial one.
func (c *Cluster) configOf(s *Server) (config raft.Config, committed bool) {
	if s.Up && len(s.Status.Config.Voters) > 0 {
		i := s.Status.ConfigIndex
		return s.Status.Config, i == 0 || c.Log(s.ID).TermAt(i) == c.Judge.CommittedTerm(i)
	}

	// If the membership has never changed, the log has no configuration and needs no search.
	for i := s.Stored; i > s.base() && c.Judge.Reconfigured() > 0; i-- {
		if e := s.Disk.Entry(i); e.Kind == raft.EntryConfig {
			if config, err := raft.DecodeConfig(e.Data); err == nil {
				return config, e.Term == c.Judge.CommittedTerm(i)
			}
		}
	}
	if snap := s.Snapshot; snap != nil && len(snap.Config.Voters) > 0 {
		return snap.Config, true
	}
	return raft.Config{Voters: script.FirstServers(c.Founders)}, true
}

// wasVoter reports whether an earlier configuration of a server may list it as a voter. It then
// campaigns until it knows that the change is committed, and again after a restart.
func (c *Cluster) wasVoter(s *Server) bool {
	listsAsVoter := func(e raft.Entry) bool {
		if e.Kind != raft.EntryConfig {
			return false
		}
		config, err := raft.DecodeConfig(e.Data)
		return err == nil && config.IsVoter(s.ID)
	}
	for i := s.base() + 1; i <= s.Stored; i++ {
		if listsAsVoter(*s.Disk.Entry(i)) {
			return true
		}
	}

	isFounder := int(s.ID) <= c.Founders
	inSnapshot := s.Snapshot != nil && s.Snapshot.Config.IsVoter(s.ID)
	mayListAsVoter := func(sv raft.Save) bool { return sv.Snapshot != nil || slices.ContainsFunc(sv.Entries, listsAsVoter) }
	return isFounder || inSnapshot || slices.ContainsFunc(s.Saves, mayListAsVoter)
}

// mayReconfigureWithout reports whether a log without the anchor may get an uncommitted
// configuration: from the leader of an earlier term, from a message, or from its own disk. The
// majorities of that configuration overlap each present majority, but not each half.
func (c *Cluster) mayReconfigureWithout(anchor Position) bool {
	return c.Judge.Reconfigured() > 0 || slices.ContainsFunc(c.onNetwork(), func(id raft.ID) bool {
		s := c.server(id)
		return s.leading() && s.Status.Term < anchor.Term
	})
}

// configsApplyLate reports whether a configuration can change while all logs stay as they are.
func (c *Cluster) configsApplyLate() bool {
	return c.Judge.Reconfigured() > 0 && slices.ContainsFunc(c.everJoined(), func(id raft.ID) bool {
		return c.server(id).ConfigOnApply
	})
}

// membershipIsChanging reports whether servers may count majorities in different ways.
func (c *Cluster) membershipIsChanging() bool {
	if c.configsApplyLate() {
		return true
	}
	return c.Judge.Reconfigured() > 0 && slices.ContainsFunc(c.everJoined(), func(id raft.ID) bool {
		s := c.server(id)
		config, committed := c.configOf(s)
		inJointConsensus := !s.Away && len(config.Outgoing) > 0
		return !committed || inJointConsensus
	})
}
