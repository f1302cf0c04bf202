package check

import (
	"slices"

	"raftarium/raft"
)

// server is the judge's record of a server. Its own fields outlast a crash.
//
// Only the methods of record change its logs, its term, its state and its configurations. A rule that remembers
// something about each server has a field here or in process, and the type of that field is in the rule's file.
type server struct {
	id raft.ID
	process

	// The data that it has asked to save.
	requested hashedLog
	term      raft.Term
	configs   []configuration // never empty: the initial one or that of the snapshot, and then those in the log

	// The data on its disk.
	durable hashedLog
	state   raft.HardState

	// The messages of the whole run.
	votes       castVotes
	timeoutNows timeoutNows
	sentUpTo    int // the last index that it has sent as a leader; its next leadership resets this
}

// process is the part of a server's record that a crash erases.
type process struct {
	up      bool
	commit  raft.Index // by its last status
	applied raft.Index

	lastSeq raft.SaveSeq // of the Saves that it has requested
	pending saveQueue    // those that are not durable yet

	leaderSigns
	candidacies  candidacies
	checkedMatch matchIndexes
	accepted     lastProposal
}

// leaderSigns has the signs, since its start, that a server leads. The judge checks each term once for each sign:
//
//	S1 wins term 3, and its status says so   Judge.recordLeaderStatus   no other server may lead term 3
//	its first AppendEntries leaves           Judge.recordLeader         it also needs the votes and the committed entries
//
// The message can come much later, because it may wait for the disk. So the votes count by a candidacy, which is a
// copy of the server's configurations from the time of its election.
type leaderSigns struct {
	leading          bool      // its last status says that it leads
	statusLeaderTerm raft.Term // the last term for which its status has said so, or 0
	sentLeaderTerm   raft.Term // the highest term in which it has sent messages or committed as the leader, or 0
}

func (s *server) clone() server {
	c := *s
	c.requested = s.requested.clone()
	c.durable = s.durable.clone()
	c.pending = s.pending.clone()
	c.configs = slices.Clone(s.configs)
	c.votes = slices.Clone(s.votes)
	c.candidacies = slices.Clone(s.candidacies)
	c.checkedMatch = slices.Clone(s.checkedMatch)
	c.timeoutNows = slices.Clip(s.timeoutNows)
	return c
}

// forgetMemory sets all fields of the process to zero, but keeps the memory of its lists.
func (s *server) forgetMemory() {
	s.pending.clear()
	clear(s.checkedMatch)
	s.process = process{pending: s.pending, candidacies: s.candidacies[:0], checkedMatch: s.checkedMatch}
}

// recordStatus records the server's own report, and tells whether it is the first as the leader of its term. A rule that
// compares two reports must run before it.
func (s *server) recordStatus(st *raft.Status) (leadsNewTerm bool) {
	s.commit = st.Commit
	s.leading = st.Role == raft.Leader
	if !s.leading || st.Term == s.statusLeaderTerm {
		return false
	}
	s.statusLeaderTerm = st.Term
	clear(s.checkedMatch) // a new leader has new match indexes
	return true
}

// recordActsAsLeader records that the server sends or commits as the leader of a term. It returns false for the
// delayed message of an earlier term, which has waited for the disk.
func (s *server) recordActsAsLeader(term raft.Term) (isNewTerm bool) {
	if term <= s.sentLeaderTerm {
		return false
	}
	s.sentLeaderTerm = term
	s.sentUpTo = 0
	return true
}

// recordSent records the entries in an AppendEntries of the server.
func (s *server) recordSent(m *raft.AppendEntries) {
	if m.Term == s.sentLeaderTerm { // otherwise the message is of an earlier term, and has waited for the disk
		s.sentUpTo = max(s.sentUpTo, int(m.PrevIndex)+len(m.Entries))
	}
}

// recordApplied records the index up to which the server's service has the log.
func (s *server) recordApplied(index raft.Index) { s.applied = index }

func (s *server) latestConfig() *configuration { return &s.configs[len(s.configs)-1] }

// comparableUpTo returns the index at which to compare a leader's log that should reach index at. A leader may send
// entries before it requests their Save (dissertation 10.2.1), and the judge does not know these entries yet.
//
// Example: the leader has saved 5 entries and sent 7. The result for 4 is 4, and for 7 it is 5. For 8 it is 8, so the
// comparison fails.
func (s *server) comparableUpTo(at int) int {
	if at <= s.sentUpTo {
		return min(at, s.requested.len())
	}
	return at
}

// leadsWithUnappliedConfig reports whether a server leads its present term, and has not applied the last change of
// membership in its log.
func (s *server) leadsWithUnappliedConfig() bool {
	leads := max(s.sentLeaderTerm, s.statusLeaderTerm) == s.term // by its messages, or by its own report
	hasChange := len(s.configs) > 1
	return leads && hasChange && s.applied < raft.Index(s.latestConfig().index)
}
