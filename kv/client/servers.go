package client

import (
	"slices"

	"raftarium/kv"
	"raftarium/raft"
)

// serverList has the servers that a client may ask, and its guess of the leader.
type serverList struct {
	ids       []raft.ID // in increasing order; immutable, because clones share it
	leaderPos int       // position of the supposed leader in ids
}

// newServerList returns the first list of a client. Different clients start at different
// servers, so that not all of them begin at a crashed one.
func newServerList(ids []raft.ID, client kv.ClientID) serverList {
	l := serverList{ids: slices.Clone(ids)}
	if len(ids) > 0 && client > 0 {
		l.leaderPos = int(uint64(client-1) % uint64(len(ids)))
	}
	return l
}

// leader returns the supposed leader, or raft.None if the list is empty.
func (l *serverList) leader() raft.ID {
	if len(l.ids) == 0 {
		return raft.None
	}
	return l.ids[l.leaderPos]
}

// setLeader makes a server the supposed leader, if it is in the list.
func (l *serverList) setLeader(id raft.ID) {
	if at := slices.Index(l.ids, id); at >= 0 {
		l.leaderPos = at
	}
}

// skip advances the supposed leader past the given servers. It returns false if there is
// no other server.
func (l *serverList) skip(ids []raft.ID) bool {
	for range l.ids {
		if !slices.Contains(ids, l.leader()) {
			return true
		}
		l.leaderPos = (l.leaderPos + 1) % len(l.ids)
	}
	return false
}

// replace replaces the servers. The supposed leader stays the same if it is still in the
// list. Otherwise the next server takes its place.
func (l *serverList) replace(ids []raft.ID) {
	at, _ := slices.BinarySearch(ids, l.leader())
	if at == len(ids) {
		at = 0
	}
	*l = serverList{ids: slices.Clone(ids), leaderPos: at}
}
