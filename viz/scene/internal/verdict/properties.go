package verdict

import (
	"slices"

	"raftarium/netsim/cluster/check"
)

// Advice returns the advice shown when p is violated: what went wrong, and where to look.
func Advice(p check.Property) string {
	switch p {
	case check.ElectionSafety:
		return "A term has two leaders, or a server voted twice in it. Look at who voted for whom."
	case check.LeaderAppendOnly:
		return "A leader changed its own log. Look at its row."
	case check.LogMatching:
		return "Two logs have the same term at an index and differ there or before. Compare the rows."
	case check.LeaderCompleteness:
		return "A leader lacks an entry that was committed. Look at its row and at who voted for it."
	case check.StateMachineSafety:
		return "Two servers applied different commands at one index. Compare their cells there."
	case check.CommitMonotonic:
		return "A commit index went back. Look at that server's row."
	case check.AckDurable:
		return "Acknowledged data was not on the required disks, or was lost later. Check which writes were synced."
	case check.ExactlyOnce:
		return "An operation took effect twice or out of its order. Look at the values and sessions in the Service view."
	case check.Linearizability:
		return "No order of the operations explains these answers."
	case check.Progress:
		return "A connected majority committed nothing new in time, or somebody in it did not keep up."
	case check.ChangeEnds:
		return "A membership change didn't get past joint consensus in time. Look at the last configuration in the leader's log."
	case check.LeaderTruth:
		return "A leader believes that a follower has what it has not."
	}

	if !slices.Contains(check.Properties(), p) { // a rule that only recordings have
		return "Details lists your lines."
	}
	return "The machine broke its contract." // check.Contract; a machine is a server's or client's code
}
