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

// candidacy has the facts about a server that decide its election in a term.
type candidacy struct {
	term      raft.Term
	lastIndex raft.Index // of its log
	applied   raft.Index
	// config is the latest configuration in its log, and previous is the one before it. They are equal if the log
	// has only one.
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

	// The server has left its earlier terms, so it can no longer win them.
	s.candidacies = slices.DeleteFunc(s.candidacies, func(c candidacy) bool {
		votes := rec.votesFor(id, c.term)
		return c.term < term && !c.config.isQuorum(votes) && !c.previous.isQuorum(votes)
	})
	c := candidacy{term: term, lastIndex: raft.Index(s.requested.len()), applied: s.applied}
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

// electionConfig returns the configuration by which the votes for a candidacy count. applied is the candidate's applied
// index now, and committedBefore the length of the committed log when its leadership began.
//
// In the paper, that is always the latest configuration in its log. In etcd's variant (onapply.go), the candidate uses
// the previous one until it has applied the latest.
func (rec *record) electionConfig(c *candidacy, applied raft.Index, committedBefore int, votes uint32) configuration {
	switch {
	case !rec.configOnApply:
		return c.config
	case c.config.index > committedBefore:
		// It cannot have applied the entry before its win. Its applied index does not show this, because a sole
		// voter can win, commit and apply before it sends any message.
		return c.previous
	case c.config.index <= clampIndex(c.applied): // it had applied the entry when it became a candidate
		return c.config
	case c.config.index > clampIndex(applied): // it has still not applied the entry
		return c.previous
	}

	// It has applied the entry in between, either before or after its win. So either majority is enough.
	if c.previous.isQuorum(votes) {
		return c.previous
	}
	return c.config
}
