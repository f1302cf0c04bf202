package script

import (
	"raftarium/internal/words"
	"raftarium/kv"
)

// This file lists the values of the settings that take a name, such as "faults" and "reads". The scenario
// parser, its errors, the help and the shell completion all read these lists, so they can't disagree.

// The lists are in the order in which users see them. Don't modify them.
var (
	// FaultNames lists the kinds of random fault. docs/contributing/recipes.md explains how to add one.
	FaultNames = []string{"crash", "partition", "pause", "disk", "clock"}
	// LabFaultNames lists the kinds that `raftarium lab` can inject too.
	LabFaultNames = []string{"crash", "partition", "pause"}
	// WorkloadNames lists the workloads of idle clients.
	WorkloadNames = []string{"append", "mixed", "none"}
	// ReadsNames lists the names of the [kv.Reads] modes.
	ReadsNames = readModes()
)

func readModes() (names []string) {
	for mode := kv.Reads(0); ; mode++ {
		if _, exists := kv.ParseReads(mode.String()); !exists {
			return names
		}
		names = append(names, mode.String())
	}
}

// QuoteNames formats a list for an error message, such as "`log`, `index` or `lease`" for the conjunction "or".
func QuoteNames(list []string, conjunction string) string {
	quoted := make([]string, len(list))
	for i, name := range list {
		quoted[i] = "`" + name + "`"
	}
	return words.Join(quoted, conjunction)
}
