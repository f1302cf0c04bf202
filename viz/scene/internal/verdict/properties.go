package verdict

import (
	"slices"

	"raftarium/netsim/cluster/check"
)

// Advice says where to look when p is violated. The violation's own text says what went wrong.
func Advice(p check.Property) string {
	if text, ok := advice[p]; ok {
		return text
	}

	if !slices.Contains(check.Properties(), p) { // a rule that only recordings have
		return "Open Details to see which lines of your code were involved."
	}
	return "This breaks a rule of the simulator. Look at the code that handled this event." // check.Contract
}

var advice = map[check.Property]string{
	check.ElectionSafety:     "Check who voted for whom in that term.",
	check.LeaderAppendOnly:   "Look at that leader's row. A leader must only append.",
	check.LogMatching:        "Compare the rows up to that index.",
	check.LeaderCompleteness: "Look at that leader's row, and check which servers elected it.",
	check.StateMachineSafety: "Compare the logs at that index.",
	check.CommitMonotonic:    "Look at that server's row, and at the last message it got.",
	check.AckDurable:         "Check what each server had on its disk just before.",
	check.ExactlyOnce:        "Look at the values and sessions in the Service view.",
	check.Linearizability:    "Compare the operations in the Histories view.",
	check.Progress:           "Look in the Space-time view for messages that repeat or are missing.",
	check.ChangeEnds:         "Look at the last configuration in the leader's log.",
	check.LeaderTruth:        "Compare the two rows, and check that follower's last replies.",
}
