package probe

import (
	"slices"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// An ordinary crash comes between two scheduler steps, so it never separates two saves that a server makes in one go.
// During job.AtSaves, a server can crash right after any save.
//
// Most saves come from a few busy lines, so an equal chance for each would rarely hit the others, such as those of a
// snapshot. Instead, the first save from each site causes a crash, and each crash makes the next one there less likely.

// rarerPerCrash is the factor by which a crash lowers its site's chance.
const rarerPerCrash = 16

// saveCrashState decides which saves crash their server. It is guarded by mu.
type saveCrashState struct {
	cluster *testCluster // nil except during job.AtSaves
	odds    map[site]int // a save at the site has a chance of one in this number; absent before its first crash
	random  rng
}

var saveCrashes = saveCrashState{odds: map[site]int{}, random: rng(splitMix(thisJob.Seed + 3))}

// setSaveCrashes lets saves crash the servers of tc, or no servers if tc is nil.
func setSaveCrashes(tc *testCluster) {
	mu.Lock()
	defer mu.Unlock()
	saveCrashes.cluster = tc
}

// afterSave may crash inc, which has just saved at the given site. inc may be nil.
//
// The calling goroutine continues, as it does after any crash, but the Persister has been copied by then. Nothing else
// of the current step reaches the tape or the network.
func afterSave(inc *incarnation, at site) {
	if raceDetectorOn || !inc.isRecorded() {
		return
	}
	tc := drawSaveCrash(inc, at)
	if tc == nil {
		return
	}
	restoreOwner := noOwner.adoptGoroutine() // in case Copy saves too
	tc.persisters[inc.id] = copyPersister(tc.persisters[inc.id])
	restoreOwner()

	mu.Lock()
	emit(tape.Event{Kind: tape.Remark, Server: inc.globalID, Text: job.SaveCrashRemark + at.allStudentCalls().String()})
	mu.Unlock()
	tc.net.DeleteServer(job.Name(inc.id))
	inc.stopsAt = now() + killGracePeriod // even without Kill, because the driver may be waiting for this server's Start
}

// drawSaveCrash returns inc's cluster if its save at the given site should crash it, and otherwise nil.
func drawSaveCrash(inc *incarnation, at site) *testCluster {
	mu.Lock()
	defer mu.Unlock()
	tc := saveCrashes.cluster
	if tc == nil {
		return nil
	}
	// The tape would lack the entry that this Start is saving, which the service checks need. Our Raft-only tests do
	// crash there.
	isInStart := slices.ContainsFunc(inc.openCalls, func(c *openCall) bool { return c.name == "Start" })
	if thisJob.Service && isInStart {
		return nil
	}

	odds := max(saveCrashes.odds[at], 1)
	if saveCrashes.random.draw(odds) > 0 {
		return nil
	}
	saveCrashes.odds[at] = odds * rarerPerCrash
	return tc
}
