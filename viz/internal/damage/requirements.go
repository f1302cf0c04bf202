package damage

import "raftarium/netsim/cluster/check"

// Requirement says what p requires, as a clause in lower case. It returns "" for a property that only recordings have.
func Requirement(p check.Property) string { return requirements[p] }

var requirements = map[check.Property]string{
	check.ElectionSafety:     "a term allows one leader, and one vote per server",
	check.LeaderAppendOnly:   "a leader must never change or delete its entries",
	check.LogMatching:        "logs that share an entry must match up to that entry",
	check.LeaderCompleteness: "a new leader must have every committed entry",
	check.StateMachineSafety: "servers must apply the same entry at each index",
	check.CommitMonotonic:    "a commit index must never decrease",
	check.AckDurable:         "acknowledged data must be on enough disks",
	check.Contract:           "code must not panic or break the simulator's rules",
	check.LeaderTruth:        "a follower must have all entries up to matchIndex",
	check.ExactlyOnce:        "each operation must take effect only once",
	check.Linearizability:    "some order of the operations must explain all results",
	check.Progress:           "a healthy majority must commit entries and answer clients",
	check.ChangeEnds:         "joint consensus must end",
}
