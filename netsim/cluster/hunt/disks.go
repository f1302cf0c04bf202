package hunt

import (
	"slices"
	"time"

	"raftarium/netsim/cluster/script"
)

// This file draws long runs in which some disks become slow or hang permanently, and the cluster must still serve its
// clients. Only code that supports raft.NeedsSlowDisks gets these runs. The minority is never empty, so the majority
// has at least two servers.
//
// These runs scale their timeouts, so times are multiples of the longest election timeout. The division comes after at
// least four timeouts. With the earliest division and a 300ms timeout, badMinority produces:
//
//	300ms to 600ms   some disks become slow for a while (optional)
//	900ms to 1.2s    the minority's disks go bad
//	1.2s             the division: from here on, the majority is healthy
//
// The probabilities serve only to mix the variants, but exams rely on each seed's run, so don't change or reorder the
// draws.

const (
	// badDiskTimeouts is how many extra election timeouts these runs last, because a leader takes a while to tell a
	// hung disk from a slow one.
	badDiskTimeouts = 30
	// hangingWrite is a write time that outlasts any run.
	hangingWrite = 1000 * time.Hour
)

// badMinority gives at least one minority server a bad disk. The majority must carry on without it.
func badMinority(d *dice, cfg *setup, div *division) (t timeline) {
	if cfg.readsByLease() { // leases forbid the forced timeout that otherwise chooses the first leader
		afterFirstElection := cfg.electionTimeouts(3)
		t.addAt(afterFirstElection, script.Transfer{To: div.minority[0]})
	}
	if hasEarlierFaults := d.oneIn(3); hasEarlierFaults {
		t.include(0, temporarySlowDisks(d, cfg, div.at))
		t.include(0, unrepairedFaults(d, cfg, div))
	}
	if leaderKeepsAllLinks := d.oneIn(4); !leaderKeepsAllLinks {
		t.include(0, bareQuorum(d, div))
	}

	alwaysBad := pick(d, div.minority...)
	for _, id := range div.minority {
		if spared := id != alwaysBad && d.oneIn(2); !spared {
			t.include(0, badDisk(d, cfg, only(id), div.at))
		}
	}
	return t
}

// badDisk makes a server's disk hang or slow down shortly before the division. A third of the time, the server also
// crashes and restarts.
func badDisk(d *dice, cfg *setup, server script.Target, divisionAt time.Duration) (t timeline) {
	badFrom := divisionAt - cfg.upToTimeouts(d, 1)
	slowWrite := d.between(cfg.Timing.Heartbeat, cfg.electionTimeouts(20))
	write := pick(d, hangingWrite, hangingWrite, slowWrite)
	t.addAt(badFrom, script.SlowDisk{Servers: server, Write: write})

	switch d.below(6) {
	case 0: // it returns far behind, and must store many entries or a snapshot
		t.addAt(cfg.upToTimeouts(d, 1), script.Crash{Servers: server})
		t.addAt(badFrom, script.Restart{Servers: server})
	case 1: // it loses a write that was in progress while it replied
		crashAt := badFrom + cfg.upToTimeouts(d, 12)
		t.addAt(crashAt, script.Crash{Servers: server})
		t.addAt(crashAt+cfg.upToTimeouts(d, 1), script.Restart{Servers: server})
	}
	return t
}

// temporarySlowDisks makes some disks slow early in the run, and repairs them.
func temporarySlowDisks(d *dice, cfg *setup, divisionAt time.Duration) (t timeline) {
	for range 1 + d.below(cfg.Servers) {
		at := d.between(cfg.electionTimeouts(1), cfg.electionTimeouts(2))
		server := only(cfg.randomServer(d))
		write := d.between(cfg.Timing.Heartbeat, cfg.electionTimeouts(1))
		t.addAt(at, script.SlowDisk{Servers: server, Write: write})
	}

	// The repair resets every disk, so it must come before badDisk's first fault.
	earliestBadDisk := divisionAt - cfg.electionTimeouts(1)
	t.addAt(earliestBadDisk-time.Microsecond, script.Disk{Write: cfg.Disk})
	return t
}

// slowQuorum makes so many disks slow that each commit needs a slow follower, whichever server leads. No election can
// succeed then, so the cluster stays available only while it keeps its leader.
func slowQuorum(d *dice, cfg *setup, div *division) (t timeline) {
	// Every minority server is slow or down. At least two majority servers are slow, because one may be the leader.
	slowInMajority := 2 + d.below(len(div.majority)-1)
	slow := slices.Clone(div.majority[:slowInMajority])
	for _, id := range div.minority {
		if d.oneIn(2) {
			t.addAt(0, script.Crash{Servers: sortedTarget(id)})
		} else {
			slow = append(slow, id)
		}
	}

	at := div.at + cfg.electionTimeouts(12)                              // there must be a leader by then, even after many split votes
	write := d.between(cfg.electionTimeouts(2), cfg.electionTimeouts(4)) // saving a vote takes longer than the candidate will wait
	t.addAt(at, script.SlowDisk{Servers: sortedTarget(slow...), Write: write})
	return t
}
