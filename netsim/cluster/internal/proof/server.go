package proof

import (
	"slices"

	"raftarium/raft"
)

// Server describes a server. The data that it refers to is read-only.
type Server struct {
	ID            raft.ID
	Joined        bool // has been on the network at some point
	Away          bool // currently off the network
	Up            bool
	ConfigOnApply bool // its node declares raft.ConfigOnApply
	Status        *raft.Status
	// LabelledLeader makes the server count as the leader of its term, whatever its role.
	LabelledLeader bool

	Snapshot *raft.Snapshot // the snapshot on disk, or nil
	Stored   raft.Index     // the last index on its disk
	Disk     Disk
	Saves    []raft.Save // not yet durable
}

// Disk gives access to a server's durable entries.
type Disk interface {
	// Entry returns the entry at the given index, or nil.
	Entry(raft.Index) *raft.Entry
}

func (s *Server) leading() bool { return s.Up && (s.Status.Role == raft.Leader || s.LabelledLeader) }

func (s *Server) leadsOrCampaigns() bool {
	campaigns := s.Up && s.Status.Role == raft.Candidate
	return campaigns || s.leading()
}

// snapshotIndex returns the snapshot's last index, or 0. s.Disk holds the entries after it, up to s.Stored.
func (s *Server) snapshotIndex() raft.Index {
	if s.Snapshot == nil {
		return 0
	}
	return s.Snapshot.Index
}

// wasVoter reports whether one of s's earlier configurations might list it as a voter. Such a server keeps campaigning
// until it knows that its removal is committed, and may campaign again after a restart erases that knowledge. For
// example, S1 leads S2, appends its own removal and restarts. S2 lacks that entry and needs S1's vote, which S1
// refuses, so only S1 can win. When in doubt wasVoter returns true, which only costs a proof.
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

// mayHaveVoted reports whether voter might already have cast a vote that still counts for candidate. A voter in a later
// term has forgotten how it voted in the candidate's term, but its reply may still be in flight.
func mayHaveVoted(voter, candidate *Server) bool {
	term := candidate.Status.Term
	campaigns := candidate.Up && candidate.Status.Role == raft.Candidate
	hasVoted := voter.Status.Term == term && voter.Status.Vote == candidate.ID
	return campaigns && (hasVoted || voter.Status.Term > term)
}
