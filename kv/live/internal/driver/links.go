//go:build !js

package driver

import (
	"context"
	"log/slog"
	"slices"
	"sync/atomic"

	"raftarium/kv/live/internal/identity"
	"raftarium/kv/live/internal/wire"
	"raftarium/raft"
)

// link is the outgoing connection to a peer. Messages are dropped while it is down, and Raft resends them.
// server.keepConnected sets conn and dialErr, and the loop reads them.
type link struct {
	conn    atomic.Pointer[wire.Conn] // nil while disconnected
	dialErr atomic.Pointer[error]     // why the last dial failed, or nil
	close   context.CancelFunc
}

// links manages the loop's outgoing connections.
type links struct {
	self    raft.ID
	log     *slog.Logger
	open    func(raft.ID) *link
	address func(raft.ID) string

	to map[raft.ID]*link
	// The identity and membership that the links were opened for. greeting is nil before the first update.
	greeting *identity.Identity
	config   raft.Config
}

// link returns the link to a peer, opening it on first use.
func (l *links) link(to raft.ID) *link {
	if l.to[to] == nil {
		l.to[to] = l.open(to)
	}
	return l.to[to]
}

// update opens and closes links to match the identity and membership. It returns the members' addresses, or nil if
// nothing changed.
func (l *links) update(me *identity.Identity, config *raft.Config) map[raft.ID]string {
	if me == l.greeting && l.config.Equal(config) {
		return nil
	}

	members := config.Members()
	for id, peerLink := range l.to {
		// Snapshots don't contain bindings. Reconnecting delivers them in a new greeting, ahead of any snapshot that
		// replaces their entries.
		if me != l.greeting || !slices.Contains(members, id) {
			peerLink.close()
			delete(l.to, id)
		}
	}
	if l.greeting != nil && !l.config.Equal(config) {
		l.log.Info("membership changed", "members", config.String())
	}
	l.greeting = me
	l.config = *config

	addresses := map[raft.ID]string{}
	for _, id := range members {
		addresses[id] = l.address(id)
		if id != l.self {
			l.link(id)
		}
	}
	return addresses
}
