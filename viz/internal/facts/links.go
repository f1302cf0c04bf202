package facts

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// CutTable indexes the cut links between servers, by sender and then receiver. Each element is the link's 1-based
// position in NetworkView.Cuts, or 0 if it isn't cut. Drawing a frame checks every link, so searching that list would
// be too slow.
type CutTable [raft.MaxServers + 1][raft.MaxServers + 1]int32

// Fill rebuilds the table from v.
func (t *CutTable) Fill(v *cluster.View) {
	*t = CutTable{}
	isServer := func(id raft.ID) bool { return id != raft.None && id <= raft.MaxServers }
	for i := range v.Network.Cuts {
		c := &v.Network.Cuts[i]
		if isServer(c.From.Server) && isServer(c.To.Server) {
			t[c.From.Server][c.To.Server] = int32(i + 1)
		}
	}
}

// Cut reports whether the link from a to b is cut.
func (t *CutTable) Cut(a, b raft.ID) bool { return t[a][b] != 0 }

// CutEitherWay reports whether at least one direction between two servers is cut.
func (t *CutTable) CutEitherWay(a, b raft.ID) bool { return t[a][b] != 0 || t[b][a] != 0 }

// CutBothWays reports whether both directions between two servers are cut.
func (t *CutTable) CutBothWays(a, b raft.ID) bool { return t[a][b] != 0 && t[b][a] != 0 }

// Since returns the time since which both directions between a and b have been cut. v must be the view passed to Fill.
// It panics unless CutBothWays is true.
func (t *CutTable) Since(v *cluster.View, a, b raft.ID) netsim.Time {
	return max(v.Network.Cuts[t[a][b]-1].Since, v.Network.Cuts[t[b][a]-1].Since)
}
