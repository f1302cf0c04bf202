package rows

import (
	"slices"

	"raftarium/cmd/internal/article"
	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// column is a column at the right of the logs.
type column struct {
	part    article.Part
	heading label
	key     string    // of a value
	list    voterList // of a list of voters
}

// columnsOf returns the columns of the figure. Those on the disk come first, then those in memory, and then the lists.
func columnsOf(o *Options, keys []string, lists voterLists) (columns []column) {
	if o.Vote {
		columns = append(columns, column{part: article.PartDisk}, column{part: article.PartMemory})
	}
	if o.Commit {
		columns = append(columns, column{part: article.PartCommit, heading: label{"commit", "index"}})
	}
	if o.Values {
		for _, key := range keys {
			if o.Key == "" || o.Key == key {
				columns = append(columns, column{part: article.PartValue, heading: label{"value", "of " + key}, key: key})
			}
		}
	}
	if o.Sessions {
		columns = append(columns, column{part: article.PartTable, heading: label{"session", "table"}})
	}
	if o.Voters {
		columns = append(columns, lists.columns()...)
	}
	return columns
}

func (c *column) isList() bool { return c.part == article.PartOldList || c.part == article.PartNewList }

func (c *column) isInMemory() bool { return c.part != article.PartDisk && !c.isList() }

// member returns the name of a server, if the column is a list that has it and that exists by now.
func (c *column) member(v *cluster.View, id raft.ID) label {
	if v.Now < c.list.since || !slices.Contains(c.list.voters, id) {
		return label{}
	}
	return label{title: words.Name(id)}
}

// field returns the text of a server in the column.
func (c *column) field(o *Options, v *cluster.View, s *cluster.ServerView) label {
	switch {
	case c.isList():
		return c.member(v, s.ID)
	case c.part == article.PartDisk:
		return voteLabel(s.Saved.Term, s.Saved.Vote)
	case !s.Up && o.Disk: // the box of its memory says that
		return label{}
	case !s.Up:
		return label{detail: "lost"}
	case c.part == article.PartMemory:
		return voteLabel(s.Raft.Term, s.Raft.Vote)
	case c.part == article.PartCommit:
		return label{title: number(s.Raft.Commit)}
	case c.part == article.PartTable:
		return tableLabel(s)
	}

	for _, pair := range s.KV.Keys {
		if pair.Key == c.key {
			return label{title: string(pair.Value)}
		}
	}
	return label{detail: "none"}
}

func voteLabel(term raft.Term, vote raft.ID) label {
	if vote == raft.None {
		return label{"no vote", termWord(term)}
	}
	return label{"voted for " + words.Name(vote), termWord(term)}
}

// tableLabel returns a session table, with the first client on a line of its own.
func tableLabel(s *cluster.ServerView) (l label) {
	if len(s.KV.Sessions) == 0 {
		return label{detail: "empty"}
	}
	for i, session := range s.KV.Sessions {
		if name := requestName(session.Client, session.Seq); i == 0 {
			l.title = name
		} else {
			l.detail = joined(", ", l.detail, name)
		}
	}
	return l
}
