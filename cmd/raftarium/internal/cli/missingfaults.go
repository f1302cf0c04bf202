package cli

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// shortestLoss is the time for which a loss must last to test more than the first election.
const shortestLoss = 500 * time.Millisecond

// missingFaultNotes says why a run lacks the random faults or the loss that its settings ask for. Without such a
// note, the verdict would seem to cover them.
func missingFaultNotes(cfg script.Config) (notes []string) {
	possibleFaults := len(cfg.Faults)
	if cfg.Servers == 1 && slices.Contains(cfg.Faults, script.FaultPartition) {
		notes = append(notes, "the run has no random partitions, because it has only one server; try --servers 3")
		possibleFaults--
	}

	recovery := cluster.HealAt(cfg.For)
	isFault := func(step script.Step) bool { return step.At.Duration() < recovery }
	var missing []string
	if possibleFaults > 0 && !slices.ContainsFunc(cluster.Schedule(cfg), isFault) {
		missing = append(missing, "random faults")
	}
	if cfg.Loss > 0 && recovery < shortestLoss {
		missing = append(missing, "the loss of messages")
	}
	if len(missing) == 0 {
		return notes
	}

	longer := max(10*time.Second, 2*cfg.For)
	return append(notes, fmt.Sprintf("the run is too short for %s, because its last %v are reserved for recovery; try --for %v",
		strings.Join(missing, " and "), max(cfg.For-recovery, cluster.ProgressBound), longer))
}
