package hunt

import (
	"slices"
	"time"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Slow and hanging disks as lasting faults. Only code with the feature raft.NeedsSlowDisks gets them.

const (
	// badDisksEvery selects the runs with bad disks, as lastingEvery does.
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

// badDisks draws the faults of a run with bad disks. The first leader is minority[0].
func (s *schedule) badDisks(minority, majority []raft.ID) {
	if s.cfg.Timing == raft.DefaultTiming && s.oneIn(2) { // with longer timeouts, the judge's bound outlasts the run
		s.slowQuorum(minority, majority)
		return
	}
	timeout := s.cfg.Timing.ElectionMax
	if s.readsByLease() { // the run has no forced timeout
		s.addAtAnyTime(3*timeout, script.Transfer{To: minority[0]})
	}
	if s.oneIn(3) {
		s.slowWrites()
		s.unrepairedFaults(majority)
	}
	if !s.oneIn(4) {
		s.bareQuorum(slices.Concat(minority, majority))
	}

	certain := s.below(len(minority)) // this disk is bad in any case
	for i, id := range minority {
		if i != certain && s.oneIn(2) {
			continue
		}
		t := only(id)
		at := s.end - s.between(0, timeout)
		s.addAtAnyTime(at, script.SlowDisk{Servers: t, Write: pick(s.dice, hangingWrite, hangingWrite, s.between(s.cfg.Timing.Heartbeat, 20*timeout))})
		switch s.below(6) {
		case 0: // it returns far behind, and must store many entries or a snapshot
			s.addAtAnyTime(s.between(0, timeout), script.Crash{Servers: t})
			s.addAtAnyTime(at, script.Restart{Servers: t})
		case 1: // it loses a write during which it has replied
			at += s.between(0, 12*timeout)
			s.addAtAnyTime(at, script.Crash{Servers: t})
			s.addAtAnyTime(at+s.between(0, timeout), script.Restart{Servers: t})
		}
	}
}

// slowWrites makes some disks slow, and repairs them before the lasting faults begin.
func (s *schedule) slowWrites() {
	timeout := s.cfg.Timing.ElectionMax
	for range 1 + s.below(s.cfg.Servers) {
		s.addAtAnyTime(s.between(timeout, 2*timeout), script.SlowDisk{Servers: sortedTarget(s.server()), Write: s.between(s.cfg.Timing.Heartbeat, timeout)})
	}
	s.addAtAnyTime(s.end-timeout-time.Microsecond, script.Disk{Write: s.cfg.Disk})
}

// slowQuorum makes so many disks slow that each commit needs a slow follower, whichever server
// leads. No election can succeed then, so the cluster serves only while it keeps its leader.
func (s *schedule) slowQuorum(minority, majority []raft.ID) {
	timeout := s.cfg.Timing.ElectionMax
	s.cfg.Reorder = 0 // late replies could cost the leader its quorum
	slow := slices.Clone(majority[:2+s.below(len(majority)-1)])
	for _, id := range minority {
		if s.oneIn(2) {
			s.addAtAnyTime(0, script.Crash{Servers: sortedTarget(id)})
		} else {
			slow = append(slow, id)
		}
	}
	// There must be a leader by then, even after many split votes.
	s.addAtAnyTime(s.end+12*timeout, script.SlowDisk{Servers: sortedTarget(slow...), Write: s.between(2*timeout, 4*timeout)})
}
