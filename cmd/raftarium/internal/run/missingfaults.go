package run

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// minLossDuration is how long message loss must last to affect more than the first election.
const minLossDuration = 500 * time.Millisecond

// checkFaultFlags returns a usage error if --faults or --loss can't have any effect, whatever the seed. The same
// settings in a file only get a note, because saved files must keep running.
func checkFaultFlags(cfg script.Config, given func(flag string) bool) error {
	hasFaults := given("faults") && len(cfg.Faults) > 0
	hasLoss := given("loss") && cfg.Loss > 0
	endless := cfg.For == 0 // loss then never ends
	recovery := cluster.HealAt(cfg.For)
	switch {
	case hasFaults && cfg.Servers == 1 && slices.Equal(cfg.Faults, []script.Fault{script.FaultPartition}):
		return cli.Misusef("--faults: a single server can't be partitioned; try --servers 3")
	case hasFaults && endless:
		return cli.Misusef("--faults: random faults need a run with a length; try --for 60s")
	case hasFaults && recovery <= cluster.EarliestFaultEnd:
		return cli.Misusef("--faults: %s", tooShortFor("random faults", cfg.For))
	case hasLoss && !endless && recovery < minLossDuration:
		return cli.Misusef("--loss: %s", tooShortFor("message loss", cfg.For))
	}
	return nil
}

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
	return append(notes, tooShortFor(strings.Join(missing, " and "), cfg.For))
}

func tooShortFor(what string, length time.Duration) string {
	recovery := max(length-cluster.HealAt(length), cluster.ProgressBound)
	longer := max(10*time.Second, 2*length)
	return fmt.Sprintf("the run is too short for %s, because its last %v are reserved for recovery; try --for %v", what, recovery, longer)
}
