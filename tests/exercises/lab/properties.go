package lab

import "raftarium/netsim/cluster/check"

// The properties that exercises check. Some checkers compare messages with the disk. Without any
// durable writes, they report nothing, or they report lost data, which is correct but irrelevant
// for the early exercises.
var (
	// Elections contains the property of leader election.
	Elections = []check.Property{check.ElectionSafety}
	// Logs adds the properties of replicated logs that do not depend on disks.
	Logs = []check.Property{
		check.ElectionSafety, check.LeaderAppendOnly, check.LogMatching, check.StateMachineSafety,
		check.CommitMonotonic, check.Progress,
	}
	// Raft contains all properties of the consensus algorithm.
	Raft = append([]check.Property{check.LeaderCompleteness, check.AckDurable, check.LeaderTruth}, Logs...)
	// Everything adds the properties of the service.
	Everything = append([]check.Property{check.ExactlyOnce, check.Linearizability}, Raft...)
)

// meanings explains the names of the properties, which the course teaches only in its last exercise.
var meanings = map[check.Property]string{
	check.ElectionSafety:     "Election safety means that a term has at most one leader, and that a server votes only once in it",
	check.LeaderAppendOnly:   "Leader append-only means that a leader never removes or replaces its own entries",
	check.LogMatching:        "Log matching means that two logs with the same index and term are equal up to there",
	check.LeaderCompleteness: "Leader completeness means that each new leader has all committed entries",
	check.StateMachineSafety: "State machine safety means that all servers apply the same entries, in the same order",
	check.AckDurable:         "This guarantee means that a server has all entries that it acknowledges, exactly as the leader has them, and that no crash loses them or its vote",
}
