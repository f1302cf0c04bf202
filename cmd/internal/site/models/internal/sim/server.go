package sim

import (
	"slices"

	"raftarium/raft"
)

// Server is a server's state in an outcome.
type Server struct {
	ID      int
	Role    raft.Role
	Crashed bool // if set, the other fields describe the server before it crashed
	Term    raft.Term
	Commit  int
	Log     Log

	// Granted and Refused list the other candidates that have asked for its vote in Term.
	Granted, Refused []int
}

// Leads reports whether the server is a running leader.
func (s Server) Leads() bool { return s.Role == raft.Leader && !s.Crashed }

// VotesFor reports whether the server voted for candidate. A candidate counts as voting for itself.
func (s Server) VotesFor(candidate int) bool {
	return s.ID == candidate || slices.Contains(s.Granted, candidate)
}

// CountVotes returns how many of the given servers voted for candidate.
func CountVotes(candidate int, among []Server) int {
	votes := 0
	for _, s := range among {
		if s.VotesFor(candidate) {
			votes++
		}
	}
	return votes
}

// Log holds a server's entries, starting at index 1.
type Log []raft.Entry

// At returns the entry at the given 1-based index.
func (l Log) At(index int) raft.Entry { return l[index-1] }

// LastTerm returns the term of the last entry. The log must not be empty.
func (l Log) LastTerm() raft.Term { return l.At(len(l)).Term }

// Has reports whether the log contains an entry with e's index and term.
func (l Log) Has(e raft.Entry) bool {
	index := int(e.Index)
	return index <= len(l) && l.At(index).Term == e.Term
}
