package figures

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// room has the things for which all frames of a figure keep room, even before they appear.
type room struct {
	clusters   [][]raft.ID     // the sets of servers that stand on the ring together
	places     map[raft.ID]int // on the ring, for the clusters up to the last call of add
	servers    []raft.ID       // those of all frames, sorted; each has a row in the tables
	keys       int             // the columns of the service's table
	hasClients bool
}

// add gives the servers of a frame their places on the ring and their rows, and its keys their columns.
func (r *room) add(v *cluster.View) {
	for i := range v.Servers {
		r.keys = max(r.keys, len(v.Servers[i].KV.Keys))
	}

	servers := serversOf(v)
	if r.places != nil && slices.Equal(servers, r.clusters[len(r.clusters)-1]) {
		return
	}
	r.clusters = append(r.clusters, servers)
	r.places = placesFor(r.clusters...)

	r.servers = append(r.servers, servers...)
	slices.Sort(r.servers)
	r.servers = slices.Compact(r.servers)
}

func (r *room) clusterWidth() float32 {
	if len(r.places) <= 3 {
		return smallCluster
	}
	return halfCluster
}

func (r *room) clusterHeight(low bool) float32 {
	const pairHeight = 200  // two servers stand beside each other
	const mostInLowRing = 5 // further servers do not make it higher
	places := len(r.places)
	switch {
	case places <= 2:
		return pairHeight
	case low:
		return float32(extent{base: 135, perServer: 25}.of(min(places, mostInLowRing)))
	}
	return float32(extent{base: 280, perServer: 12}.of(places))
}

// placesFor gives each server a place on the ring, for all figures of a lesson. clusters has the servers at each
// stop. A server may take the place of one that it never meets, so a replacement leaves no gap.
func placesFor(clusters ...[]raft.ID) map[raft.ID]int {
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

func serversOf(v *cluster.View) (ids []raft.ID) {
	for i := range v.Servers {
		ids = append(ids, v.Servers[i].ID)
	}
	return ids
}
