//go:build !js

package driver

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"raftarium/kv/live/internal/identity"
	"raftarium/raft"
)

// The identity says which server of which cluster owns the data folder. Each value of server.identity
// is immutable and durable: a change stores a new one on the disk first.

// checkOwner returns an error unless this server may use the folder with an identity.
func (s *server) checkOwner(stored *identity.Identity) error {
	if stored == nil || stored.Cluster == "" {
		return nil
	}
	if stored.Server != s.ID {
		return fmt.Errorf("the data folder %s belongs to %v, not to %v", s.Data, stored.Server, s.ID)
	}
	return stored.CheckFolder()
}

// adopt takes over the stored identity, or creates one.
func (s *server) adopt(stored *identity.Identity) error {
	if err := s.checkOwner(stored); err != nil { // Run has checked it too, but without the lock of the folder
		return err
	}
	address := s.Cluster[s.ID]
	if stored == nil || stored.Cluster == "" {
		// Until the server has joined a cluster, each start may change its configuration. It keeps the name of its disk.
		settings := identity.Settings{Sessions: s.sessions}
		me := *cmp.Or(stored, identity.New(settings))
		me.Server = s.ID
		me.Settings = settings
		me.Founders = slices.Sorted(maps.Keys(s.Cluster))
		me.Address = address
		return s.setIdentity(&me)
	}

	s.identity.Store(stored) // a cluster keeps the settings of its first start
	if stored.Address == address {
		return nil
	}
	return s.setIdentity(stored.StartedAt(address))
}

// setIdentity stores and publishes an identity. The caller must hold identityMu, except in adopt and join.
func (s *server) setIdentity(me *identity.Identity) error {
	err := s.disk.SetIdentity(me)
	if err == nil {
		s.identity.Store(me)
	}
	return err
}

// learn stores committed bindings of servers to data folders.
func (s *server) learn(members map[raft.ID]identity.Member) {
	s.identityMu.Lock()
	defer s.identityMu.Unlock()
	me := s.identity.Load()
	if next := me.With(members); next != me {
		if err := s.setIdentity(next); err != nil {
			s.stop(err)
		}
	}
}

// address returns a server's address, or "". The configuration overrides the stored one.
func (s *server) address(id raft.ID) string {
	return cmp.Or(s.Cluster[id], s.identity.Load().Members[id].Address)
}
