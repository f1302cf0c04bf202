// Package identity decides which servers may talk to each other. Raft assumes that a server never forgets a vote or an
// entry, so a cluster permanently binds each server ID to one data folder, and rejects a known ID with an empty folder.
//
// The initial servers, or founders, form the cluster once they have all met (see [Identity.Join]). Later bindings are
// committed through the log. Bindings never change, so servers can also learn them from each other's greetings. That
// lets a server accept a leader that joined while it was down.
package identity

import (
	"crypto/rand"
	"crypto/sha256"
	"errors"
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
	Moves   int     `json:"moves,omitempty"` // counts Address changes, which only the server itself makes
}

// Settings affect the result of applying the log, so all servers must agree on them.
type Settings struct {
	Sessions int `json:"sessions"`
}

// Identity is stored in the data folder and sent to peers as a greeting. It is immutable.
type Identity struct {
	Server   raft.ID  `json:"server"`
	Disk     string   `json:"disk"` // random ID for the data folder
	Settings Settings `json:"settings"`
	Address  string   `json:"address,omitempty"` // as configured at the server's last start
	Cluster  string   `json:"cluster"`           // empty until the server joins
	// Secret signs session tokens, and Founders are the initial voters. Both are tentative until the server joins a
	// cluster.
	Secret   string    `json:"secret"`
	Founders []raft.ID `json:"founders"`
	// Members holds every server that ever belonged to the cluster.
	Members map[raft.ID]Member `json:"members"`
	// Outdated means that the data folder is missing entries that its server acknowledged.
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
	case ok && known.Disk != peer.Disk: // no advice, because the peer may be starting a second cluster
		return fmt.Errorf("the other server calls itself %v, but %[1]v joined the cluster with a different data folder", peer.Server)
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

// wrongDiskError reports that peer binds this server's ID to another data folder. Either this server has lost its
// folder, or peer belongs to a second cluster. Removing the ID would then cost that cluster a healthy server, so the
// error suggests a removal only if this server is at the member's address.
func (me *Identity) wrongDiskError(peer *Identity, addresses map[raft.ID]string) error {
	peerAddress := addresses[peer.Server]
	refusal := fmt.Sprintf("%v at %s refused this server", peer.Server, peerAddress)

	if known := peer.Members[me.Server].Address; known != addresses[me.Server] {
		return fmt.Errorf("%s: an earlier %v joined the cluster with a different data folder, and at another address, %s. "+
			"So first check for a second cluster: run `raftarium kv status --cluster %s`. If it shows another cluster's servers, correct --cluster, here and in your clients. "+
			"Otherwise use %[2]v's original data folder, or see \"Replace a server\" in the manual", refusal, me.Server, known, peerAddress)
	}
	return fmt.Errorf("%s: %v joined the cluster with a different data folder, and a server that has forgotten its votes and entries must not vote. "+
		"Use the original folder, or replace the server: run `raftarium kv member remove %d --cluster %s`, and add a server with a new ID", refusal, me.Server, me.Server, peerAddress)
}

// CheckFolder returns an error if the data folder is outdated.
func (me *Identity) CheckFolder() error {
	if !me.Outdated {
		return nil
	}
	return fmt.Errorf("the data folder lacks entries that %v has acknowledged: it is an old copy, or its disk has lost writes. "+
		"Replace the server: run `raftarium kv member remove %d`, and add a server with a new ID", me.Server, me.Server)
}

// WithMembers returns a copy of me with new committed bindings and newer addresses merged in, or me itself if nothing
// changed. An ID is never rebound.
func (me *Identity) WithMembers(members map[raft.ID]Member) *Identity {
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

// StartedAt returns a member's identity after starting at address. It records a move if the previous start used another
// address. The binding's address isn't compared, because it may be a proxy's.
func (me *Identity) StartedAt(address string) *Identity {
	next := *me
	next.Address = address
	hasMoved := me.Address != "" && me.Address != address
	if !hasMoved {
		return &next
	}
	moved := me.Members[me.Server]
	moved.Address, moved.Moves = address, moved.Moves+1
	return next.WithMembers(map[raft.ID]Member{me.Server: moved})
}

// checkOwnID returns an error if this server seems to have another one's ID: it finds itself at another server's
// address, or another server at its own.
func (me *Identity) checkOwnID(addresses map[raft.ID]string, peers map[raft.ID]*Identity) error {
	for _, id := range slices.Sorted(maps.Keys(peers)) {
		if id != me.Server && peers[id].Disk == me.Disk {
			return fmt.Errorf("this server calls itself %v, but is listening at %v's address, %s: check --id", me.Server, id, addresses[id])
		}
	}
	if other := peers[me.Server]; other != nil && other.Disk != me.Disk {
		return fmt.Errorf("this server calls itself %v, but another server is already running at %[1]v's address, %s: check --id", me.Server, addresses[me.Server])
	}
	return nil
}

// Join tries to join or form a cluster, given the greetings from the addresses that replied. It returns the new identity,
// a reason to retry later, or an error if the server can never join.
func (me *Identity) Join(addresses map[raft.ID]string, peers map[raft.ID]*Identity) (joined *Identity, wait string, err error) {
	if err := me.checkOwnID(addresses, peers); err != nil {
		return nil, "", err
	}

	next := *me
	for _, id := range slices.Sorted(maps.Keys(peers)) { // so that each attempt names the same peer
		peer := peers[id]
		if peer.Server != id {
			mismatch := fmt.Sprintf("the server at %s is %v, not %v: check --cluster and --id", addresses[id], peer.Server, id)
			if peer.Cluster == "" { // the mistake may be the peer's, and then it stops by itself
				return nil, mismatch, nil
			}
			return nil, "", errors.New(mismatch)
		}
		if err := me.checkSettings(peer); err != nil {
			return nil, "", err
		}
		switch known, ok := peer.Members[me.Server]; {
		case peer.Cluster == "":
		case !ok:
			wait = fmt.Sprintf("%v at %s belongs to a cluster that does not know this server. "+
				"If that is the cluster to join, run `raftarium kv member add %s --cluster %[2]s`", id, addresses[id], addresses[me.Server])
		case known.Disk != me.Disk:
			return nil, "", me.wrongDiskError(peer, addresses)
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
	// Hash every founder's disk ID into the name, so different folders form different clusters.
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
			return nil, fmt.Sprintf("%v lists the servers %v, not %v: give all servers the same --cluster", id, peer.Founders, me.Founders), nil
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
