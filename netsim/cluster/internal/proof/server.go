package proof

import (
	"slices"

	"raftarium/raft"
)

// Server describes a server. The data that it refers to is read-only.
type Server struct {
	ID            raft.ID
	Joined        bool // it is on the network, or has been
	Away          bool // it is not on the network
	Up            bool
	ConfigOnApply bool // its node declares raft.ConfigOnApply
	Status        *raft.Status

	Snapshot *raft.Snapshot // on its disk, or nil
	Stored   raft.Index     // the last index on its disk
	Disk     Disk
	Saves    []raft.Save // not yet durable
}

// Disk has the durable entries of a server.
type Disk interface {
	// Entry returns the entry at an index, or nil.
	Entry(raft.Index) *raft.Entry
}

func (s *Server) leading() bool { return s.Up && s.Status.Role == raft.Leader }

// leadsOrCampaigns reports whether a server is a leader, or a candidate that is up.
func (s *Server) leadsOrCampaigns() bool {
	campaigns := s.Up && s.Status.Role == raft.Candidate
	return campaigns || s.leading()
}

// snapshotIndex returns the last index of the snapshot, or 0. s.Disk has the entries after it, up to s.Stored.
func (s *Server) snapshotIndex() raft.Index {
	if s.Snapshot == nil {
		return 0
	}
	return s.Snapshot.Index
}

// wasVoter reports whether an earlier configuration of a server may list it as a voter. It then campaigns until it
// knows that its removal is committed, and again after a restart. For example, S1 leads S2, appends its own removal
// and restarts. S2 lacks that entry and needs the vote of S1, which refuses it. So only S1 can win.
// In doubt, it returns true, which only costs a proof.
func (s *Server) wasVoter(founders int) bool {
	listsAsVoter := func(e raft.Entry) bool {
		config, ok := configIn(&e)
		return ok && config.IsVoter(s.ID)
	}
	for i := s.snapshotIndex() + 1; i <= s.Stored; i++ {
		if listsAsVoter(*s.Disk.Entry(i)) {
			return true
		}
	}

	inInitialConfig := int(s.ID) <= founders
	inSnapshot := s.Snapshot != nil && s.Snapshot.Config.IsVoter(s.ID)
	mayList := func(sv raft.Save) bool { return sv.Snapshot != nil || slices.ContainsFunc(sv.Entries, listsAsVoter) }
	inUnfinishedWrite := slices.ContainsFunc(s.Saves, mayList)
	return inInitialConfig || inSnapshot || inUnfinishedWrite
}

func configIn(e *raft.Entry) (config raft.Config, ok bool) {
	if e.Kind != raft.EntryConfig {
		return raft.Config{}, false
	}
	config, err := raft.DecodeConfig(e.Data)
	return config, err == nil
}

// mayHaveVoted reports whether a vote from the past may still count for a candidate. A voter in a later
// term has forgotten its vote in the candidate's term, and its reply may still be on the way.
func mayHaveVoted(voter, candidate *Server) bool {
	term := candidate.Status.Term
	campaigns := candidate.Up && candidate.Status.Role == raft.Candidate
	hasVoted := voter.Status.Term == term && voter.Status.Vote == candidate.ID
	return campaigns && (hasVoted || voter.Status.Term > term)
}
