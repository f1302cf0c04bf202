package lab

import "raftarium/netsim/cluster/check"

// Property sets for [Exercise.Judged]. Some checkers compare messages with the disk. For code that persists nothing,
// they either stay silent or report data loss, which is true but irrelevant to the early exercises.
var (
	// Elections contains just election safety.
	Elections = []check.Property{check.ElectionSafety}
	// Logs adds the log replication properties that don't depend on disks.
	Logs = []check.Property{
		check.ElectionSafety, check.LeaderAppendOnly, check.LogMatching, check.StateMachineSafety,
		check.CommitMonotonic, check.Progress,
	}
	// Raft contains all properties of the consensus algorithm.
	Raft = append([]check.Property{check.LeaderCompleteness, check.AckDurable, check.LeaderTruth}, Logs...)
	// Everything adds the service's properties.
	Everything = append([]check.Property{check.ExactlyOnce, check.Linearizability}, Raft...)
)

// propertyDefinitions explains the main safety properties, whose names the course doesn't teach until its last
// exercise.
var propertyDefinitions = map[check.Property]string{
	check.ElectionSafety:     "Election safety means that each term has at most one leader",
	check.LeaderAppendOnly:   "Leader append-only means that a leader never removes or replaces its own entries",
	check.LogMatching:        "Log matching means that if two logs have an entry with the same index and term, they are identical up to that entry",
	check.LeaderCompleteness: "Leader completeness means that each new leader has all committed entries",
	check.StateMachineSafety: "State machine safety means that all servers apply the same entries, in the same order",
	check.AckDurable:         "This property means that a server must really have each entry that it acknowledges, exactly as the leader has it, and that a crash must not erase those entries or its vote",
}

// defineProperty explains the property that v violates, or returns "". Several rules protect election safety, so it adds
// the one that the checker saw broken.
func defineProperty(v *check.Violation) string {
	definition := propertyDefinitions[v.Property]
	switch v.Evidence().(type) {
	case check.DoubleVote:
		return definition + ". So a server must not vote for two candidates in one term"
	case check.NoMajority, check.UnelectedRival:
		return definition + ". So a candidate needs votes from a majority, and may count only the votes of its current term, each voter once"
	}
	return definition
}
