package check

import (
	"slices"

	"raftarium/raft"
)

// The judge checks an election at the leader's first message, which may wait for the disk. By then the server may
// follow a later leader, and have another log. So the judge stores the facts of a candidacy when it begins.
//
// Example: the voters are S1 to S4, and only S1 stores an entry 2 that removes S4. S1 wins term 2 with the vote of
// S2, which makes 2 of 3. While its first AppendEntries waits, the leader of term 3 overwrites entry 2. The log of
// S1 now names four voters, but its two votes were enough.

// candidacy has the facts about a server that decide its election in a term. A server has at most one for each term:
//
//	it asks for votes              recordCandidacy adds it
//	it saves in that term          completeCandidacy updates its configurations
//	it first sends as the leader   the judge checks its votes, and endCandidacy drops it
//	it campaigns in a later term   recordCandidacy drops it, unless it may have won
type candidacy struct {
	term           raft.Term
	lastIndex      raft.Index // of its log
	appliedAtStart raft.Index // its applied index when the candidacy began
	// config is the latest configuration in its log, and previous is the one before it. They are equal if the log
	// has only one. previous can count only in etcd's variant, where a configuration must be applied first.
	config, previous configuration
}

// recordCandidacy returns the candidacy of a server in a term. The first call for a term records it: at the first
// RequestVote or, for the only voter of a cluster, at its first sign of leadership.
func (rec *record) recordCandidacy(id raft.ID, s *server, term raft.Term) *candidacy {
	for k := range s.candidacies {
		if s.candidacies[k].term == term {
			return &s.candidacies[k]
		}
	}

	// The server can no longer win its earlier terms. But it may have won one, whose first message still waits.
	s.candidacies = slices.DeleteFunc(s.candidacies, func(c candidacy) bool {
		votes := rec.votesFor(id, c.term)
		mayHaveWon := c.config.isQuorum(votes) || c.previous.isQuorum(votes)
		return c.term < term && !mayHaveWon
	})

	c := candidacy{term: term, lastIndex: raft.Index(s.requested.len()), appliedAtStart: s.applied}
	c.setConfigs(s.configs)
	s.candidacies = append(s.candidacies, c)
	return &s.candidacies[len(s.candidacies)-1]
}

// recordRequestVote records the candidacy in a RequestVote. The message has the end of the log even if the server
// saves nothing.
func (rec *record) recordRequestVote(id raft.ID, s *server, m *raft.RequestVote) {
	c := rec.recordCandidacy(id, s, m.Term)
	c.lastIndex = max(c.lastIndex, m.LastIndex)
}

// completeCandidacy updates the candidacy in a server's present term after a Save. A candidate may request the Save
// of its last entries only after it has asked for votes.
func (s *server) completeCandidacy() {
	if n := len(s.candidacies); n > 0 && s.candidacies[n-1].term == s.term {
		s.candidacies[n-1].setConfigs(s.configs)
	}
}

// endCandidacy drops the candidacy of an election that has been checked.
func (s *server) endCandidacy(term raft.Term) {
	s.candidacies = slices.DeleteFunc(s.candidacies, func(c candidacy) bool { return c.term == term })
}

// setConfigs copies the last two configurations of a log. It skips those of the candidacy's own term, because the
// server has appended them after its win.
func (c *candidacy) setConfigs(configs []configuration) {
	n := len(configs) - 1
	for n > 0 && configs[n].term >= c.term {
		n--
	}
	c.config = configs[n]
	c.previous = configs[max(n-1, 0)]
}
