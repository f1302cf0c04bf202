package hunt

import (
	"slices"
	"time"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// This file draws long runs in which some disks become slow or hang, and are never repaired. The cluster
// must still serve its clients. Only code with the feature raft.NeedsSlowDisks gets such runs.
//
// Times are multiples of the longest election timeout, because these runs scale their timeouts. s.end is at
// least four timeouts. With the shortest s.end and a timeout of 300ms, a run with a bad minority has:
//
//	300ms to 600ms   some disks become slow for a while (optional)
//	900ms to 1.2s    the disks of the minority go bad
//	1.2s             s.end: from here on, the majority is healthy
//
// The odds only mix the variants, but exams rely on the run of each seed. So keep the draws and their order.

const (
	// badDisksEvery selects the runs with bad disks: their seeds are its multiples.
	badDisksEvery = 13
	// badDiskTimeouts is the number of election timeouts by which these runs are longer: a leader
	// takes a while to tell a hanging disk from a slow one.
	badDiskTimeouts = 30
	// hangingWrite is a write time that outlasts any run.
	hangingWrite = 1000 * time.Hour
)

// drawsBadDisks reports whether the long run of a seed has slow or hanging disks.
func drawsBadDisks(o *Options, seed uint64) bool {
	selected := seed%badDisksEvery == 0 && seed%lastingEvery != 0
	return selected && o.usesKind(badDisksKind) && o.supports(raft.NeedsSlowDisks)
}

// badDisks draws the faults of a run with bad disks. The two lists together have all servers. minority is
// not empty, and its first server is meant to be the first leader. So majority has at least two servers.
func (s *schedule) badDisks(minority, majority []raft.ID) {
	canJudgeSlowQuorum := s.cfg.Timing == raft.DefaultTiming // otherwise the bound for progress outlasts the run
	if canJudgeSlowQuorum && s.oneIn(2) {
		s.slowQuorum(minority, majority)
	} else {
		s.badMinority(minority, majority)
	}
}

// badMinority gives at least one server of the minority a bad disk. The majority must go on without it.
func (s *schedule) badMinority(minority, majority []raft.ID) {
	if s.readsByLease() { // leases forbid the forced timeout that otherwise chooses the first leader
		afterFirstElection := s.electionTimeouts(3)
		s.addAtAnyTime(afterFirstElection, script.Transfer{To: minority[0]})
	}
	if hasEarlierFaults := s.oneIn(3); hasEarlierFaults {
		s.temporarySlowDisks()
		s.unrepairedFaults(majority)
	}
	if leaderKeepsAllLinks := s.oneIn(4); !leaderKeepsAllLinks {
		s.bareQuorum(slices.Concat(minority, majority))
	}

	alwaysBad := pick(s.dice, minority...)
	for _, id := range minority {
		if spared := id != alwaysBad && s.oneIn(2); !spared {
			s.badDisk(only(id))
		}
	}
}

// badDisk lets the disk of a server hang or become slow, shortly before s.end. A third of these servers
// also crash and restart.
func (s *schedule) badDisk(server script.Target) {
	badFrom := s.end - s.upToTimeouts(1)
	slowWrite := s.between(s.cfg.Timing.Heartbeat, s.electionTimeouts(20))
	write := pick(s.dice, hangingWrite, hangingWrite, slowWrite)
	s.addAtAnyTime(badFrom, script.SlowDisk{Servers: server, Write: write})

	switch s.below(6) {
	case 0: // it returns far behind, and must store many entries or a snapshot
		s.addAtAnyTime(s.upToTimeouts(1), script.Crash{Servers: server})
		s.addAtAnyTime(badFrom, script.Restart{Servers: server})
	case 1: // it loses a write during which it has replied
		crashAt := badFrom + s.upToTimeouts(12)
		s.addAtAnyTime(crashAt, script.Crash{Servers: server})
		s.addAtAnyTime(crashAt+s.upToTimeouts(1), script.Restart{Servers: server})
	}
}

// temporarySlowDisks makes some disks slow early in the run, and repairs them.
func (s *schedule) temporarySlowDisks() {
	for range 1 + s.below(s.cfg.Servers) {
		at := s.between(s.electionTimeouts(1), s.electionTimeouts(2))
		server := only(s.server())
		write := s.between(s.cfg.Timing.Heartbeat, s.electionTimeouts(1))
		s.addAtAnyTime(at, script.SlowDisk{Servers: server, Write: write})
	}

	// The repair resets all disks, so it must come before the first fault of badDisk.
	earliestBadDisk := s.end - s.electionTimeouts(1)
	s.addAtAnyTime(earliestBadDisk-time.Microsecond, script.Disk{Write: s.cfg.Disk})
}

// slowQuorum makes so many disks slow that each commit needs a slow follower, whichever server
// leads. No election can succeed then, so the cluster serves only while it keeps its leader.
func (s *schedule) slowQuorum(minority, majority []raft.ID) {
	s.cfg.Reorder = 0 // late replies could cost the leader its quorum

	// Each server of the minority is slow or down. At least two of the majority are slow, because one may lead.
	slowInMajority := 2 + s.below(len(majority)-1)
	slow := slices.Clone(majority[:slowInMajority])
	for _, id := range minority {
		if s.oneIn(2) {
			s.addAtAnyTime(0, script.Crash{Servers: sortedTarget(id)})
		} else {
			slow = append(slow, id)
		}
	}

	at := s.end + s.electionTimeouts(12)                             // there must be a leader by then, even after many split votes
	write := s.between(s.electionTimeouts(2), s.electionTimeouts(4)) // a vote takes longer to store than its candidate waits
	s.addAtAnyTime(at, script.SlowDisk{Servers: sortedTarget(slow...), Write: write})
}
