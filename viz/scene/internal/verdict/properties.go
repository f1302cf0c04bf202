package verdict

import (
	"slices"

	"raftarium/netsim/cluster/check"
)

// Advice returns the advice shown when p is violated: what went wrong, and where to look.
func Advice(p check.Property) string {
	switch p {
	case check.ElectionSafety:
		return "Two servers led the same term, or a server voted twice in one term. Check who voted for whom."
	case check.LeaderAppendOnly:
		return "A leader changed or removed an entry in its own log, but it may only append. Look at its row."
	case check.LogMatching:
		return "Two logs have the same term at one index, so they must match up to there, but they don't. Compare the rows."
	case check.LeaderCompleteness:
		return "A leader is missing a committed entry. Look at its row, and check who voted for it."
	case check.StateMachineSafety:
		return "Two servers applied different commands at the same index. Compare their cells there."
	case check.CommitMonotonic:
		return "A server's commit index decreased. Look at that server's row."
	case check.AckDurable:
		return "Acknowledged data was not on the required disks, or was lost later. Check which writes were synced."
	case check.ExactlyOnce:
		return "An operation took effect twice, or out of order. Look at the values and sessions in the Service view."
	case check.Linearizability:
		return "No order of the operations explains the results that the clients got."
	case check.Progress:
		return "A majority was connected, but it committed nothing new in time, or one of its members fell behind."
	case check.ChangeEnds:
		return "A membership change didn't get past joint consensus in time. Look at the last configuration in the leader's log."
	case check.LeaderTruth:
		return "A leader believes that a follower stores entries that the follower doesn't have."
	}

	if !slices.Contains(check.Properties(), p) { // a rule that only recordings have
		return "Open Details to see the lines of your code."
	}
	return "A server's or client's code broke the contract of its interface." // check.Contract; a machine is a server's or client's code
}
