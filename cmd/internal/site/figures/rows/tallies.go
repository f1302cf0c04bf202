package rows

import (
	"raftarium/raft"
)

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

// majorityTitle names the tally of the majorities that an author has chosen, one of each list.
const majorityTitle = "a majority"
