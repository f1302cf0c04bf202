package cli

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// minLossDuration is how long message loss must last to affect more than the first election.
const minLossDuration = 500 * time.Millisecond

// missingFaultNotes returns notes about any random faults or message loss that cfg asks for but the run won't get.
// Otherwise the user would assume that the verdict covers them.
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
	if cfg.Loss > 0 && recovery < minLossDuration {
		missing = append(missing, "message loss")
	}
	if len(missing) == 0 {
		return notes
	}

	longer := max(10*time.Second, 2*cfg.For)
	return append(notes, fmt.Sprintf("the run is too short for %s, because its last %v are reserved for recovery; try --for %v",
		strings.Join(missing, " and "), max(cfg.For-recovery, cluster.ProgressBound), longer))
}
