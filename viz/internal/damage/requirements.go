package damage

import (
	"raftarium/netsim/cluster/check"
)

// Requirement states the requirement that v fails, as a clause in lower case. A property covers several checks, and the
// clause must not name one that the run has passed. It returns "" for a property that only recordings have.
func Requirement(v *check.Violation) string {
	switch v.Evidence().(type) {
	case check.NoMajority:
		return "a leader needs the votes of a majority"
	case check.UnelectedRival:
		return "a term allows only one leader"
	case check.Divergence:
		return "servers must apply the same entry at each index"
	}
	return requirements[v.Property]
}

var requirements = map[check.Property]string{
	check.ElectionSafety:     "a term allows one leader, and one vote per server",
	check.LeaderAppendOnly:   "a leader must never change or delete its entries",
	check.LogMatching:        "logs that share an entry must match up to that entry",
	check.LeaderCompleteness: "a new leader must have every committed entry",
	check.StateMachineSafety: "all servers must go through the same states",
	check.CommitMonotonic:    "a commit index must never decrease",
	check.AckDurable:         "acknowledged data must be on enough disks",
	check.Contract:           "code must not panic or break the simulator's rules",
	check.LeaderTruth:        "a follower must have all entries up to matchIndex",
	check.ExactlyOnce:        "each operation must take effect exactly once",
	check.Linearizability:    "results must fit an order that respects real time",
	check.Progress:           "a healthy majority must commit entries and answer clients",
	check.ChangeEnds:         "joint consensus must end",
}
