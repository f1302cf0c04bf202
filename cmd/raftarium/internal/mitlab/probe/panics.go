package probe

import (
	"cmp"
	"slices"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// recordPanic completes the tape before a panic ends the process. The scheduler has not yet recorded the panicking
// step, so the tape would otherwise show a new leader as a candidate, for example.
func recordPanic() {
	if !mu.TryLock() { // the probe itself has panicked, or the watchdog is ending the run
		return
	}
	defer mu.Unlock()

	// A course test stops all servers in a deferred call, which discards their states.
	serverRuns := slices.ContainsFunc(servers.running, (*incarnation).isRecorded)
	if !serverRuns {
		return
	}

	recordLinks()
	for _, inc := range servers.running {
		inc.recordUnfinishedState()
	}
	remark := tape.Event{Kind: tape.Remark, Server: tape.None, Text: job.PanicRemark}
	if inc := cmp.Or(currentServer(), servers.panicked); inc.isRecorded() {
		remark.Server = inc.globalID
	}
	emit(remark)
	flush()
}
