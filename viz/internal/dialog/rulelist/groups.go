package rulelist

import "raftarium/raft"

// Group holds the rules of one topic.
type Group struct {
	Name        string
	Description string // what a topic's rules are about, or ""
	Rules       []*raft.Rule
}
