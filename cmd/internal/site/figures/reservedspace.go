package figures

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// reservedSpace records what every frame of a figure must leave space for, even before it appears.
type reservedSpace struct {
	clusters   [][]raft.ID     // sets of servers that are on the ring at the same time
	ringSlots  map[raft.ID]int // as of the last call to add
	servers    []raft.ID       // servers from all frames, sorted; each gets a table row
	keys       int             // number of key columns in the service table
	hasClients bool
}

// add reserves ring slots and rows for v's servers, and columns for its keys.
func (r *reservedSpace) add(v *cluster.View) {
	for i := range v.Servers {
		r.keys = max(r.keys, len(v.Servers[i].KV.Keys))
	}

	servers := v.ServerIDs()
	if r.ringSlots != nil && slices.Equal(servers, r.clusters[len(r.clusters)-1]) {
		return
	}
	r.clusters = append(r.clusters, servers)
	r.ringSlots = assignRingSlots(r.clusters...)

	r.servers = append(r.servers, servers...)
	slices.Sort(r.servers)
	r.servers = slices.Compact(r.servers)
}

func (r *reservedSpace) clusterWidth() float32 {
	if len(r.ringSlots) <= 3 {
		return smallCluster
	}
	return halfCluster
}

func (r *reservedSpace) clusterHeight(compact bool) float32 {
	const pairHeight = 200      // two servers sit side by side
	const maxCompactServers = 5 // more servers don't make it taller
	places := len(r.ringSlots)
	switch {
	case places <= 2:
		return pairHeight
	case compact:
		return float32(extent{base: 135, perServer: 25}.of(min(places, maxCompactServers)))
	}
	return float32(extent{base: 280, perServer: 12}.of(places))
}

// assignRingSlots gives each server a slot on the ring for all of a lesson's figures, given the servers at each stop.
// Servers that never coexist can share a slot, so replacing a server leaves no gap.
func assignRingSlots(clusters ...[]raft.ID) map[raft.ID]int {
	all := slices.Concat(clusters...)
	slices.Sort(all)

	places := map[raft.ID]int{}
	for _, id := range slices.Compact(all) {
		taken := map[int]bool{}
		for _, servers := range clusters {
			for _, other := range servers {
				if other < id && slices.Contains(servers, id) {
					taken[places[other]] = true
				}
			}
		}
		place := 0
		for taken[place] {
			place++
		}
		places[id] = place
	}
	return places
}
