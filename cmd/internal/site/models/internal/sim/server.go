package sim

import (
	"slices"

	"raftarium/raft"
)

// Server is the state of a server at the end of a story.
type Server struct {
	ID      int
	Role    raft.Role
	Crashed bool // the other fields then describe it before the crash
	Term    raft.Term
	Commit  int
	Log     Log

	// Granted and Refused list the other candidates that have asked for its vote in Term.
	Granted, Refused []int
}

// Leads reports whether the server is a running leader.
func (s Server) Leads() bool { return s.Role == raft.Leader && !s.Crashed }

// VotesFor reports whether the server has voted for a candidate, which may be itself.
func (s Server) VotesFor(candidate int) bool {
	return s.ID == candidate || slices.Contains(s.Granted, candidate)
}

// CountVotes counts the votes for a candidate among some servers.
func CountVotes(candidate int, among []Server) int {
	votes := 0
	for _, s := range among {
		if s.VotesFor(candidate) {
			votes++
		}
	}
	return votes
}

// Log has the entries of a server, from index 1.
type Log []raft.Entry

// At returns the entry with an index.
func (l Log) At(index int) raft.Entry { return l[index-1] }

// LastTerm returns the term of the last entry. The log must not be empty.
func (l Log) LastTerm() raft.Term { return l.At(len(l)).Term }

// Has reports whether the log has an entry with the same index and term.
func (l Log) Has(e raft.Entry) bool {
	index := int(e.Index)
	return index <= len(l) && l.At(index).Term == e.Term
}
