package client

import (
	"slices"

	"raftarium/kv"
	"raftarium/raft"
)

// serverList holds the known servers and the client's guess at the leader.
type serverList struct {
	ids       []raft.ID // sorted; immutable, because clones share it
	leaderPos int       // the presumed leader's position in ids
}

// newServerList spreads clients' first guesses across the servers, so that they don't all
// start at a crashed one.
func newServerList(ids []raft.ID, client kv.ClientID) serverList {
	l := serverList{ids: slices.Clone(ids)}
	if len(ids) > 0 && client > 0 {
		l.leaderPos = int(uint64(client-1) % uint64(len(ids)))
	}
	return l
}

// leader returns the presumed leader, or raft.None if the list is empty.
func (l *serverList) leader() raft.ID {
	if len(l.ids) == 0 {
		return raft.None
	}
	return l.ids[l.leaderPos]
}

// setLeader makes id the presumed leader, if it's in the list.
func (l *serverList) setLeader(id raft.ID) {
	if at := slices.Index(l.ids, id); at >= 0 {
		l.leaderPos = at
	}
}

// skip advances the presumed leader until it isn't one of ids. It returns false if there is
// no such server.
func (l *serverList) skip(ids []raft.ID) bool {
	for range l.ids {
		if !slices.Contains(ids, l.leader()) {
			return true
		}
		l.leaderPos = (l.leaderPos + 1) % len(l.ids)
	}
	return false
}

// replace installs a new sorted list. If the presumed leader is no longer in it, the next
// server takes its place.
func (l *serverList) replace(ids []raft.ID) {
	at, _ := slices.BinarySearch(ids, l.leader())
	if at == len(ids) {
		at = 0
	}
	*l = serverList{ids: slices.Clone(ids), leaderPos: at}
}
