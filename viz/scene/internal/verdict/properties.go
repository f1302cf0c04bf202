package verdict

import (
	"slices"

	"raftarium/netsim/cluster/check"
)

// Advice returns the advice shown when p is violated: what went wrong, and where to look.
func Advice(p check.Property) string {
	switch p {
	case check.ElectionSafety:
		return "A term must have at most one leader, elected by a majority. Each server has one vote. Check who voted for whom."
	case check.LeaderAppendOnly:
		return "A leader changed or removed an entry in its own log. A leader must only append. Look at that leader's row."
	case check.LogMatching:
		return "Two logs have an entry with the same index and term, but they differ at or before that index. Compare the rows."
	case check.LeaderCompleteness:
		return "A leader is missing a committed entry. Look at that leader's row, and check which servers elected it."
	case check.StateMachineSafety:
		return "All servers must apply the same entries in order, and snapshots must match them. Compare the logs at that index."
	case check.CommitMonotonic:
		return "A server's commit index decreased. Look at that server's row."
	case check.AckDurable:
		return "Acknowledged data was not on the required disks, or was lost later. Check which writes were synced."
	case check.ExactlyOnce:
		return "An operation took effect twice, or out of order. Look at the values and sessions in the Service view."
	case check.Linearizability:
		return "No order of the operations explains the results that the clients got."
	case check.Progress:
		return "A majority was connected, but the cluster, one server or one client was stuck for too long."
	case check.ChangeEnds:
		return "A membership change didn't get past joint consensus in time. Look at the last configuration in the leader's log."
	case check.LeaderTruth:
		return "A leader believes that a follower stores entries that the follower doesn't have."
	}

	if !slices.Contains(check.Properties(), p) { // a rule that only recordings have
		return "Open Details to see which lines of your code were involved."
	}
	return "The code broke a rule of the simulator. For example, a server or client panicked, or changed a sent message." // check.Contract; a machine is a server's or client's code
}
