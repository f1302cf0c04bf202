package rows

import (
	"fmt"
	"slices"

	"raftarium/cmd/internal/article"
	"raftarium/internal/words"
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
	return label{title: words.Name(id)}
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
		words := "for " + words.Name(candidate.ID)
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

// majorityTitle names the tally of the majorities that an author has chosen, one of each list.
const majorityTitle = "a majority"

// markMajority counts the servers of a mark in the list that it names.
func (t *Table) markMajority(m article.Mark) {
	at := slices.IndexFunc(t.tallies, func(line tally) bool { return line.title == majorityTitle })
	if at < 0 {
		at = len(t.tallies)
		t.tallies = append(t.tallies, tally{title: majorityTitle, counts: make([]count, len(t.columns))})
	}

	k := slices.IndexFunc(t.columns, func(c column) bool { return c.part == m.Part })
	n := count{have: len(m.Nodes), of: len(t.columns[k].list.voters)}
	for _, node := range m.Nodes {
		n.rows = append(n.rows, t.rowOf(Endpoint(node)))
	}
	t.tallies[at].counts[k] = n
}

// CheckMajority returns an error unless the servers of a mark have rows, and are a majority of the list that it names.
func (h *History) CheckMajority(m article.Mark) error {
	columns := h.columns()
	k := slices.IndexFunc(columns, func(c column) bool { return c.part == m.Part })
	if k < 0 {
		return fmt.Errorf("the figure shows no %s", m.Part)
	}

	voters := columns[k].list.voters
	named := map[article.Node]bool{}
	for _, node := range m.Nodes {
		if e := Endpoint(node); !h.Shows(e) || !slices.Contains(voters, e.Server) {
			return fmt.Errorf("the picture does not show S%d among the %s", node.ID, m.Part)
		}
		named[node] = true
	}
	if len(named) != len(m.Nodes) || len(named) < raft.Quorum(len(voters)) {
		return fmt.Errorf("a majority needs %d different servers", raft.Quorum(len(voters)))
	}
	return nil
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
