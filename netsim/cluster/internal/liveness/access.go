package liveness

import (
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
)

// This file gives the judge a check.Access for each client. It combines two independent limits on the client's wait:
//
//   - The promise is generous, and restarts at each fault. A longer wait is a violation.
//   - The usual bound is tight, and no fault restarts it. A longer wait only rules out the verdict Yes.

// linkedClient is a client with the servers that are linked to it.
type linkedClient struct {
	*Client
	reached Set
}

// setAccess tells the judge which majority each client reaches, and how soon it must be served.
// obstacle names a setting that excuses the waits of all clients, or is "".
func (m *Monitor) setAccess(o *observation, j Judge, obstacle string) {
	possibleLeaders := o.Voters.where(func(id raft.ID) bool { return o.isMajority(o.links.Of(id)) })
	var previousReached Set
	var common check.Access // of all clients in a row that reach the same servers
	for i := range o.Clients {
		c := &o.Clients[i]
		reached := linkedTo(o.Net, c.Node, firstServers(o.Servers))
		// Most clients have the same links, and the search for a majority is costly.
		sameAsPrevious := i > 0 && reached == previousReached && o.uniformLatency > 0 // 0 if the latencies differ
		if !sameAsPrevious {
			linked := linkedClient{c, reached}
			common = m.accessOf(o, linked, m.promiseTo(o, linked, possibleLeaders, obstacle))
			previousReached = reached
		}

		a := common
		a.Distant = !o.isNear(c)
		if c.Stopped {
			a.Bound = 0
			a.SteadyBound = 0
		}
		j.SetAccess(c.ID, a)
	}
}

// accessOf adds the usual bound to the promise that a client has.
func (m *Monitor) accessOf(o *observation, c linkedClient, p promise) check.Access {
	usual, takeover := o.usualBound(c, &m.leader)
	if p.bound > 0 {
		usual = min(usual, p.bound) // a wait that could be a violation is never usual
	}

	return check.Access{
		Majority: uint32(o.votersAmong(p.majority)),
		Obstacle: m.withCongestion(o, joinObstacles(o.slowLinkObstacle(c.Client), p.obstacle)),
		// A wait beyond these bounds is a violation.
		Bound: p.bound, SteadyBound: p.steadyBound, From: p.from,
		// A wait beyond this one only rules out the verdict Yes.
		UsualBound: usual, Takeover: takeover,
	}
}
