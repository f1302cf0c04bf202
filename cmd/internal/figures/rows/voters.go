package rows

import (
	"slices"

	"raftarium/cmd/internal/article"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// This file has the lists of voters before and after a change, and the counts of votes and copies in each of them.

// listColumns returns the voters before and after the last change, or the only list of a run without a change.
func (h *History) listColumns() []column {
	n := len(h.lists)
	if n == 1 {
		return []column{{part: article.PartOldList, heading: label{detail: "voters"}, list: h.lists[0]}}
	}
	return []column{
		{part: article.PartOldList, heading: label{"old", "voters"}, list: h.lists[n-2]},
		{part: article.PartNewList, heading: label{"new", "voters"}, list: h.lists[n-1]},
	}
}

// member returns the name of a server, if the column is a list that has it and that exists by now.
func (c *column) member(v *cluster.View, id raft.ID) label {
	if v.Now < c.list.since || !slices.Contains(c.list.voters, id) {
		return label{}
	}
	return label{title: serverName(id)}
}

// tally is a line below the lists of voters, with a count for each list.
type tally struct {
	title  string
	counts []count // by column
}

// count has the members of a list whose votes a candidate has, or that store an entry.
type count struct {
	rows []int
	have int // includes the members without a row
	// of is the length of the list. It is 0 if the candidate or the leader does not count by this list.
	of int
}

func (c *count) isMajority() bool { return c.have >= raft.Quorum(c.of) }

// addVoteTallies counts the votes that have reached each candidate, in an election after the change.
func (h *History) addVoteTallies(t *Table, v *cluster.View) {
	if !h.options.Voters || len(h.lists) == 1 {
		return
	}
	termOfChange := h.lists[len(h.lists)-1].term
	for _, node := range h.nodes {
		candidate := v.Server(node.Server)
		if candidate == nil || candidate.Raft.Role == raft.Follower || candidate.Raft.Term <= termOfChange {
			continue
		}
		words := "for " + serverName(candidate.ID)
		electorate := h.servers[candidate.ID].electorates[candidate.Raft.Term]
		t.addTally("votes "+words, words, &electorate, func(id raft.ID) bool { return h.hasVoteOf(candidate, id, v.Now) })
	}
}

// addTally counts the servers that pass a test, in each list that a configuration uses. It writes words below their
// names in those lists.
func (t *Table) addTally(title, words string, config *raft.Config, passes func(raft.ID) bool) {
	line := tally{title: title, counts: make([]count, len(t.columns))}
	for k, c := range t.columns {
		if !c.isList() || !uses(config, c.list) {
			continue
		}
		n := &line.counts[k]
		n.of = len(c.list.voters)
		for _, id := range c.list.voters {
			if !passes(id) {
				continue
			}
			n.have++
			if i := slices.IndexFunc(t.rows, func(r row) bool { return r.node.Server == id }); i >= 0 {
				n.rows = append(n.rows, i)
				t.rows[i].fields[k].detail = words
			}
		}
	}
	t.tallies = append(t.tallies, line)
}

// uses reports whether a configuration needs a majority of a list.
func uses(config *raft.Config, list voterList) bool {
	return slices.Equal(config.Voters, list.voters) || slices.Equal(config.Outgoing, list.voters)
}

// listsInUse says by which lists of voters a server counts.
func (h *History) listsInUse(s *cluster.ServerView) string {
	n := len(h.lists)
	usesOld := uses(&s.Raft.Config, h.lists[n-2])
	usesNew := uses(&s.Raft.Config, h.lists[n-1])
	switch {
	case usesOld && usesNew:
		return "uses both lists"
	case usesOld:
		return "uses old list"
	case usesNew:
		return "uses new list"
	}
	return ""
}
