package check

import (
	"slices"

	"raftarium/raft"
)

// An election is checked when the leader's first message is sent, which may be delayed by the disk. By then the server
// may be following a newer leader and have a different log, so the relevant state is captured when the candidacy
// begins.
//
// Example: the voters are S1 to S4, and only S1 stores entry 2, which removes S4. S1 wins term 2 with S2's vote, giving
// it 2 of 3. While its first AppendEntries is held up, the leader of term 3 overwrites entry 2. S1's log now lists four
// voters, but two votes were enough at the time.

// candidacy captures the state needed to check a server's election. A server has at most one per term, with this life
// cycle:
//
//	the server requests votes      add creates the candidacy
//	it saves in that term          update refreshes the configurations
//	it first sends as the leader   the Judge checks its votes, and end removes the candidacy
//	it campaigns in a later term   dropLost removes the candidacy, unless it may have won
type candidacy struct {
	term           raft.Term
	lastIndex      raft.Index // the candidate's last log index
	appliedAtStart raft.Index // its applied index when the candidacy began
	// config is the latest configuration in the candidate's log, and previous is the one before, or the same if there
	// is only one. previous matters only for etcd's variant (onapply.go).
	config, previous configuration
}

// recordRequest updates lastIndex from a RequestVote, which reveals the end of the log even if the server never saves
// it.
func (c *candidacy) recordRequest(m *raft.RequestVote) { c.lastIndex = max(c.lastIndex, m.LastIndex) }

// setConfigs copies the last two configurations from a log, skipping any from the candidacy's own term, since those
// were appended after the win.
func (c *candidacy) setConfigs(configs []configuration) {
	n := len(configs) - 1
	for n > 0 && configs[n].term >= c.term {
		n--
	}
	c.config = configs[n]
	c.previous = configs[max(n-1, 0)]
}

// candidacies holds a server's elections until they're checked or lost.
type candidacies []candidacy

// find returns the candidacy for term, or nil.
func (list candidacies) find(term raft.Term) *candidacy {
	for k := range list {
		if list[k].term == term {
			return &list[k]
		}
	}
	return nil
}

// add captures the current state of s as its candidacy for term.
func (list *candidacies) add(s *server, term raft.Term) *candidacy {
	c := candidacy{term: term, lastIndex: raft.Index(s.requested.len()), appliedAtStart: s.applied}
	c.setConfigs(s.configs)
	*list = append(*list, c)
	return &(*list)[len(*list)-1]
}

// dropLost removes server id's candidacies from before term, except any that it may have won without having sent its
// first message yet.
func (list *candidacies) dropLost(servers []server, id raft.ID, term raft.Term) {
	*list = slices.DeleteFunc(*list, func(c candidacy) bool {
		votes := votesFor(servers, id, c.term)
		mayHaveWon := c.config.isQuorum(votes) || c.previous.isQuorum(votes)
		return c.term < term && !mayHaveWon
	})
}

// update refreshes the current term's candidacy after a Save, because a candidate might not save its last entries until
// after it has requested votes.
func (list candidacies) update(term raft.Term, configs []configuration) {
	if n := len(list); n > 0 && list[n-1].term == term {
		list[n-1].setConfigs(configs)
	}
}

// end removes a candidacy once its election has been checked.
func (list *candidacies) end(term raft.Term) {
	*list = slices.DeleteFunc(*list, func(c candidacy) bool { return c.term == term })
}
