package narration

import (
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Note is a sentence about an event, with its facts as fields. Package cluster describes the fields
// and the constants of this file.
type Note struct {
	ID      netsim.EventID
	At      netsim.Time
	Kind    NoteKind
	Says    Statement
	Because Reason
	Fault   bool
	Text    string
	Brief   string

	Server raft.ID
	Peer   raft.ID
	Term   raft.Term
	Index  raft.Index
	Named  Endpoints

	Client kv.ClientID
	Try    uint32
	Seq    uint64
	Op     kv.Op

	Action string
}

// NoteKind sorts notes.
type NoteKind uint8

// The kinds of notes.
const (
	NoteOther NoteKind = iota
	NoteAction
	NoteElection
	NoteLeader
	NoteStepDown
	NoteCommit
	NoteClient
	NoteDuplicate
	NoteViolation
	NoteConflict
)

// Statement is the content of a note.
type Statement uint8

// The statements.
const (
	SaysOther Statement = iota
	SaysCommentary
	SaysOperationBegins
	SaysOperationWaits
	SaysRestart

	SaysPreVote
	SaysCandidacy
	SaysVote
	SaysVoteRefused
	SaysVoteIgnored
	SaysWin
	SaysLeaderStepsDown
	SaysCandidateStepsDown
	SaysTransferRefused

	SaysCommit
	SaysAppendRefused
	SaysEntriesRemoved
	SaysCompaction
	SaysSnapshotBegins
	SaysSnapshotInstalled
	SaysTornWrite
	SaysMachineStopped
	SaysMembershipChange

	SaysRequest
	SaysRedirect
	SaysRequestRefused
	SaysReplyLost
	SaysRead
	SaysDuplicate
	SaysResult
	SaysGivenUp
)

// Reason is the reason that a note gives.
type Reason uint8

// The reasons.
const (
	BecauseUnstated Reason = iota
	BecauseNoLeader
	BecauseElectionFailed
	BecausePreVoteFailed
	BecauseHigherTerm
	BecauseLeaderFound
	BecauseNoQuorum
	BecauseLeading
	BecauseMajorityStored
	BecauseJointMajorities
	BecauseDropped
	BecauseRetry
)

// Endpoints is a set of servers and clients. It is no slice, so that notes can be compared.
type Endpoints struct {
	servers uint32                                // bit 0 stands for S1
	clients [(script.MaxClients + 31) / 32]uint32 // bit 0 of the first element stands for C1
}

// serverSet returns the set of the servers in some lists.
func serverSet(lists ...[]raft.ID) (s Endpoints) {
	for _, ids := range lists {
		for _, id := range ids {
			s.Add(script.Endpoint{Server: id})
		}
	}
	return s
}

// clientSet returns a set of clients.
func clientSet(ids ...kv.ClientID) (s Endpoints) {
	for _, id := range ids {
		s.Add(script.Endpoint{Client: id})
	}
	return s
}

// Add adds a server or a client. It ignores an invalid ID, which a faulty machine may report.
func (s *Endpoints) Add(e script.Endpoint) {
	switch {
	case e.Server >= 1 && e.Server <= script.MaxServers:
		s.servers |= 1 << (e.Server - 1)
	case e.Client >= 1 && e.Client <= script.MaxClients:
		s.clients[(e.Client-1)/32] |= 1 << ((e.Client - 1) % 32)
	}
}

// Has reports whether the set contains a server or a client.
func (s Endpoints) Has(e script.Endpoint) bool {
	with := s
	with.Add(e)
	var alone Endpoints
	alone.Add(e)
	valid := alone != Endpoints{}
	return valid && with == s
}

// Servers returns the servers of the set, by increasing ID.
func (s Endpoints) Servers() (ids []raft.ID) {
	for id := raft.ID(1); id <= script.MaxServers; id++ {
		if s.Has(script.Endpoint{Server: id}) {
			ids = append(ids, id)
		}
	}
	return ids
}

// Clients returns the clients of the set, by increasing ID.
func (s Endpoints) Clients() (ids []kv.ClientID) {
	for id := kv.ClientID(1); id <= script.MaxClients; id++ {
		if s.Has(script.Endpoint{Client: id}) {
			ids = append(ids, id)
		}
	}
	return ids
}
