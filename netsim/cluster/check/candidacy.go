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
//	it asks for votes              add stores it
//	it saves in that term          update copies its configurations again
//	it first sends as the leader   the judge checks its votes, and end drops it
//	it campaigns in a later term   dropLost drops it, unless it may have won
type candidacy struct {
	term           raft.Term
	lastIndex      raft.Index // of its log
	appliedAtStart raft.Index // its applied index when the candidacy began
	// config is the latest configuration in its log, and previous is the one before it. They are equal if the log
	// has only one. previous can count only in etcd's variant, where a configuration must be applied first.
	config, previous configuration
}

// recordRequest records a RequestVote of the candidate. The message has the end of the log even if the server saves
// nothing.
func (c *candidacy) recordRequest(m *raft.RequestVote) { c.lastIndex = max(c.lastIndex, m.LastIndex) }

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

// candidacies has the elections of one server, until each is checked or lost.
type candidacies []candidacy

// find returns the candidacy in a term, or nil.
func (list candidacies) find(term raft.Term) *candidacy {
	for k := range list {
		if list[k].term == term {
			return &list[k]
		}
	}
	return nil
}

// add stores the present facts about a server as its candidacy in a term.
func (list *candidacies) add(s *server, term raft.Term) *candidacy {
	c := candidacy{term: term, lastIndex: raft.Index(s.requested.len()), appliedAtStart: s.applied}
	c.setConfigs(s.configs)
	*list = append(*list, c)
	return &(*list)[len(*list)-1]
}

// dropLost drops the candidacies of server id before a term, because it can no longer win them. But it may have won
// one, whose first message still waits.
func (list *candidacies) dropLost(servers []server, id raft.ID, term raft.Term) {
	*list = slices.DeleteFunc(*list, func(c candidacy) bool {
		votes := votesFor(servers, id, c.term)
		mayHaveWon := c.config.isQuorum(votes) || c.previous.isQuorum(votes)
		return c.term < term && !mayHaveWon
	})
}

// update updates the candidacy in a server's present term after a Save. A candidate may request the Save of its last
// entries only after it has asked for votes.
func (list candidacies) update(term raft.Term, configs []configuration) {
	if n := len(list); n > 0 && list[n-1].term == term {
		list[n-1].setConfigs(configs)
	}
}

// end drops the candidacy of an election that has been checked.
func (list *candidacies) end(term raft.Term) {
	*list = slices.DeleteFunc(*list, func(c candidacy) bool { return c.term == term })
}
