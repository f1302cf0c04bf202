// Package identity decides which servers may talk to each other. Raft assumes that a
// server never forgets a vote or an entry. So a cluster binds each server ID to one data
// folder forever, and refuses an empty folder under a known ID.
//
// The first servers found the cluster when all of them have met. Later bindings are
// committed in the log. A binding never changes, so servers can also learn it from each
// other's greetings: a server that was down must accept a leader that joined meanwhile.
package identity

import (
	"crypto/rand"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"

	"raftarium/raft"
)

// Member binds a server ID to a data folder.
type Member struct {
	ID      raft.ID `json:"id"`
	Disk    string  `json:"disk"`
	Address string  `json:"address"`
	Moves   int     `json:"moves,omitempty"` // changes of Address; only the server itself makes them
}

// Settings affect the result of applying the log, so all servers must agree on them.
type Settings struct {
	Sessions int `json:"sessions"`
}

// Identity is stored in the data folder, and is the greeting between servers. It is
// immutable.
type Identity struct {
	Server   raft.ID  `json:"server"`
	Disk     string   `json:"disk"` // random name of the data folder
	Settings Settings `json:"settings"`
	Address  string   `json:"address,omitempty"` // its own one in the configuration of its last start
	Cluster  string   `json:"cluster"`           // "" until the server has joined one
	// Secret signs session tokens, and Founders are the first voters. Both are proposals
	// until the server has joined a cluster.
	Secret   string    `json:"secret"`
	Founders []raft.ID `json:"founders"`
	// Members has all servers that ever belonged to the cluster.
	Members map[raft.ID]Member `json:"members"`
	// Outdated marks a data folder that lacks entries which its server acknowledged.
	Outdated bool `json:"outdated,omitempty"`
}

// New returns the identity of an empty data folder.
func New(settings Settings) *Identity {
	return &Identity{Disk: rand.Text(), Secret: rand.Text(), Settings: settings}
}

// Check returns an error unless peer is another member of the same cluster.
func (me *Identity) Check(peer *Identity) error {
	known, ok := me.Members[peer.Server]
	switch {
	case peer.Cluster != "" && peer.Cluster != me.Cluster:
		return fmt.Errorf("%v belongs to cluster %q, not to %q", peer.Server, peer.Cluster, me.Cluster)
	case ok && known.Disk != peer.Disk:
		return lostDisk(peer.Server)
	case peer.Cluster == "":
		return fmt.Errorf("%v has not joined the cluster yet", peer.Server)
	case peer.Server == me.Server || peer.Server == raft.None:
		return fmt.Errorf("the other server calls itself %v", peer.Server)
	}
	return me.checkSettings(peer)
}

func (me *Identity) checkSettings(peer *Identity) error {
	if peer.Settings != me.Settings {
		return fmt.Errorf("%v has the settings %+v, but %v has %+v: their stores would differ", peer.Server, peer.Settings, me.Server, me.Settings)
	}
	return nil
}

func lostDisk(id raft.ID) error {
	return fmt.Errorf("the cluster knows %v with another data folder, and a server that forgot its votes and entries must not vote. "+
		"Use the original folder, or replace the server: run `raftarium kv member remove %d`, and add one with a new ID", id, id)
}

// CheckFolder returns an error if the data folder is outdated.
func (me *Identity) CheckFolder() error {
	if !me.Outdated {
		return nil
	}
	return fmt.Errorf("the data folder lacks entries that %v has acknowledged: it is an old copy, or its disk has lost writes. "+
		"Replace the server: run `raftarium kv member remove %d`, and add one with a new ID", me.Server, me.Server)
}

// With returns the identity with further committed bindings and newer addresses, or me if
// none is new. The first binding of an ID stays.
func (me *Identity) With(members map[raft.ID]Member) *Identity {
	next := *me
	next.Members = map[raft.ID]Member{}
	maps.Copy(next.Members, me.Members)
	for id, m := range members {
		known, ok := me.Members[id]
		hasMoved := m.Disk == known.Disk && m.Moves > known.Moves
		if !ok || hasMoved {
			next.Members[id] = m
		}
	}
	if maps.Equal(next.Members, me.Members) {
		return me
	}
	return &next
}

// StartedAt returns the identity of a member that starts at an address. If its last start had
// another one, it has moved. The address of its binding proves no move: it may be that of a proxy.
func (me *Identity) StartedAt(address string) *Identity {
	next := *me
	next.Address = address
	hasMoved := me.Address != "" && me.Address != address
	if !hasMoved {
		return &next
	}
	moved := me.Members[me.Server]
	moved.Address, moved.Moves = address, moved.Moves+1
	return next.With(map[raft.ID]Member{me.Server: moved})
}

// Join decides on the cluster of a server that has none. peers has the greetings of the
// servers that replied. The result is the new identity, or the reason to try again later,
// or an error if the server can never join.
func (me *Identity) Join(addresses map[raft.ID]string, peers map[raft.ID]*Identity) (joined *Identity, wait string, err error) {
	next := *me
	for id, peer := range peers {
		if peer.Server != id {
			return nil, "", fmt.Errorf("the server at %s is %v, not %v: check --cluster and --id", addresses[id], peer.Server, id)
		}
		if err := me.checkSettings(peer); err != nil {
			return nil, "", err
		}
		switch known, ok := peer.Members[me.Server]; {
		case peer.Cluster == "":
		case !ok:
			wait = fmt.Sprintf("the cluster does not know this server: run `raftarium kv member add %s`", addresses[me.Server])
		case known.Disk != me.Disk:
			return nil, "", lostDisk(me.Server)
		default:
			next.Cluster = peer.Cluster
			next.Secret = peer.Secret
			next.Founders = peer.Founders
			next.Members = peer.Members
			return &next, "", nil
		}
	}
	if wait != "" {
		return nil, wait, nil
	}
	// The name covers all data folders. With another folder, it is another cluster.
	name := sha256.New()
	next.Members = map[raft.ID]Member{}
	for i, id := range me.Founders {
		peer := peers[id]
		if id == me.Server {
			peer = me
		}
		if peer == nil {
			return nil, fmt.Sprintf("the first start needs all servers, and %v at %s is missing; to join an existing cluster, name a running member in --cluster", id, addresses[id]), nil
		}
		if !slices.Equal(peer.Founders, me.Founders) {
			return nil, fmt.Sprintf("%v lists the servers %v, not %v: give all the same --cluster", id, peer.Founders, me.Founders), nil
		}
		if i == 0 {
			next.Secret = peer.Secret
		}
		next.Members[id] = Member{ID: id, Disk: peer.Disk, Address: addresses[id]}
		fmt.Fprintf(name, "%d %s\n", id, peer.Disk)
	}
	next.Cluster = fmt.Sprintf("%x", name.Sum(nil)[:8])
	return &next, "", nil
}
