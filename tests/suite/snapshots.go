package suite

// commandsPerSnapshot is the approximate snapshot interval in the Raft-only tests.
const commandsPerSnapshot = 10

// raftSnapshotLimit is the corresponding log size in bytes.
const raftSnapshotLimit = 25 * commandsPerSnapshot

// installSnapshotTest returns the course's shared Raft snapshot test, in which servers repeatedly miss commands, and at
// least one must be sent a snapshot when it returns. If both parameters are false, servers take snapshots but none
// needs to be sent one.
func installSnapshotTest(disconnect, crash bool) func(*run) {
	return func(r *run) {
		u := r.users[0]
		r.commit(u, 3)
		leader := r.oneLeader()
		for i := range 30 {
			victim, present := r.serverAfter(leader, 1), 3
			if i%3 == 1 {
				victim = leader
			}
			if disconnect {
				present = 2
				r.disconnect(victim)
			} else if crash {
				present = 2
				r.crash(victim)
			}
			for range commandsPerSnapshot/2 + r.below(commandsPerSnapshot) + 1 {
				r.commit(u, present)
			}
			r.expectShortLogs()
			if present == 3 {
				continue
			}
			if crash {
				r.restart(victim)
			} else {
				r.connect(victim)
			}
			r.commit(u, 3)
			leader = r.oneLeader()
		}
		if (disconnect || crash) && r.traffic.chunks == 0 {
			failf("no returning server was sent a snapshot")
		}
		r.expectSnapshots()
		r.healAndVerify()
	}
}

// allCrash restarts all servers repeatedly, from their snapshots and logs.
func allCrash(r *run) {
	u := r.users[0]
	for range 5 {
		for range commandsPerSnapshot/2 + r.below(commandsPerSnapshot) {
			r.commit(u, 3)
		}
		before := r.commit(u, 3)
		r.reboot(1, 2, 3)
		after := r.commit(u, 3)
		if after <= before {
			failf("after the restart, an operation was committed at index %d, but an earlier operation was already at index %d", after, before)
		}
	}
	r.expectSnapshots()
	r.healAndVerify()
}

// snapshotInit restarts all servers twice with almost no commands in between, so that the second
// start uses the same snapshot as the first.
func snapshotInit(r *run) {
	u := r.users[0]
	for range 2 * commandsPerSnapshot {
		r.commit(u, 3)
	}
	for range 2 {
		r.expectSnapshots()
		r.reboot(1, 2, 3)
		r.commit(u, 3)
	}
	r.healAndVerify()
}
