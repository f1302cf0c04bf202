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
func (l Labels) Names(ids []raft.ID) string { return List(l.each(ids)) }

// AnyOf lists servers as alternatives: "Ann, Bob or Cy".
func (l Labels) AnyOf(ids []raft.ID) string { return Join(l.each(ids), "or") }

func (l Labels) each(ids []raft.ID) []string {
	list := make([]string, len(ids))
	for i, id := range ids {
		list[i] = l.Name(id)
	}
	return list
}
