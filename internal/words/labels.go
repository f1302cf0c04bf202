package words

import "raftarium/raft"

// Labels holds a teacher's names for the servers, indexed by ID-1. A server without one is called as by [Name].
type Labels []string

// Name returns a server's label.
func (l Labels) Name(id raft.ID) string {
	if id >= 1 && int(id) <= len(l) {
		return l[id-1]
	}
	return Name(id)
}

// Names lists servers: "Ann, Bob and Cy".
func (l Labels) Names(ids []raft.ID) string {
	list := make([]string, len(ids))
	for i, id := range ids {
		list[i] = l.Name(id)
	}
	return List(list)
}
