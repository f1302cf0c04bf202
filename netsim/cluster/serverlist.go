package cluster

import (
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// serverList holds a run's servers, including those that have left, indexed by ID-1. If S7 joins a five-server cluster,
// S6 gets a placeholder whose id is raft.None.
type serverList []server

func (servers serverList) has(id raft.ID) bool {
	// IDs are unsigned and start at 1, so raft.None-1 wraps around and fails the bounds check.
	return id-1 < raft.ID(len(servers)) && servers[id-1].id != raft.None
}

// byID returns the server with the given ID. A server that never joined appears down, with no log.
func (servers serverList) byID(id raft.ID) *server {
	if id < 1 || uint64(id) > uint64(len(servers)) {
		return &server{id: id, offNetwork: true}
	}
	return &servers[id-1]
}

// ids returns the IDs of all servers on the network.
func (servers serverList) ids() []raft.ID {
	ids := make([]raft.ID, 0, len(servers))
	for i := range servers {
		if s := &servers[i]; !s.offNetwork {
			ids = append(ids, s.id)
		}
	}
	return ids
}

// idsWithFormer returns the IDs of all servers, including those that have left.
func (servers serverList) idsWithFormer() []raft.ID {
	var ids []raft.ID
	for i := range servers {
		if id := servers[i].id; id != raft.None {
			ids = append(ids, id)
		}
	}
	return ids
}

func (servers serverList) upSet() script.ServerSet {
	var up script.ServerSet
	for i := range servers {
		if s := &servers[i]; s.up {
			up = up.With(s.id)
		}
	}
	return up
}

// leader returns the server that leads the highest term, or nil.
func (servers serverList) leader() *server {
	var latest *server
	for i := range servers {
		s := &servers[i]
		if !s.leading() {
			continue
		}
		if latest == nil || s.status.Term > latest.status.Term {
			latest = s
		}
	}
	return latest
}

// mostUpToDate returns the running server with the most up-to-date log, or nil.
func (servers serverList) mostUpToDate() (best *server) {
	var bestStatus raft.Status
	for i := range servers {
		s := &servers[i]
		if !s.up {
			continue
		}
		st := s.readStatus()
		if best == nil || isMoreUpToDate(&st, &bestStatus) {
			best = s
			bestStatus = st
		}
	}
	return best
}

// isMoreUpToDate reports whether a's log is more up to date than b's (§5.4.1).
func isMoreUpToDate(a, b *raft.Status) bool {
	if a.LastTerm() != b.LastTerm() {
		return a.LastTerm() > b.LastTerm()
	}
	return a.Last() > b.Last()
}
