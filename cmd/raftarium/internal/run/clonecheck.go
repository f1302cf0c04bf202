package run

import (
	"context"
	"fmt"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// An explanation goes back in time by replaying a clone of the run. If a machine's Clone shares memory with the
// original, that replay is another run, and the explanation would tell of events that never happened.

const (
	// The first clone is replayed for firstCloneEvents events, and each later one until the run is cloneGrowth times as
	// long. Early clones alone would prove little, because the machines' maps and slices are still empty.
	firstCloneEvents = 64
	cloneGrowth      = 4
	// maxCloneEvents keeps the check to a fraction of a second.
	maxCloneEvents = 200_000
)

// findReplayFault checks that clones of sc's run continue like the original, up to lastEvent. It returns a sentence
// about the fault, or "" if it finds none.
func findReplayFault(ctx context.Context, code cluster.Code, sc *script.Scenario, lastEvent netsim.EventID) string {
	open := func() (*cluster.Session, error) {
		return cluster.Open(code, sc, cluster.Options{Trace: -1, NoHistory: true, Memory: -1})
	}
	original, err := open()
	if err != nil {
		return "" // unreachable: this scenario has already run once
	}

	lastEvent = min(lastEvent, maxCloneEvents)
	for from, to := original.Events(), netsim.EventID(firstCloneEvents); from < lastEvent && ctx.Err() == nil; from, to = to, to*cloneGrowth {
		to = min(to, lastEvent)
		clone := original.Clone()
		if digestAfter(original, to) == digestAfter(clone, to) {
			continue
		}

		// Clone is to blame only if replays without it agree.
		first, _ := open()
		second, _ := open()
		if digestAfter(first, to) != digestAfter(second, to) {
			return "a machine is not deterministic, because two replays of this run differ. " +
				"Look for map order, the wall clock, random numbers and global variables"
		}
		return fmt.Sprintf("a machine's Clone is wrong, because a clone from event %d continues differently from the original. "+
			"Clone must copy all the state, including each map and slice that Step changes", from)
	}
	return ""
}

// digestAfter advances s to the given event, and returns its digest.
func digestAfter(s *cluster.Session, event netsim.EventID) uint64 {
	for s.Events() < event && s.Step() {
	}
	return s.Digest()
}
