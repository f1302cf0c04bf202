package lab

import (
	"slices"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// viewOf returns a view that shares no memory with other views.
func viewOf(s *cluster.Session) *cluster.View {
	v := new(cluster.View)
	s.View(v)
	return v
}

// serverIn returns a server's state. A nonexistent server appears to be down.
func serverIn(v *cluster.View, id raft.ID) *cluster.ServerView {
	if s := v.Server(id); s != nil {
		return s
	}
	return &cluster.ServerView{ID: id}
}

// followedLeader returns the leader with the highest term if it and the running followers in that term form a majority,
// and raft.None otherwise.
func followedLeader(v *cluster.View) raft.ID {
	l := v.Leader()
	if l == nil {
		return raft.None
	}
	n := 0
	for i := range v.Servers {
		if s := &v.Servers[i]; s.Up && s.Raft.Term == l.Raft.Term && (s.ID == l.ID || s.Raft.Role == raft.Follower) {
			n++
		}
	}
	if n < raft.Quorum(len(v.Servers)) {
		return raft.None
	}
	return l.ID
}

func serversExcept(v *cluster.View, except ...raft.ID) []raft.ID {
	return v.ServersWhere(func(s *cluster.ServerView) bool { return !slices.Contains(except, s.ID) })
}

// clientsIn returns the IDs of v's clients.
func clientsIn(v *cluster.View) (clients []kv.ClientID) {
	for i := range v.Clients {
		clients = append(clients, kv.ClientID(i+1))
	}
	return clients
}

// busyAmong returns the clients that are waiting for a reply.
func busyAmong(s *cluster.Session, clients []kv.ClientID) (busy []kv.ClientID) {
	for _, c := range clients {
		if s.Busy(c) {
			busy = append(busy, c)
		}
	}
	return busy
}

// valueOn returns key's value on s, or "" if it's absent.
func valueOn(s *cluster.ServerView, key string) string {
	for _, pair := range s.KV.Keys {
		if pair.Key == key {
			return string(pair.Value)
		}
	}
	return ""
}
