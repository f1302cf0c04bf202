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

// link is the outgoing connection to another server. While it is down, messages are lost,
// and Raft repeats them. Its goroutine (server.keepConnected) sets conn and failed, and the loop reads them.
type link struct {
	conn   atomic.Pointer[wire.Conn] // nil while it is down
	failed atomic.Pointer[error]     // of the last dial, or nil
	close  context.CancelFunc
}

// links has the loop's outgoing connections.
type links struct {
	self    raft.ID
	log     *slog.Logger
	open    func(raft.ID) *link
	address func(raft.ID) string

	to map[raft.ID]*link
	// The links were opened for this identity and these members. greeting is nil before the first update.
	greeting *identity.Identity
	config   raft.Config
}

// link returns the link to a server, and opens it at its first use.
func (l *links) link(to raft.ID) *link {
	if l.to[to] == nil {
		l.to[to] = l.open(to)
	}
	return l.to[to]
}

// update adapts the links to the identity and the membership. It returns the members' addresses, or nil if neither has changed.
func (l *links) update(me *identity.Identity, config *raft.Config) map[raft.ID]string {
	if me == l.greeting && l.config.Equal(config) {
		return nil
	}

	members := config.Members()
	for id, k := range l.to {
		// Snapshots contain no bindings. A new greeting delivers them before any snapshot
		// that replaces their entries.
		if me != l.greeting || !slices.Contains(members, id) {
			k.close()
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
