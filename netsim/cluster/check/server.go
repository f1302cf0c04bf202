package check

import (
	"slices"

	"raftarium/raft"
)

// server tracks one server. Everything outside volatileState survives a crash.
//
// Only clusterRecord's methods change its logs, term, state and configurations. A checker that needs per-server state
// adds a field here or in volatileState, and defines the field's type in its own file.
type server struct {
	id raft.ID
	volatileState

	// The data that it has asked to save.
	requested hashedLog
	term      raft.Term
	configs   []configuration // the initial or snapshot configuration, then those in the log; never empty

	// The data on its disk.
	durable hashedLog
	state   raft.HardState

	divergedAt raft.Index // see Judge.DivergedAt

	// Message history for the whole run.
	votes       castVotes
	askedInTerm raft.Term // highest term of a RequestVote
	timeoutNows timeoutNows
	sentUpTo    int // highest index sent in its latest term as leader
}

// volatileState is the part of a server's record that a crash erases.
type volatileState struct {
	up      bool
	commit  raft.Index // according to its last status
	applied raft.Index

	lastSeq raft.SaveSeq // the last Save that it requested
	pending saveQueue    // Saves that aren't durable yet
	// replacedVote is the last vote that a Save has erased or replaced on disk within the same term.
	replacedVote raft.HardState

	leaderEvidence
	candidacies  candidacies
	checkedMatch matchIndexes
	accepted     lastProposal
}

// leaderEvidence tracks the two ways in which a server has shown that it leads since it started. Each triggers a check,
// once per term:
//
//	its status says that it leads      Judge.recordLeaderStatus   no other server may lead that term
//	it sends its first AppendEntries   Judge.recordLeader         it also needs the votes and the committed entries
//
// The message may wait for the disk and come much later, so votes are counted against the configurations saved in the
// candidacy.
type leaderEvidence struct {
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

// resetVolatile zeroes the volatile state, but keeps its slices' capacity.
func (s *server) resetVolatile() {
	s.pending.clear()
	clear(s.checkedMatch)
	s.volatileState = volatileState{pending: s.pending, candidacies: s.candidacies[:0], checkedMatch: s.checkedMatch}
}

// recordStatus records the server's status, and reports whether it has just become leader of a new term. Checkers that
// compare against the previous status must run first.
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

// recordActsAsLeader records that the server is sending or committing as the leader of term. It returns false if term
// isn't new, as when an old message was held up by the disk.
func (s *server) recordActsAsLeader(term raft.Term) (isNewTerm bool) {
	if term <= s.sentLeaderTerm {
		return false
	}
	s.sentLeaderTerm = term
	s.sentUpTo = 0
	return true
}

// recordSent advances sentUpTo past the entries in m.
func (s *server) recordSent(m *raft.AppendEntries) {
	if m.Term == s.sentLeaderTerm { // ignore messages from earlier terms that were held up by the disk
		s.sentUpTo = max(s.sentUpTo, int(m.PrevIndex)+len(m.Entries))
	}
}

func (s *server) recordApplied(index raft.Index) { s.applied = index }

// recordOutcome updates divergedAt after the server has applied the entry at index.
func (s *server) recordOutcome(index raft.Index, differs bool) {
	switch {
	case differs && (s.divergedAt == 0 || index < s.divergedAt):
		s.divergedAt = index
	case !differs && index == s.divergedAt: // it has restarted with a repaired log
		s.divergedAt = 0
	}
}

// recordInstalled records that a snapshot up to index has replaced the server's state.
func (s *server) recordInstalled(index raft.Index) {
	s.applied = index
	if s.divergedAt <= index {
		s.divergedAt = 0
	}
}

func (s *server) latestConfig() *configuration { return &s.configs[len(s.configs)-1] }

// comparableUpTo returns the index at which to compare a leader's log that is expected to reach index at. A leader may
// send entries before asking to save them (dissertation 10.2.1), and those aren't in the requested log yet.
//
// Example: if the leader has saved 5 entries and sent 7, then 4 maps to 4, and 7 maps to 5. But 8 stays 8, so the
// comparison fails.
func (s *server) comparableUpTo(at int) int {
	if at <= s.sentUpTo {
		return min(at, s.requested.len())
	}
	return at
}

// leadsWithUnappliedConfig reports whether s leads its current term but hasn't applied the last membership change in
// its log.
func (s *server) leadsWithUnappliedConfig() bool {
	leads := max(s.sentLeaderTerm, s.statusLeaderTerm) == s.term // according to its messages or its status
	hasChange := len(s.configs) > 1
	return leads && hasChange && s.applied < raft.Index(s.latestConfig().index)
}
