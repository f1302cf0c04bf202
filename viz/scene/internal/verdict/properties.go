package verdict

import (
	"slices"

	"raftarium/netsim/cluster/check"
)

// Advice says where to look when p is violated. The violation's own text says what went wrong.
func Advice(p check.Property) string {
	switch p {
	case check.ElectionSafety:
		return "Check who voted for whom in that term."
	case check.LeaderAppendOnly:
		return "Look at that leader's row. A leader must only append."
	case check.LogMatching:
		return "Compare the rows up to that index."
	case check.LeaderCompleteness:
		return "Look at that leader's row, and check which servers elected it."
	case check.StateMachineSafety:
		return "Compare the logs at that index."
	case check.CommitMonotonic:
		return "Look at that server's row, and at the last message it got."
	case check.AckDurable:
		return "Check what each server had on its disk just before."
	case check.ExactlyOnce:
		return "Look at the values and sessions in the Service view."
	case check.Linearizability:
		return "Compare the operations in the Histories view."
	case check.Progress:
		return "Look in the Space-time view for messages that repeat or are missing."
	case check.ChangeEnds:
		return "Look at the last configuration in the leader's log."
	case check.LeaderTruth:
		return "Compare the two rows, and check that follower's last replies."
	}

	if !slices.Contains(check.Properties(), p) { // a rule that only recordings have
		return "Open Details to see which lines of your code were involved."
	}
	return "This breaks a rule of the simulator. Look at the code that handled this event." // check.Contract
}
