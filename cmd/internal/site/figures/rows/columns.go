package rows

import (
	"slices"

	"raftarium/cmd/internal/article"
	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// column is a column to the right of the logs.
type column struct {
	part    article.Part
	heading label
	key     string    // set for a value column
	list    voterList // set for a voter list column
}

// chooseColumns returns the figure's columns in order: on-disk state, in-memory state, then voter lists.
func chooseColumns(o *Options, keys []string, lists voterLists) (columns []column) {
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

// member returns the server's name if it's in the column's voter list and that list exists yet.
func (c *column) member(v *cluster.View, id raft.ID) label {
	if v.Now < c.list.since || !slices.Contains(c.list.voters, id) {
		return label{}
	}
	return label{title: words.Name(id)}
}

// field returns the column's text for server s.
func (c *column) field(o *Options, v *cluster.View, s *cluster.ServerView) label {
	switch {
	case c.isList():
		return c.member(v, s.ID)
	case c.part == article.PartDisk:
		return voteLabel(s.Saved.Term, s.Saved.Vote)
	case !s.Up && o.Disk: // the memory box already says "lost"
		return label{}
	case !s.Up:
		return label{detail: "lost"}
	case c.part == article.PartMemory:
		return voteLabel(s.Raft.Term, s.Raft.Vote)
	case c.part == article.PartCommit:
		return label{title: number(s.Raft.Commit)}
	case c.part == article.PartTable:
		return sessionTableLabel(s)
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
		return label{"no vote", formatTerm(term)}
	}
	return label{"voted for " + words.Name(vote), formatTerm(term)}
}

// sessionTableLabel formats a session table, with the first client on its own line.
func sessionTableLabel(s *cluster.ServerView) (l label) {
	if len(s.KV.Sessions) == 0 {
		return label{detail: "empty"}
	}
	for i, session := range s.KV.Sessions {
		if name := requestName(session.Client, session.Seq); i == 0 {
			l.title = name
		} else {
			l.detail = words.JoinNonEmpty(", ", l.detail, name)
		}
	}
	return l
}
