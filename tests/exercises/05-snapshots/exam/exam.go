// Package exam tests exercise 5, snapshots.
//
// [Exercise] lists the graded tests, most of which run a simulated cluster. steps.go maps README steps to tests and to
// checks, which have no points of their own and mostly feed events to a probe (one isolated machine).
//
// The tests are in exam.go, rules.go (narrower cases) and safety.go, and the checks in *checks.go. transfer.go forces
// snapshots, and data.go supplies their bytes. An origin ([spy.Origin]) is a recipe for a follower with the sample log;
// here origins differ in how it got its snapshot.
package exam

import (
	"fmt"
	"time"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	backup "raftarium/tests/exercises/04-backup/exam"
	"raftarium/tests/exercises/lab"
)

// waitLimit is how long to wait without progress. It allows for several elections.
const waitLimit = 2 * time.Second

// logLimit is the log size in bytes at which the service compacts the log.
const logLimit = 500

// Exercise returns exercise 5: snapshots.
func Exercise() lab.Exercise {
	return lab.Listed("05-snapshots", lab.Exercise{
		Steps: steps(), Checks: checks(), CreditsSteps: true, Earlier: backup.Exercise,

		Judged: lab.Raft,
		Tests: []lab.Test{
			{
				Name: "short-logs", Points: 3, Section: "§7", Config: size(3, 3),
				What: "a server discards the compacted part of its log",
				Play: lab.Steps(shortLogs),
			},
			{
				Name: "restart", Points: 4, Section: "§7", Config: size(3, 2),
				What: "a server restarts from its snapshot and the log after it",
				Play: lab.Steps(restartFromSnapshot),
			},
			{
				Name: "install", Points: 4, Section: "Figure 13", Config: size(3, 2),
				What: "a follower gets a snapshot if it lacks entries that the leader has compacted",
				Play: lab.Steps(catchUpFromSnapshot),
			},
			{
				Name: "install-and-crash", Points: 3, Section: "Figure 13", Config: size(3, 2), Seeds: 4,
				What: "a follower that crashes while installing a snapshot keeps the old or the new snapshot, with the matching log",
				Play: lab.Steps(installAndCrash),
			},
			{
				Name: "old-snapshots", Points: 3, Section: "Figure 13", Config: unreliable, Seeds: 4,
				What: "late or duplicate InstallSnapshot and AppendEntries messages don't take a server back to an earlier state",
				Play: lab.Steps(oldSnapshots),
			},
			{
				Name: "churn", Points: 3, Config: unreliable, Seeds: 4,
				What: "the servers agree despite crashes, load, a bad network and frequent snapshots",
				Play: lab.Steps(churn),
			},
			{
				Name: "conflicting-log", Points: 3, Section: "Figure 13", Config: size(3, stranded+1),
				What: "a follower discards a log that conflicts with a snapshot, in memory and on disk",
				Play: lab.Steps(conflictingLog),
			},
			{
				Name: "matching-log", Points: 1, Section: "Figure 13", Seeds: 1,
				What: "a follower keeps the entries after a snapshot that matches its log",
				Play: lab.Steps(matchingLog),
			},
			{
				Name: "snapshot-terms", Points: 1, Section: "§5.1, Figure 13", Seeds: 1,
				What: "a snapshot keeps the index and term of its last entry, and a server checks an InstallSnapshot's term and follows its sender, as for AppendEntries",
				Play: lab.Steps(snapshotTerms),
			},
			{
				Name: "older-state", Points: 1, Section: "Figure 13", Seeds: 1,
				What: "a server ignores a snapshot that is older than its applied state, even after a restart",
				Play: lab.Steps(olderState),
			},
			withSnapshot(lab.Sound(2, size(3, 3), "load append 2", "isolate leader", "heal", "crash leader", "restart all")),
			lab.Hunt(3, size(3, 2), shortLogs),
		},
	})
}

func size(servers, clients int) func(*script.Config) {
	return func(c *script.Config) { c.Servers, c.Clients, c.Snapshot, c.Keys = servers, clients, logLimit, 2 }
}

var unreliable = lab.Settings("servers 5", "clients 4", fmt.Sprint("snapshot ", logLimit), "keys 2", "latency 1ms..20ms", "duplicate 10%", "reorder 10%", "loss 3%")

// puts makes client 1 write n times to the same key, so that the state stays small while the log
// grows.
func puts(r *lab.T, n int) {
	for i := range n {
		r.Ask(1, waitLimit, "put", fmt.Sprintf("x value-number-%d", i))
	}
}

// expectShortLogs checks that no running server's log exceeds twice logLimit.
func expectShortLogs(r *lab.T) {
	v := r.See()
	for i := range v.Servers {
		bytes := 0
		for k := range v.Servers[i].Raft.Log {
			bytes += v.Servers[i].Raft.Log[k].Size()
		}
		if v.Servers[i].Up && bytes > 2*logLimit {
			r.Fatalf("%v's log grew to %d bytes. The test allows %d, which is twice the limit for compacting. After a Compact, a server must remove all entries up to that index", v.Servers[i].ID, bytes, 2*logLimit)
		}
	}
}

// shortLogs checks that compaction keeps the logs bounded.
func shortLogs(r *lab.T) {
	for range 6 {
		puts(r, 15)
		r.Wait(lab.Millis(120))
		expectShortLogs(r)
	}
	r.Alike(lab.CatchUp)
}

// restartFromSnapshot checks that restarted servers apply their snapshots immediately and lose no writes.
func restartFromSnapshot(r *lab.T) {
	puts(r, 40)
	r.Alike(lab.CatchUp)
	for round := range 3 {
		r.DoAll("crash all", "restart all")
		for id := range raft.ID(3) {
			if s := r.Server(id + 1); s.KV.Applied < s.Raft.Snapshot.Index || s.Raft.Snapshot.Index == 0 {
				r.AtEntry(id+1, s.Raft.Snapshot.Index).Fatalf("%v restarted with a snapshot on its disk, but its service has applied only up to index %d, and Inspect reports a snapshot up to index %d. When a server starts, it must keep its saved snapshot and pass it to the service in an Apply", id+1, s.KV.Applied, s.Raft.Snapshot.Index)
			}
		}
		r.Prefix("after crash %d: ", round+1).Ask(2, waitLimit, "append", fmt.Sprintf("y %d.", round))
	}
	r.Everywhere(waitLimit, "y", "0.1.2.")
	r.Everywhere(waitLimit, "x", "value-number-39")
}

// catchUpFromSnapshot checks that a follower that missed compacted entries receives and saves a snapshot.
func catchUpFromSnapshot(r *lab.T) {
	puts(r, 3)
	leader := r.Elected(waitLimit)
	out := r.Others(leader)[r.Draw(2)]
	r.Do("isolate %v", out)
	puts(r, manyPuts)
	if first := r.Server(leader).Raft.FirstIndex(); first < 20 {
		r.AtEntry(leader, first).Fatalf("%v's log still begins at index %d after 60 operations. A server must remove the entries that a Compact covers", leader, first)
	}
	transfer := watchTransfer(r, out)
	r.Do("heal")
	r.Prefix("after the network healed, %v needed entries that the leader had compacted: ", out).
		Everywhere(waitLimit, "x", "value-number-59")
	transfer.await(r)
	r.Alike(lab.CatchUp)
}

// installAndCrash checks that a follower recovers from a crash while saving a snapshot.
func installAndCrash(r *lab.T) {
	for round := range 4 {
		puts(r, 3)
		leader := r.Elected(waitLimit)
		out := r.Others(leader)[r.Draw(2, uint64(round))]
		r.Do("crash %v", out)
		puts(r, 40)
		r.Do("restart %v", out)
		r.Wait(lab.Millis(30 + r.Draw(60, uint64(round), 1)))
		r.Do("tear %v", out)
		r.Do("restart %v", out)
	}
	r.Everywhere(waitLimit, "x", "value-number-39")
	r.Alike(lab.CatchUp)

	// The crashes above may all have missed the snapshot write.
	out := crashAndCompact(r)
	r.Do("disk %v 10ms", out)
	restartAndInstall(r, out)
	r.Do("tear %v", out)
	r.Do("restart %v", out)
	r.Alike(lab.CatchUp)
}

// oldSnapshots checks that replayed snapshots and appends don't roll a follower back. It also runs keepsPromises.
func oldSnapshots(r *lab.T) {
	injectFaults(r, "isolate")

	// The first duplicate arrives while the snapshot is being written, and the second after later entries.
	out := crashAndCompact(r)
	sender := restartAndInstall(r, out)
	for range 2 {
		r.Do("resend %v -> %v", sender, out)
		puts(r, 2)
		r.Alike(lab.CatchUp)
	}
	keepsPromises(r)
}

// churn checks that the servers converge after crashes under load, and after a forced transfer.
func churn(r *lab.T) {
	injectFaults(r, "crash")
	restartAndInstall(r, crashAndCompact(r))
	r.Alike(lab.CatchUp)
}

// injectFaults isolates or crashes one server at a time, under load. Whether a server then needs a snapshot depends on
// the seed and on the speed of the code.
func injectFaults(r *lab.T, verb string) {
	r.Do("load append 2")
	for round := range 8 {
		id := raft.ID(r.Draw(5, uint64(round)) + 1)
		r.Do("%s %v", verb, id)
		r.Wait(lab.Millis(200 + r.Draw(300, uint64(round), 1)))
		undo := "heal"
		if verb == "crash" {
			undo = "restart " + id.String()
		}
		r.Do("%s", undo)
	}
	r.Settle(lab.CatchUp)
	r.Alike(lab.CatchUp)
}
