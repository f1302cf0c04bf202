package rows

import (
	"raftarium/raft"
)

// tally is a line below the voter lists, with a count for each list.
type tally struct {
	title  string
	counts []count // indexed by column
}

// count records which members of a voter list have voted for a candidate or stored an entry.
type count struct {
	rows []int
	have int // includes the members without a row
	// total is the list's length, or 0 if the candidate or leader doesn't use this list.
	total int
}

func (c *count) isMajority() bool { return c.have >= raft.Quorum(c.total) }

// majorityTitle labels the tally of the author's example majorities, one per list.
const majorityTitle = "a majority"
